#include "office/vault/sources/survivors.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/sources/publications.h"

namespace symbolon::office {
namespace {

constexpr char kSurvivorOf[] = "survivor of";

std::string SurvivorSetting(RecordId duplicate) {
  return fmt::format("{} {}", kSurvivorOf, duplicate);
}

}  // namespace

absl::Status StoreSurvivorLink(VaultWithRecords& vault, SurvivorLink link) {
  return Settings(vault.storage().database()).Set(SurvivorSetting(link.duplicate), link.survivor.value());
}

absl::StatusOr<std::optional<SurvivorLink>> SurvivorLinkOf(VaultWithRecords& vault, RecordId id) {
  ASSIGN_OR_RETURN(std::vector<RecordId> versions, vault.records().AllVersions(id));
  std::ranges::sort(versions, std::greater());
  for (const RecordId version : versions) {
    ASSIGN_OR_RETURN(const auto survivor,
                     Settings(vault.storage().database()).Number(SurvivorSetting(version)));
    if (survivor) return SurvivorLink{version, RecordId(*survivor)};
  }
  return std::nullopt;
}

absl::StatusOr<std::optional<RecordId>> CurrentSurvivorOf(VaultWithRecords& vault, RecordId id) {
  for (std::set<RecordId> seen; seen.insert(id).second;) {
    ASSIGN_OR_RETURN(const std::optional<SurvivorLink> link, SurvivorLinkOf(vault, id));
    if (!link) break;
    ASSIGN_OR_RETURN(id, vault.records().NewestVersionOf(link->survivor));
    ASSIGN_OR_RETURN(const Version version, vault.records().Get(id));
    if (version.standing == Standing::kValid && !version.erased) return id;
  }
  return std::nullopt;
}

absl::StatusOr<std::vector<SurvivorLink>> AllSurvivorLinks(VaultWithRecords& vault) {
  ASSIGN_OR_RETURN(const auto stored, Settings(vault.storage().database()).Numbers(kSurvivorOf));
  std::vector<SurvivorLink> links;
  links.reserve(stored.size());
  for (const auto& [duplicate, survivor] : stored)
    links.push_back({RecordId(std::stoull(duplicate)), RecordId(survivor)});
  return links;
}

// The link is stored before the ledger takes the revocation, which may fail.
absl::StatusOr<bool> IsStillDuplicate(VaultWithRecords& vault, SurvivorLink link) {
  ASSIGN_OR_RETURN(const RecordHistory history, Publications(vault).HistoryOf(link.duplicate));
  bool is_revoked = false;
  for (const RecordEvent& event : history) {
    if (event.kind == RecordEvent::kReturned && event.version > link.duplicate && !event.is_undone)
      return false;
    is_revoked |= event.kind == RecordEvent::kRevoked && event.version == link.duplicate;
  }
  return is_revoked;
}

}  // namespace symbolon::office
