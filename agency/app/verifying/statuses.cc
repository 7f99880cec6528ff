#include "app/verifying/statuses.h"

#include <algorithm>

#include "app/core/context.h"
#include "app/core/record_names.h"
#include "client/files.h"
#include "client/nodes/status_change.h"
#include "office/changes/change_records.h"

namespace symbolon::app {
namespace {

absl::StatusOr<api::Submitted> SendStatusChanges(Context& context,
                                                 const std::vector<ledger::StatusChange>& changes) {
  RETURN_IF_ERROR(context.OpenProfile());
  if (HasVault(context.profile())) {
    RETURN_IF_ERROR(context.OpenRegistrar());
    return office::SetStatus(context.registrar(), context.vault(), changes);
  }
  ASSIGN_OR_RETURN(ledger::Trust trust, LoadTrust(context.profile()));
  ASSIGN_OR_RETURN(const auto nodes, context.Nodes());
  return SubmitStatusChange(context.profile(), *nodes, trust, changes);
}

// People confuse attestation numbers with those of their register, so they are told which records they have changed.
std::string RecordsWithAttestations(Context& context,
                                    const std::vector<office::AttestationNumber>& attestations) {
  if (!HasVault(context.profile())) return "";
  std::vector<RecordId> ids;
  for (const office::AttestationNumber attestation : attestations) {
    const std::optional<RecordId> id =
        context.vault().records().ByAttestation(attestation).value_or(std::nullopt);
    if (!id) return "";
    ids.push_back(*id);
  }
  return RegisterNumbersOf(context.vault(), ids);
}

}  // namespace

absl::StatusOr<GetStatuses::Reply> GetStatuses::Run(Context& context) const {
  if (words.empty()) return absl::InvalidArgumentError("NUMBER is required");
  ASSIGN_OR_RETURN(const auto nodes, context.Nodes());
  api::Freshness freshness;
  if (linearizable) freshness.mode = api::Freshness::Mode::kLinearizable;
  api::AsOf as_of;
  ASSIGN_OR_RETURN(const auto statuses, nodes->GetStatus(Untyped(words), freshness, &as_of));
  Reply reply{{}, as_of.applied_index, TimeText(as_of.applied_time_ms)};
  for (size_t i = 0; i < statuses.size(); ++i)
    reply.statuses.push_back({words[i], std::string(StatusName(statuses[i]))});
  return reply;
}

absl::StatusOr<SetStatuses::Reply> SetStatuses::Run(Context& context) const {
  constexpr ledger::Status kAll[] = {ledger::Status::kValid, ledger::Status::kSuspended,
                                     ledger::Status::kRevoked};
  const auto* const next =
      std::ranges::find_if(kAll, [&](ledger::Status one) { return ledger::StatusName(one) == status; });
  if (next == std::end(kAll)) return absl::InvalidArgumentError("the status is valid, suspended or revoked");
  std::vector<ledger::StatusChange> changes;
  changes.reserve(attestations.size());
  for (const uint64_t number : Untyped(attestations)) changes.push_back({number, *next, Untyped(successor)});
  ASSIGN_OR_RETURN(const api::Submitted submitted, SendStatusChanges(context, changes));
  return Reply{attestations, status, submitted.entry_index, submitted.existing,
               RecordsWithAttestations(context, attestations)};
}

}  // namespace symbolon::app
