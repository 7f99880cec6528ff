#include "office/vault/sources/event_queue.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"

namespace symbolon::office {
namespace {

// OpenCRVS tells of an action before it has accepted it.
constexpr uint64_t kSettlesInMs = 1000;

}  // namespace

absl::StatusOr<std::unique_ptr<EventQueue>> EventQueue::Open(VaultBase& vault) {
  ASSIGN_OR_RETURN(std::unique_ptr<Database> database, vault.storage().Connect());
  return std::unique_ptr<EventQueue>(new EventQueue(std::move(database), vault.key()));
}

absl::Status EventQueue::RenewKey() {
  absl::Status checked = database_->CheckKey();
  if (ReasonOf(checked) != "rekeying" || !present_key_) return checked;
  ASSIGN_OR_RETURN(key_, present_key_());
  database_->BindKey(key_.Mark());
  return absl::OkStatus();
}

uint64_t EventQueue::RowOf(std::string_view event) const {
  return key_.NumberHash(fmt::format("opencrvs event:{}", event));
}

absl::Status EventQueue::Add(std::string_view event, uint64_t now_ms) {
  RETURN_IF_ERROR(RenewKey());
  const uint64_t row = RowOf(event);
  const Bytes sealed = key_.Seal(row, event);
  ASSIGN_OR_RETURN(Statement add,
                   database_->Use("INSERT INTO events VALUES (?1, ?2, ?3, 1, ?4, x'') ON CONFLICT (event) DO "
                                  "UPDATE SET since = ?3, told = events.told + 1, due = ?4, problem = x''"));
  add.Bind(0, row).Bind(1, ByteView(sealed)).Bind(2, now_ms).Bind(3, now_ms + kSettlesInMs);
  return add.Run();
}

absl::StatusOr<uint64_t> EventQueue::ComparedMs() {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> time_ms, Settings(*database_).Number("opencrvs compared"));
  return time_ms.value_or(0);
}

absl::Status EventQueue::SetComparedMs(uint64_t time_ms) {
  return Settings(*database_).Set("opencrvs compared", time_ms);
}

absl::StatusOr<std::vector<QueuedEvent>> EventQueue::Read(Statement& rows, size_t most) {
  std::vector<QueuedEvent> events;
  while (events.size() < most) {
    ASSIGN_OR_RETURN(const bool more, rows.Step());
    if (!more) break;
    ASSIGN_OR_RETURN(const Bytes id, key_.Unseal(rows.Integer(0), rows.Blob(1)));
    events.push_back({id, rows.Integer(2), rows.Integer(3), std::string(rows.Blob(4))});
  }
  return events;
}

absl::StatusOr<std::vector<QueuedEvent>> EventQueue::Due(uint64_t now_ms, size_t most) {
  RETURN_IF_ERROR(RenewKey());
  ASSIGN_OR_RETURN(Statement get, database_->Use("SELECT event, sealed, since, told, problem FROM events "
                                                 "WHERE due <= ? ORDER BY due, event LIMIT ?"));
  return Read(get.Bind(0, now_ms).Bind(1, std::min<uint64_t>(most, INT64_MAX)), most);
}

absl::Status EventQueue::Remove(const QueuedEvent& event) {
  ASSIGN_OR_RETURN(Statement remove, database_->Use("DELETE FROM events WHERE event = ? AND told = ?"));
  return remove.Bind(0, RowOf(event.id)).Bind(1, event.told).Run();
}

absl::Status EventQueue::Postpone(const QueuedEvent& event, uint64_t until_ms, std::string_view problem) {
  ASSIGN_OR_RETURN(Statement set,
                   database_->Use("UPDATE events SET due = ?, problem = ? WHERE event = ? AND told = ?"));
  set.Bind(0, until_ms).Bind(1, ByteView(problem)).Bind(2, RowOf(event.id)).Bind(3, event.told);
  return set.Run();
}

absl::Status EventQueue::Forget(std::string_view event) {
  ASSIGN_OR_RETURN(Statement remove, database_->Use("DELETE FROM events WHERE event = ? RETURNING 1"));
  ASSIGN_OR_RETURN(const bool found, remove.Bind(0, RowOf(event)).Step());
  return found ? remove.Run() : absl::NotFoundError("no event with this id waits");
}

absl::Status EventQueue::RetryProblems() {
  return database_->Execute("UPDATE events SET due = 0 WHERE problem <> x''");
}

absl::Status EventQueue::RetryAll(uint64_t now_ms) {
  RETURN_IF_ERROR(database_->Run("UPDATE events SET since = ?1 WHERE since > ?1", now_ms));
  return database_->Execute("UPDATE events SET due = 0");
}

absl::StatusOr<uint64_t> EventQueue::Size() {
  ASSIGN_OR_RETURN(Statement get, database_->Use("SELECT count(*) FROM events"));
  RETURN_IF_ERROR(get.Step().status());
  return get.Integer(0);
}

absl::StatusOr<std::vector<QueuedEvent>> EventQueue::WithProblems(size_t most) {
  RETURN_IF_ERROR(RenewKey());
  ASSIGN_OR_RETURN(
      Statement get,
      database_->Use(
          "SELECT event, sealed, since, told, problem FROM events WHERE problem <> x'' ORDER BY since"));
  return Read(get, most);
}

}  // namespace symbolon::office
