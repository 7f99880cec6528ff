// Collects the rows that a table lists as revoked or suspended, called "ended" rows here. A new row about the same
// person must then wait for a clerk, just as if it repeated a revoked or suspended record in the vault.
#pragma once

#include <absl/container/flat_hash_map.h>

#include <string>
#include <vector>

#include "office/rules/match.h"
#include "office/vault/vault.h"
#include "tables/importer.h"

namespace symbolon::office {

class EndedRows {
 public:
  struct Row {
    Bytes encoded;  // the register number, followed by each attribute's slot number and value
    uint64_t line = 0;
    bool is_revoked = false;
    bool is_good = true, is_short = false;  // These are known only in a list of statuses.
  };

  // Loads the file's revoked and suspended rows into memory. It reads nothing if the file is a pipe, or if the mapping
  // has no status columns.
  static absl::StatusOr<EndedRows> Read(const std::string& file, const Mapping& mapping);
  // Tells whether `row` must wait for a clerk: it repeats a collected row under another number, or it may repeat a
  // collected row that has a similar number. `vault` may be null.
  absl::StatusOr<bool> Hold(const ImportedRow& row, Vault* vault) const;
  // Tells whether another row of a list of statuses counts in place of `row`, which `found` compares with the vault. A
  // valid row gives way to any other that may name its holder. Of the rows for an unknown number, the first of the worst counts.
  bool Outrank(const ImportedRow& row, const Comparison& found) const;
  // Tells whether a row revokes or suspends this number.
  bool Have(ByteView number) const;

 private:
  void Add(const ImportedRow& row);

  std::vector<Row> rows_;
  absl::flat_hash_map<Bytes, std::vector<uint32_t>> by_number_;
  // Indexes into `rows_`, by the hash of a search key. A key that consists only of a period of birth, such as a day or
  // a year, has an empty list.
  absl::flat_hash_map<size_t, std::vector<uint32_t>> by_key_;
};

}  // namespace symbolon::office
