#include "office/vault/cases/task_leads.h"

#include <utility>

#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"

namespace symbolon::office {
namespace {

// Each row has a TaskLead, a number, and the other record of a case.
enum class TaskLead : uint8_t { kEarlierVersion, kCase, kPair, kNotice, kRequest };
constexpr char kTaskLeads[] =
    "SELECT CAST(0 AS BIGINT), replaces, CAST(0 AS BIGINT) FROM records WHERE id = ?1 AND replaces < ?1 "
    "UNION ALL SELECT 1, id, against FROM cases WHERE record = ?1 AND state + 0 = 0 "
    "UNION ALL SELECT 2, id, 0 FROM twins WHERE one = (SELECT number FROM records WHERE id = ?1) "
    "UNION ALL SELECT 2, id, 0 FROM twins WHERE other = (SELECT number FROM records WHERE id = ?1) "
    "UNION ALL SELECT 3, notice, 0 FROM notice_matches WHERE record = ?1 AND is_decided = 0 "
    "UNION ALL SELECT 4, line, 0 FROM requests WHERE line IN (SELECT line FROM ties WHERE last - first < "
    "1024 "
    "AND last >= ?1 AND first BETWEEN ?1 - 1024 AND ?1 UNION ALL SELECT line FROM ties WHERE "
    "last - first >= 1024 AND last >= ?1 AND first + 0 <= ?1)";

}  // namespace

void ExpectTaskLeads(VaultWithSearch& vault, std::span<const RecordId> ids) {
  for (const RecordId id : ids) vault.storage().database().Expect(kTaskLeads, id);
}

absl::StatusOr<TaskLeads> ReadTaskLeads(VaultWithSearch& vault, RecordId id) {
  Database& database = vault.storage().database();
  TaskLeads leads;
  for (RecordId version = id; version != kNoRecord;) {
    ASSIGN_OR_RETURN(Statement get, database.UseWith(kTaskLeads, std::exchange(version, kNoRecord)));
    while (true) {
      ASSIGN_OR_RETURN(const bool more, get.Step());
      if (!more) break;
      const auto lead = static_cast<TaskLead>(get.Integer(0));
      if (lead == TaskLead::kEarlierVersion) version = RecordId(get.Integer(1));
      if (lead == TaskLead::kCase) leads.cases[get.Integer(1)] = get.Integer(2) != 0;
      if (lead == TaskLead::kPair) leads.pairs.insert(get.Integer(1));
      if (lead == TaskLead::kNotice) leads.notices.insert(get.Integer(1));
      leads.has_requests |= lead == TaskLead::kRequest;
    }
  }
  return leads;
}

}  // namespace symbolon::office
