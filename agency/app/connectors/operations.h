#pragma once
// Operations for the connectors, which publish records from OpenCRVS (a civil registry system) or from a watched
// folder. Reference members of a request point to state that the connector keeps between calls.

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

// Checks that the connector can act for its office, and warns if the office has approval rules.
struct CheckConnector {
  static constexpr Policy kPolicy{"office check", Right::kPublish, Audit::kNone};
  using Reply = Done;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Opens a connection, for use by one thread, to the queue of events that OpenCRVS has announced. The queue holds only
// event ids, and no record data.
struct OpenEventQueue {
  static constexpr Policy kPolicy{"office queue", Right::kFollowRegister, Audit::kNone};
  struct Reply : Done {
    std::shared_ptr<office::EventQueue> queue;
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Removes an event from the queue. Fails with NotFound if it is not queued.
struct ForgetEvent {
  static constexpr Policy kPolicy{"office forget", Right::kFollowRegister, Audit::kNone};
  std::string event{};
  struct Reply {
    std::string event;
    SYMBOLON_FIELDS(event);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// The reply of FollowEvents and SyncRegister: a summary of the changes that were taken over from OpenCRVS.
struct SyncReply : office::SyncSummary {
  // The error that interrupted the work, or OK. It is part of the reply so that the caller still gets partial results.
  absl::Status stopped;
};

// Applies the queued events that are ready for processing to the ledger. The reply lists only new problems.
struct FollowEvents {
  static constexpr Policy kPolicy{"office events", Right::kFollowRegister, Audit::kChange, kAddsPeople};
  office::EventWorker& worker;
  using Reply = SyncReply;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Compares the vault with OpenCRVS, and applies the changes whose notifications never arrived.
struct SyncRegister {
  static constexpr Policy kPolicy{"office sync", Right::kFollowRegister, Audit::kChange, kAddsPeople};
  office::OpenCrvsSettings settings{};
  std::optional<absl::Time> since{};  // only events that have changed since then
  bool check = false;                 // only count what would be done
  bool no_new = false;                // publish no registration that the vault lacks
  // Skips the confirmation prompt.
  bool yes = false;
  bool attest_revoked = false;  // from now on, also attest registrations that arrive revoked
  using Reply = SyncReply;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Signs the status lists against which paper credentials are checked, if the profile has any. Fails with
// FailedPrecondition if the vault lacks records, because its lists would be wrong.
struct SignPaperStatuses {
  static constexpr Policy kPolicy{"office lists", Right::kFollowRegister, Audit::kNone};
  bool only_if_due = false;  // signs only if a list needs renewal
  using Reply = Done;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Signs the content of the QR code that OpenCRVS prints on a birth certificate. Fails with Unavailable until the record
// is on the ledger, with FailedPrecondition if it is revoked or suspended, with OutOfRange if it does not fit into the
// code, and with ResourceExhausted after ten requests that did not match the record.
struct IssuePaperCredential {
  static constexpr Policy kPolicy{"office paper", Right::kPrint, Audit::kChange, kIsFrequent};
  const documents::DocumentSigner& signer;
  const documents::Json& request;
  std::map<RecordId, int>& wrong_requests;  // counts the mismatched requests for each record
  struct Reply {
    std::string credential;
    SYMBOLON_FIELDS(credential);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Publishes the valid rows of a file from the watched folder, and moves the file to done/ or refused/.
struct PublishWatchedFile {
  static constexpr Policy kPolicy{"office watch", Right::kPublish, Audit::kChange, kAddsPeople | kIsFrequent};
  office::WatchedFolder& folder;
  std::string file;
  struct Reply {
    bool ok = false;
    uint64_t attested = 0, unchanged = 0, refused = 0;
    // `twice_file` lists the people who seem to be registered twice.
    std::string file, refused_file, twice_file, warnings_file;
    bool held = false;
    uint64_t past_limit_case = 0;
    SYMBOLON_FIELDS(ok, file, attested, unchanged, refused, twice_file, warnings_file, held, past_limit_case);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
