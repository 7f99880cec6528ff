#pragma once
// The single entry point through which all front ends run operations: the command line, the desk (web interface), the
// API service, connectors and periodic tasks.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/core/operation.h"
#include "client/nodes/newest_head.h"
#include "client/observer.h"
#include "identity/verify_presentation.h"
#include "office/model/keyed_call.h"

namespace symbolon::office {
class OpenIdProvider;
class Sessions;
class VaultKey;
}  // namespace symbolon::office

namespace symbolon::offline {
class PostLink;
}

namespace symbolon::app {

// The verification policy of a post (a place that checks documents, such as a border crossing). No request can override
// it.
struct PostOptions {
  static constexpr uint64_t kMsPerDay = 86'400'000;

  // The maximum age of a status that the user has named, or else the profile. Without it, a snapshot counts for a day.
  std::optional<uint64_t> max_age{};
  bool accepts_outage = false;  // The user has chosen to fall back to a snapshot.
  uint64_t max_trust_age_days = identity::VerifyOptions().max_trust_age_ms / kMsPerDay;
  size_t signatures = 0;                  // how many voting nodes must have signed; 0 means a majority
  std::vector<std::string> distrusted{};  // former voting nodes, whose signatures in a QR code are ignored
  bool by_snapshot = false;               // uses the local status snapshot even while nodes are reachable
  bool accepts_expired = false;
  std::string own_state{};  // A post without a profile accepts the visas of this state.
  // The trust bundle (a file with the network's members and their keys) for offline checks. If empty, the bundle beside
  // the client profile is used.
  std::string trust_file{};
  // A folder of country signing CA certificates. If it has files, passport chips are checked against them.
  std::string csca_folder{};

  uint64_t max_age_seconds() const {
    return max_age.value_or(identity::VerifyOptions().max_status_age_ms / 1000);
  }
  // Returns for how long a status counts while no majority of the voters answers.
  uint64_t outage_seconds() const {
    return limits().accepts_old_status ? max_age_seconds() : kMaxLagMs / 1000;
  }
  identity::VerifyOptions limits() const {
    return {.max_status_age_ms = max_age_seconds() * 1000,
            .max_trust_age_ms = max_trust_age_days * kMsPerDay,
            .signatures = signatures,
            .accepts_old_status = max_age || accepts_outage};
  }
};

class Connections;

using AskPassphrase = std::function<absl::StatusOr<std::string>()>;
// Returns a callback that reads the first line of `file`. Its errors have the reason `passphrase_needed`.
AskPassphrase PassphraseInFile(const std::string& file);

// Refuses a passphrase that is too short, with the reason `short_passphrase`. It only warns if earlier releases, which
// counted bytes, have accepted it. It also warns if typing the words may not give the same passphrase.
absl::Status CheckNewPassphrase(std::string_view passphrase, const Note& warn);

// Tells a caller how its call bears on a request for approval. One of another office has the number 0, and no details.
struct RequestRemark {
  uint64_t request = 0;
  std::string clerk{}, act{};  // its author and its action
  // This is "lapsed", or "no_approver" if no other clerk can approve the caller's own request. If the call has failed with
  // `ends_requests`, it is "will_lapse" or "may_lapse".
  std::string fate{};
  SYMBOLON_FIELDS(request, clerk, act, fate);
};

// What a front end adds to any request: the caller's reason, and the ways to reach the caller while the operation runs.
struct CallOptions {
  office::Why why{};
  AskPassphrase ask_passphrase{};  // asks for the vault's passphrase; null if nobody can be asked
  // Asks the user a yes/no question. Null if the call is not interactive.
  std::function<absl::Status(const std::string& question)> confirm{};
  Note note = NoNote;  // receives informational messages
  Note warn = NoNote;  // receives warnings, which the caller must see even on success
  // Reports progress. `total` is 0 if it is unknown. An empty `stage` means that the previous stage has ended.
  std::function<void(std::string_view stage, uint64_t done, uint64_t total)> progress = [](auto...) {};
  // Receives the results that are streamed before the reply.
  std::function<void(const Json&)> emit = [](const Json&) {};
  // A periodic task passes the vault's key here, so that it asks for a passphrase only once.
  std::shared_ptr<const office::VaultKey> vault_key{};
  // A front end that words these remarks itself receives them here. Otherwise they become warnings.
  std::function<void(const RequestRemark&)> remark{};
  // Makes an act that would end waiting requests fail with `ends_requests` instead, so that a page can ask. It needs `remark`.
  bool keeps_requests = false;
  // Set if the call has an idempotency key, which the vault then stores with its act.
  std::optional<office::KeyedCall> keyed_call{};
};

struct ApplicationOptions {
  std::string profile_file;
  Note note = NoNote;  // receives messages outside any call, such as a switch to another node
  // On a server, the changes of concurrent callers are batched together, and a passphrase unlocks the vault for one
  // call only, unless it was given to Unlock.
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
  // Authenticates a clerk or an auditor at a terminal. Fails with Unauthenticated: `wrong_login`, or `shut_out` after
  // too many failed attempts.
  absl::StatusOr<Principal> LogIn(const std::string& name, const AskPassphrase& of_person,
                                  const AskPassphrase& of_vault);
  // Returns the session manager that authenticates a desk's users. `place` is the vault's location, or empty if the
  // profile has no vault.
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
