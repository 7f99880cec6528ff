#pragma once
// An agency's offices by name. The ledger has only their keys. The names are in the requests that the agency keeps in a
// folder, each under the id that it gave the key: 7001.request, and beside it the TLS certificate, 7001.crt.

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
// The name of the client that was admitted with this batch key.
std::string ClientNameOf(const PublicKey& batch_key);

struct ListedOffice {
  enum class State : uint8_t { kWaiting, kStopped, kActive };  // kWaiting: the stewards must decide

  uint32_t number = 0;
  std::string name = {};  // "#7" if the roster has none
  State state = State::kWaiting;
  uint32_t key_id = 0;  // the id of the office's newest key
  PublicKey key{};
  std::vector<std::string> clients = {};  // names that its clients may have
};
const char* StateName(ListedOffice::State state);

// Returns all offices, including the first office, in ascending order of number.
std::vector<ListedOffice> ListOffices(const ledger::Agency& agency, const Roster& roster);

}  // namespace symbolon
