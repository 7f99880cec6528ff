#pragma once
// Stores the shapes of a vault's register numbers. A shape is the positions of a number's separators
// (number_shape.h).

#include <absl/container/flat_hash_set.h>
#include <absl/status/statusor.h>

#include <map>
#include <span>
#include <vector>

#include "office/model/version.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

class VaultWithRecords;

class KnownShapes {
 public:
  KnownShapes(VaultWithRecords& vault, Database& database) : vault_(vault), database_(database) {}

  // Returns the shapes of all numbers of this type that the vault has or had.
  absl::StatusOr<std::vector<Bytes>> NumberShapes(const identity::RecordType& type);
  // Early releases erased records without storing their shapes, which left them "shapeless". This returns when the
  // last such record of the type was published, or 0 if there is none.
  uint64_t LastShapelessMs(const identity::RecordType& type) const;
  // Returns the spellings of this number that shapeless records had.
  std::vector<Bytes> ShapelessSpellings(const identity::RecordType& type, ByteView number) const;
  // Loads what LastShapelessMs and ShapelessSpellings need.
  absl::Status ReadShapeless();

  // These add shapes within the caller's transaction. LearnShapes covers all records whose shapes are not stored yet.
  absl::Status NoteShape(uint64_t type, ByteView shape);
  absl::Status NoteShapes(std::span<const HeldRecord> records);
  absl::Status LearnShapes(const VaultBatch* added = nullptr);

 private:
  // Records that this version was erased before the shape of its number was stored.
  absl::Status NoteShapeless(RecordId id);

  VaultWithRecords& vault_;
  Database& database_;
  absl::flat_hash_set<uint64_t> shapeless_;         // the keyed hashes of the shapeless records' numbers
  std::map<uint64_t, uint64_t> last_shapeless_ms_;  // The key is the record type, or 0 if unknown.
};

}  // namespace symbolon::office
