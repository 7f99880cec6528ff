// Collects the revoked and suspended rows of a table. They hold back new rows of the same person, as stored records would.
#pragma once

#include <absl/container/flat_hash_map.h>

#include <string>
#include <vector>

#include "office/vault/vault.h"
#include "tables/importer.h"

namespace symbolon::office {

class EndedRows {
 public:
  struct Row {
    Bytes encoded;  // It has the number, and then the values with their slots.
    uint64_t line = 0;
    bool is_revoked = false;
  };

  // Converts only those rows, and keeps them in memory. It reads nothing from a pipe, or if the mapping has no statuses.
  static absl::StatusOr<EndedRows> Read(const std::string& file, const Mapping& mapping);
  // Tells whether `row` repeats a collected row under another number, or may do so under a similar one. `vault` may be null.
  absl::StatusOr<bool> Hold(const ImportedRow& row, Vault* vault) const;

 private:
  void Add(const ImportedRow& row);

  std::vector<Row> rows_;
  absl::flat_hash_map<Bytes, std::vector<uint32_t>> by_number_;
  // A key that is only a period of birth has an empty list.
  absl::flat_hash_map<size_t, std::vector<uint32_t>> by_key_;
};

}  // namespace symbolon::office
