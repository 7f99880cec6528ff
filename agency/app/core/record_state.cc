#include "app/core/record_state.h"

#include <algorithm>

#include "app/core/context.h"
#include "app/core/open_requests.h"
#include "base/status_macros.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/vault.h"
#include "office/waiting/record_tasks.h"

namespace symbolon::app {
namespace {

std::vector<OpenCase> OpenCasesIn(const office::RecordTasks& tasks) {
  std::vector<OpenCase> all;
  all.reserve(tasks.deaths.size() + tasks.cases.size() + 1);
  for (const uint64_t notice : tasks.deaths) all.push_back({"notice", notice, "death"});
  for (const office::Case& one : tasks.cases) all.push_back({"case", one.id, one.reason});
  if (tasks.waits_at_owner) all.push_back({"other_office"});
  return all;
}

}  // namespace

void RecordState::AddLedgerStatus(const std::string& on_ledger) {
  offline = on_ledger.empty();
  if (on_ledger == "revoked" || (status == "valid" && !unsent)) status = offline ? "unknown" : on_ledger;
  is_current &= status != "revoked";
}

absl::StatusOr<RecordState> StateInVault(office::Vault& vault, const office::Version& version) {
  RecordState state{.status = "revoked", .revision = version.revision};
  ASSIGN_OR_RETURN(state.unsent, vault.outbox().IsUnsent(version));
  if (version.standing != office::Standing::kValid) return state;
  ASSIGN_OR_RETURN(const bool is_suspended, vault.records().IsSuspended(version.attestation));
  state.is_current = version.attestation.has_value();
  state.status = state.is_current ? "valid" : "pending";
  if (is_suspended) state.status = "suspended";
  return state;
}

absl::StatusOr<std::map<office::RecordId, OpenTasks>> OpenTasksOf(office::Vault& vault,
                                                                  std::span<const office::RecordId> ids) {
  ASSIGN_OR_RETURN(const auto stored, office::TasksOfRecords(vault, ids));
  std::vector<office::ApprovalRequest> waiting;
  if (std::ranges::any_of(stored, [](const auto& one) { return one.second.has_requests; })) {
    ASSIGN_OR_RETURN(waiting, WaitingRequests(vault));
  }
  std::map<office::RecordId, OpenTasks> all;
  for (const auto& [id, tasks] : stored) {
    OpenTasks& open = all[id];
    open.cases = OpenCasesIn(tasks);
    open.needs_review = !open.cases.empty();
    for (const office::ApprovalRequest& request : waiting) {
      if (!tasks.has_requests || !request.intent.records.Has(id)) continue;
      open.requests.push_back(OpenRequestOf(request, vault.log().actor()));
      open.needs_review |=
          request.intent.act != office::Act::kPrint && request.intent.act != office::Act::kExport;
    }
    if (open.needs_review || !tasks.has_requests) continue;
    ASSIGN_OR_RETURN(open.needs_review, office::HasRequestToChange(vault, id));
    if (open.needs_review) open.cases.push_back({"other_office"});
  }
  return all;
}

absl::Status WarnOfOpenTasks(Context& context, office::RecordId id) {
  ASSIGN_OR_RETURN(const auto open, OpenTasksOf(context.vault(), {&id, 1}));
  if (open.at(id).needs_review)
    context.options().warn(
        "this record has an open case or request: review it before you hand its paper out");
  return absl::OkStatus();
}

}  // namespace symbolon::app
