#include "office/vault/cases/office_counts.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "identity/catalogue/catalogue.h"
#include "ledger/entries/batch.h"
#include "office/vault/base/vault_storage.h"

namespace symbolon::office {
namespace {

constexpr uint64_t kWorkloadDayMs = 86'400'000;

// The versions that one office has in one batch.
struct VersionGroup {
  uint64_t time_ms = 0, count = 0;
  bool is_imported = false;
};

// Groups the versions with these ids by office and batch. Only the batch tells a protection status, which is always restricted.
absl::Status CountVersions(VaultWithSearch& vault, const std::string& ids, uint64_t since_ms, Workloads& all,
                           const std::function<void(Workload&, const VersionGroup&)>& add) {
  const Actor& actor = vault.log().actor();
  const SqlText sql = SqlText::Intern(
      fmt::format("SELECT owner, is_marked, time, signed, own, "
                  "(SELECT count(*) FROM publication_batches WHERE first = batch) "
                  "FROM (SELECT coalesce(office, 0) AS "
                  "owner, coalesce(is_restricted, 0) AS is_marked, "
                  "(SELECT max(first) FROM batches WHERE first <= id) AS batch, count(*) AS own "
                  "FROM ({}) AS chosen LEFT JOIN owners USING (id) "
                  "GROUP BY 1, 2, 3) AS found JOIN batches ON first = batch WHERE time + 0 >= ?1",
                  ids));
  ASSIGN_OR_RETURN(Statement get, vault.storage().database().UseWith(sql, since_ms));
  const uint16_t always_restricted = identity::FindRecordType("protection_status")->type;
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return absl::OkStatus();
    const OfficeId owner(get.Integer(0));
    if (!all.contains(owner)) continue;
    ASSIGN_OR_RETURN(const ledger::SignedBatch batch, ledger::DecodeSignedBatch(get.Blob(3)));
    const bool is_restricted = get.Integer(1) != 0 || batch.header.record_type == always_restricted;
    if (!is_restricted || HasWholeVault(actor) || (owner == actor.office && !actor.is_visiting))
      add(all[owner], {get.Integer(2), get.Integer(4), get.Integer(5) != 0});
  }
}

}  // namespace

absl::Status CountRecordsOfOffices(VaultWithSearch& vault, uint64_t first_day, Workloads& all) {
  static constexpr char kNew[] =
      "SELECT id FROM records WHERE id >= (SELECT min(first + 0) FROM batches WHERE time >= ?1) AND replaces "
      "+ 0 IS NULL";
  static constexpr char kUnprinted[] =
      "SELECT id FROM unprinted JOIN records USING (id) WHERE +standing = 0 AND NOT EXISTS (SELECT 1 FROM "
      "settings WHERE name = 'suspended ' || (SELECT attestation + id - first FROM batches WHERE first <= id "
      "ORDER BY first DESC LIMIT 1))";
  static constexpr char kUnconfirmed[] =
      "SELECT id FROM batches JOIN records ON id >= first AND id < first + count WHERE receipt IS NULL";
  RETURN_IF_ERROR(CountVersions(
      vault, kNew, first_day * kWorkloadDayMs, all, [&](Workload& one, const VersionGroup& group) {
        if (const uint64_t day = group.time_ms / kWorkloadDayMs - first_day; day < one.registrations.size())
          one.registrations[day] += group.count;
      }));
  RETURN_IF_ERROR(CountVersions(vault, kUnprinted, 0, all, [](Workload& one, const VersionGroup& group) {
    one.to_print += group.count;
    if (group.is_imported) one.to_print_imported += group.count;
  }));
  for (const auto& part : {std::pair<std::string, uint64_t Workload::*>(kUnconfirmed, &Workload::unsent),
                           {"SELECT id FROM undecided", &Workload::undecided}})
    RETURN_IF_ERROR(CountVersions(vault, part.first, 0, all, [&](Workload& one, const VersionGroup& group) {
      one.*part.second += group.count;
    }));
  return absl::OkStatus();
}

absl::StatusOr<uint64_t> CountRecordsOfType(VaultWithSearch& vault, const identity::RecordType& type) {
  Database& database = vault.storage().database();
  const OfficeId office = vault.log().office();
  ASSIGN_OR_RETURN(
      Statement get,
      office == kWholeAgency
          ? database.Use(
                "SELECT signed, (SELECT count(*) FROM records WHERE id >= first AND id < first + count "
                "AND +standing = 0) FROM batches")
          : database.UseWith(
                "SELECT signed, own FROM (SELECT (SELECT max(first) FROM batches WHERE first <= id) "
                "AS batch, count(*) AS own FROM owners JOIN records USING (id) WHERE office = ?1 AND "
                "+standing = 0 GROUP BY 1) AS found JOIN batches ON first = batch",
                office));
  for (uint64_t count = 0;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return count;
    ASSIGN_OR_RETURN(const ledger::SignedBatch batch, ledger::DecodeSignedBatch(get.Blob(0)));
    if (batch.header.record_type == type.type) count += get.Integer(1);
  }
}

absl::StatusOr<std::vector<OfficeId>> OfficesThatMayHaveTasks(VaultWithSearch& vault) {
  return vault.storage().database().Integers<OfficeId>(
      "SELECT office FROM assigned UNION SELECT office FROM cases WHERE state = 0 UNION SELECT office "
      "FROM notice_tasks UNION SELECT office FROM dispatches WHERE state = 0 UNION SELECT 0");
}

}  // namespace symbolon::office
