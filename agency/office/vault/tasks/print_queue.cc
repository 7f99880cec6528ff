#include "office/vault/tasks/print_queue.h"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include "base/status_macros.h"
#include "office/rules/jurisdiction.h"

namespace symbolon::office {
namespace {

// Returns an SQL expression for the first id of the table's batch that has this version, or NULL if it is not imported.
std::string ImportedBatchOf(std::string_view id) {
  return fmt::format(
      "(SELECT first FROM publication_batches WHERE first + count > {0} AND first = "
      "(SELECT max(first) FROM publication_batches WHERE first <= {0}))",
      id);
}

// Returns SQL that selects the newest ?3 ids that are not imported. `newest_below` is an expression for the newest
// candidate below the id {0}. The recursion jumps over each imported batch, where a filter would visit all of its rows.
std::string WithoutImportedIds(std::string_view newest_below) {
  const std::string batch = ImportedBatchOf("one");
  return fmt::format(
      "WITH RECURSIVE walk (one, taken) AS (SELECT {0}, CAST(0 AS BIGINT) UNION ALL "
      "SELECT {1}, taken + CASE WHEN {2} IS NULL THEN 1 ELSE 0 END FROM walk "
      "WHERE one IS NOT NULL AND taken < ?3) "
      "SELECT one AS id FROM walk WHERE one IS NOT NULL AND taken < ?3 AND {2} IS NULL",
      fmt::format(fmt::runtime(newest_below), INT64_MAX),
      fmt::format(fmt::runtime(newest_below), "coalesce(" + batch + ", one)"), batch);
}

// Returns SQL that selects the newest ?3 unprinted versions of the office ?1. The table `print_tasks` is complete below
// the id ?2, and the newer versions are searched.
std::string UnprintedIds(const Actor& actor, Imports imports, bool is_server) {
  if (HasWholeVault(actor)) {
    return imports == Imports::kIncluded
               ? "SELECT id FROM unprinted WHERE id >= ?1 AND id >= ?2 ORDER BY id DESC LIMIT ?3"
               : WithoutImportedIds(
                     "(SELECT max(id) FROM unprinted WHERE id >= ?1 AND id >= ?2 AND id < {0})");
  }
  const std::string newer = actor.office == kWholeAgency
                                ? "FROM unprinted LEFT JOIN owners USING (id) WHERE coalesce(office, 0)"
                                : "FROM owners JOIN unprinted USING (id) WHERE office";
  if (imports == Imports::kLeftOut) {
    // Each database needs its own form to jump into the index by office and id.
    const std::string older =
        is_server ? "office >= ?1 AND (office, id) < (?1, {0})" : "office = ?1 AND id < {0}";
    return WithoutImportedIds(
        fmt::format("coalesce((SELECT id {} = ?1 AND id >= ?2 AND id < {{0}} ORDER BY id DESC LIMIT 1), "
                    "(SELECT id FROM print_tasks WHERE {} ORDER BY office DESC, id DESC LIMIT 1))",
                    newer, older));
  }
  return fmt::format(
      "SELECT id FROM (SELECT id {} = ?1 AND id >= ?2 ORDER BY id DESC LIMIT ?3) AS newer UNION "
      "SELECT id FROM (SELECT id FROM print_tasks WHERE office BETWEEN ?1 AND ?1 ORDER BY office DESC, "
      "id DESC LIMIT ?3) AS older "
      "ORDER BY id DESC LIMIT ?3",
      newer);
}

}  // namespace

absl::Status PrintQueue::AddFrom(RecordId first) {
  return database_.Run("INSERT INTO unprinted SELECT id FROM records WHERE id >= ?", first);
}

absl::Status PrintQueue::Remove(RecordId first, RecordId last) {
  return database_.Run("DELETE FROM unprinted WHERE id BETWEEN ? AND ?", first, last);
}

absl::Status PrintQueue::Dismiss(const Actor& actor, RecordId last, Imports imports) {
  const std::string spares =
      imports == Imports::kIncluded ? "" : " AND " + ImportedBatchOf("unprinted.id") + " IS NULL";
  if (HasWholeVault(actor))
    return database_.Run(SqlText::Intern("DELETE FROM unprinted WHERE id <= ?" + spares), last);
  const char* const own =
      actor.office == kWholeAgency
          ? "DELETE FROM unprinted WHERE id <= ? AND NOT EXISTS (SELECT 1 FROM owners WHERE owners.id "
            "= unprinted.id AND office <> ?)"
          : "DELETE FROM unprinted WHERE id IN (SELECT id FROM owners WHERE id <= ? AND office = ?)";
  return database_.Run(SqlText::Intern(own + spares), last, actor.office);
}

absl::Status PrintQueue::SetOffice(RecordId id, OfficeId office) {
  return database_.Run("UPDATE print_tasks SET office = ?2 WHERE id = ?1", id, office);
}

// `print_tasks` is filled here and in bounded steps, so that publishing pays nothing for it.
absl::StatusOr<RecordId> PrintQueue::IndexByOffice(RecordId settled) {
  constexpr char kPosition[] = "print tasks below";
  constexpr uint64_t kFew = 100, kInOneStep = 20'000, kMostSteps = 16;
  ASSIGN_OR_RETURN(const auto stored, Settings(database_).Number(kPosition));
  RecordId below(stored.value_or(0));
  for (uint64_t step = 0; step < kMostSteps && below + kFew < settled; ++step) {
    ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
    ASSIGN_OR_RETURN(const auto meanwhile, Settings(database_).Number(kPosition));
    if (meanwhile.value_or(0) != below.value()) break;  // Another program is at it.
    const RecordId first = std::exchange(below, std::min(settled, below + kInOneStep));
    RETURN_IF_ERROR(
        database_.Run("INSERT INTO print_tasks SELECT id, coalesce(office, 0) FROM unprinted LEFT JOIN "
                      "owners USING (id) WHERE id >= ? AND id < ? ON CONFLICT DO NOTHING",
                      first, below));
    RETURN_IF_ERROR(Settings(database_).Set(kPosition, below.value()));
    RETURN_IF_ERROR(transaction.Commit());
  }
  return below;
}

absl::StatusOr<std::vector<Version>> PrintQueue::List(
    const Actor& actor, RecordId indexed_below, size_t most, Imports imports,
    absl::FunctionRef<absl::StatusOr<bool>(RecordId)> is_shown) {
  constexpr size_t kMostSkipped = 500;
  // The last column is 0 for a version that is neither ended nor suspended.
  const SqlText sql = SqlText::Intern(fmt::format(
      "SELECT own.id, time, attestation + own.id - first, standing + (SELECT count(*) FROM settings "
      "WHERE name = 'suspended ' || (attestation + own.id - first)) "
      "FROM ({}) AS own CROSS JOIN records CROSS JOIN batches WHERE records.id = own.id "
      "AND first = (SELECT max(first) FROM batches WHERE first <= own.id) ORDER BY 1 DESC",
      UnprintedIds(actor, imports, database_.is_server())));
  std::vector<Version> all;
  // Nearly always, few of the newest ones are suspended.
  for (const uint64_t limit : {most + most / 8, most + kMostSkipped}) {
    all.clear();
    ASSIGN_OR_RETURN(Statement get, database_.UseWith(sql, actor.office, indexed_below, limit));
    for (uint64_t rows = 0; all.size() < most; ++rows) {
      ASSIGN_OR_RETURN(const bool more, get.Step());
      if (!more && rows < limit) return all;
      if (!more) break;
      if (get.IsNull(2) || get.Integer(3) != 0) continue;
      const Version version{RecordId(get.Integer(0)),          Standing::kValid, false, {},
                            AttestationNumber(get.Integer(2)), get.Integer(1)};
      ASSIGN_OR_RETURN(const bool shows, is_shown(version.id));
      if (shows) all.push_back(version);
    }
    if (all.size() == most) break;
  }
  return all;
}

}  // namespace symbolon::office
