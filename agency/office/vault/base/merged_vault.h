#pragma once
// Stores the metadata of other offices' vaults that were merged into this vault (merge.h).

#include <absl/status/status.h>

#include <cstdint>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "office/model/act.h"
#include "office/vault/base/vault_key.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

// A merged vault's log lines and status lists are renumbered as (vault number << kMergedShift) | original number.
inline constexpr int kMergedShift = 40;

struct MergedVault {
  uint64_t number = 0;  // Merged vaults count from 1.
  // The merged vault's key. The key is still needed for that vault's log, status lists, and hashes of register numbers
  // that have no record.
  VaultKey key;
  uint64_t offset = 0;  // the amount that was added to its record ids
  uint64_t count = 0;   // how many record ids it had
  OfficeId office{};
  uint32_t ledger_office = 0;  // the office's number on the ledger
  // The URL of its status lists. If empty, they are published with the lists of the containing vault.
  std::string lists_url{};
  uint64_t time_ms = 0;
  uint64_t transactions = 0;  // how many transactions its keys had signed by the merge
  uint64_t log_lines = 0;
  Digest log_hash{};
  // True if the merged vault listed register numbers as revoked or erased without storing their records.
  bool has_ended_numbers = false;
  // True if the positions of the separators in some of those numbers are unknown (known_shapes.h).
  bool has_shapeless = false;

  // True if its office and its status lists belong to an earlier network, which the current network has replaced.
  bool is_of_predecessor = false;

  bool Has(RecordId id) const { return id.value() > offset && id.value() - offset <= count; }
  // Converts the original number of a status list to its number after the merge.
  uint64_t List(uint64_t own_list) const { return number << kMergedShift | own_list; }
};

// The index of a version in the status lists. A merged version keeps its index from its former vault, and the vault's
// own versions are counted without the merged ones. So the ledger alone tells a restored vault which indexes are
// taken.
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
