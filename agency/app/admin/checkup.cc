#include "app/admin/checkup.h"

#include <absl/strings/str_split.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "api/renewals.h"
#include "api/status_list_numbers.h"
#include "app/admin/metrics_page.h"
#include "app/admin/readiness.h"
#include "app/core/context.h"
#include "app/tasks/queue.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/documents/list_cache.h"
#include "client/documents/status_list.h"
#include "client/files.h"
#include "client/governance/lookup_keys.h"
#include "client/nodes/connect.h"
#include "client/offline/sync_lists.h"
#include "client/online/freshness.h"
#include "client/profile/own_certificate.h"
#include "client/profile/ownership.h"
#include "files/atomic_file.h"
#include "ledger/members/offices.h"
#include "office/executor/begin.h"
#include "office/executor/lookup_tags.h"
#include "office/model/waiting_changes.h"
#include "office/national/token_reach.h"
#include "office/signer.h"
#include "office/tagging/old_number_tags.h"
#include "office/vault/cases/run_memories.h"
#include "office/vault/database/sqlite.h"
#include "office/vault/maintenance/rekeying.h"
#include "office/vault/notices/notice_keys.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/records/retention.h"
#include "office/vault/sources/mapping_store.h"
#include "office/vault/sources/publications.h"

namespace symbolon::app {
namespace {

constexpr uint64_t kBackupDays = 7, kMsOfOneDay = 86'400'000;
constexpr int64_t kListWarningS = int64_t{2} * 86400;
// All lists of one run say when it began, and the vault notes when each was handed over.
constexpr int64_t kSigningS = 120;
constexpr std::string_view kProbe = "symbolon/doctor/v1";  // no transaction and no token begins like this

std::string Said(const absl::Status& status) {
  return std::string(status.message()) + ".";
}

absl::Status TryBatchKey(ClientProfile profile, const ledger::Registry& registry) {
  ASSIGN_OR_RETURN(const uint32_t renewed, FindRenewedKey(profile, registry));
  if (renewed != 0) profile.batch_key_file = RenewedKeyFile(profile, profile.batch_key_id = renewed);
  ASSIGN_OR_RETURN(const SigningKey key, LoadBatchKey(profile));
  key.Sign(kProbe);
  RETURN_IF_ERROR(key.Failure());
  const ledger::Agency* const agency = registry.FindAgency(profile.agency);
  const ledger::BatchKey* const registered =
      agency == nullptr ? nullptr : agency->FindBatchKey(profile.batch_key_id);
  if (registered != nullptr && registered->key == key.public_key() &&
      registered->valid_until == ledger::kOpenEnd)
    return absl::OkStatus();
  return absl::FailedPreconditionError(profile.batch_key_file + " is not the office's valid key");
}

void CheckKeys(const ClientProfile& profile, const ledger::Trust& trust, Checkup& checkup) {
  if (const absl::Status tried = TryBatchKey(profile, trust.registry());
      !tried.ok() && !checkup.Has("signing_key_replaced")) {
    checkup.Urgent("token", "batch_key", "The batch key does not sign: " + Said(tried),
                   "Plug its token in, and check its PIN file (docs/operating/deployment.md). If the key is "
                   "lost: symbolon "
                   "member renew-key");
  }
  const ledger::Agency* const agency = trust.registry().FindAgency(profile.agency);
  if (const auto open = agency == nullptr ? std::nullopt : FindOpenQuotas(*agency, agency->lookup))
    checkup.Warn("lookups", OpenQuotas::kReason, open->what, open->remedy);
  for (const uint16_t type : agency == nullptr ? std::vector<uint16_t>() : agency->record_types) {
    const auto keys = office::LoadLookupKeys(profile, trust, type);
    if (keys.ok() || checkup.Has("lookup_seed")) continue;
    checkup.Urgent("lookups", "lookup_seed", "Nothing can be published: " + Said(keys.status()),
                   "Copy lookup.seed from the agency's node to " + profile.lookup_seed_file);
  }
  if (!files::FileExists(office::SignerCertificate(profile))) return;
  const std::optional<int64_t> days = DaysLeft(office::SignerCertificate(profile));
  if (!days) {
    return checkup.Urgent(
        "certificates", "signer_certificate",
        office::SignerCertificate(profile).string() + " cannot be read.",
        "Bring back the agency's copy, or beside its authority: symbolon signer renew --country CODE");
  }
  documents::RevokedSigners revoked = office::RevokedSignersOf(profile);
  offline::LearnRevokedSigners(profile, trust, revoked);
  const auto signer = office::LoadSigner(profile);
  if (ReasonOf(signer.status()) == documents::kSignerRevoked) {
    checkup.Urgent("certificates", documents::kSignerRevoked, "The document signer was revoked.",
                   "Move signer.key away, and run: symbolon signer new");
  } else if (const absl::Status tried = signer.ok() ? signer->Sign(kProbe).status() : signer.status();
             !tried.ok()) {
    checkup.Urgent("token", "signer_key", "The document signer does not sign: " + Said(tried),
                   "Plug its token in. If the key is lost: symbolon signer new");
  }
  if (*days >= api::kRenewalWarningDays) return;
  checkup.Add(
      {"certificates",
       {*days < 0,
        fmt::format("{} {}.", office::SignerCertificate(profile).string(),
                    *days < 0 ? "has expired" : fmt::format("expires in {} days", *days)),
        "On the machine of the agency's authority, and then bring it back: symbolon network renew signer.crt",
        "signer_certificate"}});
}

absl::Status CheckBackup(office::Vault& vault, Checkup& checkup) {
  ASSIGN_OR_RETURN(const bool has_lost_passphrase, vault.backups().HasLostPassphrase());
  if (has_lost_passphrase)
    checkup.Warn(
        "database", "passphrase_lost",
        "The vault had a passphrase before its restore. Now its key file opens it.",
        "symbolon records passphrase, or keep the key file with: symbolon records passphrase --remove");
  ASSIGN_OR_RETURN(const RecordId next_id, vault.records().NextId());
  if (vault.is_on_server() || next_id == office::kFirstRecord) return absl::OkStatus();
  checkup.Covers("backup");
  ASSIGN_OR_RETURN(const Bytes failure, vault.backups().BackupFailure());
  ASSIGN_OR_RETURN(const uint64_t last_ms, vault.backups().LastBackupMs());
  if (!failure.empty()) {
    checkup.Urgent("backup", "backup_failed", fmt::format("The scheduled backup fails: {}.", failure),
                   "Mend that. The desk or service tries again within ten minutes, and at its start");
  } else if (last_ms + kBackupDays * kMsOfOneDay < NowMs()) {
    checkup.Later("backup", "old_backup",
                  last_ms == 0 ? "The vault has no backup."
                               : fmt::format("The last backup is of {}.", TimeText(last_ms)),
                  "symbolon records backup --out FILE, or start the desk with --backup-to");
  }
  return absl::OkStatus();
}

absl::Status CheckRetention(office::Vault& vault, const Principal& caller, bool reads_all, Checkup& checkup) {
  const office::OfficeLog::As as(vault.log(), {caller.actor()});
  office::Retention retention(vault);
  ASSIGN_OR_RETURN(const auto expiring, retention.Expiring(NowMs(), 1));
  if (!expiring.empty())
    checkup.Later("database", "records_expire",
                  fmt::format("Records will be destroyed from {} on, because their retention ends. Their "
                              "certificates stay valid, and a death finds them only by number.",
                              TimeText(expiring[0].until_ms)),
                  "`symbolon records retention` lists them, and `symbolon records keep` extends them");
  if (!reads_all) return absl::OkStatus();
  for (const identity::RecordType* const type : identity::AllIssuedTypes()) {
    ASSIGN_OR_RETURN(const uint64_t least, retention.LeastYears(*type));
    ASSIGN_OR_RETURN(const auto too_short, retention.ShorterThan(*type, least, 1));
    if (too_short.empty() || checkup.Has("short_retention")) continue;
    checkup.Later("database", "short_retention",
                  fmt::format("Some {} records are kept for less than {} years.", type->name, least),
                  "`symbolon records retention` lists them, and sets the period of your law. `symbolon "
                  "records keep` extends them");
  }
  return absl::OkStatus();
}

// This is for the textfile collector of Prometheus's node exporter. Labels have codes only, because a sentence may name a client.
std::string MetricsOfCheckup(const Checkup& checkup, const ClientProfile& profile) {
  std::set<std::tuple<std::string, std::string, bool>> faults;
  for (const auto& [topic, warning] : checkup.faults()) faults.emplace(topic, warning.reason, warning.urgent);
  MetricsPage page;
  page.Gauge("symbolon_doctor_fault", "1 for each fault that the last run has found.");
  for (const auto& [topic, reason, urgent] : faults)
    page.Add(1, {{"agency", profile.agency},
                 {"role", profile.role},
                 {"topic", topic},
                 {"reason", reason},
                 {"urgent", fmt::to_string(urgent)}});
  page.Gauge("symbolon_doctor_timestamp_seconds", "When it ran.");
  page.Add(NowMs() / 1000, {{"agency", profile.agency}, {"role", profile.role}});
  return page.Text();
}

absl::Status CheckUndoing(office::Vault& vault, const Principal& caller, Checkup& checkup) {
  const office::OfficeLog::As as(vault.log(), {caller.actor()});
  ASSIGN_OR_RETURN(const auto unfinished, office::Publications(vault).UnfinishedUndos());
  for (const uint64_t number : unfinished)
    checkup.Later("database", "unfinished_undo",
                  fmt::format("Publication {} was undone without its restricted records.", number),
                  fmt::format("symbolon records undo {}", number));
  return absl::OkStatus();
}

absl::Status CheckKeysAndMappings(office::Vault& vault, Checkup& checkup) {
  ASSIGN_OR_RETURN(const bool has_replaced_key, office::HasReplacedKey(vault));
  if (has_replaced_key)
    checkup.Later("database", "replaced_vault_key",
                  "The vault has its old key again, after a restore or a re-keying that failed to begin.",
                  "symbolon records rekey");
  ASSIGN_OR_RETURN(const uint64_t refused_ms, office::LastMisaddressedNoticeMs(vault));
  if (refused_ms + 3 * kMsOfOneDay > NowMs())  // its sender repeats it daily
    checkup.Later(
        "database", "misaddressed",
        fmt::format("A notice came at {} for a key that this vault does not have.", TimeText(refused_ms)),
        "Give your partners the current card (symbolon notices address). They then repeat the notice");
  ASSIGN_OR_RETURN(const auto mappings, office::MappingStore(vault).Unassigned());
  if (!mappings.empty())
    checkup.Later("database", "unassigned_mappings",
                  "Some remembered mappings conflict, or belong to no office.", "symbolon records mappings");
  return absl::OkStatus();
}

absl::Status CheckTokens(office::Vault& vault, Checkup& checkup) {
  constexpr size_t kMostNamed = 10;
  ASSIGN_OR_RETURN(std::vector<std::string> names, office::TokensThatPrintAll(vault));
  if (names.empty()) return absl::OkStatus();
  if (names.size() > kMostNamed) {
    names[kMostNamed] = fmt::format("and {} more", names.size() - kMostNamed);
    names.resize(kMostNamed + 1);
  }
  checkup.Warn(
      "database", "token_prints_all",
      fmt::format("These tokens can print or export the records of all offices: {}.", fmt::join(names, ", ")),
      office::kLimitPrinting);
  return absl::OkStatus();
}

absl::Status CheckHeldTables(office::Vault& vault, const Principal& caller, Checkup& checkup) {
  uint64_t valid = 0;
  RETURN_IF_ERROR(office::ForEachRunMemory(
      vault, [&](const identity::RecordType& type, office::OfficeId owner, const office::RunMemory& memory) {
        const office::WaitingChanges waiting = office::WaitingChanges::Of(memory, type);
        if (!waiting.is_answered && (office::HasWholeVault(caller.actor()) || owner == caller.actor().office))
          valid += waiting.not_suspended;
        return absl::OkStatus();
      }));
  if (valid > 0)
    checkup.Urgent("database", "held_table",
                   fmt::format("A held table revokes or suspends records that are still valid: {}.", valid),
                   "symbolon records cases");
  return absl::OkStatus();
}

absl::Status CheckDecisions(Context& context, Checkup& checkup) {
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  ASSIGN_OR_RETURN(const DecisionCount decisions, CountDecisions(context));
  if (decisions.count > 0)
    checkup.Warn("database", "decisions_wait", decisions.Sentence() + ".", "symbolon records cases");
  return absl::OkStatus();
}

absl::Status CheckColumnQuestions(office::Vault& vault, const Principal& caller, Checkup& checkup) {
  const office::OfficeLog::As as(vault.log(), {caller.actor()});
  ASSIGN_OR_RETURN(const auto questions, office::MappingStore(vault).Questions());
  if (!questions.empty())
    checkup.Later("database", "status_not_read",
                  "A table has a column that may be a status, so cancelled records may still be valid.",
                  "symbolon records waiting");
  return absl::OkStatus();
}

// Somebody may have changed a status without this vault, which then knows of no due list.
bool LacksAChange(const ClientProfile& profile, const ledger::Trust& trust,
                  const std::map<uint64_t, Bytes>& tokens) {
  const auto nodes = Connect(profile);
  FreshnessRule rule(profile);
  return nodes.ok() && std::ranges::any_of(tokens, [&](const auto& one) {
           const auto list = documents::StatusList::Read(
               one.second, fmt::format("{}/{}", profile.status_lists_url, one.first), trust,
               static_cast<int64_t>(NowMs() / 1000));
           if (!list.ok() || !list->ledger() || list->ledger()->network != trust.network()) return false;
           const auto standing =
               rule.StandingOf(list->ledger()->scope, **nodes, trust, /*linearizable=*/false);
           return standing.kind == documents::ListStanding::kOutdated &&
                  standing.true_until_ms + kMaxLagMs < NowMs();
         });
}

// Lists count only at a node. One that was replaced, or was away, may lack them.
absl::Status CheckLists(const ClientProfile& profile, const ledger::Trust& trust, office::Vault& vault,
                        Checkup& checkup) {
  const ledger::Agency* const agency = trust.registry().FindAgency(profile.agency);
  if (agency == nullptr) return absl::OkStatus();
  const auto fault = [&](bool urgent, const char* reason, std::string what) {
    checkup.Add({"status_lists", {urgent, std::move(what), "symbolon signer lists", reason}});
  };
  std::optional<std::map<uint64_t, int64_t>> served;  // when each was signed
  std::map<uint64_t, Bytes> own;                      // the newest tokens of this office
  for (const ledger::Node& node : agency->nodes) {
    const auto lists = node.IsMember() ? offline::ListsAtNode(profile, node.name) : absl::NotFoundError("");
    if (!lists.ok()) continue;
    if (!served) served.emplace();
    for (const auto& [number, token] : *lists) {
      const int64_t signed_s = documents::SigningTimeOfList(token);
      if (signed_s < (*served)[number]) continue;
      (*served)[number] = signed_s;
      if (number / api::kListNumbersPerOffice == OfficeOf(profile)) own[number] = token;
    }
  }
  if (profile.status_lists_url.empty() || !files::FileExists(office::SignerCertificate(profile))) {
    if (served && served->contains(api::FirstListOf(OfficeOf(profile)))) {
      checkup.Later("status_lists", "lists_abandoned",
                    "This office has issued credentials or seals, but now lacks a signer or `status_lists`. "
                    "So their status does not follow its records.",
                    "Give the profile both (docs/guides/wallets.md). If the old signer was stolen: symbolon "
                    "signer revoke");
    }
    return absl::OkStatus();
  }
  checkup.Covers("status_lists");
  ASSIGN_OR_RETURN(const auto lists, vault.outbox().SignedLists());
  bool is_due = false, is_missing = false;
  int64_t left_s = documents::kStatusListLifeS;
  for (const auto& [list, time_ms] : lists) {
    const auto signed_s = static_cast<int64_t>(time_ms / 1000);
    is_due = is_due || time_ms == 0;
    if (time_ms == 0 || list >> office::kMergedShift != 0) continue;
    is_missing = is_missing ||
                 (served && (*served)[api::FirstListOf(OfficeOf(profile)) + list] + kSigningS < signed_s);
    left_s = std::min(left_s, signed_s + documents::kStatusListLifeS - static_cast<int64_t>(NowMs() / 1000));
  }
  if (is_due)
    fault(true, "lists_due", "Wallets and seals have an old status: a status list waits to be signed.");
  if (is_missing)
    fault(true, "list_missing",
          "The agency's node lacks a status list, or has an older one than this office has signed.");
  if (!is_due && !is_missing && LacksAChange(profile, trust, own))
    fault(true, "list_outdated",
          "The ledger has a change that a status list lacks, so its wallets and seals are amber.");
  if (left_s < kListWarningS) {
    fault(left_s < 0, "list_expires",
          fmt::format("A status list {}. Without it, wallets and seals cannot be checked.",
                      left_s < 0 ? "has expired" : "expires within two days"));
  }
  return absl::OkStatus();
}

absl::Status CheckVault(const ClientProfile& profile, const ledger::Trust& trust, Context& context,
                        bool reads_all, Checkup& checkup) {
  ASSIGN_OR_RETURN(const auto vault,
                   context.connections().LeaseVault(profile, context.options().ask_passphrase));
  office::RecoveryNotes notes(*vault);
  ASSIGN_OR_RETURN(const bool is_restoring, notes.IsRestoring());
  ASSIGN_OR_RETURN(const auto undecided, notes.Undecided());
  ASSIGN_OR_RETURN(const auto holds, notes.Holds());
  if (is_restoring || !undecided.empty() || !holds.empty())
    checkup.Later("database", "needs_decision", "A recovery waits for your decisions.",
                  "symbolon records waiting");
  ASSIGN_OR_RETURN(const bool has_lost_batch, notes.HasLostBatchToRevoke());
  if (has_lost_batch)
    checkup.Warn(
        "database", "lost_attestations",
        "A recovery is not finished: the vault lacks attestations, and nothing can be published until they "
        "are revoked.",
        "Restore a newer backup, or publish the register with --revoke-lost (docs/guides/recovery.md)");
  RETURN_IF_ERROR(CheckBackup(*vault, checkup));
  RETURN_IF_ERROR(CheckKeysAndMappings(*vault, checkup));
  RETURN_IF_ERROR(CheckColumnQuestions(*vault, context.caller(), checkup));
  RETURN_IF_ERROR(CheckHeldTables(*vault, context.caller(), checkup));
  RETURN_IF_ERROR(CheckUndoing(*vault, context.caller(), checkup));
  RETURN_IF_ERROR(CheckRetention(*vault, context.caller(), reads_all, checkup));
  if (reads_all) RETURN_IF_ERROR(CheckTokens(*vault, checkup));
  // Other checks report a missing seed or node.
  if (reads_all && !checkup.Has("no_node") && !checkup.Has("standby_away") &&
      office::HasCardsThatAnswerAsPassports(*vault, profile, trust).value_or(false))
    checkup.Later("lookups", "cards_answer_as_passports",
                  "Cards or visas that an earlier release has published answer look-ups for the passport "
                  "with the same number.",
                  "Rotate the look-up keys, from `symbolon member lookup-keys --next-epoch` to `--end-old` "
                  "(docs/guides/lookups.md, Key rotation)");
  return CheckLists(profile, trust, *vault, checkup);
}

// Returns how many transactions of the office's keys the ledger has, or 0 if no node tells.
uint64_t CountTransactions(const ClientProfile& profile, const ledger::Registry& registry) {
  const auto client = Connect(profile);
  const ledger::Agency* const agency = registry.FindAgency(profile.agency);
  if (!client.ok() || agency == nullptr) return 0;
  uint64_t count = 0;
  for (const ledger::BatchKey& key : agency->batch_keys) {
    if (ledger::OfficeOfKey(key.id) == OfficeOf(profile))
      count += (*client)->NextSequence(profile.agency, key.id).value_or(1) - 1;
  }
  return count;
}

// The comparison waits for the office's turn, so it runs only if the counts differ. A batch that waits would look lost.
absl::Status CheckVaultIsCurrent(Context& context, const ledger::Registry& registry, Checkup& checkup) {
  if (checkup.Has("no_node") || checkup.Has("lost_attestations") || checkup.Has("batch_key"))
    return absl::OkStatus();
  office::Vault& vault = context.vault();
  ASSIGN_OR_RETURN(const uint64_t known, vault.network().KnownSequence());
  ASSIGN_OR_RETURN(const bool is_restoring, office::RecoveryNotes(vault).IsRestoring());
  ASSIGN_OR_RETURN(const bool is_recovering, office::RecoveryNotes(vault).HasLostBatchToRevoke());
  if (is_restoring || is_recovering || CountTransactions(context.profile(), registry) <= known)
    return absl::OkStatus();
  RETURN_IF_ERROR(context.OpenRegistrar());
  ASSIGN_OR_RETURN(const auto pending, vault.outbox().Pending());
  absl::Status current =
      pending.empty() ? office::CheckNothingLost(context.registrar(), vault) : absl::OkStatus();
  if (ReasonOf(current) != office::kLostAttestations) return current;
  checkup.Urgent("database", office::kLostAttestations,
                 "The ledger has left this vault behind. " + Said(current),
                 "Use the office's newest vault, or follow docs/guides/recovery.md");
  return absl::OkStatus();
}

absl::Status CheckOffice(const ClientProfile& profile, const ledger::Trust& trust, Context& context,
                         bool reads_all, Checkup& checkup) {
  checkup.Covers("token");
  CheckReadiness::Reply quick;
  if (reads_all && profile.vault_url.empty() && HasVault(profile) &&
      absl::IsDataLoss(office::CheckSqlitePages(profile.vault_file))) {
    checkup.Urgent(
        "database", "vault_damaged",
        profile.vault_file + " is damaged: records may be lost, and backups fail.",
        "Close its desk and its service, move that one file away, and run: symbolon records restore BACKUP");
  } else {
    ASSIGN_OR_RETURN(quick, CheckReadiness{.probes_nodes_and_token = false}.Run(context));
  }
  for (Fault fault : quick.checkup.faults()) {
    // A server stays ready meanwhile, but a revoked paper is green.
    fault.warning.urgent |= fault.warning.reason == "unsent_changes";
    checkup.Add(std::move(fault));
  }
  CheckKeys(profile, trust, checkup);
  checkup.Covers("database");
  // A new office gets its vault with its first record.
  const bool is_new =
      !HasVault(profile) && (checkup.Has("no_node") || CountTransactions(profile, trust.registry()) == 0);
  if (is_new || !quick.is_readable) return absl::OkStatus();
  absl::Status checked = CheckVault(profile, trust, context, reads_all, checkup);
  if (checked.ok() && reads_all) checked = CheckDecisions(context, checkup);
  if (checked.ok() && reads_all) checked = CheckVaultIsCurrent(context, trust.registry(), checkup);
  if (!checked.ok()) checkup.Add(FaultOfOffice(profile, checked));
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<RunCheckup::Reply> RunCheckup::Run(Context& context) const {
  const CheckupOptions options{
      context.profile_file(), trust,
      max_age_seconds.value_or(context.connections().options().post.max_age_seconds())};
  Checkup checkup;
  ClientProfile profile;
  if (options.profile_file.empty()) {
    CheckSnapshot(options, checkup);
  } else {
    ASSIGN_OR_RETURN(profile, LoadProfile(options.profile_file));
    ASSIGN_OR_RETURN(const ledger::Trust members, CheckClient(profile, options, checkup));
    if (profile.batch_key_id != 0)
      RETURN_IF_ERROR(CheckOffice(profile, members, context, reads_whole_vault, checkup));
  }
  Reply reply{checkup.faults().empty(), checkup.topics(), {}, {}, MetricsOfCheckup(checkup, profile)};
  for (const auto& [topic, warning] : checkup.faults()) reply.faults.push_back({warning, topic});
  for (const auto& [topic, warning] : checkup.warnings()) reply.warnings.push_back({warning, topic});
  return reply;
}

}  // namespace symbolon::app
