#pragma once
// Operations that check and publish a table of records (CSV or xlsx), and propose a mapping from its columns to record
// attributes.

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "app/core/record_view.h"
#include "app/tasks/queue.h"
#include "client/observer.h"
#include "office/model/table_outcome.h"
#include "tables/proposal/column_review.h"
#include "tables/proposal/proposal.h"

namespace symbolon::app {

// The result of publishing a table, or of a dry run. Invalid rows are reported here, and do not fail the call. Each
// list has at most the first hundred rows. Names, numbers and cells are personal data, so the JSON includes them only
// for a dry run.
struct TableReport : office::TableOutcome {
  // Says why a row is bad, or what is odd about it.
  struct Remark {
    uint64_t line = 0;
    std::string column, reason;
    Omittable<uint64_t> earlier_line{};
    // `whose` has the row's register number and the person's name, and `value` the cell's text.
    Omittable<std::string> whose{}, value{};
    SYMBOLON_FIELDS(line, column, reason, earlier_line, whose, value);
  };
  // A row that concerns a stored record. Each list of rows below says which fields it sets.
  struct Row {
    uint64_t line = 0;
    Omittable<Attributes> attributes{}, before{}, after{};
    Omittable<bool> is_second{};
    Omittable<std::string> act{}, corrected{}, other_number{};
    SYMBOLON_FIELDS(line, attributes, before, after, is_second, act, corrected, other_number);
    // `given` and `stored` are used only in the text output.
    std::optional<office::NumberedRecord> given{};
    std::optional<RecordView> stored{};
  };
  struct Statuses {
    uint64_t revoked = 0, suspended = 0, reinstated = 0;
    SYMBOLON_FIELDS(revoked, suspended, reinstated);
  };

  bool ok = false, checked_only = false;  // `checked_only` is true for a dry run
  uint64_t unchecked_guesses = 0;         // lines of the mapping that still have an open question
  uint64_t kept_count = 0;                // the number of rows of the kind that `kept` lists
  Omittable<uint64_t> publication{};      // the number to pass to `records undo`; unset if nothing changed
  // Suspected duplicates, as "line 7: NUMBER and OTHER". Filled in only for an interactive caller.
  std::vector<std::string> twice_texts;
  bool is_stopped = false;         // A fault of the whole file stops its good rows too, even with `skip_bad`.
  bool has_blocking_rows = false;  // Refused rows stop the good ones, unless `skip_bad` is set.
  Statuses statuses;
  std::vector<Remark> refusals, odd;  // the errors of rejected rows, and the warnings about accepted rows
  // Rows that correct a record. They set `before` and `after`, and `is_second` if the record was corrected earlier.
  std::vector<Row> corrections;
  std::vector<Row> status_changes;  // Rows that change a record's status. They set `attributes` and `act`.
  // Rows that still have the old values of a record that was corrected manually. They set `attributes`, and `corrected`
  // to the time of that correction.
  std::vector<Row> kept;
  // Rows whose person seems to be published under another number. They set `attributes` and `other_number`.
  std::vector<Row> twice;
  Omittable<DecisionCount> decisions{};  // After a command has published, so many tasks wait for a clerk.
  SYMBOLON_MORE_FIELDS(office::TableOutcome, ok, checked_only, statuses, refusals, twice, unchecked_guesses,
                       publication, decisions);
  ExitCode exit_code() const { return ok ? kOk : kBadInput; }
};

// A person's answer to one of TableOutcome::doubts.
struct AnswerToDoubt {
  std::string column{}, reason{}, answer{};
  SYMBOLON_FIELDS(column, reason, answer);
};

// The options of `symbolon publish`. Each operation ignores the options that do not apply to it.
struct TableRequest {
  // `file` is the table, `mapping` the mapping file to read, and `propose` the mapping file to write.
  File file{}, mapping{}, propose{};
  // `name` is the table's name in the task list. `decide` is the status to give to rows that wait for a clerk's
  // decision: "valid", "suspended" or "revoked".
  std::string type{}, name{}, decide{};
  std::string source{};  // the name that a proposal gives its source
  // The user's choices for a proposed mapping, as COLUMN=ATTRIBUTE, ATTRIBUTE:TEXT=VALUE and QUESTION=ANSWER.
  std::vector<std::string> column{}, value{}, answer{};
  std::optional<uint64_t> keep_years{};  // the retention period
  // `skip_bad` publishes the valid rows even if other rows are rejected. `correct` lets changed rows replace their
  // published versions. `again` also publishes records that were revoked or erased before. `yes` skips the confirmation
  // prompts. `attest_revoked` publishes rows that arrive revoked, so that look-ups find them as revoked.
  bool skip_bad = false, correct = false, again = false, yes = false, attest_revoked = false;
  std::vector<AnswerToDoubt> doubts{};  // A person has seen these doubts of this very table.
  SYMBOLON_FIELDS(file, mapping, propose, type, name, decide, source, column, value, answer, keep_years,
                  skip_bad, correct, again, yes, attest_revoked, doubts);

  std::string sheet{}, out{};  // `out` is a folder that receives each row's credential
  uint32_t batch_size = 4096;
  // `tag_later` publishes without the tags by which look-ups find a record, which is faster. `revoke_lost` revokes the
  // office's published records that the vault lacks.
  bool tag_later = false, revoke_lost = false;
  // Reports validation as a separate progress stage. The web interface does not, as it has only one progress bar.
  bool shows_checking = false;
  // Called at the start with the lines of the mapping that are still unconfirmed guesses.
  Note on_guesses = NoNote;
  // Shows the user the warnings, corrections and status changes before the first confirmation prompt.
  std::function<void(const TableReport&)> preview{};
  // Asks a person about the doubts that hold rows, before anything is published.
  std::function<std::vector<AnswerToDoubt>(const std::vector<office::DoubtQuestion>&)> answer_doubts{};
};

// Writes the mapping file `propose`, which must not exist yet.
struct ProposeMapping : TableRequest {
  static constexpr Policy kPolicy{"publish propose", Right::kPublish, Audit::kNone};
  bool check = false;  // accepted, but ignored
  // A person sees the proposal and answers its questions about this very table. A job leaves it unset.
  bool for_person = false;
  // The person is asked about columns (tables/proposal/column_review.h), and has given the answers in `reading`.
  bool by_columns = false;
  std::vector<std::string> reading{};
  SYMBOLON_MORE_FIELDS(TableRequest, check, for_person, by_columns, reading);
  // If set, it is called with each proposal, until it returns nothing. What it returns replaces `said`.
  std::function<std::optional<office::PersonsAnswers>(const office::ReviewedProposal&)> ask{};
  // This one is called first if the file cannot be read without the question's answer.
  std::function<std::optional<office::PersonsAnswers>(const office::Question&)> ask_encoding{};
  office::PersonsAnswers said{};  // in an earlier dialogue about the table
  struct Reply {
    office::Proposal proposal;
    office::Answers answers;
    absl::StatusOr<office::Mapping> mapping;  // the parsed mapping, or the reason why it is not usable yet
    std::vector<office::NumberedRecord> examples{};
    office::ColumnReview review{};  // empty without `by_columns`
    // A page gets this question, and nothing else, while the file cannot be read without its answer.
    std::optional<office::Question> encoding_question{};
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};
void to_json(Json& json, const ProposeMapping::Reply& reply);

// Validates every row, and compares it with the stored records. If the vault cannot be opened, the comparison is
// skipped, or the call fails if `correct` is set.
struct CheckTable : TableRequest {
  static constexpr Policy kPolicy{"publish check", Right::kPublish, Audit::kView};
  struct Reply : TableReport {
    std::optional<std::string> record_type;
    std::vector<Attributes> examples;
    std::vector<std::string> example_numbers;           // The examples' numbers, as the register writes them.
    std::vector<office::NumberedRecord> first_records;  // as many of the examples as a terminal shows
    SYMBOLON_MORE_FIELDS(TableReport, record_type, examples, example_numbers, corrections, status_changes,
                         kept, odd);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Publishes each row exactly once, however often it is interrupted and called again.
struct PublishTable : TableRequest {
  static constexpr Policy kPolicy{"publish", Right::kPublish, Audit::kChange, kAddsPeople | kIsFrequent};
  using Reply = TableReport;
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
