#pragma once
// What became of the rows of a table, of imported credentials, or of records that were to be tagged.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "client/field_list.h"
#include "identity/record.h"
#include "office/model/ids.h"

namespace symbolon::office {

// A look-up that will find nobody of a table, because no row has an attribute that it needs.
struct Unsearchable {
  std::string_view by;               // This names the look-up profile.
  std::vector<std::string> missing;  // the missing attributes, including birth_date if no date is complete
  bool has_key = false;              // The agency offers this look-up already.
  SYMBOLON_FIELDS(by, missing);

  std::string Sentence() const;
};

struct PublishedBatch {
  uint64_t sequence = 0;
  uint64_t entry_index = 0;
  AttestationNumber first_attestation{};
  uint32_t count = 0;
  bool existing = false;  // It was in the ledger already.
  SYMBOLON_FIELDS(sequence, entry_index, first_attestation, count, existing);
};

// Counts the rows that have the same refusal or warning in one column.
struct ReasonSum {
  std::string column;  // It is empty if the whole row is meant.
  std::string reason;
  std::string sentence;
  uint64_t rows = 0;    // This is 0 if the reason concerns the mapping.
  std::string lines{};  // An example is "2, 5, 7, 8, 9, ...".
  SYMBOLON_FIELDS(column, reason, rows, sentence);
};

struct NumberedRecord {
  Bytes number;  // The number includes its separators.
  identity::Record record;
};

// The part of a table's summary that has no personal data.
struct TableOutcome {
  uint64_t rows = 0;             // The file has this many good rows.
  uint64_t attested = 0;         // This includes the pending batches of earlier runs.
  uint64_t corrected = 0;        // This many of the attested ones replace an older version.
  uint64_t still_suspended = 0;  // This many of the corrected ones stay suspended.
  uint64_t unchanged = 0;        // These were attested before with the same content.
  uint64_t ended = 0;            // These were left out, having been revoked or erased before.
  uint64_t expired = 0;          // These records were erased, because their retention is over.
  uint64_t refused = 0;          // The file has this many bad rows.
  uint64_t left_out = 0;         // These have the status "revoked" or "leave out", and are not in `rows`.
  // This many of those left out are attested as revoked, or would be after a confirmation.
  uint64_t revoked_attested = 0, revoked_unconfirmed = 0;
  std::vector<ReasonSum> sums;  // These count the refusals by reason.
  std::vector<ReasonSum> warnings;
  std::vector<Unsearchable> unsearchable;
  std::string refused_file;  // It has the bad rows, if the good ones were published without them.
  std::vector<PublishedBatch> batches;
  bool applied = false;  // The good rows have taken effect, even if others were refused.
  SYMBOLON_FIELDS(rows, attested, corrected, still_suspended, unchanged, ended, left_out, revoked_attested,
                  revoked_unconfirmed, expired, refused, sums, warnings, unsearchable, refused_file, batches,
                  applied);
};

// Counts the records of a publication by what undoing it does to them.
struct UndoOutcome {
  uint64_t revoked = 0;
  uint64_t restored = 0;                   // These are attested anew.
  uint64_t suspended = 0, reinstated = 0;  // These get or lose a table's cause of suspension.
  uint64_t erased = 0;                     // These do not return.
  uint64_t unchanged = 0;                  // These are undone already, or another decision holds for them.
  uint64_t missing = 0;  // The former values of these are destroyed, and no earlier table has them.
  SYMBOLON_FIELDS(revoked, restored, suspended, reinstated, erased, unchanged, missing);
};

struct TaggedRecords {
  uint64_t tagged = 0;  // This many records have got new look-up tags.
  uint64_t before = 0;  // the number of all other records
  SYMBOLON_FIELDS(tagged, before);
};

struct Format0Imported {
  uint64_t attested = 0;   // This run has attested this many records.
  uint64_t before = 0;     // The vault has these already, or has erased them.
  uint64_t revoked = 0;    // These are left out. A table brings them back only with `again`.
  uint64_t suspended = 0;  // This run has suspended this many of `attested` and `before`.
  // New attestations of records that were revoked in format 0, and published here before this run. They are suspended now.
  std::vector<AttestationNumber> to_revoke;
  // These count the `revoked` records that are attested now, and those that still need the office's confirmation.
  uint64_t revoked_attested = 0, revoked_unconfirmed = 0;
  SYMBOLON_FIELDS(attested, before, suspended, revoked, to_revoke, revoked_attested, revoked_unconfirmed);
};

}  // namespace symbolon::office
