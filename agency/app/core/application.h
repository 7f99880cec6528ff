#pragma once
// The one entry to a registry for commands, the desk, the service, connectors and periodic tasks.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "app/core/operation.h"
#include "client/observer.h"
#include "identity/verify_presentation.h"

namespace symbolon::office {
class OpenIdProvider;
class Sessions;
class VaultKey;
}  // namespace symbolon::office

namespace symbolon::offline {
class PostLink;
}

namespace symbolon::app {

// What a post accepts when it checks papers, and whom it trusts. No request can change this.
struct PostOptions {
  static constexpr uint64_t kMsPerDay = 86'400'000;

  // The maximum age of a status.
  uint64_t max_age_seconds = identity::VerifyOptions().max_status_age_ms / 1000;
  uint64_t max_trust_age_days = identity::VerifyOptions().max_trust_age_ms / kMsPerDay;
  size_t signatures = 0;                  // the voter signatures required; 0: a majority
  std::vector<std::string> distrusted{};  // former voters, whose signatures in a code do not count
  bool by_snapshot = false;               // judge by the synced snapshot also while nodes answer
  bool accepts_expired = false;
  std::string trust_file{};   // the bundle for checks without a node; empty: the one beside the profile
  std::string csca_folder{};  // if it has files, chips are checked against them
};

class Connections;

using AskPassphrase = std::function<absl::StatusOr<std::string>()>;
// Reads the first line of a file. An error has the reason `passphrase_needed`.
AskPassphrase PassphraseInFile(const std::string& file);

// Refuses a passphrase that is too short, with the reason `short_passphrase`.
absl::Status CheckNewPassphrase(std::string_view passphrase);

// What a front end adds to any request: the caller's reason, and the ways to reach the caller while the operation runs.
struct CallOptions {
  office::Why why{};
  AskPassphrase ask_passphrase{};  // asks for the vault's passphrase; null: nobody can be asked
  std::function<absl::Status(const std::string& question)> confirm{};  // null: no person is there
  Note note = NoNote;                                                  // a remark on the work under way
  Note warn = NoNote;  // something that the caller must learn, also if the operation succeeds
  // A `total` of 0 is unknown. An empty `stage` says that the last one has ended.
  std::function<void(std::string_view stage, uint64_t done, uint64_t total)> progress = [](auto...) {};
  std::function<void(const Json&)> emit = [](const Json&) {};  // takes the results that come before the reply
  // A periodic task passes the vault's key here, so that it asks for a passphrase only once.
  std::shared_ptr<const office::VaultKey> vault_key{};
};

struct ApplicationOptions {
  std::string profile_file;
  Note note = NoNote;  // receives remarks outside any call, such as that another node is asked
  // A server has many callers. Their changes share batches, and a passphrase counts for one call unless Unlock took it.
  bool is_server = false;
  int retry_for_ms = 120'000;  // how long a change is retried while the network is unreachable
  PostOptions post{};
};

// Thread-safe. It connects when an operation needs it, and keeps its connections for later calls.
class Application {
 public:
  explicit Application(ApplicationOptions options);
  ~Application();

  // Checks the caller's right, runs the operation, and applies its audit rule. An exception becomes an Internal error.
  template <typename Operation>
  absl::StatusOr<typename Operation::Reply> Call(const Principal& caller, const Operation& request,
                                                 const CallOptions& options = {});

  // Checks the caller's right as Call does, so that a front end can refuse before it reads or queues a request.
  absl::Status Authorize(const Principal& caller, Right right);
  // Opens the vault and keeps its key, so that no call needs the passphrase. With `create`, a missing vault is made.
  absl::Status Unlock(const AskPassphrase& ask_passphrase, bool create = false);
  // Authenticates a clerk or an auditor at a terminal. Unauthenticated: `wrong_login` or `shut_out`.
  absl::StatusOr<Principal> LogIn(const std::string& name, const AskPassphrase& of_person,
                                  const AskPassphrase& of_vault);
  // Authenticates the users of a desk. `place` is the vault, and empty for a profile that has none.
  office::Sessions DeskSessions(std::string place, office::OpenIdProvider* provider);

  // Keeps the post's trust bundle and snapshot current from now on. A server calls it once, before its first operation.
  offline::PostLink& StartSyncing();
  // Returns the options, with the post's trust file filled in.
  const ApplicationOptions& options() const;

  // Only the other parts of app/ use this. Front ends cannot include connections.h.
  Connections& connections() { return *connections_; }

 private:
  absl::Status Dispatch(const Principal& caller, const Policy& policy, const CallOptions& options,
                        const std::function<absl::Status(Context&)>& run);

  std::unique_ptr<Connections> connections_;
};

}  // namespace symbolon::app
