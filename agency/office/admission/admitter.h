#pragma once
// Collects facts from the vault (the office's record store) for the admission rules (office/rules/admit.h), which
// decide whether a record may be published. Every way of publishing uses this class, including dry runs.

#include <optional>
#include <set>
#include <span>
#include <string>

#include "office/admission/people_check.h"
#include "office/rules/admit.h"

namespace symbolon::office {

// Use one object per request or imported table. It changes nothing, and is not thread-safe.
class Admitter {
 public:
  enum Size : uint8_t { kFewRecords, kTable };  // kTable skips most searches (PeopleCheck::OfRow).
  // `undone` identifies an import that is being undone. Revocations and suspensions that only this import made do not
  // block a record.
  explicit Admitter(Vault& vault, Size size = kFewRecords, uint64_t undone = 0)
      : vault_(vault), size_(size), people_(vault, undone) {}

  // Prefetches the index entries of a record's number and person, so that they share one round trip (ReadAhead).
  absl::Status Expect(const identity::Record& record, ByteView number);
  // Returns what the vault knows about the record. `found` is the result of comparing `number` with the vault.
  absl::StatusOr<RecordFacts> Gather(const identity::Record& record, ByteView number,
                                     const Comparison& found);
  // Applies the admission rules to the record. It calls Gather only if the rules need the facts.
  absl::StatusOr<Admission> Judge(const identity::Record& record, ByteView number, const Comparison& found,
                                  const RowPolicy& policy, std::span<const Refusal> warnings = {});

 private:
  absl::StatusOr<std::optional<Evidence>> RevocationByOtherSource(const Comparison& found);
  absl::Status AddHeldRows(const identity::Record& record, ByteView number, RecordFacts& facts);
  absl::StatusOr<bool> WasRestricted(const identity::Record& record, ByteView number,
                                     const Comparison& found);

  Vault& vault_;
  const Size size_;
  PeopleCheck people_;
  LoggedActs revocations_{vault_, Act::kRevoke};
  std::optional<std::set<std::string>> lost_restrictions_;
  std::optional<std::vector<uint64_t>> held_numbers_;
};

// Returns the vault's current author, with Author::source set to `source`.
inline Author AuthorFrom(Vault& vault, std::string source) {
  Author author = vault.log().author();
  author.source = std::move(source);
  return author;
}

}  // namespace symbolon::office
