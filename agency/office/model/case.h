#pragma once
// A case is a question that only a clerk can decide. It concerns a stored record, or a "held" row: an imported row that
// stays unpublished until the clerk decides.

#include <cstdint>
#include <memory>
#include <string>

#include "office/model/held_record.h"

namespace symbolon::office {

// Values of Case::reason:
// - other_source: An earlier release has asked whether two mappings are one source.
// - birth_was_fraud: The birth record of a valid document's holder was revoked or suspended for fraud.
// - ended_in_other_register: A table lists the record as revoked or suspended, but may not change it.
// - sealed_but_found: The civil registry OpenCRVS has made the record confidential, but other agencies still find it.
// - unsealed: The record is no longer confidential in OpenCRVS, but is still hidden from other offices.
// - holder_died: The record is valid, but a clerk has confirmed its holder's death for another record.
// - revived: The record seems to repeat a revoked, suspended, erased or corrected record.
// - duplicate: Two records seem to be about the same person.
// - duplicate_ended: The record was kept in place of a duplicate, whose status a table has changed.
// - visa_may_have_ended: A revoked or suspended row may be about this visa, or about another with its number.
// - past_limit: Rows of a source's tables are held, because a table was past its limit (office/model/run_memory.h).
// - adoption_leftovers: An adoption by an earlier release may have left former values (office/rules/adoption.h).
// - doubt: A doubt about one column holds rows of a source (tables/doubts.h).
// - replaced_documents: A source has published renewals of documents that are still valid.
// - returned_row: A suspending row has left its list and returned, and has suspended what a clerk had reinstated.
// - unknown_action: OpenCRVS has a type of action, named in `evidence`, that may revoke. Accepting says that it does not.
// The case of a held row instead has the name of its first objection (office/model/objection.h).
inline constexpr char kCaseOtherSource[] = "other_source", kCaseFraudulentBirth[] = "birth_was_fraud",
                      kCaseEndedElsewhere[] = "ended_in_other_register",
                      kCaseSealedButFound[] = "sealed_but_found", kCaseUnsealed[] = "unsealed",
                      kCaseHolderDied[] = "holder_died", kCaseRevived[] = "revived",
                      kCaseDuplicate[] = "duplicate", kCaseDuplicateEnded[] = "duplicate_ended",
                      kCaseVisaMayHaveEnded[] = "visa_may_have_ended", kCasePastLimit[] = "past_limit",
                      kCaseReplacedDocuments[] = "replaced_documents", kCaseReturnedRow[] = "returned_row",
                      kCaseUnknownAction[] = "unknown_action", kCaseDoubt[] = "doubt";

// A list of statuses suspends or revokes a number that no record has, and its row is too short to be published. The case
// holds that row, and cannot be accepted.
inline constexpr char kCaseUnknownNumber[] = "unknown_number";

// The evidence of a case `duplicate_ended` whose suspended survivor may be reinstated.
inline constexpr char kDuplicateIsValid[] = "valid";

// A held row is destroyed after this time. Importing the row again reopens its case. A dismissal does not expire.
inline constexpr uint64_t kHeldRowLastsMs = uint64_t{30} * 86'400'000;
// The most cases that one import of a table opens. Once they are decided, the next import opens further cases.
// Cases about the record that a clerk has kept instead of a duplicate do not count.
inline constexpr size_t kMostCasesOfTable = 1000;

struct Case {
  // Vaults store these numbers. An example is no question, but one of the rows that a case `past_limit` or `doubt` shows.
  enum State : uint8_t { kOpen, kDismissed, kAccepted, kExample };

  std::string reason{};
  RecordId record{};   // This is kNoRecord for a new row.
  RecordId against{};  // the conflicting record, or kNoRecord
  std::string
      evidence{};  // names attestations, grounds, attributes or sources. Only an example has a cell's text here.
  std::string origin{};  // An example is "births.csv, line 7".

  // The following fields describe a held row as it was imported.
  std::shared_ptr<const HeldRecord> row{};
  Objections objections{};  // `evidence` has them as text.
  std::string source{};
  SlotSet unmapped{};                    // as in Source
  Cause::Kind ground = Cause::kUnknown;  // the ground of the table, if the row is suspended
  uint64_t keep_years = 0;
  // `may_return` allows the row to republish a revoked or erased record.
  bool is_suspended = false, may_return = false;
  // The import that opened the case, or 0 if that import changed nothing.
  uint64_t publication = 0;

  // The vault sets the following fields.
  uint64_t id = 0, time_ms = 0;
  OfficeId office{};
  State state = kOpen;
  // These hashes of the row's values and of its series outlast its values. They are 0 in a case from release 0.5.0.
  uint64_t values_mark = 0, series_mark = 0;
  // A dismissal for fraud or by a court, or under release 0.6.0, refuses every row with the number. Others refuse these values.
  bool refuses_only_values = false;

  // Show this in place of `evidence`.
  std::string VisibleEvidence() const { return WithoutWithheldGrounds(evidence, objections); }
  // Tells whether the held row is of the same series as `other`. A passport and a card may have the same number.
  bool IsOfSeries(const identity::Record& other) const;
};

// Hashes all values of a row but its number.
uint64_t MarkOfValues(identity::Record row);
uint64_t MarkOfSeries(const identity::Record& row);

}  // namespace symbolon::office
