#include "client/offices/roster.h"

#include <absl/strings/numbers.h>
#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "ledger/members/offices.h"

namespace symbolon {

Path RosterFile(const Path& folder, uint32_t key_id, const char* extension) {
  return folder / fmt::format("{}.{}", key_id, extension);
}

absl::StatusOr<Roster> ReadRoster(const Path& folder, const Digest& network, const std::string& agency) {
  Roster roster;
  if (!files::FileExists(folder)) return roster;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
    uint32_t id = 0;
    if (entry.path().extension() != ".request" || !absl::SimpleAtoi(entry.path().stem().string(), &id))
      continue;
    ASSIGN_OR_RETURN(roster[id],
                     ReadOfficeRequest(entry.path(), OfficeRequest::Kind::kRegistration, network, agency));
  }
  if (error) return files::ErrnoStatus(error.value(), "listing", folder);
  return roster;
}

const ledger::BatchKey* FindKeyOnLedger(const ledger::Agency& agency, const PublicKey& key) {
  const auto found = std::ranges::find(agency.batch_keys, key, &ledger::BatchKey::key);
  return found == agency.batch_keys.end() ? nullptr : &*found;
}

std::string ClientNameOf(const PublicKey& batch_key) {
  return "office-" + FingerprintOf(batch_key);
}

const char* StateName(ListedOffice::State state) {
  constexpr const char* kNames[] = {"waiting", "stopped", "active"};
  return kNames[static_cast<size_t>(state)];
}

std::vector<ListedOffice> ListOffices(const ledger::Agency& agency, const Roster& roster) {
  using State = ListedOffice::State;
  std::map<uint32_t, ListedOffice> offices;
  for (const ledger::BatchKey& key : agency.batch_keys) {
    ListedOffice& office = offices[ledger::OfficeOfKey(key.id)];
    office.clients.push_back(ClientNameOf(key.key));
    const State state = key.valid_until == ledger::kOpenEnd ? State::kActive : State::kStopped;
    if (state < office.state) continue;
    office.state = state;
    office.key_id = key.id;
    office.key = key.key;
  }
  for (const auto& [id, request] : roster) {
    // Another key has got this id, so the request says nothing about that office.
    const ledger::BatchKey* const registered = agency.FindBatchKey(id);
    if (registered != nullptr && registered->key != request.batch_key) continue;
    ListedOffice& office = offices[ledger::OfficeOfKey(id)];
    office.name = request.name;
    if (registered != nullptr) continue;
    office.clients.push_back(ClientNameOf(request.batch_key));
    if (office.state != State::kWaiting) continue;
    office.key_id = id;
    office.key = request.batch_key;
  }
  std::vector<ListedOffice> list;
  for (auto& [number, office] : offices) {
    office.number = number;
    if (office.name.empty()) office.name = fmt::format("#{}", number);
    list.push_back(std::move(office));
  }
  return list;
}

}  // namespace symbolon
