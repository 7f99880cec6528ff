#include "office/vault/approvals/duplicate_requests.h"

#include <absl/strings/numbers.h>
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>
#include <string>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"

namespace symbolon::office {
namespace {

constexpr size_t kMostDuplicatesLookedAt = 100;

// A request that names no survivor relies on the other records of its open cases of duplicates.
absl::StatusOr<std::vector<RecordId>> KeptBy(VaultWithSearch& vault, const Intent& intent, const Why& why) {
  if (intent.act != Act::kRevoke) return std::vector<RecordId>();
  ASSIGN_OR_RETURN(std::vector<RecordId> kept, SurvivorsIn(vault, intent));
  if (!kept.empty() || why.ground != "duplicate") return kept;
  for (const RecordId id : intent.records.First(kMostDuplicatesLookedAt)) {
    ASSIGN_OR_RETURN(Statement get,
                     vault.storage().database().UseWith(
                         "SELECT id FROM records WHERE number IN (SELECT other FROM twins WHERE "
                         "one = (SELECT number FROM records WHERE id = ?1) UNION ALL SELECT one "
                         "FROM twins WHERE other = (SELECT number FROM records WHERE id = ?1))",
                         id));
    ASSIGN_OR_RETURN(const std::vector<uint64_t> versions, get.Integers());
    for (const uint64_t one : versions) {
      ASSIGN_OR_RETURN(const Version version, vault.records().Get(RecordId(one)));
      if (version.standing == Standing::kValid) kept.emplace_back(one);
    }
  }
  return kept;
}

}  // namespace

absl::StatusOr<std::vector<RecordId>> SurvivorsIn(VaultWithSearch& vault, const Intent& intent) {
  std::vector<RecordId> ids;
  for (const std::string& line : intent.shown) {
    uint64_t survivor = 0;
    if (ids.size() == kMostDuplicatesLookedAt ||
        (!line.contains(kReplacedBy) && !line.starts_with(kSurvivorOfEnded)) ||
        !absl::SimpleAtoi(line.substr(line.rfind(' ')), &survivor))
      continue;
    ASSIGN_OR_RETURN(const std::optional<RecordId> id,
                     vault.records().ByAttestation(AttestationNumber(survivor)));
    if (id) ids.push_back(*id);
  }
  return ids;
}

absl::Status CheckOneRecordIsKept(VaultWithSearch& vault, const Intent& intent, const Why& why,
                                  const std::vector<ApprovalRequest>& waiting) {
  if (waiting.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(std::vector<RecordId> open, KeptBy(vault, intent, why));
  // A survivor may itself be revoked in favour of a third record, so the search follows the requests.
  std::set<uint64_t> followed;
  while (!open.empty()) {
    const RecordId id = open.back();
    open.pop_back();
    if (intent.records.Has(id)) continue;
    const auto other = std::ranges::find_if(waiting, [&](const ApprovalRequest& one) {
      return one.intent.act == Act::kRevoke && one.intent.records.Has(id);
    });
    if (other == waiting.end()) return absl::OkStatus();
    if (!followed.insert(other->number).second) continue;
    ASSIGN_OR_RETURN(const std::vector<RecordId> kept, KeptBy(vault, other->intent, other->why));
    // That record is revoked on another ground, such as fraud, which may well concern both.
    if (kept.empty()) return absl::OkStatus();
    open.insert(open.end(), kept.begin(), kept.end());
  }
  if (followed.empty()) return absl::OkStatus();
  return WithReason(absl::FailedPreconditionError(fmt::format(
                        "not done: request {0} would keep this record, and revoke the other one. Approve "
                        "it, or reject it first: symbolon clerk reject {0}",
                        *followed.begin())),
                    "request_waits");
}

}  // namespace symbolon::office
