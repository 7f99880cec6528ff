#include "office/vault/staff/reply_store.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "client/files.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/sqlite.h"

namespace symbolon::office {
namespace {

constexpr char kReadReply[] = "SELECT sealed, until FROM replies WHERE key = ?";

}  // namespace

absl::StatusOr<ReplyStore> ReplyStore::InFile(const std::string& file) {
  ASSIGN_OR_RETURN(std::unique_ptr<Database> database, OpenSqlite(file, /*create=*/true));
  return In(std::move(database));
}

absl::StatusOr<ReplyStore> ReplyStore::InVault(VaultBase& vault) {
  ASSIGN_OR_RETURN(std::unique_ptr<Database> database, vault.storage().Connect());
  return In(std::move(database));
}

absl::StatusOr<ReplyStore> ReplyStore::In(std::unique_ptr<Database> database) {
  RETURN_IF_ERROR(
      database->Execute(fmt::format("CREATE TABLE IF NOT EXISTS replies (key BLOB PRIMARY KEY, until INTEGER "
                                    "NOT NULL, sealed BLOB NOT NULL);"
                                    "CREATE INDEX IF NOT EXISTS replies_by_time ON replies (until);"
                                    "DELETE FROM replies WHERE until < {}",
                                    NowMs())));
  return ReplyStore(std::move(database));
}

absl::StatusOr<std::optional<StoredReply>> ReplyStore::Get(ByteView key) {
  ASSIGN_OR_RETURN(Statement get, database_->UseWith(kReadReply, key));
  ASSIGN_OR_RETURN(const bool found, get.Step());
  if (!found) return std::nullopt;
  return StoredReply{Bytes(get.Blob(0)), get.Integer(1)};
}

void ReplyStore::Expect(ByteView key) {
  database_->Expect(kReadReply, Bytes(key));
}

absl::Status ReplyStore::Add(ByteView key, ByteView sealed, uint64_t until_ms) {
  return database_->Run("INSERT INTO replies VALUES (?, ?, ?) ON CONFLICT DO NOTHING", key, until_ms, sealed);
}

absl::Status ReplyStore::RemoveExpired(uint64_t now_ms) {
  return database_->Run("DELETE FROM replies WHERE until < ?", now_ms);
}

}  // namespace symbolon::office
