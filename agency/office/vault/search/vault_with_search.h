#pragma once
// A vault up to its search indexes. vault.h describes the layers.

#include "office/vault/records/vault_with_records.h"
#include "office/vault/search/record_index.h"
#include "office/vault/search/record_search.h"

namespace symbolon::office {

class VaultWithSearch : public VaultWithRecords {
 public:
  RecordSearch& search() { return search_; }
  const RecordSearch& search() const { return search_; }
  // Only the vault's own classes use this.
  RecordIndex& record_index() { return index_; }

 protected:
  using VaultWithRecords::VaultWithRecords;

 private:
  RecordIndex index_{*database_};
  RecordSearch search_{*this, *database_, index_};
};

}  // namespace symbolon::office
