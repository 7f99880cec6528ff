#include "office/vault/outbox/tag_notes.h"

#include "base/encoding.h"
#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"

namespace symbolon::office {

uint64_t MarkOfKeys(const VaultWithRecords& vault, const std::vector<ledger::LookupKey>& keys) {
  Bytes all = "look-up keys";
  for (const ledger::LookupKey& key : keys) all += View(key.key);
  return keys.empty() ? 0 : vault.key().first().NumberHash(all);
}

TagNotes::TagNotes(VaultWithRecords& vault, uint64_t keys)
    : database_(vault.storage().database()), keys_(keys), moves_(vault.network().moves()) {}

// It only sums up notes of the same database, and passes no pending batch. So it stays true after a restore, and whoever writes last.
absl::Status TagNotes::RaiseWatermark() {
  constexpr char kSetting[] = "tagged below";
  ASSIGN_OR_RETURN(const std::optional<Bytes> stored, Settings(database_).Get(kSetting));
  if (Reader in(stored ? ByteView(*stored) : ByteView(), kSetting);
      in.U64("keys") == keys_ && in.U64("moves") == moves_) {
    watermark_ = RecordId(in.U64("id"));
    records_below_ = in.U64("records");
  }
  ASSIGN_OR_RETURN(
      Statement get,
      database_.UseWith(
          "SELECT max(first + count), CAST(sum(CASE WHEN length(receipt) > 0 AND attestation < ?2 THEN count "
          "ELSE 0 END) AS BIGINT) FROM batches WHERE first >= ?1 AND first < coalesce((SELECT first FROM "
          "batches AS later WHERE first >= ?1 AND (receipt IS NULL OR length(receipt) > 0 AND "
          "attestation + 0 < ?2 AND coalesce((SELECT state FROM tagging WHERE tagging.first = later.first "
          "AND keys = ?3), 0) < ?4) ORDER BY first LIMIT 1), ?5)",
          watermark_, kOfPredecessor, keys_, keys_ == 0 ? 0 : uint64_t{kDone}, uint64_t{INT64_MAX}));
  RETURN_IF_ERROR(get.Step().status());
  if (get.IsNull(0)) return absl::OkStatus();
  watermark_ = RecordId(get.Integer(0));
  records_below_ += get.Integer(1);
  get.Restart();
  return Settings(database_).Set(
      kSetting, Writer().U64(keys_).U64(moves_).U64(watermark_.value()).U64(records_below_).Take());
}

absl::StatusOr<std::optional<BatchToTag>> TagNotes::Newest(RecordId from, RecordId below, TagPass pass) {
  static constexpr char kDue[] =
      "SELECT first, count, attestation, entry, signed FROM tag_limits CROSS JOIN batches WHERE is_due = 1 "
      "AND id >= ?1 AND id < ?2 AND first = (SELECT max(first) FROM batches WHERE first <= id) AND "
      "length(receipt) > 0 AND attestation + 0 < ?3 ORDER BY id DESC LIMIT 1";
  static constexpr char kUnfinished[] =
      "SELECT first, count, attestation, entry, signed FROM batches WHERE first >= ?1 AND first < ?2 AND "
      "length(receipt) > 0 AND attestation + 0 < ?3 AND coalesce((SELECT state FROM tagging WHERE "
      "tagging.first = batches.first AND keys = ?4), 0) < ?5 AND (?6 = 2) = EXISTS (SELECT 1 FROM "
      "tag_limits WHERE id >= first AND id < first + count) ORDER BY first DESC LIMIT 1";
  const uint64_t state = pass == TagPass::kOrdinaryNotBegun ? kBegun : kDone;
  ASSIGN_OR_RETURN(Statement get,
                   pass == TagPass::kDue
                       ? database_.UseWith(kDue, from, below, kOfPredecessor)
                       : database_.UseWith(kUnfinished, std::max(from, watermark_), below, kOfPredecessor,
                                           keys_, state, static_cast<uint64_t>(pass)));
  ASSIGN_OR_RETURN(const bool found, get.Step());
  if (!found) return std::nullopt;
  return BatchToTag{
      {RecordId(get.Integer(0)), static_cast<uint32_t>(get.Integer(1)), AttestationNumber(get.Integer(2))},
      get.Integer(3),
      Bytes(get.Blob(4))};
}

// The search holds no lock, because it is long while keys are rotated.
absl::StatusOr<std::optional<BatchToTag>> TagNotes::Take(RecordId from, RecordId below, TagPass pass) {
  while (true) {
    ASSIGN_OR_RETURN(std::optional<BatchToTag> batch, Newest(from, below, pass));
    // One machine gains nothing by a second program, so a file is spared the commit.
    if (!batch || !database_.is_server()) return batch;
    below = batch->first;
    ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
    ASSIGN_OR_RETURN(
        const bool is_first,
        database_.HasRow(
            "INSERT INTO tagging VALUES (?1, ?2, ?3) ON CONFLICT (first) DO UPDATE SET keys = ?2, "
            "state = ?3 WHERE tagging.keys <> ?2 RETURNING first",
            below, keys_, uint64_t{kBegun}));
    RETURN_IF_ERROR(transaction.Commit());
    if (is_first || pass != TagPass::kOrdinaryNotBegun) return batch;
  }
}

absl::Status TagNotes::NoteDone(RecordId first) {
  return database_.Run(
      "INSERT INTO tagging VALUES (?, ?, ?) ON CONFLICT (first) DO "
      "UPDATE SET keys = excluded.keys, state = excluded.state",
      first, keys_, uint64_t{kDone});
}

absl::StatusOr<uint64_t> TagNotes::Ask(SqlText sql, RecordId id, uint64_t other) {
  ASSIGN_OR_RETURN(const auto answer, database_.Integer(sql, id, other));
  return answer.value_or(0);
}

absl::StatusOr<bool> TagNotes::IsDone(RecordId first) {
  ASSIGN_OR_RETURN(const uint64_t state,
                   Ask("SELECT state FROM tagging WHERE first = ? AND keys = ?", first, keys_));
  return state == kDone;
}

absl::StatusOr<uint64_t> TagNotes::CountKept(const AttestedBatch& batch) {
  return Ask("SELECT count(*) FROM records WHERE id >= ? AND id < ? AND sealed IS NOT NULL", batch.first,
             batch.first.value() + batch.count);
}

absl::StatusOr<uint64_t> TagNotes::CountAll() {
  ASSIGN_OR_RETURN(const uint64_t above, Ask("SELECT CAST(coalesce(sum(count), 0) AS BIGINT) FROM batches "
                                             "WHERE first >= ? AND length(receipt) > 0 "
                                             "AND attestation + 0 < ?",
                                             watermark_, kOfPredecessor));
  return records_below_ + above;
}

}  // namespace symbolon::office
