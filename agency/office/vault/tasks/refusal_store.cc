#include "office/vault/tasks/refusal_store.h"

#include "base/encoding.h"
#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/tasks/refusals_of.h"

namespace symbolon::office {

RefusalStore RefusalsOf(VaultBase& vault) {
  return {vault.storage().database(), vault.key()};
}

// The head is sealed with the id, so it can only be stored afterwards.
absl::StatusOr<uint64_t> RefusalStore::Begin(OfficeId office, uint64_t now_ms) {
  ASSIGN_OR_RETURN(
      const auto made,
      database_.Integers("INSERT INTO refusals (time, sealed) VALUES (?, x'') RETURNING id", now_ms));
  RETURN_IF_ERROR(Assignments(database_).AddRefusal(made.at(0), office));
  return made[0];
}

absl::Status RefusalStore::AddRow(uint64_t id, OfficeId office, const StoredRefusedRow& row) {
  const Bytes sealed = key_.Seal(VaultKey::Sealed::kRefusedRow, row.mark, row.text);
  RETURN_IF_ERROR(
      database_.Run("DELETE FROM refused WHERE (mark = ? OR number = ?) AND refusal < ? AND "
                    "coalesce((SELECT office FROM assigned WHERE item = refusal AND kind = 0), 0) = ?",
                    row.mark, row.number, id, office));
  return database_.Run("INSERT INTO refused VALUES (?, ?, ?, ?, ?) ON CONFLICT DO NOTHING", row.mark, id,
                       row.place, row.number, sealed);
}

absl::Status RefusalStore::Finish(uint64_t id, const Unpublished& head, const std::string& by,
                                  uint64_t most_kept) {
  Writer out;
  out.Vec32(head.kind).Vec32(by).Vec32(head.name).Vec32(head.reason);
  out.Vec32(head.mapping).Vec32(head.text).U64(head.not_kept);
  const Bytes sealed = key_.Seal(VaultKey::Sealed::kRefusal, id, out.bytes());
  RETURN_IF_ERROR(database_.Run("UPDATE refusals SET sealed = ? WHERE id = ?", sealed, id));
  return database_.Run(
      "DELETE FROM refused WHERE refusal <= (SELECT id FROM refusals ORDER BY id DESC LIMIT 1 OFFSET ?)",
      most_kept);
}

absl::StatusOr<std::vector<uint64_t>> RefusalStore::Of(const Actor& actor, const TaskQuery& query) {
  return Assignments(database_).Of(actor, TaskKind::kRefusal, query);
}

absl::StatusOr<std::vector<uint64_t>> RefusalStore::WithoutOtherTask(const Actor& actor, uint64_t most) {
  return Assignments(database_).Of(
      actor, TaskKind::kRefusal, {.most = most},
      "EXISTS (SELECT 1 FROM refused WHERE refusal = {} AND "
      "NOT EXISTS (SELECT 1 FROM cases WHERE cases.number = refused.number AND state + 0 <> 3) AND "
      "NOT EXISTS (SELECT 1 FROM drafts WHERE drafts.number = refused.number AND line + 0 > 0))");
}

absl::StatusOr<std::vector<uint64_t>> RefusalStore::OfRequest(uint64_t request) {
  return database_.Integers(
      "SELECT refusal FROM refused WHERE number IN (SELECT number FROM drafts WHERE line = ?)", request);
}

absl::StatusOr<std::optional<Unpublished>> RefusalStore::Head(uint64_t id) {
  ASSIGN_OR_RETURN(Statement get,
                   database_.Use("SELECT time, sealed, (SELECT count(*) FROM refused WHERE refusal = id) "
                                 "FROM refusals WHERE id = ?"));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, id).Step());
  const std::optional<Bytes> plain =
      found ? key_.Unseal(VaultKey::Sealed::kRefusal, id, get.Blob(1)) : std::nullopt;
  if (!plain) return std::nullopt;
  Unpublished head{.id = id, .time_ms = get.Integer(0), .rows = get.Integer(2)};
  Reader in(*plain, "refused rows");
  for (std::string* text : {&head.kind, &head.by, &head.name, &head.reason, &head.mapping, &head.text})
    *text = in.Vec32("text", 0, plain->size());
  head.not_kept = in.U64("rows");
  RETURN_IF_ERROR(in.ExpectEnd());
  return head;
}

absl::StatusOr<std::string> RefusalStore::RowsOf(uint64_t id) {
  ASSIGN_OR_RETURN(
      Statement get,
      database_.UseWith("SELECT mark, sealed FROM refused WHERE refusal = ? ORDER BY place", id));
  for (std::string all;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    const std::optional<Bytes> row = key_.Unseal(VaultKey::Sealed::kRefusedRow, get.Integer(0), get.Blob(1));
    if (!row)
      return absl::DataLossError(database_.file() + ": a refused row was damaged: dismiss these rows");
    all += *row;
  }
}

absl::Status RefusalStore::Remove(uint64_t id) {
  return database_.Run("DELETE FROM refused WHERE refusal = ?", id);
}

absl::Status RefusalStore::RemoveMark(uint64_t mark) {
  return database_.Run("DELETE FROM refused WHERE mark = ?", mark);
}

absl::Status RefusalStore::RemoveNumber(uint64_t number) {
  return database_.Run("DELETE FROM refused WHERE number = ?", number);
}

absl::StatusOr<std::vector<uint64_t>> RefusalStore::NumbersOf(uint64_t id) {
  return database_.Integers("SELECT number FROM refused WHERE refusal = ? AND number + 0 IS NOT NULL", id);
}

absl::Status RefusalStore::RemoveNumberOf(uint64_t id, uint64_t number) {
  return database_.Run("DELETE FROM refused WHERE number = ? AND refusal + 0 = ?", number, id);
}

absl::Status RefusalStore::RemoveNumberOfCase(uint64_t case_id) {
  return database_.Run("DELETE FROM refused WHERE number = (SELECT number FROM cases WHERE id = ?)", case_id);
}

absl::Status RefusalStore::RemoveNumbersFrom(RecordId first) {
  return database_.Run(
      "DELETE FROM refused WHERE number IN (SELECT number FROM records WHERE id >= ? AND EXISTS (SELECT 1 "
      "FROM refused))",
      first);
}

absl::Status RefusalStore::RemoveFormerNumbersOf(RecordId id) {
  return database_.Run("DELETE FROM refused WHERE number IN (SELECT number FROM former_numbers WHERE id = ?)",
                       id);
}

absl::Status RefusalStore::Renumber(uint64_t former, uint64_t number) {
  return database_.Run("UPDATE refused SET number = ?1 WHERE number = ?2", number, former);
}

absl::Status RefusalStore::RemoveExpired(uint64_t now_ms) {
  return database_.Run(kForgetOldRefusals, now_ms);
}

}  // namespace symbolon::office
