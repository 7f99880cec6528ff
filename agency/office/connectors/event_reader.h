#pragma once
// Reads the present state of events from OpenCRVS, including whether they are sealed (marked as confidential).
//
// An event is sealed while it has OpenCRVS's flag `sealed`, or after an action in `restrict_actions`. OpenCRVS does not
// tell that an event once had the flag, so the vault remembers that.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>

#include "office/connectors/opencrvs_client.h"
#include "office/connectors/opencrvs_event.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Use a new reader for each batch of events, because the client's scopes may change. Not thread-safe.
class EventReader {
 public:
  // The references must outlive the reader. A dry run stores nothing in the vault.
  EventReader(Vault& vault, const OpenCrvsEvents& events, OpenCrvsClient& client, bool is_dry_run = false)
      : vault_(vault), events_(events), client_(client), is_dry_run_(is_dry_run) {}

  // Sets `seal_doubt` if the search for the flag fails, is outdated, or lacks a new event. A client that may not search
  // at all begins no such doubt, because it would never end.
  //
  // A custom action that the settings do not name is a sign of a seal. With such a sign, a failed search fails the call,
  // and a new event counts as sealed if its flag is withheld.
  //
  // An event with an unknown action is held (unknown_actions.h). One with an unknown status is held too, and counts as
  // revoked until the search shows a known status.
  absl::StatusOr<RegisteredEvent> Read(const std::string& id);

  // Tells whether the client's scopes have withheld the flag of a registered event.
  bool has_missed_flag() const { return has_missed_flag_; }

 private:
  absl::StatusOr<SearchedEvent> Search(const std::string& id, const std::string& type, absl::Time updated);
  absl::Status FollowStatus(const std::string& id, const SearchedEvent& searched, RegisteredEvent& event);
  // Tells whether the vault lacks the event's record, or has it with tags that wait.
  absl::StatusOr<bool> IsNew(const RegisteredEvent& event);

  Vault& vault_;
  const OpenCrvsEvents& events_;
  OpenCrvsClient& client_;
  const bool is_dry_run_;
  bool may_search_ = true;
  bool has_missed_flag_ = false;
};

}  // namespace symbolon::office
