#include "office/vault/approvals/outdated_requests.h"

#include <absl/strings/str_split.h>

#include <algorithm>
#include <utility>

#include "base/secret.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/rules/correct.h"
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

// The line of a table names the attributes that any of its rows has changed, and a line of release 0.3.0 names none. So
// this may return too many, but never too few.
absl::StatusOr<SlotSet> SlotsLoggedAsChanged(VaultWithSearch& vault, const identity::RecordType& type,
                                             RecordId replaced) {
  ASSIGN_OR_RETURN(const LoggedActs::Lines corrections, LoggedActs(vault, Act::kCorrect).About(replaced));
  SlotSet changed;
  for (const LoggedAct& line : corrections) {
    if (!line.records.Has(replaced)) continue;
    if (line.detail.empty()) return SlotSet().set();
    const std::vector<std::string> names = absl::StrSplit(line.detail, ", ");
    for (const identity::Slot& slot : type.slots) {
      if (std::ranges::count(names, slot.name) > 0) changed.set(slot.number);
    }
  }
  return changed;
}

// Every version counts, also if a later one has put the value back. A replaced version loses its values, so only the log
// tells what has changed if Approvals::CarryOver has not seen them. That happens if an older release replaces it.
absl::StatusOr<bool> HasChangedSince(VaultWithSearch& vault, RecordId asked,
                                     const std::vector<std::string>& settings) {
  ASSIGN_OR_RETURN(RecordId id, vault.records().NewestVersionOf(asked));
  if (id == asked) return false;
  absl::StatusOr<HeldRecord> later = vault.records().Record(id);
  if (absl::IsNotFound(later.status())) return false;  // An erased record has its own reason.
  RETURN_IF_ERROR(later.status());
  const identity::RecordType& type = *later->record.type;
  SlotSet to_set = SlotsSetBy(settings, *later), changed;
  while (id != asked) {
    ASSIGN_OR_RETURN(const Version version, vault.records().Get(id));
    id = version.replaces.value_or(asked);
    absl::StatusOr<HeldRecord> earlier = vault.records().Record(id);
    if (!absl::IsNotFound(earlier.status())) RETURN_IF_ERROR(earlier.status());
    if (earlier.ok()) to_set |= SlotsSetBy(settings, *earlier);
    ASSIGN_OR_RETURN(const SlotSet of_step, earlier.ok() && later.ok()
                                                ? ChangedSlots(*earlier, *later)
                                                : SlotsLoggedAsChanged(vault, type, id));
    changed |= of_step;
    later = std::move(earlier);
  }
  return (to_set & changed).any();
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

bool IsCorrectionOfOne(const Intent& intent) {
  return intent.is_whole && intent.act == Act::kCorrect && intent.records.count() == 1;
}

// The content begins with the hash of the file. A form and a case have zeros there.
bool IsApprovedTable(const ApprovalRequest& request) {
  return !request.approver.name.empty() && request.intent.act == Act::kPublish &&
         !request.intent.content.starts_with(View(Digest{}));
}

absl::StatusOr<std::string_view> WhyOvertaken(VaultWithSearch& vault, const ApprovalRequest& request) {
  const Intent& intent = request.intent;
  if (!IsCorrectionOfOne(intent)) return "";
  const RecordId asked = intent.records.First(1)[0];
  ASSIGN_OR_RETURN(const bool has_changed, HasChangedSince(vault, asked, SettingsOf(intent)));
  return has_changed ? "values_changed" : "";
}

absl::Status FollowVersions(VaultWithSearch& vault, ApprovalRequest& request) {
  if (!request.intent.is_whole) return absl::OkStatus();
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

absl::StatusOr<std::vector<uint64_t>> RequestsAboutEndedVersions(VaultWithSearch& vault) {
  return vault.storage().database().Integers(
      "SELECT line FROM requests WHERE EXISTS (SELECT 1 FROM ties CROSS JOIN records WHERE "
      "ties.line = requests.line AND id >= first AND id < first + 100 AND id + 0 <= last AND "
      "+standing <> 0) ORDER BY line");
}

absl::StatusOr<std::vector<ApprovalRequest>> EndStaleRequests(VaultWithSearch& vault) {
  ASSIGN_OR_RETURN(const std::vector<uint64_t> suspects, RequestsAboutEndedVersions(vault));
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
