#pragma once
// The operations of the connectors to OpenCRVS and to a watched folder. A request refers to the state that its connector
// keeps between calls.

#include <absl/time/time.h>

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "app/core/record_view.h"
#include "client/documents/signer.h"
#include "office/connectors/settings.h"
#include "office/connectors/sync_summary.h"

namespace symbolon::office {
class EventQueue;
class EventWorker;
class WatchedFolder;
}  // namespace symbolon::office

namespace symbolon::app {

// Checks that the connector can act for its office, and warns if that has rules for approval.
struct CheckConnector {
  static constexpr Policy kPolicy{"office check", Right::kPublish, Audit::kNone};
  using Reply = Done;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Gives one thread a connection to the queue of triggers, which has ids of events and nothing of any record.
struct OpenEventQueue {
  static constexpr Policy kPolicy{"office queue", Right::kFollowRegister, Audit::kNone};
  struct Reply : Done {
    std::shared_ptr<office::EventQueue> queue;
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Removes an event from the queue of triggers. Fails with NotFound if it is not queued.
struct ForgetEvent {
  static constexpr Policy kPolicy{"office forget", Right::kFollowRegister, Audit::kNone};
  std::string event{};
  struct Reply {
    std::string event;
    SYMBOLON_FIELDS(event);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// An error after the work has begun is in `stopped`, so that the caller also learns what was done until then.
struct FollowedRegister : office::SyncSummary {
  absl::Status stopped;
};

// Makes the ledger follow the queued events that are due. The reply has only the problems that are new.
struct FollowEvents {
  static constexpr Policy kPolicy{"office events", Right::kFollowRegister, Audit::kChange, kAddsPeople};
  office::EventWorker& worker;
  using Reply = FollowedRegister;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Compares the vault with OpenCRVS, and makes up for triggers that never came.
struct SyncRegister {
  static constexpr Policy kPolicy{"office sync", Right::kFollowRegister, Audit::kChange, kAddsPeople};
  office::OpenCrvsSettings settings{};
  std::optional<absl::Time> since{};  // only events that have changed since then
  bool check = false;                 // only count what would be done
  bool no_new = false;                // publish no registration that the vault lacks
  bool yes = false;
  bool attest_revoked = false;  // from now on, also attest registrations that arrive revoked
  using Reply = FollowedRegister;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Signs the status lists against which paper credentials are checked, if the profile has any. Fails with FailedPrecondition
// if the vault lacks records, because its lists would be wrong.
struct SignPaperStatuses {
  static constexpr Policy kPolicy{"office lists", Right::kFollowRegister, Audit::kNone};
  bool only_if_due = false;
  using Reply = Done;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Signs the code that OpenCRVS prints on a birth certificate. office/connectors/paper_credential.h lists the refusals.
struct IssuePaperCredential {
  static constexpr Policy kPolicy{"office paper", Right::kPrint, Audit::kChange, kIsFrequent};
  const documents::DocumentSigner& signer;
  const documents::Json& request;
  std::map<RecordId, int>& wrong_requests;
  struct Reply {
    std::string credential;
    SYMBOLON_FIELDS(credential);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Publishes the good rows of a file that the folder has given, and moves it to done/ or refused/.
struct PublishWatchedFile {
  static constexpr Policy kPolicy{"office watch", Right::kPublish, Audit::kChange, kAddsPeople | kIsFrequent};
  office::WatchedFolder& folder;
  std::string file;
  struct Reply {
    bool ok = false;
    uint64_t attested = 0, unchanged = 0, refused = 0;
    std::string file, refused_file, twice_file, warnings_file;
    SYMBOLON_FIELDS(ok, file, attested, unchanged, refused, twice_file, warnings_file);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
