#include "office/vault/upgrade/upgrade.h"

#include <algorithm>

#include "base/status_macros.h"
#include "client/files.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/upgrade_progress.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/log/log_line_facts.h"
#include "office/vault/notices/notice_store.h"
#include "office/vault/notices/protected_people.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/retention.h"
#include "office/vault/search/people_index.h"
#include "office/vault/search/vault_with_search.h"
#include "office/vault/sources/publications.h"
#include "office/vault/staff/sharing.h"

namespace symbolon::office {
namespace {

constexpr uint64_t kLinesInOneStep = 1000;

// Older releases did not note who had revoked a record. A ground shows a decision, unless it calls many rows an error.
absl::Status NoteClerksEnding(VaultWithSearch& vault, const LogLine& line, uint64_t offset) {
  if (line.act != ActName(Act::kRevoke) || line.ground.empty()) return absl::OkStatus();
  const IdRanges ids = RangesIn(line.records);
  if (ids.count() > 1 && line.ground == "error") return absl::OkStatus();
  for (const RecordId id : ids.First(SIZE_MAX)) {
    ASSIGN_OR_RETURN(
        const bool is_revoked,
        vault.storage().database().HasRow(
            "SELECT 1 FROM records WHERE id = ? AND standing IN (?, ?) AND sealed IS NOT NULL", id + offset,
            static_cast<uint64_t>(Standing::kToRevoke), static_cast<uint64_t>(Standing::kEnded)));
    if (!is_revoked) continue;
    ASSIGN_OR_RETURN(const Ending ending, Publications(vault).EndingOf(id + offset));
    if (ending == Ending::kUnknown)
      RETURN_IF_ERROR(Publications(vault).Note(RecordEvent::kRevoked, {id + offset}));
  }
  return absl::OkStatus();
}

absl::Status NoteClerksEndings(VaultWithSearch& vault, OfficeLog& log, uint64_t count, uint64_t offset,
                               UpgradeProgress& progress) {
  progress.Begin("reading the log", count);
  for (uint64_t first = 1; first <= count; first += kLinesInOneStep) {
    progress.Advance(first);
    ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(vault.storage().database()));
    ASSIGN_OR_RETURN(const auto lines, log.Read(first, std::min(count, first + kLinesInOneStep - 1)));
    for (const LogLine& line : lines) RETURN_IF_ERROR(NoteClerksEnding(vault, line, offset));
    RETURN_IF_ERROR(transaction.Commit());
  }
  return absl::OkStatus();
}

}  // namespace

// Each step makes its own transactions. It must be idempotent, because an older release may write to the vault again, and
// because several programs may open it at once.
absl::Status FinishUpgrade(VaultWithSearch& vault, UpgradeProgress& progress) {
  Settings settings(vault.storage().database());
  ASSIGN_OR_RETURN(const bool is_due, settings.Has(kUpgradeDue));
  // An older release that has a file open may have added people to it.
  if (!is_due) return vault.is_on_server() ? PeopleIndex(vault).SweepErased() : PeopleIndex(vault).CatchUp();
  ASSIGN_OR_RETURN(const RecordId next, vault.records().NextId());
  progress.Begin("looking for protected people", next - kFirstRecord);
  const absl::StatusOr<LogHead> head = vault.log().Head();
  if (head.ok()) RETURN_IF_ERROR(settings.Set("older log lines", head->lines));
  ASSIGN_OR_RETURN(const bool was_upgraded, settings.Has(kFirstUpgrade));
  if (!was_upgraded) {
    if (next != kFirstRecord) RETURN_IF_ERROR(Retention(vault).PauseExpiry(NowMs()));
    RETURN_IF_ERROR(settings.Set(kFirstUpgrade, head.ok() ? head->lines : 0));
  }
  const OfficeLog::As as(vault.log(), {SystemUser()});
  RETURN_IF_ERROR(ProtectedPeople(vault).CatchUp(progress));
  RETURN_IF_ERROR(NoticeStore(vault).SetPosition(kRecordsWalk, kFirstRecord));
  progress.Begin("indexing people", next - kFirstRecord);
  RETURN_IF_ERROR(PeopleIndex(vault).CatchUp(&progress));
  progress.Begin("converting suspensions");
  RETURN_IF_ERROR(ConvertFormerCauses(vault));
  for (const MergedVault& merged : vault.merged()) {
    OfficeLog log = vault.MergedLog(merged);
    RETURN_IF_ERROR(NoteClerksEndings(vault, log, merged.log_lines, merged.offset, progress));
  }
  RETURN_IF_ERROR(NoteClerksEndings(vault, vault.log(), head.ok() ? head->lines : 0, 0, progress));
  if (head.ok()) RETURN_IF_ERROR(CompleteLogIndex(vault, &progress));
  if (head.ok()) RETURN_IF_ERROR(SealFormerAdoptions(vault));
  return settings.Remove(kUpgradeDue);
}

absl::StatusOr<uint64_t> LogLinesOfOlderReleases(VaultWithSearch& vault) {
  ASSIGN_OR_RETURN(const auto lines, Settings(vault.storage().database()).Number("older log lines"));
  return lines.value_or(0);
}

}  // namespace symbolon::office
