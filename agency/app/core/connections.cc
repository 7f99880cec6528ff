#include "app/core/connections.h"

#include "base/error_reason.h"
#include "client/nodes/connect.h"
#include "client/verify/paper_checker.h"
#include "office/publish/remembered.h"
#include "office/registering/record_reporter.h"

namespace symbolon::app {

office::Opener OpenerOf(const ClientProfile& profile, const AskPassphrase& ask_passphrase) {
  const AskPassphrase nobody = [] {
    return WithReason(
        absl::FailedPreconditionError("there is no terminal to ask at: add --passphrase-file FILE"),
        "passphrase_needed");
  };
  return {profile.vault_file + ".key", ask_passphrase ? ask_passphrase : nobody, nullptr, profile.note};
}

Connections::Connections(ApplicationOptions options)
    : options_(std::move(options)),
      checkers_("checkers", {.leased = 64, .idle = 28}),
      queue_(options_.profile_file, [this] { return OpenUnlockedVault(); },
             {options_.retry_for_ms, options_.note}),
      reporter_(std::make_unique<office::RecordReporter>(
          options_.profile_file, [this] { return OpenUnlockedVault(); }, options_.note)),
      printer_(std::make_unique<office::RecordReporter>(
          options_.profile_file, [this] { return OpenUnlockedVault(); }, options_.note)),
      watch_([this] {
        queue_.Reopen();
        reporter_->Reopen();
        printer_->Reopen();
      }) {}

Connections::~Connections() = default;

absl::StatusOr<std::string> Connections::ProfileRole() {
  const absl::MutexLock lock(&mutex_);
  if (!profile_role_.empty()) return profile_role_;
  ASSIGN_OR_RETURN(const ClientProfile profile, Profile());
  return profile_role_ = profile.role;
}

std::shared_ptr<const office::VaultKey> Connections::key() {
  const absl::MutexLock lock(&mutex_);
  return key_;
}

absl::StatusOr<office::VaultKey> Connections::CurrentVaultKey() {
  ASSIGN_OR_RETURN(const auto vault, OpenUnlockedVault());
  return vault->key().Clone();
}

void Connections::UnlockLater(AskPassphrase passphrase) {
  const absl::MutexLock lock(&mutex_);
  later_ = std::move(passphrase);
}

std::optional<AskPassphrase> Connections::later() {
  const absl::MutexLock lock(&mutex_);
  return later_;
}

void Connections::KeepKeyOf(const office::Vault& vault) {
  const absl::MutexLock lock(&mutex_);
  later_.reset();
  if (key_ != nullptr && key_->Mark() == vault.key().Mark()) return;
  if (key_ == nullptr) was_file_ = !vault.is_on_server();
  key_ = std::make_shared<const office::VaultKey>(vault.key().Clone());
}

absl::StatusOr<std::unique_ptr<office::Vault>> Connections::OpenVault(const ClientProfile& profile,
                                                                      const AskPassphrase& ask_passphrase,
                                                                      bool create,
                                                                      const office::VaultKey* callers_key) {
  const std::optional<AskPassphrase> deferred = later();
  const std::shared_ptr<const office::VaultKey> known = key();
  office::Opener opener = OpenerOf(profile, deferred.value_or(ask_passphrase));
  opener.known = known ? known.get() : callers_key;
  opener.on_upgrade = options_.note;
  // A database gets its vault from a migration. An empty one may have been lost. So has a missing file whose key is known,
  // and what that key sealed in a new vault could not be read after a restart.
  auto vault = office::Vault::Open(VaultPlace(profile), opener,
                                   create && profile.vault_url.empty() && opener.known == nullptr);
  if (absl::IsNotFound(vault.status()) && profile.role != "registrar" && profile.vault_url.empty())
    return absl::NotFoundError("this " + profile.role +
                               " has no vault: give a registrar's profile with --profile");
  // A running server's callers would take NotFound for a missing record. They need not know the database's address.
  if (absl::IsNotFound(vault.status()) && options_.is_server &&
      (known || (deferred && !profile.vault_url.empty())))
    return WithReason(
        absl::UnavailableError(
            profile.vault_url.empty()
                ? "there is no vault any more. An administrator must restore it (docs/guides/recovery.md)"
                : "the database has no vault. An administrator must restore it "
                  "(docs/operating/vault-recovery.md)"),
        "no_vault");
  if (vault.ok() && (deferred || known || !options_.is_server)) KeepKeyOf(**vault);
  if (vault.ok() && !has_mappings_)
    has_mappings_ = office::ImportMappingFiles(**vault, options_.profile_file, options_.note);
  return vault;
}

// A server's reporter, log-ins and stored replies would stay with the old file.
absl::StatusOr<std::unique_ptr<office::Vault>> Connections::OpenUnlockedVault() {
  ASSIGN_OR_RETURN(const ClientProfile profile, Profile());
  if (was_file_ && !profile.vault_url.empty())
    return absl::UnavailableError("the vault has moved: start this program again");
  return OpenVault(profile, nullptr, /*create=*/false);
}

absl::StatusOr<std::shared_ptr<office::Vault>> Connections::LeaseVault(const ClientProfile& profile,
                                                                       const AskPassphrase& ask_passphrase,
                                                                       bool create,
                                                                       const office::VaultKey* callers_key,
                                                                       bool from_reserve) {
  const auto open = [&] { return OpenVault(profile, ask_passphrase, create, callers_key); };
  // In the pool, a vault that one caller has unlocked would be open to the next.
  if (options_.is_server && key() == nullptr && callers_key == nullptr) return open();
  // After one failure the others are closed untried: each might wait for a database that is away.
  bool are_usable = true;
  const auto is_usable = [&](office::Vault& vault) {
    are_usable = are_usable && vault.is_on_server() != profile.vault_url.empty() && vault.Refresh().ok();
    if (!are_usable) has_mappings_ = false;  // A restored vault may lack them.
    return are_usable;
  };
  return (from_reserve ? reserve_ : vaults_).Lease(is_usable, open);
}

absl::StatusOr<std::shared_ptr<api::Client>> Connections::LeaseNodes(const ClientProfile& profile) {
  const auto now = std::chrono::steady_clock::now();
  const auto is_usable = [&](const NodeLink& link) {
    return now < link.opened + office::kConnectionLifetime;
  };
  const auto open = [&]() -> absl::StatusOr<std::unique_ptr<NodeLink>> {
    ASSIGN_OR_RETURN(std::unique_ptr<api::Client> client, Connect(profile));
    return std::make_unique<NodeLink>(NodeLink{std::move(client), now});
  };
  ASSIGN_OR_RETURN(const std::shared_ptr<NodeLink> link, nodes_.Lease(is_usable, open));
  return std::shared_ptr<api::Client>(link, link->client.get());
}

absl::StatusOr<std::shared_ptr<PaperChecker>> Connections::LeaseChecker(bool asks_nodes, bool uses_bundle) {
  TrustSources sources{.profile = asks_nodes ? options_.profile_file : "",
                       .by_snapshot = asks_nodes && options_.post.by_snapshot};
  if (uses_bundle || sources.by_snapshot) sources.bundle = options_.post.trust_file;
  if (asks_nodes && !sources.bundle.empty() && link_) sources.link = &*link_;
  const auto is_usable = [&](const PaperChecker& kept) { return kept.sources() == sources; };
  const auto open = [&] { return std::make_unique<PaperChecker>(sources, options_.note); };
  ASSIGN_OR_RETURN(std::shared_ptr<PaperChecker> checker, checkers_.Lease(is_usable, open));
  checker->LookForNewFiles();
  return checker;
}

bool Connections::IsVaultCurrent() {
  bool is_current = false;
  return was_file_ || (watchers_.Run(is_current) && is_current);
}

// One check serves all who have asked before it begins.
void Connections::AnswerRollbackChecks(const std::vector<bool*>& answers) {
  const std::shared_ptr<const office::VaultKey> known = key();
  const auto has_key = [&](office::Vault& kept) { return !known || kept.key().Mark() == known->Mark(); };
  office::CatchingExceptions([&] {
    const auto vault = watched_.Lease(has_key, [this] { return OpenUnlockedVault(); });
    const bool is_current = vault.ok() && watch_.IsCurrent(**vault);
    for (bool* const answer : answers) *answer = is_current;
    return vault.status();
  }).IgnoreError();
}

void Connections::CloseIdle() {
  watched_.Clear();
  vaults_.Clear();
  reserve_.Clear();
  nodes_.Clear();
}

}  // namespace symbolon::app
