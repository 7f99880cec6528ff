#pragma once
// These pure rules find the stored record that corresponds to an incoming record (a "row"), however its register number
// is written.

#include <optional>
#include <vector>

#include "office/rules/merge.h"
#include "office/rules/plan.h"

namespace symbolon::office {

// Says how an incoming record relates to what the vault has.
enum class Known : uint8_t {
  kNew,
  kUnchanged,
  kChanged,
  kEnded,              // the stored record is revoked or erased
  kOtherPerson,        // the number belongs to another person's valid record, so the row is not a correction
  kRevokedInRegister,  // OpenCRVS has revoked the registration, so no row may create a new version
  kOtherOffice,        // the number is that of a record which the actor may not change
  kUndecided,          // the row may repeat a revoked, suspended or corrected record; a clerk must decide
};

struct Comparison {
  Known known = Known::kNew;
  std::optional<RecordId> newest;    // the vault's newest version
  std::optional<HeldRecord> before;  // the content of that version, if it is valid
  bool kept_by_hand = false;         // the row still has old values that a clerk has corrected in the vault
  bool is_stranger = false;          // the vault has neither this number nor this person
  bool newest_is_undecided = false;  // `newest` waits for a decision; a new version replaces it
  Ending ending = Ending::kUnknown;  // why the record was revoked, if `known` is kEnded
  // The revoked version that a new version would succeed, if the row is published again.
  std::shared_ptr<const StoredVersion> returning{};
  // With kChanged, this says that the change would make the record describe a person who has another record.
  bool is_other_twin = false;
  // This is set only with kRevokedInRegister, which has no `before`: the row plainly names the record's holder.
  bool names_holder = false;
  // With kChanged, this says that the row has none of the record's names, but its personal number.
  bool has_other_names = false;
  bool is_erased = false;   // `newest` was erased, so its person is unknown
  bool is_expired = false;  // That happened at the end of its retention, so its attestation is not revoked.
  // The record with the row's number was erased or has different names, and no clerk has confirmed that both are about
  // the same person.
  bool may_be_another = false;
  std::optional<RecordId> with_shorter_number{};  // a similar record, whose number lacks parts of the row's
  // With kUndecided, this says that the doubt comes from the number of an erased or revoked record.
  bool may_be_erased = false;
  // With kOtherOffice, this is the other office's valid record of the row's person.
  std::optional<RecordId> of_other_office{};
  // With kOtherOffice or kUndecided, this is a revoked or erased record with the row's number, if one is known.
  std::optional<RecordId> ended_with_number{};
  // The result of merging the row with the stored record. It is set together with `before` or `returning`.
  RowMerge merge{};
  std::shared_ptr<const identity::Record> unmerged{};  // the row as it was given, if the merge has changed it
  Source source{};                                     // the source of a merged row
  std::set<SourceId> revoked_by{};                     // who has revoked the record, if `known` is kEnded
  std::vector<RecordId> doubtful_visas{};  // further visas that a revoked or suspended row may be about
};

// Returns the result for a row that a clerk must decide, because its number may be that of an erased or revoked record.
inline Comparison DoubtOfErased() {
  return {.known = Known::kUndecided, .newest = {}, .before = {}, .may_be_erased = true};
}
inline Comparison OfOtherOffice(std::optional<RecordId> id) {
  return {.known = Known::kOtherOffice, .newest = {}, .before = {}, .of_other_office = id};
}

// The newest version of a record whose current or former number has the same letters and digits as the row's number.
struct Candidate {
  StoredVersion stored;  // the id is 0 for a number that counts as revoked, but has no record
  bool is_close = true;  // the numbers differ at most in zeros, and in separators that one of them lacks
};

// Tells whether the two records are different documents even if their numbers are equal, such as a visa and a passport.
bool IsOfOtherSeries(const HeldRecord& held, const identity::Record& record);
// True if the records share a name or the date of birth. Either may be corrected, but not both.
bool MayBeSamePerson(const identity::Record& a, const identity::Record& b);
// Stricter than MayBeSamePerson: a name must be alike, because many children share a birthday.
bool IsSamePerson(const identity::Record& a, const identity::Record& b);

// Compares `record` with the candidates. `number` is its register number, including separators. Values that a clerk has
// corrected since the register was written are copied into `record`.
Comparison Match(identity::Record& record, ByteView number, std::vector<Candidate> candidates,
                 const Source& source = {});

// Completes `found` for a row that is known to be of the valid record `held`, and merges the two into `record`.
void MergeWithRecord(HeldRecord held, const Source& source, identity::Record& record, Comparison& found);
// Returns a plan to store the row's values as the latest from its data source. Returns nothing if the vault has these
// values already, or does not need them.
std::optional<LastRowPlan> PlanLastRow(const Comparison& found);

// Makes `next` the successor of `found.returning`, if that is set. Returns true if `next` inherits values or
// notes.
bool ContinueRecord(const Comparison& found, HeldRecord& next);

}  // namespace symbolon::office
