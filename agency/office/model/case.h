#pragma once
// A case is a question that only a clerk can answer. It names a record or a row, a reason, and what contradicts it.

#include <cstdint>
#include <memory>
#include <string>

#include "office/model/held_record.h"

namespace symbolon::office {

// A held row has the reason of its first objection (office/rules/admit.h). These are the other reasons.
inline constexpr char kCaseOtherSource[] = "other_source", kCaseFraudulentBirth[] = "birth_was_fraud",
                      kCaseEndedElsewhere[] = "ended_in_other_register",
                      kCaseSealedButFound[] = "sealed_but_found", kCaseUnsealed[] = "unsealed",
                      kCaseHolderDied[] = "holder_died", kCaseRevived[] = "revived",
                      kCaseDuplicate[] = "duplicate";

// A held row is destroyed after this time. The next export then opens its case again.
inline constexpr uint64_t kHeldRowLastsMs = uint64_t{30} * 86'400'000;
// One run of a table opens no more cases than this. The next run continues when those are decided.
inline constexpr size_t kMostCasesOfTable = 1000;

struct Case {
  enum State : uint8_t { kOpen, kDismissed, kAccepted };  // Vaults store these numbers.

  std::string reason{};
  RecordId record{};       // This is kNoRecord for a new row.
  RecordId against{};      // the record that contradicts it, or kNoRecord
  std::string evidence{};  // It names attestations, grounds, attributes or sources, but no values.
  std::string origin{};    // An example is "births.csv, line 7".

  // These describe a held row as its source has given it.
  std::shared_ptr<const HeldRecord> row{};
  std::string source{};
  uint64_t keep_years = 0;
  bool is_suspended = false, may_return = false;
  uint64_t publication =
      0;  // This run of a table has opened the case. It is 0 if the run has changed nothing.

  // The vault fills these in.
  uint64_t id = 0, time_ms = 0;
  OfficeId office{};
  State state = kOpen;
};

}  // namespace symbolon::office
