#include "office/vault/database/database.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <span>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/vault/database/queries.h"
#include "office/vault/database/read_scope.h"

namespace symbolon::office {

std::optional<uint64_t> Statement::MaybeInteger(int column) const {
  return prepared_->IsNull(column) ? std::nullopt : std::optional(Integer(column));
}

absl::Status Database::InsertInParts(const char* verb, const char* table, const Rows& rows,
                                     std::initializer_list<size_t> counts) {
  std::span<const Rows::Value> rest = rows.values;
  for (const size_t count : counts) {
    const size_t size = count * rows.columns;
    if (rest.size() < size) continue;
    const std::vector<std::string> row(count,
                                       fmt::format("({})", fmt::join(std::string(rows.columns, '?'), ", ")));
    const SqlText sql =
        SqlText::Intern(fmt::format("{} INTO {} VALUES {}", verb, table, fmt::join(row, ", ")));
    for (; rest.size() >= size; rest = rest.subspan(size)) {
      ASSIGN_OR_RETURN(Statement add, Use(sql));
      for (int i = 0; std::cmp_less(i, size); ++i) {
        if (const auto* const number = std::get_if<uint64_t>(&rest[i])) add.Bind(i, *number);
        if (const auto* const bytes = std::get_if<Bytes>(&rest[i])) add.Bind(i, ByteView(*bytes));
      }
      RETURN_IF_ERROR(add.Run());
    }
  }
  return absl::OkStatus();
}

namespace {

constexpr char kGetSetting[] = "SELECT value FROM settings WHERE name = CAST(? AS TEXT)";
constexpr char kSetSetting[] =
    "INSERT INTO settings VALUES (CAST(? AS TEXT), ?) ON CONFLICT (name) DO UPDATE SET value = "
    "excluded.value";

}  // namespace

absl::StatusOr<std::optional<Bytes>> Settings::Get(std::string_view name) {
  ASSIGN_OR_RETURN(Statement get, database_.Use(kGetSetting));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, name).Step());
  return found ? std::optional(Bytes(get.Blob(0))) : std::nullopt;
}

absl::StatusOr<std::optional<uint64_t>> Settings::Number(std::string_view name) {
  return database_.Integer(kGetSetting, name);
}

absl::StatusOr<bool> Settings::Has(std::string_view name) {
  return database_.HasRow(kGetSetting, name);
}

absl::StatusOr<std::vector<std::pair<std::string, uint64_t>>> Settings::Numbers(std::string_view word,
                                                                                uint64_t most) {
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kSettingsWithPrefix));
  get.Bind(0, word).Bind(1, most);
  for (std::vector<std::pair<std::string, uint64_t>> all;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    all.emplace_back(get.Blob(0).substr(word.size() + 1), get.Integer(1));
  }
}

absl::StatusOr<std::vector<std::string>> Settings::Names(std::string_view word) {
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kSettingsWithPrefix));
  get.Bind(0, word).Bind(1, uint64_t{INT64_MAX});
  for (std::vector<std::string> all;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    all.emplace_back(get.Blob(0).substr(word.size() + 1));
  }
}

absl::Status Settings::Set(std::string_view name, ByteView value) {
  return database_.Run(kSetSetting, name, value);
}

absl::Status Settings::Set(std::string_view name, uint64_t value) {
  return database_.Run(kSetSetting, name, value);
}

void Settings::Expect(std::initializer_list<std::string_view> names) {
  for (const std::string_view name : names) database_.Expect(kGetSetting, Bytes(name));
}

absl::Status Settings::Remove(std::string_view name) {
  return database_.Run("DELETE FROM settings WHERE name = CAST(? AS TEXT)", name);
}

absl::Status KeyIsReplaced() {
  return WithReason(
      absl::UnavailableError("the vault's key is being replaced, or has been. Let `symbolon records rekey` "
                             "finish, or repeat it if it was interrupted. Then copy the new "
                             "key file to each server, or start it with the new passphrase"),
      "rekeying");
}

absl::Status Database::CheckKey() {
  if (!key_mark_) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::optional<uint64_t> mark, Settings(*this).Number(kKeyMark));
  return FitsKey(mark.value_or(0)) ? absl::OkStatus() : KeyIsReplaced();
}

absl::Status Database::PurgeDeleted() {
  is_purge_due_ = is_writing();
  return is_purge_due_ ? absl::OkStatus() : PurgeLog();
}

absl::StatusOr<Transaction> Transaction::Begin(Database& database) {
  const ReadScope reads(database);
  if (database.writing_ == 0) {
    ++database.write_id_;
    if (database.key_mark_) Settings(database).Expect({kKeyMark});
  }
  RETURN_IF_ERROR(database.writing_ == 0 ? database.Begin(/*writes=*/true) : database.Run("SAVEPOINT part"));
  Transaction transaction(&database, ++database.writing_);
  if (transaction.depth_ == 1) RETURN_IF_ERROR(database.CheckKey());
  return transaction;
}

absl::StatusOr<Transaction> Transaction::BeginReading(Database& database) {
  if (database.IsInTransaction()) return Transaction(nullptr, 0);
  RETURN_IF_ERROR(database.Begin(/*writes=*/false));
  return Transaction(&database, 0);
}

Database::Transaction::~Transaction() {
  if (database_ == nullptr) return;
  if (depth_ > 0) --database_->writing_;
  if (depth_ > 1) ++database_->write_id_;
  // After some errors there is nothing to take back.
  (depth_ > 1 ? database_->Execute("ROLLBACK TO part; RELEASE part") : database_->End(/*commits=*/false))
      .IgnoreError();
}

absl::Status Transaction::Commit() {
  RETURN_IF_ERROR(depth_ > 1 ? database_->Run("RELEASE part") : database_->End(/*commits=*/true));
  if (depth_ > 0) --database_->writing_;
  Database& database = *std::exchange(database_, nullptr);
  return depth_ == 1 && database.is_purge_due_ ? database.PurgeDeleted() : absl::OkStatus();
}

}  // namespace symbolon::office
