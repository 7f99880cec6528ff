#include "app/admin/readiness.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "app/admin/signing_key.h"
#include "app/core/context.h"
#include "base/error_reason.h"
#include "client/files.h"
#include "client/nodes/connect.h"
#include "files/token.h"
#include "office/vault/database/postgres.h"
#include "office/vault/recovery/fallback.h"

namespace symbolon::app {
namespace {

constexpr int kNodeAnswersWithinMs = 4000;

struct KnownFault {
  std::string_view reason;
  const char* topic;
  const char* remedy;
  bool stops_acts = true;
};

constexpr KnownFault kKnownFaults[] = {
    {"database_away", "database",
     "With Patroni, wait a minute for the failover, and then run `patronictl list`. "
     "Start the database or promote its standby only if nothing manages it: "
     "docs/operating/national.md#failover"},
    {"standby_away", "database",
     "With Patroni, wait a minute, and then run `patronictl list`. "
     "Start its standby or correct synchronous_standby_names only if nothing manages the database"},
    {"no_synchronous_standby", "database",
     "Add one: docs/operating/national.md#failover. "
     "If one server is intended, put single_database = true at the top of the profile",
     false},
    {"two_primaries", "database", "Stop the old primary, and let it rejoin as a standby", false},
    {"transaction_pooler", "database", "Connect directly, or set the pooler to session mode"},
    {"not_durable", "database", "Set both to on in postgresql.conf, and reload the server", false},
    {office::kDiskFull, "database", "Free some space there"},
    {"turn_held", "database", "Wait for that program, or end it"},
    {"vault_behind", "database", "Recover it: docs/operating/vault-recovery.md"},
    {"rekeying", "database",
     "Give this server the new key. Repeat `symbolon records rekey` only if it was interrupted"},
    {"other_network", "database", "symbolon records reattest --predecessor EXPORT --agreement FILE"},
    {"signing_key_replaced", "token",
     "Copy that file. Do not renew the key again, unless every copy is lost"},
    {files::kTokenFailed, "token", "Plug the token in, and check its PIN file"},
    {"ledger_away", "nodes", "Run: symbolon doctor"},
};

absl::Status CheckLedgerConfirms(const ClientProfile& profile) {
  ASSIGN_OR_RETURN(const auto nodes, Connect(profile, kNodeAnswersWithinMs));
  return nodes->Verify(0, {api::Freshness::Mode::kLinearizable, 0}).status();
}

// It stops no act. An act in progress has changes waiting too, so only old ones are a fault.
void CheckOutbox(office::Vault& vault, CheckReadiness::Reply& reply) {
  constexpr uint64_t kLongestSendingMs = 30'000;
  const auto oldest = vault.outbox().Oldest().value_or(std::nullopt);
  if (!oldest) return;
  reply.unsent_ms = std::max(NowMs(), oldest->since_ms) - oldest->since_ms;
  if (reply.unsent_ms < kLongestSendingMs) return;
  reply.checkup.Later("database", "unsent_changes",
                      fmt::format("A change from {} is not yet in effect, because the ledger lacks it. Its "
                                  "record has the id {} in the vault.",
                                  TimeText(oldest->since_ms), oldest->id),
                      "A running desk, service or connector sends it as soon as a node answers. Or run: "
                      "symbolon records waiting --send");
}

absl::Status CheckVaultHasSpace(const ClientProfile& profile) {
  constexpr uintmax_t kBytesOfCommit = 256 << 10;
  std::error_code unknown;  // The space then counts as unlimited.
  if (std::filesystem::space(profile.vault_file, unknown).available >= kBytesOfCommit)
    return absl::OkStatus();
  return WithReason(absl::ResourceExhaustedError("The disk of " + profile.vault_file + " is full"),
                    office::kDiskFull);
}

absl::Status CheckVaultOpens(Context& context, CheckReadiness::Reply& reply) {
  const ClientProfile& profile = context.profile();
  if (!HasVault(profile) && context.connections().key() == nullptr) return absl::OkStatus();
  const auto vault = context.connections().LeaseVault(profile, context.options().ask_passphrase,
                                                      /*create=*/false, nullptr, /*from_reserve=*/true);
  if (ReasonOf(vault.status()) == "passphrase_needed" && profile.vault_url.empty()) return absl::OkStatus();
  RETURN_IF_ERROR(vault.status());
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(profile));
  const absl::Status own = (*vault)->network().CheckNetwork(trust.network());
  if (own.ok()) CheckOutbox(**vault, reply);
  return absl::IsUnavailable(own) ? own : WithReason(own, "other_network");
}

}  // namespace

Fault FaultOfOffice(const ClientProfile& profile, const absl::Status& error) {
  std::string reason = ReasonOf(error) == "database_unavailable" ? "database_away" : ReasonOf(error);
  if (profile.vault_url.empty() && absl::IsUnavailable(error) && reason.empty()) reason = "turn_held";
  const std::string what = std::string(error.message()) + ".";
  const auto* const known = std::ranges::find(kKnownFaults, reason, &KnownFault::reason);
  if (known != std::end(kKnownFaults))
    return {known->topic, {known->stops_acts, what, known->remedy, reason}};
  const std::string remedy =
      profile.vault_url.empty()
          ? "Give its passphrase, or bring back its key file. If it is lost or "
            "damaged: symbolon records restore BACKUP"
          : fmt::format(
                "If the database has lost its vault, follow docs/operating/vault-recovery.md. If it has one: "
                "Copy {}.key from a server that works, or give the passphrase. A database that has fallen "
                "back to before a re-keying needs the old key. If the "
                "key is right, tell the database's administrator",
                Path(profile.vault_file).filename().string());
  return {"database", {true, "The vault cannot be read: " + what, remedy, "no_vault"}};
}

absl::StatusOr<CheckReadiness::Reply> CheckReadiness::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenProfile());
  const ClientProfile& profile = context.profile();
  Reply reply;
  Checkup& found = reply.checkup;
  const auto passes = [&](const absl::Status& status) {
    if (status.ok()) return true;
    if (Fault fault = FaultOfOffice(profile, status); !found.Has(fault.warning.reason))
      found.Add(std::move(fault));
    return false;
  };
  if (probes_nodes_and_token) {
    passes(WithReason(CheckLedgerConfirms(profile), "ledger_away"));
    passes(WithReason(files::LastTokenError(), files::kTokenFailed));
  }
  passes(CheckSigningKey(context));
  if (profile.vault_url.empty()) {
    passes(CheckVaultHasSpace(profile));
  } else {
    for (const absl::Status& fault : office::DiagnosePostgres(profile.vault_url)) {
      if (!profile.has_single_database || ReasonOf(fault) != "no_synchronous_standby") passes(fault);
    }
    reply.primary = office::PostgresPrimary(profile.vault_url);
  }
  reply.is_readable = !found.Has("database_away") && !found.Has("transaction_pooler") &&
                      passes(CheckVaultOpens(context, reply));
  // The comparison may write, and would then wait for the standby.
  if (!reply.is_readable || found.Has("standby_away")) return reply;
  const absl::StatusOr<bool> has_lost = HasLostAttestations(context);
  reply.has_lost_attestations = passes(has_lost.status()) && *has_lost;
  if (reply.has_lost_attestations)
    passes(office::VaultBehind(
        "nothing can be registered until --revoke-lost has revoked its lost attestations"));
  return reply;
}

}  // namespace symbolon::app
