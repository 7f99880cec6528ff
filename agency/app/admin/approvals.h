#pragma once
// Operations on change requests that wait for a second person's approval. A caller sees a request only if it belongs to
// the caller's office or an office below, and concerns no record that another office has hidden (restricted). Asking
// for any other request fails with NotFound (`no_such_request`).

#include <functional>
#include <string>
#include <vector>

#include "app/core/lapsed_requests.h"
#include "app/operations/record_changes.h"

namespace symbolon::app {

// A request with all that its approver must see. It holds personal data.
struct RequestView {
  struct Record {
    RecordId id{};
    std::string record_type, number;
    Attributes attributes;
    std::string title;
    std::string number_as_registered;
    SYMBOLON_FIELDS(id, record_type, number, attributes, number_as_registered);
  };
  uint64_t request = 0;
  // `clerk` is the request's author, and `act` the requested action, such as "revoke". `ground` is the category of the
  // change, such as fraud, and `reason` is the author's explanation.
  std::string time, clerk, act, ground, reason;
  std::string ids;                 // the ids of all its records, as ranges
  std::vector<std::string> shown;  // lines of text with the new values and new rows
  // Whether approval also executes the change. If false, the clerk then finishes or repeats the command.
  bool carries_out = false;
  std::string approver;  // empty until the request is approved
  std::string counts_text;
  nlohmann::ordered_map<std::string, uint64_t> counts{};  // the number of records for each act
  std::vector<Record> records{};
  uint64_t more_records = 0;  // how many records the request covers beyond those in `records`
  struct NewRecord {
    std::string record_type;
    office::GivenAttributes attributes;  // all values to store, except derived attributes
    SYMBOLON_FIELDS(record_type, attributes);
  };
  std::vector<NewRecord> new_records{};  // in the order of the lines of `shown` that begin with "+"
  // Whether the caller made this request, and can execute it with FinishRequest once it is approved.
  bool may_finish = false;
  bool adoption = false;  // whether this correction is an adoption
  // If true, this adoption revokes the old certificate without naming its successor.
  bool unlinked = false;
  std::string status{};  // as in OpenRequest
  SYMBOLON_FIELDS(request, time, clerk, act, counts, ground, reason, ids, more_records, records, shown,
                  carries_out, approver, new_records, may_finish, unlinked, status, adoption);
};

// Returns the requests, the oldest first.
struct ListRequests {
  static constexpr Policy kPolicy{"clerk requests", Right::kApprove, Audit::kView};
  uint64_t after = 0;
  uint64_t page_size = 0;  // 0 lists all.
  SYMBOLON_FIELDS(after, page_size);
  struct Reply {
    std::vector<RequestView> requests;
    Omittable<uint64_t> next{};        // Pass this as `after` to get the next page.
    std::vector<LapsedView> lapsed{};  // Only the first page has these.
    SYMBOLON_FIELDS(requests, next, lapsed);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Returns one request, with the records that conflict with it and the options that its author has chosen.
struct ShowRequest {
  static constexpr Policy kPolicy{"clerk request", Right::kApprove, Audit::kView};
  uint64_t request = 0;
  SYMBOLON_FIELDS(request);
  struct Reply : RequestView {
    // For a single new or corrected record, the validation result that the author's form would show now.
    std::optional<FormCheck> check{};
    std::optional<RecordView> survivor{};  // the record that is kept if the request revokes a duplicate
    std::string operation{};
    // The arguments with which the author called `operation`, without file names. Null for a request about a table.
    Json options{};
    Omittable<bool> lacks_approver{};  // This is the caller's own request, and no other clerk can approve it.
    SYMBOLON_MORE_FIELDS(RequestView, check, survivor, operation, options, lacks_approver);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Approves a request, and executes it if it fully describes the change. Fails with `own_request` if the caller is the
// request's author, and with `values_changed` if a value that it would correct has been changed since it was made.
struct ApproveRequest {
  static constexpr Policy kPolicy{"clerk approve", Right::kApprove, Audit::kChange, kChangesStaff};
  std::optional<uint64_t> request{};
  bool yes = false;                                // skips the confirmation prompt
  std::function<void(const RequestView&)> show{};  // called before the caller is asked to confirm
  PreviewChange preview{};
  SYMBOLON_FIELDS(request, yes);
  // The inherited fields are empty unless `carried_out` is true.
  struct Reply : ChangeReply {
    uint64_t request = 0;
    bool carried_out = false;
    std::string clerk{};
    // The approver's part of a clerk's new passphrase, shown only once. The supervisor has the first part.
    Omittable<std::string> second_part{};
    SYMBOLON_MORE_FIELDS(ChangeReply, request, carried_out, second_part);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Carries out the caller's own approved request about one record, exactly as it was asked. Fails with `not_approved`,
// or with `must_repeat` if the clerk has to repeat the command instead, as for a table. If the approval no longer covers
// what the call would do, the request lapses, and a new one takes its place.
struct FinishRequest {
  static constexpr Policy kPolicy{"clerk finish", Right::kManageOffice, Audit::kNone};
  std::optional<uint64_t> request{};
  File out{};  // the output file for a certificate or an export
  SYMBOLON_FIELDS(request, out);
  struct Reply {
    bool ok = false;
    std::string operation;
    Json result;  // the reply of that operation, whose rights and audit rule apply
    ExitCode code = kOk;
    SYMBOLON_FIELDS(ok, operation, result);
    ExitCode exit_code() const { return code; }
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Rejects a request and tells its author the caller's reason. If the caller is the author, withdraws the request.
struct RejectRequest {
  static constexpr Policy kPolicy{"clerk reject", Right::kApprove, Audit::kChange};
  std::optional<uint64_t> request{};
  SYMBOLON_FIELDS(request);
  struct Reply {
    uint64_t request = 0;
    SYMBOLON_FIELDS(request);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
