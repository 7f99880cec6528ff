#include "office/vault/maintenance/vault_columns.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "base/status_macros.h"

namespace symbolon::office {
namespace {

// `tagging.keys` is a hash of public keys under the vault's first key. `settings` is classified row by row.
// Only its request opens a row of `replies`, so those stay as they are until they expire.
constexpr std::string_view kPlainTables[] = {
    "assigned: item kind office",
    "batches: first count time keep_until entry attestation signed body receipt",
    "causes: record kind notice is_lifted",
    "closed_offices: id",
    "confirmed_mappings: office mapping",
    "deceased: id notice is_cause",
    "dispatch_reissues: id",
    "due_comparisons: notice round is_unread",
    "due_suspensions: attestation",
    "format: number",
    "holds: entry type time not_valid",
    "lapsed: line time why",
    "line_offices: line office",
    "notice_matches: notice record is_decided",
    "notice_tasks: notice office",
    "number_shapes: type shape",
    "offices: id parent code name",
    "owners: id office is_restricted",
    "predecessors: office former",
    "print_tasks: id office",
    "publication_batches: first count added publication",
    "repeats: pair",
    "replies: key until sealed",
    "retention: id until",
    "revisions: id changed reinstated",
    "separators: first count signs",
    "settings: name value",
    "status_lists: list time",
    "table_suspensions: id",
    "tag_limits: id scope is_due",
    "tagging: first keys state",
    "tally: act until count",
    "ties: line first last",
    "typed_batches: first type",
    "undecided: id status has_ended",
    "unlinked: id",
    "unprinted: id",
    "unswept: id",
};

constexpr std::string_view kDisposableTables[] = {"buckets", "kept_lists", "record_keys",
                                                  "runs",    "sessions",   "words"};

// Returns the tables by name, each with its columns as kPlainTables writes them.
absl::StatusOr<std::map<std::string, std::string>> ColumnsByTable(Database& database) {
  ASSIGN_OR_RETURN(
      Statement get,
      database.Use(
          database.is_server()
              ? SqlText("SELECT relname, attname FROM pg_class JOIN pg_attribute ON attrelid = pg_class.oid "
                        "WHERE relkind = 'r' AND relnamespace = (SELECT relnamespace FROM pg_class WHERE "
                        "oid = to_regclass('records')) AND attnum > 0 AND NOT attisdropped ORDER BY attnum")
              : SqlText("SELECT tbl_name, info.name FROM sqlite_master, pragma_table_info(tbl_name) AS info "
                        "WHERE sqlite_master.type = 'table' AND tbl_name NOT GLOB 'sqlite_*' ORDER BY cid")));
  for (std::map<std::string, std::string> tables;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return tables;
    const std::string name(get.Blob(0));
    tables.try_emplace(name, name + ":").first->second.append(" ").append(get.Blob(1));
  }
}

}  // namespace

const std::vector<KeyedTable>& KeyedTables() {
  using enum VaultColumn::Kind;
  using As = VaultKey::Sealed;
  // clang-format off
  static const std::vector<KeyedTable> tables = {
      {"merged", {{"number"}, {"sealed_key", kSealed, As::kMergedKey}, {"sealed", kSealed, As::kMerged}}},
      {"records", {{"id"}, {"number", kNumberHash}, {"standing"}, {"replaces"}, {"sealed", kSealedRecord}}},
      {"written_numbers", {{"id"}, {"written", kSealed, As::kWrittenNumber}}},
      {"filings", {{"record"}, {"place"}, {"word", kWordHash}, {"sealed", kSealed, As::kFiledNumber}}},
      {"former_numbers", {{"id"}, {"number", kNumberHash}}},
      {"ended_numbers", {{"number", kNumberHash}}},
      {"shapeless", {{"number", kNumberHash}, {"type"}, {"time"}}},
      {"twins", {{"id"}, {"one", kNumberHash}, {"other", kNumberHash}, {"time"}}},
      {"log", {{"line"}, {"sealed", kSealed, As::kLogLine}}},
      {"reasons", {{"line"}, {"sealed", kSealed, As::kReason}}},
      {"requests", {{"line"}, {"until"}, {"sealed", kSealed, As::kRequest}}},
      {"mentions", {{"subject", kIdsOrHash}, {"line"}}},
      {"staff", {{"name", kNumberHash}, {"is_service"}, {"sealed", kSealed, As::kStaff}}},
      {"activity", {{"day"}, {"who", kNumberHash}, {"count"}, {"sealed", kSealed, As::kActivity, 1}}},
      {"refusals", {{"id"}, {"time"}, {"sealed", kSealed, As::kRefusal}}},
      {"refused", {{"mark", kNumberHash}, {"refusal"}, {"place"}, {"number", kNumberHash},
          {"sealed", kSealed, As::kRefusedRow}}},
      {"drafts", {{"mark", kNumberHash}, {"author", kNumberHash}, {"number", kNumberHash}, {"record"}, {"line"}, {"until"},
          {"sealed", kSealed, As::kDraft}}},
      {"keyed_acts", {{"key", kNumberHash}, {"request", kNumberHash}, {"record"}, {"is_new"}, {"until"},
                      {"asked"}, {"follows"}}},
      {"events", {{"event", kNumberHash}, {"sealed", kSealedRecord}, {"since"}, {"told"}, {"due"},
          {"problem", kPlainBytes}}},
      {"notices", {{"id"}, {"record"}, {"mark"}, {"due"}, {"keep_until"}, {"head", kSealed, As::kNotice},
          {"content", kSealed, As::kNoticeContent}}},
      {"notice_keys", {{"notice"}, {"hash", kWordHash}}},
      {"dispatches", {{"id"}, {"record"}, {"office"}, {"state"}, {"is_stale"}, {"head", kSealed, As::kDispatch},
          {"hint", kSealed, As::kDispatchHint}}},
      {"protected_people", {{"mark", kNumberHash}, {"sealed", kSealed, As::kProtected}}},
      {"protected_keys", {{"hash", kWordHash}, {"mark", kNumberHash}}},
      {"protected_versions", {{"id"}, {"mark", kNumberHash}}},
      {"publications", {{"publication"}, {"time"}, {"office"}, {"type"}, {"state"}, {"source"}, {"was_partial"},
          {"sealed", kSealed, As::kPublication}}},
      {"publication_events", {{"id"}, {"kind"}, {"publication"}, {"former", kSealed, As::kPublication, 2}}},
      {"publication_numbers", {{"number", kNumberHash}, {"publication"}}},
      {"cases", {{"id"}, {"mark", kNumberHash}, {"number", kNumberHash}, {"record"}, {"against"}, {"office"}, {"state"}, {"until"},
          {"sealed", kSealed, As::kCase}}},
  };
  // clang-format on
  return tables;
}

absl::StatusOr<std::vector<std::string>> DisposableTables(Database& database) {
  std::set<std::string> known(std::begin(kPlainTables), std::end(kPlainTables));
  for (const KeyedTable& table : KeyedTables()) {
    std::string text = std::string(table.name) + ":";
    for (const VaultColumn& column : table.columns) text.append(" ").append(column.name);
    known.insert(text);
  }
  ASSIGN_OR_RETURN(const auto tables, ColumnsByTable(database));
  std::vector<std::string> disposable;
  for (const auto& [name, columns] : tables) {
    if (known.contains(columns)) continue;
    if (std::ranges::count(kDisposableTables, name) == 0)
      return absl::FailedPreconditionError(
          fmt::format("this program cannot re-key the table `{}`: use the newest version, or move a table of "
                      "your own to another schema",
                      columns));
    disposable.push_back(name);
  }
  return disposable;
}

}  // namespace symbolon::office
