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
  // prevent a record from being published.
  explicit Admitter(Vault& vault, Size size = kFewRecords, uint64_t undone = 0)
      : vault_(vault), size_(size), is_undoing_(undone != 0), people_(vault, undone) {}

  // Prefetches the entries for the record's number and person from the vault's search index, so that the reads share
  // one database round trip (ReadAhead).
  absl::Status Expect(const identity::Record& record, ByteView number);
  // Returns what the vault knows about the record. `found` is the result of comparing `number` with the vault.
  absl::StatusOr<RecordFacts> Gather(const identity::Record& record, ByteView number,
                                     const Comparison& found);
  // Applies the admission rules to the record. It calls Gather only if the rules need the facts.
  absl::StatusOr<Admission> Judge(const identity::Record& record, ByteView number, const Comparison& found,
                                  const RowPolicy& policy, std::span<const Refusal> warnings = {});

 private:
  // Adds to `facts` who has revoked or erased the row's record.
  absl::StatusOr<bool> HasLastingGround(RecordId version);
  absl::StatusOr<bool> RefusesNumber(const Case& dismissed);
  absl::Status AddRevocation(const Comparison& found, RecordFacts& facts);
  // Tells whether only the present log-in has revoked this version, and has given no ground.
  absl::StatusOr<bool> IsOwnRevocation(RecordId version, Ending ending);
  // Returns the cases of the rows with this number, including those that a clerk has dismissed.
  absl::StatusOr<std::vector<Case>> CasesOfRow(const identity::Record& record, ByteView number,
                                               const Comparison& found);
  // Returns the refusals of a new row with these values, under the number that it may have had before.
  absl::StatusOr<std::vector<Case>> RefusalsBeforeRenumbering(const identity::Record& record,
                                                              ByteView number);
  // Adds to `facts` the refusals, restrictions and suspensions that those cases remember.
  absl::Status AddHeldRows(const identity::Record& record, ByteView number, const Comparison& found,
                           RecordFacts& facts);
  // Tells whether an earlier record with this number was restricted, that is, hidden from other offices.
  absl::StatusOr<bool> WasRestricted(const identity::Record& record, ByteView number,
                                     const Comparison& found);

  Vault& vault_;
  const Size size_;
  const bool is_undoing_;
  PeopleCheck people_;
  LoggedActs overrides_{vault_, Act::kOverride}, revocations_{vault_, Act::kRevoke};
  // Identifies the register numbers whose restriction was lost by restoring a backup. Loaded on first use.
  std::optional<std::set<std::string>> lost_restrictions_;
  // The sorted hashes of the register numbers of rows that wait for a clerk's decision. Loaded only for kTable.
  std::optional<std::vector<uint64_t>> held_numbers_;
  std::optional<std::map<uint64_t, std::string>> dismissal_grounds_;  // loaded on first use
};

// Returns the author to whom the vault's audit log currently attributes changes, with Author::source set to `source`.
inline Author AuthorFrom(Vault& vault, Source source) {
  Author author = vault.log().author();
  author.source = std::move(source);
  return author;
}

}  // namespace symbolon::office
