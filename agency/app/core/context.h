#pragma once
// What an operation works with during one call. Only the .cc files of app/ include this.

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/core/connections.h"
#include "app/core/record_view.h"
#include "office/vault/log/office_log.h"

namespace symbolon::app {

struct VaultNeeds {
  bool create = false;       // a missing vault is made
  bool any_network = false;  // the operation uses no attestation number, so the vault may be a predecessor's
  bool even_if_behind = false;  // the operation recovers the vault, or a server needs it to start
};

// What Context::View does with a record that is hidden from the caller, erased, or waiting for a decision after a recovery.
enum class IfWithheld : uint8_t {
  kFail,
  kSkip,
  kNumberOnly,  // as kSkip, but a record that waits comes without its attributes
};

// Collects the `id` of each item in these lists.
std::vector<RecordId> IdsIn(const auto&... lists) {
  std::vector<RecordId> ids;
  const auto add = [&](const auto& list) {
    for (const auto& item : list) ids.push_back(item.id);
  };
  (add(lists), ...);
  return ids;
}

// Not thread-safe. What it has opened goes back to the pools when the call ends.
class Context {
 public:
  const Principal& caller() const { return caller_; }
  const CallOptions& options() const { return options_; }
  Connections& connections() { return connections_; }
  const std::string& profile_file() const { return connections_.options().profile_file; }

  // OpenProfile, OpenVault and OpenRegistrar each include the steps before them, and do nothing the second time. profile(),
  // vault() and registrar() may be used once the matching call has succeeded.
  absl::Status OpenProfile();
  // Opens the vault in the caller's name. Fails with Unauthenticated (`login_needed`) if the caller's log-in or token has
  // ended, and with Unavailable (`vault_behind`) if the vault was rolled back. Author() checks that too, and every access to
  // a record passes through one of the two.
  absl::Status OpenVault(VaultNeeds needs = {});
  // Waits for the signing lock (the "turn to sign"), and holds it until the call ends. A short change uses Submit instead.
  absl::Status OpenRegistrar(bool moves_vault = false);
  ClientProfile& profile() { return profile_.value(); }
  office::Vault& vault() { return *vault_.value().lease; }
  office::Registrar& registrar() { return *registrar_.value(); }
  // Holds the signing lock only while the result lives, so long work can let others sign in between. The vault must be open.
  absl::StatusOr<std::unique_ptr<office::Registrar>> NewRegistrar(bool moves_vault = false);
  // Releases the vault and the signing lock. Call it before a long wait.
  void CloseVault();
  // Returns a connection to the nodes.
  absl::StatusOr<std::shared_ptr<api::Client>> Nodes();

  // The one way from stored records to what a caller sees. It checks jurisdiction and restriction, and writes the log line
  // of the operation's audit rule before it returns. A hidden record fails with the same NotFound as a missing one.
  absl::StatusOr<std::vector<RecordView>> View(const std::vector<RecordId>& ids, IfWithheld if_withheld);
  absl::StatusOr<RecordView> View(RecordId id);
  // Like View, but returns a map, for ids that are in another order or repeat. Without ids, it needs no vault.
  absl::StatusOr<std::map<RecordId, RecordView>> ViewById(const std::vector<RecordId>& ids,
                                                          IfWithheld if_withheld);

  // Has the executor carry out a change in the caller's name. On a server it shares a batch with those of other callers,
  // and the vault is closed meanwhile: open it again if you need it afterwards.
  absl::Status Submit(office::Mutation& mutation);
  // Runs `work` in the caller's name under the signing lock, and then releases the lock.
  absl::Status WithTurn(const office::TurnWork& work);
  // Returns the caller and its reason, for the write queue and the reporter. These check a token themselves, so this opens
  // no vault for one.
  absl::StatusOr<office::Author> Author();

  // An act on one record calls this first. If the act then has to wait for an approval, `request` is kept (kept_call.h).
  template <typename Operation>
  void KeepIfAsked(const Operation& request) {
    if (caller_.actor().kind == office::Actor::Kind::kClerk) Keep(Encode(request));
  }
  // Lets an operation call another in the caller's name. Close the vault first.
  Application& application() { return application_; }

  // OK if the request has said `yes`, or a person agrees now. Otherwise a FailedPrecondition that quotes the question.
  absl::Status Confirm(bool yes, const std::string& question) const;

 private:
  friend class Application;
  struct BoundVault {
    BoundVault(std::shared_ptr<office::Vault> vault, office::Author author)
        : lease(std::move(vault)), acting(lease->log(), std::move(author)) {}
    std::shared_ptr<office::Vault> lease;
    office::OfficeLog::As acting;
  };

  Context(Application& application, const Principal& caller, const Policy& policy, const CallOptions& options)
      : application_(application),
        connections_(application.connections()),
        caller_(caller),
        policy_(policy),
        options_(options) {}
  // Completes the audit rule, and returns the status of the call.
  absl::Status Finish(absl::Status result);
  absl::Status RememberChange();
  void Keep(Json request);
  absl::Status KeepCall();

  Application& application_;
  Connections& connections_;
  const Principal& caller_;
  const Policy& policy_;
  const CallOptions& options_;
  std::optional<ClientProfile> profile_;
  std::optional<BoundVault> vault_;
  std::optional<std::unique_ptr<office::Registrar>> registrar_;
  std::set<RecordId> logged_;
  Json kept_request_;
  uint64_t kept_at_ms_ = 0;
  bool is_current_ = false;  // the vault was found current during this call
};

// Fails with `vault_behind` if a vault on a database server was rolled back, or its lost attestations are not revoked yet.
absl::Status CheckVaultIsCurrent(Context& context);

// Warns if a recovery waits for decisions.
absl::Status WarnOfRecovery(office::Vault& vault, const Note& warn);

// Fails if a new file cannot be made at this path. Call it before an act that uses up an approval.
absl::Status CheckCanWrite(const std::string& file);

}  // namespace symbolon::app
