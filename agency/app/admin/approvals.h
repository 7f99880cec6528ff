#pragma once
// Operations on the requests that wait for a second person's approval. A caller gets only the requests of its
// jurisdiction, and none about another office's restricted record: those fail with NotFound (`no_such_request`).

#include <functional>
#include <string>
#include <vector>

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
  std::string time, clerk, act, ground, reason;
  std::string ids;                 // the ids of all its records, as ranges
  std::vector<std::string> shown;  // new values and new rows
  bool carries_out = false;        // false: after the approval, the clerk finishes or repeats the command
  std::string approver;            // empty while it waits
  std::string counts_text;
  nlohmann::ordered_map<std::string, uint64_t> counts{};  // the number of records for each act
  std::vector<Record> records{};
  uint64_t more_records = 0;  // how many records the request covers beyond those in `records`
  struct NewRecord {
    std::string record_type;
    office::GivenAttributes attributes;  // all values to store, except those derived from them
    SYMBOLON_FIELDS(record_type, attributes);
  };
  std::vector<NewRecord> new_records{};  // in the order of the lines of `shown` that begin with "+"
  bool may_finish = false;  // It is the caller's own, and FinishRequest can carry it out once it is approved.
  bool unlinked = false;    // After this correction, the old certificate will not lead to the new one.
  SYMBOLON_FIELDS(request, time, clerk, act, counts, ground, reason, ids, more_records, records, shown,
                  carries_out, approver, new_records, may_finish, unlinked);
};

// Gives the requests, the oldest first.
struct ListRequests {
  static constexpr Policy kPolicy{"clerk requests", Right::kApprove, Audit::kView};
  uint64_t after = 0;
  uint64_t page_size = 0;  // 0 lists all.
  SYMBOLON_FIELDS(after, page_size);
  struct Reply {
    std::vector<RequestView> requests;
    Omittable<uint64_t> next{};  // `after` of the next page
    SYMBOLON_FIELDS(requests, next);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Gives one request, together with the records that speak against it and the options that its author has chosen.
struct ShowRequest {
  static constexpr Policy kPolicy{"clerk request", Right::kApprove, Audit::kView};
  uint64_t request = 0;
  SYMBOLON_FIELDS(request);
  struct Reply : RequestView {
    std::optional<FormCheck>
        check{};  // This is what the author's form would show now, for one new or corrected record.
    std::optional<RecordView> survivor{};  // This record stays if the request revokes a duplicate.
    std::string operation{};
    Json
        options{};  // This is the author's whole call of that operation, without file names. It is null for a table.
    SYMBOLON_MORE_FIELDS(RequestView, check, survivor, operation, options);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Approves a request, and carries it out if it names the whole change. Approving one's own request fails with `own_request`.
struct ApproveRequest {
  static constexpr Policy kPolicy{"clerk approve", Right::kApprove, Audit::kChange};
  std::optional<uint64_t> request{};
  bool yes = false;                                // do not ask
  std::function<void(const RequestView&)> show{};  // called before the caller is asked to confirm
  PreviewChange preview{};
  SYMBOLON_FIELDS(request, yes);
  struct Reply : ChangeReply {  // the base is empty unless the request was carried out
    uint64_t request = 0;
    bool carried_out = false;
    std::string clerk{};
    Omittable<std::string> second_part{};  // the second part of a new passphrase, shown only once
    SYMBOLON_MORE_FIELDS(ChangeReply, request, carried_out, second_part);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Carries out the caller's own approved request about one record, exactly as it was asked. Fails with `not_approved`, or
// with `must_repeat` if the clerk has to repeat the command instead, as for a table.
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

// Returns a request to its author, with the caller's reason, or withdraws the caller's own request.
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
