#pragma once
// Reads a journal, and names the first line that was changed or is missing.

#include <absl/status/status.h>

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>

#include "base/bytes.h"
#include "ledger/journal/journal_head.h"
#include "ledger/journal/journal_line.h"

namespace symbolon::ledger {

// Takes the days in their order. The first one may be any: what it says of the lines before it is believed.
//
// The lines alone show a change by somebody who did not write all later ones anew. What the node itself has changed shows only
// under a head that somebody else has kept. Not thread-safe.
class JournalReader {
 public:
  // Before the first line: the journal must agree with this head, which is verified already.
  void Expect(const JournalHead& head) {
    heads_.emplace(head.size, head);
    signed_ = std::max(signed_.value_or(0), head.size);
  }

  // Whole lines of a day's file, with their line ends. DataLoss names what is wrong, and then it is over; `on_line` has got the
  // lines in front of that. FailedPrecondition: a head is older than the first day.
  absl::Status Read(ByteView lines, const std::function<void(const JournalLine&)>& on_line = {});
  // After the last line. DataLoss: lines are missing at the end, no head covers them, or the journal does not agree with a head.
  absl::Status End() const;

  // Of the first line that this journal has.
  uint64_t first_number() const { return first_number_; }
  const JournalPlace& place() const { return place_; }

 private:
  absl::Status BeginDay(const JournalPlace& day);
  absl::Status Add(const JournalLine& line, const Digest& hash);
  absl::Status CheckOrder(uint64_t number) const;
  absl::Status CheckBefore(const Digest& before, uint64_t number);
  void CheckHeads();

  std::multimap<uint64_t, JournalHead> heads_;  // by size
  std::optional<uint64_t> signed_;              // so many lines are under one
  bool begun_ = false;
  uint64_t first_number_ = 1;
  uint64_t proven_ = 0;  // lines up to here are under a head
  absl::Status contradiction_;
  JournalPlace place_;
  // This line does not follow from the one before. One of the two was changed, and the next line says which.
  std::optional<uint64_t> doubtful_;
};

}  // namespace symbolon::ledger
