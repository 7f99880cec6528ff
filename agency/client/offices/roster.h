#pragma once
// The roster is the folder that gives an agency's offices their names; the ledger has only their keys. It holds each
// office's registration request and TLS certificate, named after the key id: 7001.request and 7001.crt.

#include <absl/status/statusor.h>

#include <map>
#include <string>
#include <vector>

#include "client/files.h"
#include "client/offices/request.h"
#include "ledger/members/registry.h"

namespace symbolon {

// The offices' requests by key id.
using Roster = std::map<uint32_t, OfficeRequest>;

Path RosterFile(const Path& folder, uint32_t key_id, const char* extension);
// A missing folder is an empty roster.
absl::StatusOr<Roster> ReadRoster(const Path& folder, const Digest& network, const std::string& agency);

// Returns nullptr if the agency never had this key.
const ledger::BatchKey* FindKeyOnLedger(const ledger::Agency& agency, const PublicKey& key);
// Returns the name of the TLS client that was admitted along with this batch key (an office's key for publishing).
std::string ClientNameOf(const PublicKey& batch_key);

struct ListedOffice {
  // An office is kWaiting until the decision to register it is on the ledger.
  enum class State : uint8_t { kWaiting, kStopped, kActive };

  uint32_t number = 0;
  std::string name = {};  // the number, such as "#7", if the roster has no name
  State state = State::kWaiting;
  uint32_t key_id = 0;  // the id of the office's newest key
  PublicKey key{};
  std::vector<std::string> clients = {};  // the TLS client name for each of the office's keys
};
const char* StateName(ListedOffice::State state);

// Returns all offices, including the office with which the agency was founded, in ascending order of number.
std::vector<ListedOffice> ListOffices(const ledger::Agency& agency, const Roster& roster);

}  // namespace symbolon
