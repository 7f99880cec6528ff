#include "app/core/request_watch.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "app/core/open_requests.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/approvals/approvers.h"
#include "office/vault/approvals/request_encoding.h"
#include "office/vault/offices/offices.h"
#include "office/vault/vault.h"

namespace symbolon::app {
namespace {

// What a connector or a token hears may reach a log, so it has no clerk's name.
std::string LapseWarning(const office::LapsedRequest& lapsed, const office::Actor& caller) {
  using Kind = office::Actor::Kind;
  std::string which =
      lapsed.number == 0 ? "another office's request" : fmt::format("request {}", lapsed.number);
  if (lapsed.number != 0 && (caller.kind == Kind::kClerk || caller.kind == Kind::kSystemUser))
    which += fmt::format(" of {} ({})", lapsed.asker, lapsed.counts);
  return fmt::format("warning: {} no longer waits for approval. It has lapsed, because {}", which,
                     office::LapseInWords(lapsed.why));
}

absl::StatusOr<std::string> LackOfApprovers(office::Vault& vault, const office::ApprovalRequest& request) {
  ASSIGN_OR_RETURN(const office::OfficeEntry own, office::Offices(vault).Get(request.asker.office));
  return fmt::format(
      "No other clerk can approve request {}{}. Have a second clerk added for {} (symbolon clerk add "
      "NAME{}){}",
      request.number,
      request.intent.is_restricted ? ", because only its own office sees a restricted record" : "",
      own.code.empty() ? "the whole vault" : "this office", own.code.empty() ? "" : " --office " + own.code,
      office::IsStaffChange(request.intent.act) ? ""
                                                : ", or the rule lifted (symbolon clerk rule ACT --off)");
}

}  // namespace

RequestWatch::RequestWatch(const CallOptions& options) : options_(options), began_ms_(NowMs()) {}

absl::Status RequestWatch::Begin(office::Vault& vault) {
  ASSIGN_OR_RETURN(const std::vector<uint64_t> numbers, office::StoredRequestNumbers(vault));
  waiting_.insert(numbers.begin(), numbers.end());
  return absl::OkStatus();
}

absl::Status RequestWatch::ReportLapses(office::Vault& vault, bool has_changed_staff) const {
  RETURN_IF_ERROR(EndRequestsOfAllOffices(vault));
  if (has_changed_staff) RETURN_IF_ERROR(WaitingRequests(vault).status());
  ASSIGN_OR_RETURN(const std::vector<uint64_t> left, office::StoredRequestNumbers(vault));
  for (const uint64_t number : waiting_) {
    if (std::ranges::binary_search(left, number)) continue;
    ASSIGN_OR_RETURN(const auto lapsed, office::Approvals(vault, NowMs()).FindLapsed(number));
    // No act causes the first two, and a hand-over lists its requests itself.
    if (!lapsed || lapsed->why == "too_old" || lapsed->why == "rejected" ||
        lapsed->why == "record_handed_over")
      continue;
    if (options_.remark) {
      options_.remark({lapsed->number, lapsed->asker, lapsed->ActText(), "lapsed"});
    } else {
      options_.warn(LapseWarning(*lapsed, vault.log().actor()));
    }
  }
  return absl::OkStatus();
}

absl::StatusOr<std::string> RequestWatch::ReportLackOfApprovers(office::Vault& vault, bool may_repeat) const {
  ASSIGN_OR_RETURN(std::vector<office::ApprovalRequest> own, office::StoredRequests(vault));
  std::erase_if(own, [&](const office::ApprovalRequest& one) {
    return one.asker.stamp != vault.log().actor().stamp || !one.approver.name.empty();
  });
  const auto is_earlier = [&](const office::ApprovalRequest& one) { return one.time_ms < began_ms_; };
  if (!may_repeat || !std::ranges::all_of(own, is_earlier)) std::erase_if(own, is_earlier);
  std::string text;
  for (const office::ApprovalRequest& request : own) {
    ASSIGN_OR_RETURN(const bool has_approver, office::HasApprover(vault, request));
    if (has_approver) continue;
    if (options_.remark)
      options_.remark(
          {request.number, request.asker.name, std::string(ActName(request.intent.act)), "no_approver"});
    ASSIGN_OR_RETURN(const std::string sentence, LackOfApprovers(vault, request));
    text += (text.empty() ? "" : ". ") + sentence;
  }
  return text;
}

absl::Status RequestWatch::Confirm(const std::vector<office::EndangeredRequest>& requests) const {
  for (const office::EndangeredRequest& one : requests)
    options_.remark({one.number, one.asker, one.act, one.is_certain ? "will_lapse" : "may_lapse"});
  return WithReason(absl::FailedPreconditionError("not done: this would end requests that wait for approval"),
                    "ends_requests");
}

absl::StatusOr<office::Decided> WatchedMutation::Prepare(office::Registrar& registrar, office::Vault& vault) {
  ASSIGN_OR_RETURN(office::Decided decided, inner_.Prepare(registrar, vault));
  // A restricted registration also restricts the stored record that it repeats.
  if (decided.intent.records.count() > 0 || decided.intent.is_restricted)
    RETURN_IF_ERROR(watch_.Begin(vault));
  return decided;
}

}  // namespace symbolon::app
