#pragma once
// Gathers what the one admission (office/rules/admit.h) needs to know of the vault. Every entrance and its preview call this.

#include <optional>
#include <set>
#include <span>
#include <string>

#include "office/admission/people_check.h"
#include "office/rules/admit.h"

namespace symbolon::office {

// One object serves one request or one table. It changes nothing, and is not thread-safe.
class Admitter {
 public:
  enum Size : uint8_t { kFewRecords, kTable };  // PeopleCheck::OfRow says what a table saves.
  // What only the publication `undone` has revoked or suspended holds no record.
  explicit Admitter(Vault& vault, Size size = kFewRecords, uint64_t undone = 0)
      : vault_(vault), size_(size), people_(vault, undone) {}

  // Names the keys of a record's number and person, so that a server is asked for them together (ReadAhead).
  absl::Status Expect(const identity::Record& record, ByteView number);
  // `found` is the comparison of `number` with the vault.
  absl::StatusOr<RecordFacts> Gather(const identity::Record& record, ByteView number,
                                     const Comparison& found);
  // Gathers the facts if they are needed, and admits the record by them.
  absl::StatusOr<Admission> Judge(const identity::Record& record, ByteView number, const Comparison& found,
                                  const RowPolicy& policy, std::span<const Refusal> warnings = {});

 private:
  absl::StatusOr<bool> WasRestricted(const identity::Record& record, ByteView number,
                                     const Comparison& found);

  Vault& vault_;
  const Size size_;
  PeopleCheck people_;
  std::optional<std::set<std::string>> lost_restrictions_;
};

// Returns the vault's author as one whose records come from this source.
inline Author AuthorFrom(Vault& vault, std::string source) {
  Author author = vault.log().author();
  author.source = std::move(source);
  return author;
}

}  // namespace symbolon::office
