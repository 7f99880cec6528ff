#include "office/rules/authorize.h"

#include <fmt/format.h>

#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"

namespace symbolon::office {
namespace {

std::string FirstBrokenRule(const Intent& intent, const ApprovalState& state) {
  for (const auto& [act, count] : intent.counts) {
    const auto rule = state.rules.find(act);
    if (rule == state.rules.end() || count == 0) continue;
    const uint64_t total = count + (state.counted.contains(act) ? state.counted.at(act) : 0);
    if (total <= rule->second) continue;
    if (rule->second == 0) return fmt::format("a second clerk must approve to {} any record", ActName(act));
    return fmt::format(
        "a second clerk must approve to {} more than {} {} in 24 hours, and this would make it {}",
        ActName(act), rule->second, rule->second == 1 ? "record" : "records", total);
  }
  return "";
}

}  // namespace

absl::Status CheckMayChange(const Actor& actor) {
  if (actor.kind == Actor::Kind::kNobody) return absl::InternalError("the vault was used without a caller");
  if (actor.kind != Actor::Kind::kAuditor) return absl::OkStatus();
  return WithReason(
      absl::FailedPreconditionError("an auditor reads and exports the log, and does nothing else"),
      "auditor_only_reads");
}

absl::Status LogInNeeded(const std::string& why) {
  return WithReason(absl::UnauthenticatedError(why), "login_needed");
}

absl::StatusOr<Authorization> Authorize(const Intent& intent, const Actor& actor,
                                        const ApprovalState& state) {
  RETURN_IF_ERROR(CheckMayChange(actor));
  if ((actor.kind == Actor::Kind::kConnector && !actor.is_unnamed_token) || actor.is_exempt)
    return Authorization{Authorization::kExempt};
  if (state.is_approved) return Authorization{Authorization::kApproved};
  std::string broken = FirstBrokenRule(intent, state);
  if (broken.empty()) return Authorization{Authorization::kWithinRules};
  if (actor.kind == Actor::Kind::kClerk || actor.kind == Actor::Kind::kService)
    return Authorization{Authorization::kMustAsk, std::move(broken)};
  if (actor.is_unnamed_token) {
    return WithReason(
        absl::FailedPreconditionError(
            fmt::format("not done: {}. Only a named token can ask for that (symbolon clerk token), or exempt "
                        "callers without one (symbolon clerk rule ACT --exempt-unnamed)",
                        broken)),
        "named_token_needed");
  }
  return LogInNeeded(fmt::format("not done: {}. To ask for it, log in with --clerk NAME", broken));
}

}  // namespace symbolon::office
