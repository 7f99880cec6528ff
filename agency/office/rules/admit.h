#pragma once
// The admission rules. These pure functions decide whether a record from a table, a form, the service or a connector is
// attested, held for a clerk or refused. The result is final: callers carry it out, and report it with the sentences of
// office/rules/admission_words.h.

#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "office/model/approval.h"
#include "office/model/case.h"
#include "office/model/given_record.h"
#include "office/rules/match.h"
#include "tables/importer.h"

namespace symbolon::office {

// Says what a caller may do with its records. Tables, forms, the service and connectors differ only in this policy.
struct RowPolicy {
  bool correct = false;  // a changed record replaces the published one
  bool again = false;    // a revoked or erased record is attested anew
  // The status that the user has chosen for rows that need a decision.
  std::optional<ledger::Status> decision{};
  std::optional<RowStatus> status{};  // the value of the row's status column, if any
  bool checks_digits = true;          // look for numbers that a spreadsheet has rounded
  // Whether the row may be held for a clerk. It is false if OpenCRVS has revoked the registration, because the record
  // must then become invalid in any case.
  bool may_wait = true;
  RowReading reading{};  // how a table's row was read
  // A table's `decision` does not cover a row that a clerk has refused. A form gets Admission::refusal.
  enum Entrance : uint8_t { kSingleRecord, kTable, kForm };
  Entrance entrance = kSingleRecord;
  bool changes_values = true;                      // It is false for a list that carries only statuses.
  std::span<const std::string> accepted_doubts{};  // as in GivenRecord
};

// The following constants are the reasons for refusing a row.

// The row differs from its published record.
inline constexpr char kChangedSincePublished[] = "changed_since_published";
// The row has changed, and so have the leading zeros of its number.
inline constexpr char kOtherZeros[] = "other_zeros";
// The row's number belongs to somebody else's record.
inline constexpr char kReasonOtherPerson[] = "other_person";
// The row would change its record to describe a person who has another record, as when twins swap their numbers.
inline constexpr char kOtherTwin[] = "other_twin";
inline constexpr char kNeedsDecision[] = "needs_decision";
// Another program has changed the row's record while the table was being published.
inline constexpr char kChangedMeanwhile[] = "changed_meanwhile";

// This warning says that a row does not bring back what a clerk may have revoked or erased.
inline constexpr char kEndedByClerk[] = "ended_by_clerk";

struct RowDecision {
  // kKeep leaves the stored record as it is, and kLeaveOut skips the row. kEnd treats the row's number as revoked.
  // kAttest and kAttestSuspended publish a new version.
  enum Action : uint8_t { kRefuse, kKeep, kLeaveOut, kEnd, kAttest, kAttestSuspended };
  Action action = kRefuse;
  std::string_view reason{};          // why the row is refused
  std::optional<RecordId> version{};  // the version that the row replaces or revokes

  bool attests() const { return action >= kAttest; }
};

// What the vault knows about a row, apart from the comparison with the record that has its number. Only `to_compare`
// and `withholds_tags` may depend on records that are hidden from the user.
struct RecordFacts {
  std::optional<Evidence> death{};  // The document was issued after its holder's confirmed death.
  std::set<uint64_t> deaths{};      // These are the notices of that death.
  std::optional<Evidence> fraud{};  // The document is based on a birth record that was invalidated for fraud.
  std::optional<Evidence> ended{};  // The row repeats a revoked or suspended record of its person.
  // Who has revoked or erased the row's record, and the words that name it.
  std::set<SourceId> revoked_by{};
  Evidence revocation{};
  bool is_reissued = false;       // A clerk brings that record back with `records reissue`.
  std::vector<Case> dismissed{};  // In these cases, a clerk has refused the row.
  bool is_refused = false;        // One of these refusals stands even if nothing else speaks against the row.
  Source source{};                // It has sent the row, and is set only with `revoked_by` or `dismissed`.
  Evidence like_number{};         // A record with a similar number, which may be the row's record.
  // The causes of suspension that deaths or other data sources have added while the record was revoked,
  // or while its row waited for a clerk.
  Causes causes{};
  bool repeats_row = false;  // The row repeats a revoked or suspended row of its own table.
  // A record with the row's number was hidden from other offices, and is now revoked, erased or missing from the vault.
  bool was_restricted = false;
  // A restricted birth has the personal number of this new birth. It is the own office's, or else a hidden one.
  bool copies_restricted = false, withholds_tags = false;
  // The row completes a date of which a clerk has accepted only the year, in a case `not_foreseen` or `new_reading`.
  bool year_was_accepted = false;
  // These flags cause only warnings. In order, they mean that the row resembles a revoked or suspended record; that its
  // number may be another spelling of an erased number; that it replaces a document that is still valid; that its
  // person has another valid visa with the same number; and that it is a card with the same number as a passport.
  bool resembles_ended = false, may_be_erased = false, replaces_valid_document = false,
       has_other_visa = false, has_number_of_passport = false;
  bool has_lost_passport =
      false;  // Another eVisa for its passport has ended for a loss. This too only warns.
  std::optional<RecordId> duplicate{};  // A valid record of the same event.
  std::vector<RecordId> to_compare{};   // Possible duplicates, which are stored with the new version.

  bool may_be_expired = false;  // The row may be about a record whose retention has ended.

  // Tells whether these facts affect the row's new version, rather than only causing warnings.
  bool ShapeVersion() const {
    return death || fraud || ended || !revoked_by.empty() || !dismissed.empty() ||
           like_number.id != kNoRecord || repeats_row || was_restricted || copies_restricted ||
           year_was_accepted || !causes.empty() || !to_compare.empty();
  }
};

// These are the reasons of the cases for Objection::kConflict, kNewReading and kDoubtfulValue.
inline constexpr char kConflict[] = "conflict", kNewReading[] = "new_reading",
                      kDoubtfulValue[] = "doubtful_value";
// Tells whether the case names attributes. If a clerk keeps their values, the row's other changes take effect.
inline bool IsAboutSomeValues(const Case& one) {
  return one.reason == kConflict || (one.reason == kDoubtfulValue && one.row && one.record != kNoRecord);
}

// The decision about a row, with the findings that led to it.
struct Admission : RowDecision {
  Objections objections{};
  RecordFacts facts{};
  bool is_answered = false;  // A clerk has refused the row for the same facts, and is not asked again.
  // The row's status applies even if its values do not, but a row that may name another person lifts nothing.
  bool applies_status = false;
  std::vector<RecordProblem> warnings{};
  std::optional<RecordProblem> refusal{};  // why a form is not published
  std::vector<Refusal> doubts{};           // These are about values that the row would newly attest.
  Objections accepted{};                   // the other such doubts, which RowPolicy::accepted_doubts names

  bool waits() const { return reason == kNeedsDecision || reason == kOtherTwin; }
  // Tells whether a clerk's decision has overridden the objections.
  bool overrides() const { return !objections.empty() && (attests() || action == kEnd); }
  // Tells whether to open a case (a question for a clerk). Some rows get one without counting as refused: a row that is
  // only read in a new way, and a row whose record a clerk has revoked.
  bool needs_case() const {
    return !objections.empty() && !is_answered && (waits() || action == kKeep || action == kLeaveOut);
  }
};

// Returns the values that the row's record has, or had when it was revoked. It is null for a new row.
const identity::Record* PublishedValuesOf(const Comparison& found);

// Tells whether the row could create a new version. Only then does Admit need the row's RecordFacts.
bool NeedsFacts(const Comparison& found, const RowPolicy& policy);
// Decides what happens to one row. `warnings` come from reading it, without the doubts that somebody has accepted. Any
// other doubt about a new value refuses a table's row or a form, with the reason kDoubtfulValue, and is an objection to any other
// record. `found` comes from comparing its number with the
// vault.
Admission Admit(const identity::Record& record, std::span<const Refusal> warnings, const Comparison& found,
                RecordFacts facts, const RowPolicy& policy);
// Copies the admission's findings into a new version, and sets HeldRecord::admitted, which the executor requires.
void MarkAdmitted(const Admission& admission, HeldRecord& next);
// Calls MarkAdmitted on a row's new version `next`, and adds what `next` inherits from the stored record, such as a
// clerk's corrections. Returns true if `next` must be hashed again.
bool CompleteVersion(const Comparison& found, const Admission& admission, HeldRecord& next);
// Admits `next`, a successor of `old` with values that the record has had before. If `old` is revoked, `next` is not
// admitted.
void AdmitRenewal(const StoredVersion& old, HeldRecord& next);
// Plans to remove some causes (`lifted`) from a suspended version. Adds the change to `statuses`, and returns the other
// causes. If no cause would remain but the person has a confirmed death, the record is suspended for that death. The
// removal is admitted only if `one` was read with ReadToMakeValid, which looks for deaths. A record that stays revoked
// is not suspended for a death, because it is compared with the deaths if it is published again. A caller that also
// revokes or republishes the record passes the resulting state (valid or revoked) as `afterwards`.
Causes AdmitLifting(const StoredVersion& one, const Causes& lifted, StatusDecisions& statuses,
                    std::optional<Standing> afterwards = {});
// Adds to `intent` the objections and doubts that the requesting clerk overrides, so that the approver sees them.
void ShowOverrides(const Admission& admission, Intent& intent);
// Returns the case for a row that waits for a clerk. `row` has the values after merging with the stored record. The case
// is dismissed, and must not be opened, if a clerk has answered already.
Case CaseOfRow(HeldRecord row, const Comparison& found, const Admission& admission, const RowPolicy& policy,
               const Author& author = {});

// Tells whether the revoked record with the row's number and date of birth has different names, and so may be about
// another person.
inline bool HasOtherNames(const Comparison& found) {
  return found.may_be_another && !found.is_erased;
}

}  // namespace symbolon::office
