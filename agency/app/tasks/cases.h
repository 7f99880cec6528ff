#pragma once
// Operations on the cases of the caller's office. A case is a doubtful table row or record, such as a possible
// duplicate, that a clerk must decide (docs/reference/life.md#cases).

#include <optional>
#include <string>
#include <vector>

#include "app/core/operation.h"
#include "app/core/record_view.h"
#include "app/tasks/queue.h"
#include "office/model/table_outcome.h"
#include "office/model/waiting_changes.h"

namespace symbolon::app {

// An answer that a case offers. `word` says what it does, such as "keep-refused", and `sentence` explains that.
// `same_as` is "accept" or "dismiss", whichever has the same effect on this case. Otherwise it repeats `word`.
struct CaseAnswer {
  std::string word, same_as, sentence;
  bool needs_survivor = false;
  SYMBOLON_FIELDS(word, same_as, sentence, needs_survivor);
};

// Returns every word that answers some kind of case, including "accept" and "dismiss".
std::vector<std::string> AllAnswerWords();

struct ShownCase {
  struct Row {
    std::string record_type, number;
    Attributes attributes;  // the values that accepting the case would publish
    SYMBOLON_FIELDS(record_type, number, attributes);
  };
  // One of the changes that a case `past_limit` asks about. `act` is correct, revoke, reinstate, suspend or misfit.
  struct Example {
    std::string act;
    RecordView record;
    std::optional<Row> row{};  // the values of a correction or a misfit
    SYMBOLON_FIELDS(act, record, row);
  };
  uint64_t id = 0;
  // `reason` is a code, which `sentence` explains. `evidence` names the attestations, grounds, attributes or sources
  // involved, but no values. `origin` is a text such as "births.csv, line 7".
  std::string time, reason, sentence, evidence, origin;
  bool can_accept = false;
  std::vector<CaseAnswer> answers{};
  std::optional<Row> row{};
  // The record in question, and the record that contradicts it.
  std::optional<RecordView> record{}, against{};
  std::string explanation{};            // It has a sentence for each objection to `row`.
  std::vector<OpenRequest> requests{};  // the waiting requests that would settle the case
  // Only a case `past_limit` has these.
  Omittable<office::WaitingChanges> changes{};
  Omittable<std::vector<Example>> examples{};
  Omittable<office::DoubtQuestion> doubt{};  // Only a case `doubt` has it.
  // A case `replaced_documents` has the number of those documents, and the first 100.
  Omittable<uint64_t> document_count{};
  Omittable<std::vector<RecordView>> documents{};
  // A case `ended_in_other_register` says which status its table gives the record, and why that was not applied:
  // other_office, shifted_row, doubtful_row, unconfirmed, overruled, or unknown if an earlier release has opened it.
  Omittable<std::string> status_in_table{}, not_applied{};
  SYMBOLON_FIELDS(id, time, reason, sentence, evidence, origin, can_accept, answers, row, record, against,
                  requests, changes, examples, doubt, document_count, documents, status_in_table,
                  not_applied);
};

// Lists all that waits for a decision. A page has up to 50 open cases, the oldest first, and then the possible duplicates, the
// newest first.
struct ListCases {
  static constexpr Policy kPolicy{"records cases", Right::kDecideCases, Audit::kView};
  uint64_t after = 0;
  SYMBOLON_FIELDS(after);
  struct Reply {
    std::vector<ShownCase> cases;
    Omittable<uint64_t> next{};    // Pass this as `after` to get the next page.
    std::vector<TaskRow> tasks{};  // The first page has the result of ListOtherDecisions.
    SYMBOLON_FIELDS(cases, next, tasks);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Returns one open case. Fails with NotFound (`waits_no_more`) if the case is not open.
struct ShowCase {
  static constexpr Policy kPolicy{"records case", Right::kDecideCases, Audit::kView};
  uint64_t id = 0;
  SYMBOLON_FIELDS(id);
  using Reply = ShownCase;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Decides one case. Accepting a case about a row publishes the row, subject to the approval rules. Accepting a case
// about two data sources declares them to be the same source. Dismissing a conflict leaves the record as it is until
// its data source changes again. Fails with InvalidArgument, and changes nothing, if the case does not offer the answer.
// At a desk, it fails with `request_waits` while only other clerks' requests would settle the case. Elsewhere the answer
// counts, and the requests that have answered the case lapse.
struct DecideCase {
  static constexpr Policy kPolicy{"records decide", Right::kDecideCases, Audit::kChange, kAddsPeople};
  uint64_t id = 0;
  std::string answer{};  // a word of ShownCase::answers, or "accept" or "dismiss"
  // When a duplicate is accepted, this record is kept and the other record is revoked.
  std::optional<AttestationNumber> survivor{};
  std::string attribute{};  // With `keep-published`, this attribute keeps its values.
  uint64_t days = 0;        // With `lift`, the source sends all parts of its list within so many days.
  SYMBOLON_FIELDS(id, answer, survivor, attribute, days);
  struct Reply {
    uint64_t id = 0;
    std::optional<AttestationNumber> attestation_number;  // the attestation of an accepted row
    SYMBOLON_FIELDS(id, attestation_number);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Opens a case for each valid record that would not pass today's checks for new records, unless a clerk has already
// decided about it. After an interruption, the next call resumes.
struct CheckRecords {
  static constexpr Policy kPolicy{"records check", Right::kAdminister, Audit::kNone};
  struct Reply {
    uint64_t checked = 0, opened = 0;
    bool resumed = false;
    uint64_t doubtful = 0;  // the valid records with a doubtful value that nobody has accepted
    SYMBOLON_FIELDS(checked, opened, resumed, doubtful);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
