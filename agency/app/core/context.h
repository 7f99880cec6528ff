#pragma once
// The per-call context, which gives an operation its caller, the vault (the encrypted record store) and the ledger's
// nodes. Only the .cc files of app/ include this header.

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/core/connections.h"
#include "app/core/record_view.h"
#include "app/core/request_watch.h"
#include "office/vault/log/office_log.h"

namespace symbolon::app {

// Options for Context::OpenVault.
struct VaultNeeds {
  bool create = false;  // creates the vault if it is missing
  // Accepts a vault that belongs to a former network. Set it only if the operation uses no attestation number.
  bool any_network = false;
  // Accepts a vault that was rolled back. Set it to recover the vault, or to let a server start.
  bool even_if_rolled_back = false;
};

// What Context::View does with a record that is hidden from the caller, erased, or waiting for a decision after a
// recovery.
enum class IfWithheld : uint8_t {
  kFail,
  kSkip,
  kNumberOnly,  // like kSkip, but a record that awaits a decision is returned without attributes
  kToCorrect,   // like kNumberOnly, but with the backup's attributes for a caller who may change the record
};

// How the caller meets the records, which decides what the log says. Whatever an operation with Audit::kSearch shows is
// kFound.
enum class ShownAs : uint8_t {
  kListed,  // as rows that the program has chosen, such as those of a queue; this makes nobody unusually busy
  kFound,   // as the results of a search
  kOpened,  // in full, because the caller has asked for this record or for a task about it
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

  // OpenProfile, OpenVault and OpenRegistrar each include the steps before them, and do nothing the second time.
  // profile(), vault() and registrar() may be used once the matching call has succeeded.
  absl::Status OpenProfile();
  // Opens the vault on behalf of the caller. Fails with Unauthenticated (`login_needed`) if the caller's log-in or
  // token is no longer valid, and with Unavailable (`vault_behind`) if the vault was rolled back. Author() also detects
  // a rollback, and every access to a record goes through OpenVault() or Author().
  absl::Status OpenVault(VaultNeeds needs = {});
  // Opens the registrar, which signs and submits changes. Waits for the signing lock (the "turn" in function names),
  // and holds it until the call ends. For a short change, use Submit instead. Set `moves_vault` only to move the vault
  // to a new network.
  absl::Status OpenRegistrar(bool moves_vault = false);
  ClientProfile& profile() { return profile_.value(); }
  office::Vault& vault() { return *vault_.value().lease; }
  office::Registrar& registrar() { return *registrar_.value(); }
  // Holds the signing lock only while the result lives, so long work can let others sign in between. The vault must be
  // open.
  absl::StatusOr<std::unique_ptr<office::Registrar>> NewRegistrar(bool moves_vault = false);
  // Releases the vault and the signing lock. Call it before a long wait.
  void CloseVault();
  // Returns a connection to the nodes.
  absl::StatusOr<std::shared_ptr<api::Client>> Nodes();

  // Converts stored records to views for the caller; there is no other way to show a record. It checks the caller's
  // access, and writes the operation's audit log line before it returns. A hidden record fails with the same NotFound
  // as a missing record.
  absl::StatusOr<std::vector<RecordView>> View(const std::vector<RecordId>& ids, IfWithheld if_withheld,
                                               ShownAs shown_as = ShownAs::kListed);
  // Opens one record.
  absl::StatusOr<RecordView> View(RecordId id);
  // Does the same, but also opens a record that awaits the caller's decision after a recovery. A correction of it can then
  // be entered without first making the backup's values valid.
  absl::StatusOr<RecordView> ViewToCorrect(RecordId id);
  // Like View, but returns a map, for callers that look records up in another order or repeatedly. If `ids` is empty,
  // no vault is needed.
  absl::StatusOr<std::map<RecordId, RecordView>> ViewById(const std::vector<RecordId>& ids,
                                                          IfWithheld if_withheld,
                                                          ShownAs shown_as = ShownAs::kListed);
  // Writes the log line of View. Call it directly only for names that are shown without a RecordView; `ids` is empty if
  // they are in no stored record. A desk displays its pages again and again, so there a repetition within an hour gets no
  // new line (office/vault/log/repeated_readings.h). The vault must be open.
  absl::Status NoteShown(const std::vector<RecordId>& ids, ShownAs shown_as);

  // Executes a change on behalf of the caller. A server batches it with other callers' changes, and closes the vault
  // meanwhile, so call OpenVault again if you need the vault afterwards.
  absl::Status Submit(office::Mutation& mutation);
  // Runs `work` in the caller's name under the signing lock, and then releases the lock.
  absl::Status WithTurn(const office::TurnWork& work);
  // Returns the caller and the caller's stated reason, for the write queue and the RecordReporter. Both validate tokens
  // themselves, so for a caller with a token this usually opens no vault.
  absl::StatusOr<office::Author> Author();

  // An operation on a single record calls this first. If the operation turns out to need a second clerk's approval,
  // `request` is saved so that it can be finished later (kept_call.h).
  template <typename Operation>
  void SaveIfApprovalNeeded(const Operation& request) {
    if (caller_.actor().kind == office::Actor::Kind::kClerk) Keep(Encode(request));
  }
  // Lets an operation call another in the caller's name. Close the vault first.
  Application& application() { return application_; }

  // Returns OK if `yes` is set or the user confirms. Otherwise fails with a FailedPrecondition that quotes the
  // question.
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
        options_(options),
        watch_(options) {}
  // Writes any audit log line that is still required, and returns the status of the call.
  absl::Status Finish(absl::Status result);
  // Says what the call means for requests for approval, and returns `result`, perhaps with a longer text.
  absl::Status ReportOnRequests(absl::Status result);
  // After a change, saves the state by which a later rollback of the database is detected.
  absl::Status RememberChange();
  // Keep holds the encoded request in memory. KeepCall stores it in the vault once the call has asked for approval.
  void Keep(Json request);
  absl::Status KeepCall();

  Application& application_;
  Connections& connections_;
  const Principal& caller_;
  const Policy& policy_;
  const CallOptions& options_;
  RequestWatch watch_;
  std::optional<ClientProfile> profile_;
  std::optional<BoundVault> vault_;
  std::optional<std::unique_ptr<office::Registrar>> registrar_;
  std::map<RecordId, ShownAs> logged_;  // the highest that this call has logged for each record
  Json kept_request_;
  uint64_t kept_at_ms_ = 0;
  bool is_current_ = false;  // whether the vault has passed the rollback check during this call
};

// Tells whether a recovered vault on a database server has lost records whose attestations (their hashes on the ledger)
// are not revoked yet. Fails with `vault_behind` if the vault was rolled back, and has yet to be recovered.
absl::StatusOr<bool> HasLostAttestations(Context& context);

// Warns if a restored vault still has items that a clerk must decide.
absl::Status WarnOfRecovery(office::Vault& vault, const Note& warn);

// Fails if a new file cannot be created at this path. Call it before an action that consumes a second clerk's approval,
// so that a bad path does not waste the approval.
absl::Status CheckCanWrite(const std::string& file);

}  // namespace symbolon::app
