#include "office/vault/tasks/assignments.h"

#include <fmt/format.h>

#include <string>

#include "base/status_macros.h"
#include "office/rules/jurisdiction.h"

namespace symbolon::office {

// Given `office = ?`, a server may walk through all offices' rows by id. A range and this order leave it only the office's index.
absl::StatusOr<std::vector<uint64_t>> Assignments::Of(const Actor& actor, TaskKind kind,
                                                      const TaskQuery& query, std::string_view condition) {
  const std::string assigned = fmt::format("FROM assigned WHERE kind = {}", static_cast<int>(kind));
  const std::string is_own =
      HasWholeVault(actor)
          ? "0 = ?4"
          : fmt::format("coalesce((SELECT min(office + 0) {} AND item = id), 0) = ?4", assigned);
  const std::string ids = actor.office == kWholeAgency
                              ? fmt::format("id {} WHERE {} AND id BETWEEN ?1 AND ?2 AND {} ORDER BY",
                                            kind == TaskKind::kRefusal ? "FROM refusals" : "FROM twins",
                                            is_own, fmt::format(fmt::runtime(condition), "id"))
                              : fmt::format(
                                    "item {} AND office BETWEEN ?4 AND ?4 AND item + 0 BETWEEN ?1 AND ?2 "
                                    "AND {} ORDER BY office DESC, kind DESC,",
                                    assigned, fmt::format(fmt::runtime(condition), "item"));
  return database_.Integers(SqlText::Intern(fmt::format("SELECT {} 1 DESC LIMIT ?3", ids)), query.first_id,
                            query.last_id, query.most, actor.office);
}

absl::Status Assignments::AddRefusal(uint64_t id, OfficeId office) {
  if (office == kWholeAgency) return absl::OkStatus();
  return database_.Insert("assigned", Rows{3}.Add(id).Add(uint64_t{0}).Add(office));
}

absl::Status Assignments::AddPair(uint64_t id, OfficeId one, OfficeId other) {
  if (one == kWholeAgency && other == kWholeAgency) return absl::OkStatus();
  return database_.Run("INSERT INTO assigned VALUES (?1, 1, ?2), (?1, 1, ?3) ON CONFLICT DO NOTHING", id, one,
                       other);
}

absl::StatusOr<bool> Assignments::LeavePair(uint64_t id, OfficeId office) {
  ASSIGN_OR_RETURN(
      const std::vector<uint64_t> removed,
      database_.Integers("DELETE FROM assigned WHERE item = ?1 AND kind = 1 AND office = ?2 AND "
                         "(SELECT count(*) FROM assigned WHERE item = ?1 AND kind = 1) > 1 RETURNING item",
                         id, office));
  return !removed.empty();
}

absl::Status Assignments::SharePairsOf(RecordId id, OfficeId to) {
  return database_.Run(
      "INSERT INTO assigned SELECT twins.id, 1, ?2 FROM records JOIN twins ON one = number OR other = number "
      "WHERE records.id = ?1 ON CONFLICT DO NOTHING",
      id, to);
}

// The agency's own refusals have no row in `assigned`.
absl::Status Assignments::HandOver(OfficeId from, OfficeId to) {
  RETURN_IF_ERROR(database_.Run(
      "INSERT INTO assigned SELECT id, 0, ?2 FROM refusals LEFT JOIN assigned ON item = id AND kind = 0 "
      "WHERE coalesce(office, 0) = ?1 ON CONFLICT DO NOTHING",
      from, to));
  return database_.Run("DELETE FROM assigned WHERE office = ?", from);
}

}  // namespace symbolon::office
