// FinishRequest calls other operations by their names, so it stands beside the table and above their folders.

#include <string_view>

#include "app/admin/approvals.h"
#include "app/core/context.h"
#include "app/core/kept_call.h"
#include "app/core/open_requests.h"
#include "app/table.h"
#include "base/error_reason.h"
#include "client/files.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/offices/offices.h"

namespace symbolon::app {
namespace {

absl::Status LapseUnused(Context& context, uint64_t request, std::string_view why) {
  RETURN_IF_ERROR(context.OpenVault());
  return office::Approvals(context.vault(), NowMs()).Lapse(request, why);
}

}  // namespace

absl::StatusOr<FinishRequest::Reply> FinishRequest::Run(Context& context) const {
  if (!request) return absl::InvalidArgumentError("REQUEST is required");
  const uint64_t number = *request;
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(const auto asked, office::Approvals(context.vault(), NowMs()).Find(number));
  const auto refuse = [](const char* reason, const std::string& text) {
    return WithReason(absl::FailedPreconditionError(text), reason);
  };
  if (asked.asker.stamp != context.caller().actor().stamp)
    return refuse("not_own_request",
                  "only the clerk who has asked finishes a request: log in with --clerk NAME");
  RETURN_IF_ERROR(CheckCanBeFinished(context.vault(), number));
  if (asked.approver.name.empty()) return refuse("not_approved", "nobody has approved this request yet");
  ASSIGN_OR_RETURN(KeptCall call, KeptCall::Load(context.vault(), asked.asker, number));
  const JsonOperation* const operation = FindJsonOperation(call.operation);
  if (operation == nullptr)
    return refuse("must_repeat", "this request is not about one record: run its command again");
  if (call.request.contains("yes")) call.request["yes"] = true;
  ASSIGN_OR_RETURN(
      const DecodedCall repeat,
      operation->decode(call.request, [&](const Json&) -> absl::StatusOr<std::string> { return out; }));
  ASSIGN_OR_RETURN(const office::OfficeEntry asked_for,
                   office::Offices(context.vault()).Get(asked.asker.office));
  context.CloseVault();
  Reply reply{.operation = call.operation, .result = {}};
  CallOptions options = context.options();
  options.why = {call.ground, call.reason};
  options.confirm = nullptr;  // The author has confirmed it when asking.
  options.emit = [&](const Json& result) { reply.result = result; };
  const absl::StatusOr<ExitCode> code =
      repeat(context.application(), context.caller().ForOffice(asked_for.code), options);
  // A call that uses its approval ends the request. If it is still there, the call has not needed it or has asked anew.
  const bool is_done = code.ok() && *code == kOk;
  if (is_done || ReasonOf(code.status()) == "approval_needed")
    LapseUnused(context, number, is_done ? "not_needed" : "record_changed").IgnoreError();
  ASSIGN_OR_RETURN(reply.code, code);
  reply.ok = reply.code == kOk;
  return reply;
}

}  // namespace symbolon::app
