#pragma once
// Publishing a registry's file: every row attested exactly once, however often and wherever it is interrupted.
//
//   1. finish what earlier programs had begun, and erase the records whose time is over
//   2. read the whole file and refuse it if any row is bad (or note the bad rows, with skip_bad); ask before records are
//      corrected; nothing is sent yet
//   3. read the rows again that are not in the vault yet, or are different there; they go into batches
//
// Both readings use all cores. Memory: three batches, about 6 bytes for each row, and 4 for each record of the vault.

#include <absl/status/statusor.h>

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "identity/record.h"
#include "office/executor/begin.h"
#include "office/model/table_outcome.h"
#include "office/rules/decide.h"
#include "tables/importer.h"

namespace symbolon::office {

// Rows with the same mistake, and corrections, that are kept to be shown; more are only counted (skip_bad writes all bad rows to
// a file).
inline constexpr size_t kMaxShown = 100;
inline constexpr size_t kMostExamples = 10;

// Why a row is bad, or what is odd about it.
struct Refused {
  uint64_t line = 0;
  std::string column;         // empty for the whole row
  std::string reason;         // a code
  std::string why;            // the same in a sentence
  uint64_t earlier_line = 0;  // the row that has the same, if that is the reason
  RowAsItStands row{};        // personal data: only for the person who has the file

  std::string Text() const {
    const std::string other = earlier_line == 0 ? "" : " See line " + std::to_string(earlier_line) + ".";
    return (column.empty() ? "" : column + ": ") + why + other;
  }
};

// A record that was published before and is different in the file.
struct Correction {
  uint64_t line = 0;
  RecordId id{};  // of the stored record
  NumberedRecord after;
  bool is_second = false;  // the record was corrected before, so the file may be older than that
};

// A record that was corrected here by hand. The file still has the old version, which is left out.
struct Kept {
  uint64_t line = 0;
  RecordId id{};  // of the stored record
  uint64_t corrected_ms = 0;
  NumberedRecord record;
};

// A new record about somebody who seems to have one already, published before with another number.
struct Twice {
  uint64_t line = 0;
  RecordId id{};  // of the stored record
  NumberedRecord record;
  Bytes other_number;
};

// A published record whose row has another status.
struct StatusInRow {
  uint64_t line = 0;
  RecordId id{};  // of the stored record
  Act act = Act::kRevoke;
  NumberedRecord record;
};

struct PublishSummary : TableOutcome {
  uint64_t publication = 0;                 // its number, or 0 if there was nothing to do
  std::map<Act, uint64_t> status_counts;    // of the records that are revoked, suspended and reinstated
  std::vector<StatusInRow> status_changes;  // the first kMaxShown of them
  std::vector<Refused> refusals;            // the first kMaxShown of each sum
  std::vector<Refused> odd;                 // about rows that are good, likewise
  std::vector<Correction> corrections;      // the first kMaxShown
  std::vector<Kept> kept;                   // likewise
  std::vector<Twice> twice;                 // likewise
  std::vector<NumberedRecord> examples;     // the first kMostExamples good rows, as they are attested
  std::vector<Bytes> example_numbers;       // their numbers, as the register writes them
  std::string twice_file;                   // of a watched folder, if somebody seems to be registered twice
  std::string warnings_file;                // of a watched folder, if there are other warnings

  // The first kMaxShown erased numbers that wait for a decision, by their lines.
  std::map<uint64_t, Bytes> erased_numbers;

  // The number of rows that publishing would attest. Only CheckFile counts them.
  uint64_t to_attest = 0;
};

struct PublishOptions {
  std::string file;
  std::string mapping_file;
  std::string record_type;  // must be the mapping's; empty: whatever the mapping says
  std::string sheet{};      // of a workbook; empty: the mapping's
  std::string name{};       // in the list of publications; empty: the file's
  std::string out{};  // a folder for the credentials of the rows, and for the file of skip_bad; empty: none
  uint32_t batch_size = 4096;
  bool skip_bad = false;  // publish the good rows; bad ones go to refused-<file>.csv beside the file
  bool correct = false;   // rows that have changed replace what was published; otherwise they are bad
  bool again = false;     // publish also what was revoked or erased
  std::optional<ledger::Status> decision{};  // about the rows that wait for one; otherwise they are bad
  bool changes_statuses = true;              // as the rows say, after `ask`; otherwise such rows are bad
  bool guesses_confirmed = false;            // by a person, although the mapping has open lines
  bool attest_revoked = false;               // the confirmation that RevokedRows needs
  // Asks a person for that confirmation, if one is there.
  std::function<absl::Status(const std::string& question)> confirm_revoked = nullptr;
  // Whether to revoke the attestations that the vault does not have. Without it they are an error.
  AskAboutLost revoke_lost = nullptr;
  // Asked before records are corrected or get another status. The summary has them.
  std::function<absl::Status(const PublishSummary&, const std::string& question)> ask =
      [](const PublishSummary&, const std::string& question) {
        return absl::FailedPreconditionError(question);
      };
  // Before anything of the file is sent, and also if nothing is new.
  std::function<absl::Status(const PublishSummary&)> on_checked = [](const PublishSummary&) {
    return absl::OkStatus();
  };
  // Of step 2. The total is an estimate, or 0.
  std::function<void(uint64_t rows, uint64_t total)> on_checking = [](uint64_t, uint64_t) {};
  // Before the indexes of a vault with so many versions are rebuilt (RecordSearch::ExpectRecords).
  std::function<void(uint64_t versions)> on_rebuilding = [](uint64_t) {};
  // Of step 3.
  std::function<void(uint64_t rows, uint64_t total)> on_progress = [](uint64_t, uint64_t) {};
};

// Step 2 alone: is every row good? With a vault, also what was published before, and what would be corrected.
// `lookups` are the agency's, as far as they are known.
absl::StatusOr<PublishSummary> CheckFile(const PublishOptions& options, Vault* vault,
                                         const ledger::LookupRules& lookups = {});

// With refusals and not skip_bad the summary comes back with refused > 0 and nothing published, unless all of them only
// wait for a decision or an answer. Its suspensions and revocations are applied even then.
// Other errors: the file, mapping, vault or key cannot be used; the network cannot be reached in time (run again).
absl::StatusOr<PublishSummary> Publish(Registrar& registrar, Vault& vault, const PublishOptions& options);

}  // namespace symbolon::office
