#pragma once
// Operations on a registry's table: propose a mapping for it, check it, and publish it.

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "app/core/record_view.h"
#include "client/observer.h"
#include "office/model/table_outcome.h"
#include "tables/proposal/proposal.h"

namespace symbolon::app {

// What was, or would be, done with a table. Bad rows are no error. Its lists have only the first hundred rows of each kind.
// Names, numbers and cells are personal data, so only the JSON of a check has them.
struct TableReport : office::TableOutcome {
  // Says why a row is bad, or what is odd about it.
  struct Remark {
    uint64_t line = 0;
    std::string column, reason;
    Omittable<uint64_t> earlier_line{};
    Omittable<std::string> whose{}, value{};
    SYMBOLON_FIELDS(line, column, reason, earlier_line, whose, value);
  };
  // A row that concerns a stored record. It has the fields that the comment of its list names.
  struct Row {
    uint64_t line = 0;
    Omittable<Attributes> attributes{}, before{}, after{};
    Omittable<bool> is_second{};
    Omittable<std::string> act{}, corrected{}, other_number{};
    SYMBOLON_FIELDS(line, attributes, before, after, is_second, act, corrected, other_number);
    // These two are used only in the text output.
    std::optional<office::NumberedRecord> given{};
    std::optional<RecordView> stored{};
  };
  struct Statuses {
    uint64_t revoked = 0, suspended = 0, reinstated = 0;
    SYMBOLON_FIELDS(revoked, suspended, reinstated);
  };

  bool ok = false, checked_only = false;
  uint64_t unchecked_guesses = 0;  // lines of the mapping that still have an open question
  uint64_t kept_count = 0;
  Omittable<uint64_t> publication{};     // for `records undo`, unless there was nothing to do
  std::vector<std::string> twice_texts;  // "line 7: NUMBER and OTHER", if a person is there
  Statuses statuses;
  std::vector<Remark> refusals, odd;
  std::vector<Row> corrections;     // before, after, and is_second if the record was corrected earlier
  std::vector<Row> status_changes;  // attributes, and the act that the row's status asks for
  std::vector<Row> kept;   // attributes, and when they were `corrected` by hand; the file has the old ones
  std::vector<Row> twice;  // attributes, and the other_number under which the person seems to be published
  SYMBOLON_MORE_FIELDS(office::TableOutcome, ok, checked_only, statuses, refusals, twice, unchecked_guesses,
                       publication);
  ExitCode exit_code() const { return ok ? kOk : kBadInput; }
};

// The options of `symbolon publish`, whose help explains them. Each operation ignores those that it has no use for.
struct TableRequest {
  File file{}, mapping{}, propose{};
  std::string type{}, name{}, decide{};
  std::vector<std::string> column{}, value{}, answer{};
  std::optional<uint64_t> keep_years{};
  bool skip_bad = false, correct = false, again = false, yes = false, attest_revoked = false;
  SYMBOLON_FIELDS(file, mapping, propose, type, name, decide, column, value, answer, keep_years, skip_bad,
                  correct, again, yes, attest_revoked);

  std::string sheet{}, out{};
  uint32_t batch_size = 4096;
  bool tag_later = false, revoke_lost = false;
  bool shows_checking = false;  // reports checking as a separate stage; the desk has only one progress bar
  Note on_guesses = NoNote;     // is told first which lines of the mapping are still guesses
  // Shows a person the corrections and changes of status, before the first question.
  std::function<void(const TableReport&)> preview{};
};

// Writes the mapping file `propose`, which must not exist yet. It uses no vault.
struct ProposeMapping : TableRequest {
  static constexpr Policy kPolicy{"publish propose", Right::kPublish, Audit::kNone};
  bool check = false;  // is accepted, and changes nothing
  SYMBOLON_MORE_FIELDS(TableRequest, check);
  struct Reply {
    office::Proposal proposal;
    office::Answers answers;
    absl::StatusOr<office::Mapping> mapping;  // or why the file cannot be used yet
    std::vector<identity::Record> examples{};
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};
void to_json(Json& json, const ProposeMapping::Reply& reply);

// Checks every row, and compares it with the vault if that can be opened. Only with `correct` is it an error if it cannot.
struct CheckTable : TableRequest {
  static constexpr Policy kPolicy{"publish check", Right::kPublish, Audit::kView};
  struct Reply : TableReport {
    std::optional<std::string> record_type;
    std::vector<Attributes> examples;
    std::vector<identity::Record> first_records;  // as many of the examples as a terminal shows
    SYMBOLON_MORE_FIELDS(TableReport, record_type, examples, corrections, status_changes, kept, odd);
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
