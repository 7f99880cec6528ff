#include "office/vault/staff/keyed_acts.h"

#include <fmt/format.h>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/vault/base/vault_storage.h"

namespace symbolon::office {
namespace {

constexpr char kReadKeyedAct[] =
    "SELECT request, CASE follows WHEN 0 THEN record ELSE coalesce((SELECT min(id) FROM records WHERE "
    "replaces = record), record) END, is_new, until, asked FROM keyed_acts WHERE key = ?";

absl::Status WhyNotDone(Database& database, uint64_t request) {
  ASSIGN_OR_RETURN(const bool waits, database.HasRow("SELECT 1 FROM requests WHERE line = ?", request));
  const std::string why =
      waits ? fmt::format("not done yet: request {0} waits for `symbolon clerk approve {0}`", request)
            : fmt::format("not done: request {} has lapsed or was rejected. Decide anew, with a new key",
                          request);
  return WithReason(absl::FailedPreconditionError(why), waits ? "approval_needed" : "no_such_request");
}

}  // namespace

KeyedActs::KeyedActs(VaultBase& vault) : key_(vault.key()), database_(vault.storage().database()) {}

KeyedAct KeyedActs::Of(const KeyedCall& call, size_t place, RecordId record) const {
  return {key_.NumberHash(fmt::format("keyed act {} {}", place, call.key)),
          key_.NumberHash(View(call.request)), record};
}

absl::StatusOr<std::optional<KeyedAct>> KeyedActs::Find(const KeyedCall& call, size_t place) {
  const KeyedAct wanted = Of(call, place);
  ASSIGN_OR_RETURN(Statement get, database_.UseWith(kReadKeyedAct, wanted.key));
  ASSIGN_OR_RETURN(const bool found, get.Step());
  if (!found || get.Integer(3) < NowMs()) return std::nullopt;
  if (get.Integer(0) != wanted.request) return KeyReused();
  if (get.Integer(4) != 0) return WhyNotDone(database_, get.Integer(4));
  return KeyedAct{wanted.key, wanted.request, RecordId(get.Integer(1)), get.Integer(2) != 0};
}

void KeyedActs::Expect(const KeyedCall& call, size_t place) {
  database_.Expect(kReadKeyedAct, Of(call, place).key);
}

absl::Status KeyedActs::Add(std::span<const KeyedAct> acts) {
  if (acts.empty()) return absl::OkStatus();
  const uint64_t now_ms = NowMs();
  RETURN_IF_ERROR(database_.Run("DELETE FROM keyed_acts WHERE until < ?", now_ms));
  Rows rows{7};
  for (const auto& [key, request, record, is_new] : acts)
    rows.Add(key)
        .Add(request)
        .Add(record)
        .Add(uint64_t{is_new})
        .Add(now_ms + kKeysLastMs)
        .Add(uint64_t{0})
        .Add(uint64_t{0});
  return database_.Insert("keyed_acts", rows);
}

absl::Status KeyedActs::AddAsked(const KeyedAct& act, uint64_t request, bool makes_version) {
  RETURN_IF_ERROR(Add({&act, 1}));
  return database_.Run("UPDATE keyed_acts SET asked = ?, follows = ? WHERE key = ?", request,
                       uint64_t{makes_version}, act.key);
}

absl::Status KeyedActs::NoteCarriedOut(uint64_t request) {
  return database_.Run("UPDATE keyed_acts SET asked = 0, until = ?2 WHERE asked = ?1 AND asked > 0", request,
                       NowMs() + kKeysLastMs);
}

absl::Status KeyedActs::MoveBatch(RecordId first, uint64_t count, std::optional<RecordId> to) {
  if (!to)
    return database_.Run("DELETE FROM keyed_acts WHERE record >= ? AND record < ?", first, first + count);
  return database_.Run("UPDATE keyed_acts SET record = record - ?1 + ?3 WHERE record >= ?1 AND record < ?2",
                       first, first + count, *to);
}

absl::Status KeyedActs::Remove(const KeyedAct& act) {
  return database_.Run("DELETE FROM keyed_acts WHERE key = ?", act.key);
}

absl::Status KeyReused() {
  return WithReason(
      absl::FailedPreconditionError("this idempotency key was that of another request: take a new one"),
      "key_reused");
}

}  // namespace symbolon::office
