#pragma once
// What a vault keeps of another office's vault that it has taken over (merge.h).

#include <absl/status/status.h>

#include <cstdint>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "office/model/act.h"
#include "office/vault/database/database.h"
#include "office/vault/vault_key.h"

namespace symbolon::office {

// The numbers of a merged vault's log lines and status lists have the vault's number above this bit.
inline constexpr int kMergedShift = 40;

struct MergedVault {
  uint64_t number = 0;  // Merged vaults count from 1.
  VaultKey key;         // Its log, its status lists and its numbers without a record still need this key.
  uint64_t offset = 0;  // This was added to its ids.
  uint64_t count = 0;   // the number of its ids
  OfficeId office{};
  uint32_t ledger_office = 0;  // This is ledger::OfficeOfKey of its batch keys.
  std::string lists_url{};     // If this is empty, its status lists are at the address of this vault's.
  uint64_t time_ms = 0;
  uint64_t transactions = 0;  // how many transactions its keys had signed by the merge
  uint64_t log_lines = 0;
  Digest log_hash{};
  bool has_ended_numbers = false;  // It knew ended numbers without a record.
  bool has_shapeless = false;      // Some of those have no known shape (known_shapes.h).

  bool is_of_predecessor = false;  // Its office and its lists belong to a network that has ended.

  bool Has(RecordId id) const { return id.value() > offset && id.value() - offset <= count; }
  uint64_t List(uint64_t own_list) const { return number << kMergedShift | own_list; }
};

// The index of a version in the status lists. A merged version keeps its index from its former vault, and the vault's own
// versions are counted without the merged ones. So the ledger alone tells a restored vault which indexes are taken.
struct ListPlace {
  const MergedVault* merged = nullptr;
  uint64_t place = 0;
};
ListPlace PlaceOfId(const std::vector<MergedVault>& all, RecordId id);
RecordId IdOfPlace(const std::vector<MergedVault>& all, ListPlace place);

absl::Status AddMergedVault(Database& database, const VaultKey& key, const MergedVault& merged);
// Appends the merged vaults that `all` lacks.
absl::Status ReadMergedVaults(Database& database, const VaultKey& key, std::vector<MergedVault>& all);

}  // namespace symbolon::office
