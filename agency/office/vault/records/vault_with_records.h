#pragma once
// A vault up to its records: their versions, numbers and network. vault.h describes the layers.

#include <set>

#include "office/vault/log/vault_with_log.h"
#include "office/vault/records/filings.h"
#include "office/vault/records/known_shapes.h"
#include "office/vault/records/record_hashes.h"
#include "office/vault/records/vault_network.h"
#include "office/vault/records/version_reader.h"

namespace symbolon::office {

class VaultWithRecords : public VaultWithLog {
 public:
  VersionReader& records() { return records_; }
  const RecordHashes& hashes() const { return hashes_; }
  KnownShapes& shapes() { return shapes_; }
  const KnownShapes& shapes() const { return shapes_; }
  VaultNetwork& network() { return network_; }

  // Reads again which numbers repeat, which vaults were merged, and the vault's network.
  absl::Status Reload();

  // Only the vault's own classes use these two.
  Filings::Cache& filings_cache() { return filings_cache_; }
  // If this pointer is set, RecoveryNotes::HasEnded reports a register number as revoked or erased only if its hash
  // is in the set.
  const std::set<uint64_t>*& ended_numbers_filter() { return ended_numbers_filter_; }

 protected:
  using VaultWithLog::VaultWithLog;

 private:
  VersionReader records_{*this, *database_};
  RecordHashes hashes_{key_, log()};
  KnownShapes shapes_{*this, *database_};
  VaultNetwork network_{*database_};
  Filings::Cache filings_cache_;
  const std::set<uint64_t>* ended_numbers_filter_ = nullptr;
};

}  // namespace symbolon::office
