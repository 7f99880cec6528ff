#pragma once
// Finds the record that a refused row suspends or revokes.

#include <vector>

#include "office/vault/vault.h"
#include "tables/importer.h"

namespace symbolon::office {

struct RecordsOfRefusedRow {
  std::vector<RecordId> ids;        // The row may mean these unrevoked records, which have its number.
  bool is_certain = false;          // There is one, and the row plainly names its holder.
  bool is_misread = false;          // The row's cells are shifted, or its line is cut off.
  bool has_ended = false;           // The row may also mean a record or number that is revoked already.
  std::vector<RecordId> revoked{};  // The row plainly names the holder of these revoked records.
};

// The row's record may lack any value. Only records that the actor may change are found.
absl::StatusOr<RecordsOfRefusedRow> FindRecordsOfRefusedRow(Vault& vault, const ImportedRow& row,
                                                            const TableRow& cells);

}  // namespace symbolon::office
