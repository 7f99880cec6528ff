#include "office/vault/records/known_shapes.h"

#include <algorithm>
#include <set>
#include <utility>

#include "base/status_macros.h"
#include "ledger/entries/batch.h"
#include "office/vault/database/queries.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

absl::StatusOr<std::vector<Bytes>> KnownShapes::NumberShapes(const identity::RecordType& type) {
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kShapes));
  get.Bind(0, uint64_t{type.type});
  for (std::vector<Bytes> shapes;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return shapes;
    shapes.emplace_back(get.Blob(0));
  }
}

uint64_t KnownShapes::LastShapelessMs(const identity::RecordType& type) const {
  uint64_t last_ms = 0;
  for (const auto& [of, time_ms] : last_shapeless_ms_) {
    if (of == 0 || of == type.type) last_ms = std::max(last_ms, time_ms);
  }
  return last_ms;
}

std::vector<Bytes> KnownShapes::ShapelessSpellings(const identity::RecordType& type, ByteView number) const {
  std::vector<Bytes> found;
  ForEachSpelling(number, [&](const Bytes& spelling) {
    if (shapeless_.contains(vault_.hashes().NumberKey(type, spelling))) found.push_back(spelling);
  });
  return found;
}

absl::Status KnownShapes::ReadShapeless() {
  ASSIGN_OR_RETURN(Statement get, database_.Use("SELECT number, type, time FROM shapeless"));
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return absl::OkStatus();
    shapeless_.insert(get.Integer(0));
    uint64_t& last_ms = last_shapeless_ms_[get.Integer(1)];
    last_ms = std::max(last_ms, get.Integer(2));
  }
}

absl::Status KnownShapes::NoteShape(uint64_t type, ByteView shape) {
  return database_.Run("INSERT INTO number_shapes VALUES (?, ?) ON CONFLICT DO NOTHING", type, shape);
}

absl::Status KnownShapes::NoteShapes(std::span<const HeldRecord> records) {
  std::set<std::pair<uint64_t, Bytes>> shapes;
  for (const HeldRecord& held : records) shapes.emplace(held.record.type->type, ShapeOf(held.number));
  for (const auto& [type, shape] : shapes) RETURN_IF_ERROR(NoteShape(type, shape));
  return absl::OkStatus();
}

// Earlier releases note no shapes, so their records are read once.
absl::Status KnownShapes::LearnShapes(const VaultBatch* added) {
  ASSIGN_OR_RETURN(const RecordId next,
                   added != nullptr ? added->first + added->records.size() : vault_.records().NextId());
  ASSIGN_OR_RETURN(const std::optional<uint64_t> below, Settings(database_).Number("shapes below"));
  ASSIGN_OR_RETURN(Statement get, database_.Use("SELECT id, sealed FROM records WHERE id >= ? AND id < ?"));
  const RecordId end = added != nullptr ? added->first : next;
  get.Bind(0, below.value_or(0)).Bind(1, end);
  while (true) {
    ASSIGN_OR_RETURN(const bool more, below == end.value() ? false : get.Step());
    if (!more) break;
    if (get.Blob(1).empty()) RETURN_IF_ERROR(NoteShapeless(RecordId(get.Integer(0))));
    if (const auto held = vault_.records().Unsealed(RecordId(get.Integer(0)), get.Blob(1)); held.ok())
      RETURN_IF_ERROR(NoteShapes({&*held, 1}));
  }
  if (added != nullptr) RETURN_IF_ERROR(NoteShapes(added->records));
  return below == next.value() ? absl::OkStatus() : Settings(database_).Set("shapes below", next.value());
}

// A version that was replaced under the same number has left its shape with the next one.
absl::Status KnownShapes::NoteShapeless(RecordId id) {
  ASSIGN_OR_RETURN(
      Statement batch,
      database_.Use("SELECT signed, time FROM batches WHERE first <= ? ORDER BY first DESC LIMIT 1"));
  RETURN_IF_ERROR(batch.Bind(0, id).Step().status());
  const auto sent = ledger::DecodeSignedBatch(batch.Blob(0));
  return database_.Run(
      "INSERT INTO shapeless SELECT number, ?2, ?3 FROM records AS old WHERE id = ?1 AND "
      "NOT EXISTS (SELECT 1 FROM records WHERE replaces = ?1 AND number = old.number) "
      "ON CONFLICT (number) DO UPDATE SET type = excluded.type, time = excluded.time",
      id, sent.ok() ? uint64_t{sent->header.record_type} : 0, batch.Integer(1));
}

}  // namespace symbolon::office
