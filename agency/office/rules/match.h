#pragma once
// These pure rules find the stored record that an incoming one corresponds to, however its number is written.

#include <optional>
#include <vector>

#include "office/model/by_hand.h"
#include "office/rules/plan.h"

namespace symbolon::office {

// Says how an incoming record relates to what the vault has.
enum class Known : uint8_t {
  kNew,
  kUnchanged,
  kChanged,
  kEnded,
  kOtherPerson,  // the number belongs to the valid record of somebody else, so this is no correction of it
  kRevokedInRegister,  // OpenCRVS has revoked it, so no row may give it a new version
  kOtherOffice,        // the number is that of a record which the actor may not change
  kUndecided,          // it may be one that was revoked, suspended or corrected: only a person can tell
};

struct Comparison {
  Known known = Known::kNew;
  std::optional<RecordId> newest;    // the vault's newest version
  std::optional<HeldRecord> before;  // the content of that version, if it is valid
  bool kept_by_hand = false;         // the register still has values that were corrected here
  bool is_stranger = false;          // the vault has neither this number nor this person
  bool newest_is_undecided = false;  // `newest` waits for a decision; a new version replaces it
  Ending ending = Ending::kUnknown;  // why the record has ended, if `known` is kEnded
  // The revoked version whose record a new version would continue.
  std::shared_ptr<const StoredVersion> returning{};
  bool is_other_twin = false;  // kChanged: the record would come to name the person of another record
  bool is_erased = false;      // `newest` was erased, so nobody knows whose it was
  // The row has an erased record's number or other names, and no clerk has confirmed that it is the same person.
  bool may_be_another = false;
  std::optional<RecordId> with_shorter_number{};  // a similar record, whose number lacks parts of the row's
  bool may_be_erased = false;                 // kUndecided: the doubt comes from an erased or ended number
  std::optional<RecordId> of_other_office{};  // kOtherOffice: that office's valid record of this person
  RowMerge merge{};                           // set together with `before` or `returning`
  std::shared_ptr<const identity::Record> unmerged{};  // the row as it was given, if the merge has changed it
  std::string source{};                                // The row comes from this source.
};

inline Comparison DoubtOfErased() {
  return {.known = Known::kUndecided, .newest = {}, .before = {}, .may_be_erased = true};
}
inline Comparison OfOtherOffice(std::optional<RecordId> id) {
  return {.known = Known::kOtherOffice, .newest = {}, .before = {}, .of_other_office = id};
}

// The newest version of a record that has or had a number with the same letters and digits.
struct Candidate {
  StoredVersion stored;  // the id 0 stands for an ended number without a record
  bool is_close = true;  // the numbers differ at most in zeros, and in separators that one of them lacks
};

// Tells whether the two are different documents even if they have one number, as a visa and a passport are.
bool IsOfOtherSeries(const HeldRecord& held, const identity::Record& record);
// True if the records share a name or the date of birth. Either may be corrected, but not both.
bool MayBeSamePerson(const identity::Record& a, const identity::Record& b);
// Stricter than MayBeSamePerson: a name must be alike, because many children share a birthday.
bool IsSamePerson(const identity::Record& a, const identity::Record& b);

// Compares `record`, whose number with its parts is `number`, with the candidates. Values that were corrected by hand since
// the register was written are copied into `record`.
Comparison Match(identity::Record& record, ByteView number, std::vector<Candidate> candidates,
                 const std::string& source = "");

// Completes `found` for a row that is known to be of the valid record `held`, and merges the two into `record`.
void MergeWithRecord(HeldRecord held, const std::string& source, identity::Record& record, Comparison& found);
// Returns the plan that remembers the row as its source's last one, unless the vault knows that or does not need it.
std::optional<LastRowPlan> PlanLastRow(const Comparison& found);

// Makes `next` the version after `found.returning`, if there is one. Returns true if it takes over a correction by hand.
bool ContinueRecord(const Comparison& found, HeldRecord& next);

}  // namespace symbolon::office
