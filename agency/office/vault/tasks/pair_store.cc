#include "office/vault/tasks/pair_store.h"

#include "base/status_macros.h"
#include "office/vault/database/vault_format.h"

namespace symbolon::office {
namespace {

constexpr char kReadPair[] =
    "SELECT one, other, time, pair FROM twins LEFT JOIN repeats ON pair = id WHERE id = ?";

}  // namespace

absl::Status PairStore::Add(uint64_t one, OfficeId office, uint64_t other, OfficeId other_office,
                            uint64_t now_ms) {
  ASSIGN_OR_RETURN(
      const std::vector<uint64_t> made,
      database_.Integers(
          "INSERT INTO twins (one, other, time) VALUES (?, ?, ?) ON CONFLICT DO NOTHING RETURNING id", one,
          other, now_ms));
  return made.empty() ? absl::OkStatus() : Assignments(database_).AddPair(made[0], office, other_office);
}

absl::Status PairStore::MarkAsRepeat(uint64_t one, uint64_t other) {
  return database_.Run(
      "INSERT INTO repeats SELECT id FROM twins WHERE one = ? AND other = ? ON CONFLICT DO NOTHING", one,
      other);
}

absl::StatusOr<std::vector<uint64_t>> PairStore::Of(const Actor& actor, const TaskQuery& query) {
  return Assignments(database_).Of(actor, TaskKind::kPair, query);
}

absl::StatusOr<std::optional<StoredPair>> PairStore::Get(uint64_t id) {
  ASSIGN_OR_RETURN(Statement get, database_.UseWith(kReadPair, id));
  ASSIGN_OR_RETURN(const bool found, get.Step());
  if (!found) return std::nullopt;
  return StoredPair{{get.Integer(0), get.Integer(1)}, get.Integer(2), !get.IsNull(3)};
}

void PairStore::Expect(uint64_t id) {
  database_.Expect(kReadPair, id);
}

absl::Status PairStore::Renumber(uint64_t former, uint64_t number) {
  RETURN_IF_ERROR(database_.Run(
      "UPDATE twins SET one = ?1 WHERE one = ?2 AND other NOT IN (SELECT other FROM twins WHERE one = ?1)",
      number, former));
  return database_.Run(
      "UPDATE twins SET other = ?1 WHERE other = ?2 AND one NOT IN (SELECT one FROM twins WHERE other = ?1)",
      number, former);
}

absl::Status PairStore::Remove(uint64_t id) {
  return database_.Run("DELETE FROM twins WHERE id = ?", id);
}

absl::Status PairStore::RemoveExpired(uint64_t now_ms) {
  return database_.Run(kForgetOldPairs, now_ms);
}

}  // namespace symbolon::office
