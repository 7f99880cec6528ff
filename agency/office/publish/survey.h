#pragma once
// The first reading of a registry's file: is every row good?

#include <absl/status/statusor.h>

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "office/model/given_record.h"
#include "office/publish/publish_options.h"
#include "office/publish/table_doubts.h"
#include "tables/importer.h"
#include "tables/proposal/column_changes.h"

namespace symbolon::office {

// Warnings: other rows have a date of birth or a family name, and these have none.
inline constexpr char kNoBirthDate[] = "no_birth_date";
inline constexpr char kNoFamilyName[] = "no_family_name";

struct BadRow {
  uint64_t line = 0;
  std::string reasons{};
};

struct Survey {
  uint64_t good = 0;
  uint64_t bad = 0;
  uint64_t held = 0;          // So many bad rows only wait for a decision, and do not stop the others.
  uint64_t kept_refused = 0;  // A clerk has answered so many of those.
  uint64_t in_doubt = 0;      // Doubts hold so many of those.
  uint64_t differing = 0;     // So many bad rows only differ from their records.
  std::optional<uint64_t> first_unread_line;  // From here on, rows may not even have been read.
  bool waits_for_clerk = false;               // One of those needs its case, although the table is refused.
  uint64_t left_out = 0;                      // by their status, or by the answer to a doubt
  std::vector<Refused> refusals;              // the first kMaxShown of each sum
  std::vector<ReasonSum> sums;                // of all refusals
  std::vector<Refused> odd;                   // about good rows, likewise
  std::vector<ReasonSum> warnings;            // of all these
  std::vector<BadRow> bad_rows;               // all
  std::vector<NumberedRecord> examples;       // the first good ones
  std::vector<Bytes> example_numbers;         // their numbers, as the register writes them
  std::optional<identity::Record> seen;       // of the good rows, as NoteAttributes gathers it
  std::vector<std::string>
      columns;  // as DistinctNames gives them, up to the last that is named or in question
  std::map<std::string, ColumnCodes> questions;  // the columns with unexplained texts that may be a status
  std::map<std::string, ColumnCodes> answered;   // the columns that ApplyEarlierAnswer has settled
  std::vector<ColumnChange> column_changes;      // HoldRowsWithUnreadStatus takes them.
  // The lines of new records with such a text, by their places. They count as bad, but do not stop the other rows.
  std::map<uint64_t, uint64_t> unanswered;
  FoundDoubts doubts;
  // The file as a whole has a problem (IsOfWholeFile): there are no good rows to go on with.
  bool unreadable = false;
  Digest digest{};
  // It stays the same if the file is only sorted, or saved in another way.
  uint32_t checksum_of_cells = 0;
  std::vector<uint64_t> trail;  // for FileSource::Follow

  // So many bad rows only wait for a decision or an answer.
  uint64_t waiting() const { return held + unanswered.size(); }
};

absl::StatusOr<Mapping> LoadMapping(const PublishOptions& options);

struct SurveyedRow : RowInWork {
  std::vector<const FieldMapping*> lacks;  // date of birth, family name
  // For SurveyHooks::prepare to fill.
  RecordKeys keys;
  Bytes stored;
  bool is_new = false;                 // for the RowCheck to set, if the vault lacks the record
  bool is_unchanged = false;           // likewise, if it equals its record
  std::vector<RecordProblem> remarks;  // likewise: the warnings of its admission
  std::vector<Refusal> doubts;         // likewise: Admission::doubts
  std::string objections;              // likewise: why it waits
  bool is_kept_refused = false;        // likewise: a clerk has answered its case
  bool may_be_misread = false;  // likewise: only its personal number fits its record, so it stops the table
  RecordId repeats{};  // likewise: the office's valid record that this new row repeats under another number
  bool status_applies = false;  // SurveyHooks::refused has said so
  EmptiedRow by_answers;
};

struct SurveyHooks {
  KnownDoubts doubts{};
  // Returns further warnings about whole columns, after the last row.
  std::function<absl::StatusOr<std::vector<Refusal>>(const Survey&)> warn_of_columns = [](const Survey&) {
    return std::vector<Refusal>();
  };
  // Gets each row that the RowCheck has refused for its doubts, unless an answer leaves it out.
  std::function<absl::Status(SurveyedRow&)> held_in_doubt = [](SurveyedRow&) { return absl::OkStatus(); };
  // Gets every good row before `check`, on any thread.
  std::function<void(SurveyedRow&)> prepare = [](SurveyedRow&) {};
  // Gets every few hundred rows before `check`, the bad ones too.
  std::function<absl::Status(std::span<const SurveyedRow>)> expect = [](std::span<const SurveyedRow>) {
    return absl::OkStatus();
  };
  // Gets each row with a status that has a mistake, as RecordReader::Salvage reads it. Returns true if its status
  // reaches its record all the same.
  std::function<absl::StatusOr<bool>(const ImportedRow&, const TableRow&)> refused =
      [](const ImportedRow&, const TableRow&) { return false; };
  // After every few hundred rows. `total` is an estimate, or 0.
  std::function<absl::Status(uint64_t rows, uint64_t total)> between = [](uint64_t, uint64_t) {
    return absl::OkStatus();
  };
};

// Reads the file through the mapping, on all cores; `check` gets every good row in order, and may refuse it with a reason.
using RowCheck = std::function<absl::StatusOr<std::string>(SurveyedRow&)>;  // "" is good
absl::StatusOr<Survey> SurveyFile(const std::string& file, const Mapping& mapping, const RowCheck& check,
                                  const SurveyHooks& hooks = {});

// Holds the new rows that have an unexplained text in a column of Survey::questions.
void HoldRowsWithUnreadStatus(Survey& survey);

// Writes the header and the survey's bad rows as CSV in UTF-8, with the reasons in a new first column. No cell is a formula
// (spreadsheet_text.h). The same mapping reads the result, because of its byte order mark.
absl::Status WriteBadRows(const std::string& file, const Mapping& mapping, const Survey& survey,
                          const std::string& out);

std::string BadRowsFile(const PublishOptions& options);

// Reports rows as refused that passed the survey, but then had to wait for a decision because of an earlier row.
absl::Status RefuseWaitingRows(const PublishOptions& options, const Mapping& mapping,
                               const std::vector<uint64_t>& lines, Survey& survey, PublishSummary& summary);

// YYYY-MM-DD where days begin first.
std::string LatestToday();

// A reader for a second look at the same file. `source` must outlive it. For `is_checked` see ImportOptions.
absl::StatusOr<std::unique_ptr<RecordReader>> OpenRecords(class FileSource& source, const Mapping& mapping,
                                                          bool is_checked = false);

}  // namespace symbolon::office
