#include "app/admin/outbox_sender.h"

#include <memory>

#include "app/core/context.h"
#include "base/status_macros.h"
#include "client/nodes/connect.h"
#include "client/nodes/patience.h"
#include "office/executor/executor.h"
#include "office/executor/publish_lists.h"

namespace symbolon::app {
namespace {

absl::Status SendOutbox(ClientProfile profile, office::Vault& vault) {
  constexpr int kProbeMs = 4000;
  profile.note = NoNote;  // Every attempt of an outage would repeat the same remarks.
  // Clerks would wait for the batch key meanwhile, so it is taken only once the voters answer.
  ASSIGN_OR_RETURN(const auto probe, Connect(profile, kProbeMs));
  RETURN_IF_ERROR(probe->GetStatus({0}, {api::Freshness::Mode::kLinearizable}, nullptr).status());
  ASSIGN_OR_RETURN(auto client, Connect(profile));
  const office::OfficeLog::As as(vault.log(), {{office::Actor::Kind::kConnector, "outbox"}});
  ASSIGN_OR_RETURN(const auto registrar,
                   office::Registrar::Open(profile, vault, std::move(client), {.retry_for_ms = 1000}));
  RETURN_IF_ERROR(office::Executor(*registrar).FinishPending().status());
  return office::PublishDueLists(*registrar, vault);
}

}  // namespace

absl::Status OutboxSender::Run() {
  ASSIGN_OR_RETURN(const ClientProfile profile, connections_->Profile());
  const auto lease = [&](bool from_reserve) {
    return connections_->LeaseVault(profile, call_.ask_passphrase, /*create=*/false, call_.vault_key.get(),
                                    from_reserve);
  };
  Waiting waiting;
  if (const auto vault = lease(/*from_reserve=*/true); vault.ok()) {
    // Deriving a key from the passphrase is slow on purpose.
    if (call_.ask_passphrase && !call_.vault_key)
      call_.vault_key = std::make_shared<const office::VaultKey>((*vault)->key().Clone());
    ASSIGN_OR_RETURN(waiting.change, (*vault)->outbox().Oldest());
    ASSIGN_OR_RETURN(waiting.has_lists, office::HasDueLists(profile, **vault));
  }
  const auto now = std::chrono::steady_clock::now();
  if (std::exchange(seen_, waiting) != waiting || waiting == Waiting()) {
    next_attempt_ = now;
    return absl::OkStatus();
  }
  if (now < next_attempt_) return outcome_;
  ASSIGN_OR_RETURN(const auto vault, lease(/*from_reserve=*/false));
  // A database that has fallen back may hold a change that was decided otherwise since.
  if (vault->is_on_server()) RETURN_IF_ERROR(connections_->watch().Check(profile, *vault).status());
  outcome_ = SendOutbox(profile, *vault);
  if (outcome_.ok()) seen_ = {};
  // A refusal needs a person, who hears of it from `doctor`.
  if (!MayPass(outcome_)) next_attempt_ = now + std::chrono::minutes(1);
  return outcome_;
}

}  // namespace symbolon::app
