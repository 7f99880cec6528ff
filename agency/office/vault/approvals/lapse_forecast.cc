#include "office/vault/approvals/lapse_forecast.h"

#include <absl/functional/function_ref.h>
#include <absl/strings/match.h>

#include <algorithm>
#include <array>
#include <vector>

#include "base/status_macros.h"
#include "office/vault/approvals/approvers.h"
#include "office/vault/approvals/duplicate_requests.h"
#include "office/vault/approvals/outdated_requests.h"
#include "office/vault/approvals/request_encoding.h"
#include "office/vault/approvals/request_text.h"
#include "office/vault/log/office_log.h"

namespace symbolon::office {
namespace {

enum class Fate : uint8_t { kStays, kMayLapse, kLapses };

bool Counts(const Intent& intent, Act act) {
  return intent.counts.contains(act) && intent.counts.at(act) > 0;
}

bool HasAny(const IdRanges& records, const std::vector<RecordId>& ids) {
  return std::ranges::any_of(ids, [&](RecordId id) { return records.Has(id); });
}

// Such a request does not follow its records to their next versions.
bool IsBoundToVersions(const ApprovalRequest& request) {
  constexpr Act kActs[] = {Act::kPublish, Act::kPrint,   Act::kExport,
                           Act::kRevoke,  Act::kSuspend, Act::kReinstate};
  return !request.intent.is_whole && std::ranges::count(kActs, request.intent.act) > 0 &&
         !IsApprovedTable(request);
}

// The intent of a table or an undo does not say which of its changes concerns which record.
bool HasManyKinds(const Intent& intent) {
  return intent.act == Act::kPublish || intent.act == Act::kUndo;
}

// The caller has dealt with all requests that are bound to a revision, except those for a suspension.
Fate FateAfterRevocation(const Intent& intent, const ApprovalRequest& request) {
  if (!request.intent.is_whole) return IsBoundToVersions(request) ? Fate::kLapses : Fate::kStays;
  return !request.why.ground.empty() && intent.act == Act::kPublish ? Fate::kStays : Fate::kLapses;
}

// `request` is about one of the intent's records.
Fate FateOfRecordsRequest(const Intent& intent, const Why& why, const ApprovalRequest& request) {
  const Intent& asked = request.intent;
  if (intent.act == Act::kRestrict || intent.act == Act::kErase) return Fate::kLapses;
  if (IsBoundToRevision(asked) && (asked.act != Act::kSuspend || Counts(intent, Act::kReinstate)))
    return Fate::kLapses;
  if ((Counts(intent, Act::kCorrect) || Counts(intent, Act::kReissue)) && IsBoundToVersions(request))
    return Fate::kLapses;
  const bool changes_causes =
      intent.act == Act::kSuspend || intent.act == Act::kReinstate ||
      (HasManyKinds(intent) && (Counts(intent, Act::kSuspend) || Counts(intent, Act::kReinstate)));
  if (changes_causes && Counts(asked, Act::kReinstate)) return Fate::kLapses;
  if (intent.act == Act::kSuspend && asked.act == Act::kSuspend && asked.is_whole &&
      Cause::OfGround(why.ground, ReferenceOf(intent)) ==
          Cause::OfGround(request.why.ground, ReferenceOf(asked)))
    return Fate::kLapses;
  return Counts(intent, Act::kRevoke) ? FateAfterRevocation(intent, request) : Fate::kStays;
}

absl::StatusOr<Fate> FateOf(VaultWithSearch& vault, const Intent& intent, const Why& why,
                            const std::vector<RecordId>& heirs, const ApprovalRequest& request) {
  constexpr size_t kMostLookedAt = 100;
  const Intent& asked = request.intent;
  const std::vector<RecordId> ids = asked.records.First(kMostLookedAt);
  const bool is_about = HasAny(intent.records, ids) || HasAny(asked.records, intent.records.First(1));
  Fate fate = is_about ? FateOfRecordsRequest(intent, why, request) : Fate::kStays;
  ASSIGN_OR_RETURN(const std::vector<RecordId> survivors, SurvivorsIn(vault, asked));
  const bool has_survivor = HasAny(intent.records, survivors);
  const auto counts = [&](Act act) { return Counts(intent, act); };
  if (has_survivor && std::ranges::any_of(std::array{Act::kRevoke, Act::kCorrect, Act::kReissue}, counts))
    fate = Fate::kLapses;
  // A suspension may close the case of two duplicates. A survivor inherits a restriction and suspensions.
  const bool may_close_case = !survivors.empty() && (is_about || has_survivor) && counts(Act::kSuspend);
  const bool may_inherit =
      HasAny(asked.records, heirs) &&
      (intent.is_restricted ||
       (counts(Act::kSuspend) && (Counts(asked, Act::kReinstate) || IsBoundToRevision(asked))));
  if (may_close_case || may_inherit) fate = std::max(fate, Fate::kMayLapse);
  return HasManyKinds(intent) ? std::min(fate, Fate::kMayLapse) : fate;
}

absl::Status AskAboutFates(VaultWithSearch& vault,
                           absl::FunctionRef<absl::StatusOr<Fate>(const ApprovalRequest&)> fate_of) {
  const Author& author = vault.log().author();
  if (author.lapse_guard == nullptr) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::vector<uint64_t> moved, RequestsAboutChangedRecords(vault));
  ASSIGN_OR_RETURN(std::vector<ApprovalRequest> all, StoredRequests(vault));
  std::vector<EndangeredRequest> endangered;
  for (ApprovalRequest& request : all) {
    if (IsHiddenFrom(author.actor, request)) continue;
    if (std::ranges::binary_search(moved, request.number)) RETURN_IF_ERROR(FollowVersions(vault, request));
    ASSIGN_OR_RETURN(const Fate fate, fate_of(request));
    if (fate == Fate::kStays) continue;
    ASSIGN_OR_RETURN(const bool is_seen, SeesRequest(vault, author.actor, request));
    EndangeredRequest& one = endangered.emplace_back();
    if (is_seen) one = {request.number, request.asker.name, std::string(ActName(request.intent.act))};
    one.is_certain = fate == Fate::kLapses;
  }
  return endangered.empty() ? absl::OkStatus() : author.lapse_guard->Confirm(endangered);
}

absl::Status AskAboutIntent(VaultWithSearch& vault, const Intent& intent, const Why& why,
                            absl::FunctionRef<bool(const ApprovalRequest&)> is_carried_out) {
  const bool hands_out = intent.act == Act::kPrint || intent.act == Act::kExport;
  if (vault.log().author().lapse_guard == nullptr || hands_out || intent.records.count() == 0)
    return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::vector<RecordId> heirs, SurvivorsIn(vault, intent));
  return AskAboutFates(vault, [&](const ApprovalRequest& request) {
    return is_carried_out(request) ? Fate::kStays : FateOf(vault, intent, why, heirs, request);
  });
}

}  // namespace

absl::Status AskBeforeLapse(VaultWithSearch& vault, const Intent& intent) {
  return AskAboutIntent(vault, intent, vault.log().why(), [&](const ApprovalRequest& request) {
    const Intent& asked = request.intent;
    return request.asker.stamp == vault.log().actor().stamp && asked.act == intent.act &&
           (!request.approver.name.empty() ||
            (asked.content == intent.content && asked.shown == intent.shown &&
             asked.records.ranges() == intent.records.ranges()));
  });
}

absl::Status AskBeforeLapse(VaultWithSearch& vault, const ApprovalRequest& approved) {
  const auto is_itself = [&](const ApprovalRequest& request) { return request.number == approved.number; };
  if (!IsStaffChange(approved.intent.act))
    return AskAboutIntent(vault, approved.intent, approved.why, is_itself);
  return AskAboutFates(vault, [&](const ApprovalRequest& request) {
    return !is_itself(request) && request.asker.stamp == approved.facts.clerk_stamp ? Fate::kLapses
                                                                                    : Fate::kStays;
  });
}

absl::Status AskBeforeLapseOfClerk(VaultWithSearch& vault, const std::string& name) {
  return AskAboutFates(vault, [&](const ApprovalRequest& request) {
    return absl::EqualsIgnoreCase(request.asker.name, name) ? Fate::kLapses : Fate::kStays;
  });
}

}  // namespace symbolon::office
