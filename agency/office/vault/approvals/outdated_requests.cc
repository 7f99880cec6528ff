#include "office/vault/approvals/outdated_requests.h"

#include <algorithm>
#include <utility>

#include "base/secret.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/vault/approvals/approval_use.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/approvals/duplicate_requests.h"
#include "office/vault/approvals/request_encoding.h"
#include "office/vault/approvals/request_endings.h"
#include "office/vault/approvals/request_text.h"
#include "office/vault/audit/logged_acts.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/log/office_log.h"
#include "office/vault/sources/publications.h"

namespace symbolon::office {
namespace {

// Whether one of its records has ended since, so that it can no longer be done as it was asked.
absl::StatusOr<bool> IsStale(VaultWithSearch& vault, const ApprovalRequest& request) {
  constexpr size_t kMostLookedAt = 100;
  const Intent& intent = request.intent;
  // Such a decision also counts for a record that only a table has ended, because that record may return.
  const bool outlasts_tables =
      (intent.act == Act::kRevoke || intent.act == Act::kSuspend) && !request.why.ground.empty();
  const bool needs_valid = intent.is_whole || intent.act == Act::kPublish || intent.act == Act::kPrint ||
                           intent.act == Act::kExport;
  if (!needs_valid || IsApprovedTable(request)) return false;
  const bool takes_ended =
      intent.act == Act::kErase || (intent.act == Act::kReissue && intent.counts.contains(Act::kReinstate));
  for (const RecordId id : intent.records.First(kMostLookedAt)) {
    const absl::StatusOr<Version> version = vault.records().Get(id);
    if (absl::IsNotFound(version.status())) return true;
    RETURN_IF_ERROR(version.status());
    if (version->erased && version->standing != Standing::kValid) return true;
    if (version->standing != Standing::kEnded || version->undecided || takes_ended) continue;
    ASSIGN_OR_RETURN(const Ending ending, Publications(vault).EndingOf(id));
    if (!outlasts_tables) return true;
    if (ending != Ending::kByClerk) continue;
    ASSIGN_OR_RETURN(const bool counts,
                     intent.act == Act::kRevoke ? AddsFraudToBirth(vault, id, request.why.ground) : false);
    if (!counts) return true;
  }
  return false;
}

// A request that its author must finish takes several transactions, whose own acts must not end it.
absl::StatusOr<bool> IsOutdated(VaultWithSearch& vault, const ApprovalRequest& request, const Revision& now) {
  if (!now.Outdates(request.intent.act, request.number)) return false;
  ASSIGN_OR_RETURN(const bool is_begun, IsBegun(vault, request.number));
  return !is_begun;
}

bool MayAnswerCase(const Intent& intent) {
  return !intent.is_whole && (intent.act == Act::kRevoke || HasLine(intent, kOverrideLine));
}

}  // namespace

absl::StatusOr<bool> HasLostItsVersions(VaultWithSearch& vault, const Intent& intent) {
  constexpr size_t kMostLookedAt = 100;
  if (intent.is_whole ||
      (intent.act != Act::kRevoke && intent.act != Act::kSuspend && intent.act != Act::kReinstate))
    return false;
  std::vector<RecordId> ids = intent.records.First(HasLine(intent, kSurvivorOfEnded) ? 0 : kMostLookedAt);
  ASSIGN_OR_RETURN(const std::vector<RecordId> survivors, SurvivorsIn(vault, intent));
  ids.insert(ids.end(), survivors.begin(), survivors.end());
  for (const RecordId id : ids) {
    const absl::StatusOr<Version> version = vault.records().Get(id);
    if (absl::IsNotFound(version.status())) return true;
    RETURN_IF_ERROR(version.status());
    if (version->standing == Standing::kEnded && !version->undecided) return true;
  }
  return false;
}

bool IsBoundToRevision(const Intent& intent) {
  constexpr Act kActs[] = {Act::kRevoke, Act::kSuspend, Act::kReinstate, Act::kUnrestrict};
  return intent.is_whole || std::ranges::count(kActs, intent.act) > 0;
}

absl::StatusOr<Revision> RevisionOf(VaultWithSearch& vault, const std::vector<RecordId>& ids) {
  std::vector<RecordId> all;
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault.records().AllVersions(id));
    all.insert(all.end(), versions.begin(), versions.end());
  }
  return NewestRevision(vault.storage().database(), all);
}

// The content begins with the hash of the file. A form and a case have zeros there.
bool IsApprovedTable(const ApprovalRequest& request) {
  return !request.approver.name.empty() && request.intent.act == Act::kPublish &&
         !request.intent.content.starts_with(View(Digest{}));
}

absl::StatusOr<std::string_view> WhyOvertaken(VaultWithSearch& vault, const ApprovalRequest& request) {
  const Intent& intent = request.intent;
  if (!IsBoundToRevision(intent)) return "";
  ASSIGN_OR_RETURN(const Revision now, RevisionOf(vault, intent.records.First(SIZE_MAX)));
  ASSIGN_OR_RETURN(const bool is_outdated, IsOutdated(vault, request, now));
  if (!is_outdated) return "";
  ASSIGN_OR_RETURN(const std::vector<LogLine> lines, vault.log().Read(now.changed, now.changed));
  const std::optional<Act> last = ActNamed(lines[0].act);
  if (last == Act::kCorrect && intent.is_whole) return "values_changed";
  return last == Act::kRevoke || last == Act::kErase ? "record_ended" : "record_changed";
}

absl::Status FollowVersions(VaultWithSearch& vault, ApprovalRequest& request) {
  if (!request.intent.is_whole || request.intent.act != Act::kSuspend) return absl::OkStatus();
  std::vector<RecordId> ids = request.intent.records.First(SIZE_MAX);
  for (RecordId& id : ids) {
    ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(id));
    if (std::exchange(id, newest) != newest) request.approver = {};
  }
  request.intent.records = IdRanges::Of(std::move(ids));
  return absl::OkStatus();
}

absl::StatusOr<std::string_view> WhyStale(VaultWithSearch& vault, const ApprovalRequest& request) {
  ASSIGN_OR_RETURN(const bool is_stale, IsStale(vault, request));
  if (is_stale) return "record_ended";
  ASSIGN_OR_RETURN(const bool has_changed, HasLostItsVersions(vault, request.intent));
  return has_changed ? "record_changed" : "";
}

absl::StatusOr<std::vector<uint64_t>> RequestsAboutChangedRecords(VaultWithSearch& vault) {
  return vault.storage().database().Integers(
      "SELECT line FROM requests WHERE EXISTS (SELECT 1 FROM ties CROSS JOIN records WHERE ties.line = "
      "requests.line AND id >= first AND id < first + 100 AND id + 0 <= last AND +standing <> 0) OR EXISTS "
      "(SELECT 1 FROM ties CROSS JOIN revisions WHERE ties.line = requests.line AND id >= first AND id <= "
      "last AND changed > requests.line) ORDER BY line");
}

absl::StatusOr<std::vector<ApprovalRequest>> EndStaleRequests(VaultWithSearch& vault) {
  ASSIGN_OR_RETURN(const std::vector<uint64_t> suspects, RequestsAboutChangedRecords(vault));
  ASSIGN_OR_RETURN(std::vector<ApprovalRequest> all, StoredRequests(vault));
  std::vector<ApprovalRequest> about_cases;
  for (ApprovalRequest& request : all) {
    if (!std::ranges::binary_search(suspects, request.number) && !MayAnswerCase(request.intent)) continue;
    ASSIGN_OR_RETURN(std::string_view why, WhyOvertaken(vault, request));
    RETURN_IF_ERROR(FollowVersions(vault, request));
    ASSIGN_OR_RETURN(why, why.empty() ? WhyStale(vault, request) : why);
    if (!why.empty()) {
      RETURN_IF_ERROR(Approvals(vault, NowMs()).Lapse(request.number, why));
    } else if (MayAnswerCase(request.intent)) {
      about_cases.push_back(std::move(request));
    }
  }
  return about_cases;
}

absl::Status EndOutdatedRequests(VaultWithSearch& vault, RecordId version, const Causes& added) {
  ASSIGN_OR_RETURN(Statement get, vault.storage().database().UseWith(
                                      "SELECT line, sealed FROM requests WHERE EXISTS (SELECT 1 FROM ties "
                                      "WHERE ties.line = requests.line AND first <= ?1 AND last >= ?1)",
                                      version));
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return absl::OkStatus();
    Bytes plain = vault.key().Unseal(VaultKey::Sealed::kRequest, get.Integer(0), get.Blob(1)).value_or("");
    const WipeOnExit wipe(plain);
    absl::StatusOr<ApprovalRequest> request = DecodeRequest(get.Integer(0), plain);
    if (!request.ok()) continue;  // A damaged request permits nothing, and must not prevent a suspension.
    if (request->number == vault.log().author().request) continue;  // It has asked for this very change.
    const bool is_done = request->intent.is_whole && request->intent.act == Act::kSuspend &&
                         added.contains(Cause::OfGround(request->why.ground, ReferenceOf(request->intent)));
    if (is_done || request->intent.counts[Act::kReinstate] > 0)
      RETURN_IF_ERROR(RequestEndings(vault).End(request->number, is_done ? "not_needed" : "causes_changed"));
  }
}

}  // namespace symbolon::office
