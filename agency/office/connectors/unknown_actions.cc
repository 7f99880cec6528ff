#include "office/connectors/unknown_actions.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <optional>
#include <string>
#include <vector>

#include "base/status_macros.h"
#include "office/vault/cases/cases.h"
#include "tables/source_names.h"

namespace symbolon::office {
namespace {

Case CaseOfAction(const std::string& type) {
  return {.reason = kCaseUnknownAction, .evidence = type, .origin = kOpenCrvsSource};
}

}  // namespace

absl::Status FollowAnswersAboutActions(Vault& vault, RegisteredEvent& event, bool is_dry_run) {
  Cases cases(vault);
  std::vector<std::string> unanswered;
  for (const std::string& type : event.unknown_actions) {
    const Case question = CaseOfAction(type);
    ASSIGN_OR_RETURN(const std::optional<Case::State> state, cases.StateOf(question));
    if (!state && !is_dry_run) RETURN_IF_ERROR(cases.Open(question));
    if (!state || state == Case::kOpen) unanswered.push_back(type);
    if (state == Case::kDismissed && event.state == RegisteredEvent::State::kRegistered)
      event.state = RegisteredEvent::State::kRevoked;
  }
  if (unanswered.empty()) return absl::OkStatus();
  event.why_held = fmt::format(
      "it has an action that the connector does not know: {}. Nothing of it is published until a clerk has "
      "said whether such an action revokes: see `symbolon records cases`",
      fmt::join(unanswered, ", "));
  return absl::OkStatus();
}

absl::Status WithdrawCasesOfNamedActions(Vault& vault, const CountrySettings& settings) {
  Cases cases(vault);
  for (const std::vector<std::string>* const names :
       {&settings.suspend_actions, &settings.reinstate_actions, &settings.restrict_actions,
        &settings.unrestrict_actions, &settings.ignore_actions}) {
    for (const std::string& name : *names) {
      const Case question = CaseOfAction(name);
      ASSIGN_OR_RETURN(const std::optional<Case::State> state, cases.StateOf(question));
      if (state) RETURN_IF_ERROR(cases.Withdraw(question));
    }
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
