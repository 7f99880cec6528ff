#pragma once
// The results of publishing a table, undoing a publication, adding look-up tags, and importing old credentials.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "client/field_list.h"
#include "identity/record.h"
#include "office/model/ids.h"

namespace symbolon::office {

// A kind of look-up that will find none of a table's records, because all rows lack an attribute that it searches by.
struct Unsearchable {
  // The name of the look-up profile, which is the set of attributes to search by.
  std::string_view by;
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
  bool existing = false;  // The batch was in the ledger already.
  SYMBOLON_FIELDS(sequence, entry_index, first_attestation, count, existing);
};

// Counts the rows that have the same refusal or warning in one column.
struct ReasonSum {
  std::string column;  // empty if the reason concerns the whole row
  std::string reason;
  std::string sentence;
  uint64_t rows = 0;    // This is 0 if the reason concerns the mapping.
  std::string lines{};  // the rows' line numbers, such as "2, 5, 7, 8, 9, ..."
  SYMBOLON_FIELDS(column, reason, rows, sentence);
};

// Asks about all rows that one doubt about one column holds (tables/doubts.h).
struct DoubtQuestion {
  // The first row with a text. It is personal data.
  struct Example {
    uint64_t line = 0;
    std::string whose{}, value{};
    uint64_t rows = 0;  // So many rows have this text.
    SYMBOLON_FIELDS(line, whose, value, rows);
  };

  std::string column{};  // It is empty if the doubt concerns whole rows.
  std::string reason{}, sentence{};
  uint64_t rows = 0, texts = 0;  // So many rows are held, and they have so many different texts.
  std::vector<std::string> answers{};
  Omittable<std::vector<Example>> examples{};
  SYMBOLON_FIELDS(column, reason, sentence, rows, texts, answers, examples);

  // Returns a sentence such as `3 rows wait because of the column "Surname".`
  std::string Headline() const;
};

struct NumberedRecord {
  Bytes number;  // The number includes its separators.
  identity::Record record;
};

// The part of a table's summary that has no personal data.
struct TableOutcome {
  uint64_t rows = 0;             // good rows in the file
  uint64_t attested = 0;         // records attested, including pending batches of earlier runs
  uint64_t corrected = 0;        // attested records that replace an older version
  uint64_t still_suspended = 0;  // corrected records that stay suspended
  uint64_t unchanged = 0;        // rows that were attested before with the same content
  uint64_t ended = 0;            // rows skipped because their records were revoked or erased before
  uint64_t expired = 0;          // records erased because their retention period is over
  uint64_t refused = 0;          // bad rows in the file
  uint64_t kept_refused = 0;     // those of them whose case a clerk has dismissed
  uint64_t in_doubt = 0;         // those of them that `doubts` hold
  uint64_t left_out =
      0;  // rows with the status "revoked" or "leave out", or with that answer; not counted in `rows`
  // How many of the `left_out` rows are attested as revoked, and how many would be if the user confirmed it.
  uint64_t revoked_attested = 0, revoked_unconfirmed = 0;
  std::vector<ReasonSum> sums;  // the refusals, counted by reason
  std::vector<ReasonSum> warnings;
  std::vector<DoubtQuestion> doubts;  // without examples
  std::vector<Unsearchable> unsearchable;
  std::string refused_file;  // the file that lists the bad rows, if the good rows were published without them
  std::vector<PublishedBatch> batches;
  bool applied = false;  // The good rows have taken effect, even if others were refused.
  // So many revocations and suspensions of published records were not applied.
  uint64_t not_revoked = 0, not_suspended = 0;
  bool held = false;  // The table is past its limit. It has changed nothing but provisional suspensions.
  uint64_t past_limit_case = 0;  // If rows of this table are held, this case asks about them.
  SYMBOLON_FIELDS(rows, attested, corrected, still_suspended, unchanged, ended, left_out, revoked_attested,
                  revoked_unconfirmed, expired, refused, sums, warnings, unsearchable, refused_file, batches,
                  applied, not_revoked, not_suspended, kept_refused, held, past_limit_case, in_doubt, doubts);
};

// Counts the records of a publication by what undoing it does to them.
struct UndoOutcome {
  uint64_t revoked = 0;
  uint64_t restored = 0;                   // records that are attested anew
  uint64_t suspended = 0, reinstated = 0;  // records on which a table's suspension is imposed, or lifted
  uint64_t erased = 0;                     // erased records, which cannot be restored
  uint64_t unchanged = 0;       // records that are undone already, or for which another decision prevails
  uint64_t missing = 0;         // records whose former values are destroyed and are in no earlier table
  uint64_t kept_adoptions = 0;  // adopted children's records that keep the publication's values
  SYMBOLON_FIELDS(revoked, restored, suspended, reinstated, erased, unchanged, missing, kept_adoptions);
};

struct TaggedRecords {
  uint64_t tagged = 0;  // This many records have got new look-up tags.
  uint64_t before = 0;  // the number of all other records
  SYMBOLON_FIELDS(tagged, before);
};

// The result of importing credential files of format 0, the data format of builds before release 0.1.0.
struct Format0Imported {
  uint64_t attested = 0;  // This run has attested this many records.
  uint64_t before = 0;    // records that the vault has already, or has erased
  // Revoked records, which are skipped. A table can republish them only with PublishOptions::again.
  uint64_t revoked = 0;
  uint64_t suspended = 0;  // This run has suspended this many of `attested` and `before`.
  // New attestations of records that were revoked in format 0, and published here before this run. They are suspended
  // now.
  std::vector<AttestationNumber> to_revoke;
  // How many of the `revoked` records are attested now, and how many still need the office's confirmation.
  uint64_t revoked_attested = 0, revoked_unconfirmed = 0;
  SYMBOLON_FIELDS(attested, before, suspended, revoked, to_revoke, revoked_attested, revoked_unconfirmed);
};

}  // namespace symbolon::office
