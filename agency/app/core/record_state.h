#pragma once
// The one state of a record: its status, whether a change is unsent, and its open cases and requests. Commands and
// pages show it, and derive none themselves.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "app/core/fields.h"
#include "office/model/ids.h"

namespace symbolon::office {
class Vault;
struct Version;
}  // namespace symbolon::office

namespace symbolon::app {

class Context;

// A request for a second clerk's approval. `clerk` is its author, and `act` an action such as "revoke".
struct OpenRequest {
  uint64_t request = 0;
  std::string clerk, act;
  // Its author sees "asked", and then "approved" until they have finished it. Everybody else sees "to_approve", and then
  // "to_finish".
  std::string status;
  SYMBOLON_FIELDS(request, clerk, act, status);
};

// A question about a record that a clerk has yet to decide.
struct OpenCase {
  // This is "case", "notice" for a death that may be the person's, or "other_office" if another office has
  // cases or requests that the caller cannot open. That kind has no `id` and no `reason`.
  std::string kind;
  Omittable<uint64_t> id{};
  Omittable<std::string> reason{};  // the reason of the case, or "death"
  SYMBOLON_FIELDS(kind, id, reason);
};

struct OpenTasks {
  std::vector<OpenCase> cases{};
  std::vector<OpenRequest> requests{};  // only those of the caller's jurisdiction
  // Whether one of them may change the record. A request to print or export it cannot.
  bool needs_review = false;
  SYMBOLON_FIELDS(cases, requests, needs_review);
};

struct RecordState {
  // This is "pending" until the ledger has the record, and then "valid", "suspended" or "revoked". After AddLedgerStatus
  // it may be "unknown".
  std::string status{};
  bool unsent =
      false;  // The ledger lacks the record or its last change, which is therefore not yet in effect.
  bool is_current =
      false;             // The record is on the ledger and not revoked, so it can be changed and handed out.
  bool offline = false;  // The ledger was asked, and no node has answered.
  // Every act on the record raises this number. A change that names it fails if the record has changed since.
  uint64_t revision = 0;
  // Only ShowRecord gives this. In a list, each open task would cost several round trips to a database server.
  Omittable<OpenTasks> open{};
  SYMBOLON_FIELDS(status, unsent, is_current, offline, revision, open);

  // Takes the ledger's status into account, which is empty if no node has answered. A record is valid only if the
  // vault and the ledger agree on that, or if its reinstatement is unsent.
  void AddLedgerStatus(const std::string& on_ledger);
};

// Returns the state of a version according to the vault, without `open`.
absl::StatusOr<RecordState> StateInVault(office::Vault& vault, const office::Version& version);
// Returns an entry for each of these versions. The vault must be in no transaction.
absl::StatusOr<std::map<office::RecordId, OpenTasks>> OpenTasksOf(office::Vault& vault,
                                                                  std::span<const office::RecordId> ids);
// Warns the caller if a case or request may change the record.
absl::Status WarnOfOpenTasks(Context& context, office::RecordId id);

}  // namespace symbolon::app
