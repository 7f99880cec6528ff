#include "office/vault/database/fence.h"

#include <fmt/format.h>

namespace symbolon::office {
namespace {

absl::Status FenceOnServer(Database& database, const std::vector<std::string>& tables) {
  std::string sql =
      "CREATE OR REPLACE FUNCTION check_vault_key() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN "
      "IF current_setting('symbolon.checks_key', true) = 'on' THEN RETURN NULL; END IF; "
      "RAISE 'a newer version has changed this vault: upgrade this program'; END $$;";
  for (const std::string& table : tables)
    sql += fmt::format(
        "CREATE OR REPLACE TRIGGER fenced BEFORE INSERT OR UPDATE OR DELETE ON {} "
        "EXECUTE FUNCTION check_vault_key();",
        table);
  return database.Execute(sql);
}

absl::Status FenceInFile(Database& database, std::string_view change, const std::string& table) {
  return database.Execute(
      fmt::format("CREATE TRIGGER IF NOT EXISTS fenced_{3}_{1} BEFORE {0} ON {1} BEGIN "
                  "SELECT check_vault_key((SELECT value FROM settings WHERE name = '{2}')); END",
                  change, table, kKeyMark, change.substr(0, change.find(' '))));
}

}  // namespace

// An act is stored in one of these tables before it is sent. On a server, sending also begins with an update of `format`.
absl::Status FenceActs(Database& database) {
  if (database.is_server())
    return FenceOnServer(database, {"log", "batches", "due_suspensions", "tagging", "format"});
  for (const char* const table : {"log", "batches", "due_suspensions"})
    RETURN_IF_ERROR(FenceInFile(database, "INSERT", table));
  // They would confirm a waiting batch without passing a suspension on to its new versions.
  RETURN_IF_ERROR(FenceInFile(database, "UPDATE OF receipt", "batches"));
  return FenceInFile(database, "DELETE", "batches");
}

absl::StatusOr<bool> AreActsFenced(Database& database) {
  return database.HasRow(
      database.is_server()
          ? SqlText("SELECT 1 FROM pg_trigger WHERE tgrelid = to_regclass('format') AND tgname = 'fenced'")
          : SqlText("SELECT 1 FROM sqlite_master WHERE name = 'fenced_INSERT_batches'"));
}

absl::Status FenceTables(Database& database, const std::vector<std::string>& tables) {
  if (database.is_server()) return FenceOnServer(database, tables);
  for (const std::string& table : tables) {
    for (const std::string_view change : {"INSERT", "UPDATE", "DELETE"}) {
      // SQLite runs a trigger for each row, and these rows come only with a row of `batches`.
      if (change == "INSERT" && (table == "records" || table == "words" || table == "buckets")) continue;
      RETURN_IF_ERROR(FenceInFile(database, change, table));
    }
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
