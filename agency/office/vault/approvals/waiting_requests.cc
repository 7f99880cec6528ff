// The part of approvals.h that reads the stored requests, and ends those that can no longer be carried out.

#include <fmt/format.h>

#include <algorithm>

#include "base/error_reason.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/approvals/duplicate_requests.h"
#include "office/vault/approvals/request_encoding.h"
#include "office/vault/approvals/request_endings.h"
#include "office/vault/approvals/request_text.h"
#include "office/vault/audit/logged_acts.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/queries.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/log/office_log.h"
#include "office/vault/offices/offices.h"
#include "office/vault/sources/publications.h"
#include "office/vault/staff/staff.h"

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
  if (!needs_valid) return false;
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

// A request to change a record is about whichever version it has now. An approval is not.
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

absl::StatusOr<std::vector<ApprovalRequest>> Approvals::LoadFirst(size_t most) {
  RETURN_IF_ERROR(RequestEndings(vault_).EndOld(now_ms_));
  const Actor actor = vault_.log().actor();
  std::map<OfficeId, bool> is_within;
  std::vector<ApprovalRequest> all;
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kRequests));
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more || all.size() == most) return all;
    Bytes plain = vault_.key().Unseal(VaultKey::Sealed::kRequest, get.Integer(0), get.Blob(1)).value_or("");
    const WipeOnExit wipe(plain);
    if (plain.empty()) continue;  // what was tampered with permits nothing
    ASSIGN_OR_RETURN(ApprovalRequest request, DecodeRequest(get.Integer(0), plain));
    const OfficeId office = request.asker.office;
    if (!is_within.contains(office)) {
      ASSIGN_OR_RETURN(is_within[office], Offices(vault_).IsWithin(office, actor.office));
    }
    if (!is_within[office] || (request.intent.is_restricted &&
                               (office != actor.office || actor.is_visiting) && !HasWholeVault(actor)))
      continue;
    ASSIGN_OR_RETURN(const bool has_approver,
                     request.approver.name.empty() ? false : Staff(vault_).HasValidLogIn(request.approver));
    if (!has_approver) request.approver = {};
    RETURN_IF_ERROR(FollowVersions(vault_, request));
    ASSIGN_OR_RETURN(const bool has_asker, Staff(vault_).HasValidLogIn(request.asker));
    if (has_asker) {
      all.push_back(std::move(request));
    } else {
      RETURN_IF_ERROR(RequestEndings(vault_).End(request.number, "asker_gone"));
    }
  }
}

absl::StatusOr<ApprovalRequest> Approvals::Load(uint64_t number) {
  ASSIGN_OR_RETURN(std::vector<ApprovalRequest> all, LoadFirst());
  const auto found = std::ranges::find(all, number, &ApprovalRequest::number);
  if (found != all.end()) return std::move(*found);
  return WithReason(
      absl::NotFoundError(fmt::format(
          "no request {} waits: it is done, was rejected or has lapsed. See `symbolon clerk requests`",
          number)),
      "no_such_request");
}

absl::StatusOr<std::vector<ApprovalRequest>> Approvals::Requests(size_t most) {
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  std::vector<ApprovalRequest> waiting;
  for (bool is_complete = false; !is_complete;) {
    ASSIGN_OR_RETURN(std::vector<ApprovalRequest> all, LoadFirst(most));
    waiting.clear();
    for (ApprovalRequest& request : all) {
      ASSIGN_OR_RETURN(const bool is_stale, IsStale(vault_, request));
      ASSIGN_OR_RETURN(const bool has_changed, HasLostItsVersions(vault_, request.intent));
      if (is_stale || has_changed) {
        RETURN_IF_ERROR(
            RequestEndings(vault_).End(request.number, is_stale ? "record_ended" : "record_changed"));
      } else {
        ASSIGN_OR_RETURN(request.facts, DecodeFacts(vault_, request.intent));
        waiting.push_back(std::move(request));
      }
    }
    is_complete = all.size() < most || waiting.size() == most;
  }
  RETURN_IF_ERROR(transaction.Commit());
  return waiting;
}

absl::StatusOr<std::vector<LapsedRequest>> Approvals::Lapsed() {
  const ReadScope reads = vault_.CacheReads();
  ASSIGN_OR_RETURN(const auto lines,
                   database_.Integers("SELECT line FROM lapsed ORDER BY line DESC LIMIT 2000"));
  for (const uint64_t line : lines) database_.Expect(sql::kLogLines, line, line);
  ASSIGN_OR_RETURN(Statement get,
                   database_.Use("SELECT line, time, why FROM lapsed ORDER BY line DESC LIMIT 5000"));
  constexpr size_t kMostListed = 100;
  const Actor& actor = vault_.log().actor();
  for (std::vector<LapsedRequest> all;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more || all.size() == kMostListed) return all;
    ASSIGN_OR_RETURN(const std::vector<LogLine> asked, vault_.log().Read(get.Integer(0), get.Integer(0)));
    if (!HasWholeVault(actor) && asked[0].actor != actor.name) continue;
    all.push_back(
        {get.Integer(0), get.Integer(1), asked[0].actor, asked[0].detail, std::string(get.Blob(2))});
  }
}

absl::StatusOr<ApprovalRequest> Approvals::Find(uint64_t number) {
  ASSIGN_OR_RETURN(const Transaction transaction, vault_.Begin());
  ASSIGN_OR_RETURN(ApprovalRequest request, Load(number));
  ASSIGN_OR_RETURN(request.facts, DecodeFacts(vault_, request.intent));
  return request;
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
    const bool is_done = request->intent.is_whole && request->intent.act == Act::kSuspend &&
                         added.contains(Cause::OfGround(request->why.ground, ReferenceOf(request->intent)));
    if (is_done || request->intent.counts[Act::kReinstate] > 0)
      RETURN_IF_ERROR(RequestEndings(vault).End(request->number, is_done ? "not_needed" : "causes_changed"));
  }
}

absl::StatusOr<bool> HasRequestToChange(VaultWithSearch& vault, RecordId version) {
  ASSIGN_OR_RETURN(Statement get, vault.storage().database().Use(sql::kRequests));
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return false;
    Bytes plain = vault.key().Unseal(VaultKey::Sealed::kRequest, get.Integer(0), get.Blob(1)).value_or("");
    const WipeOnExit wipe(plain);
    const absl::StatusOr<ApprovalRequest> request = DecodeRequest(get.Integer(0), plain);
    if (!request.ok() || get.Integer(2) <= NowMs()) continue;
    const Intent& intent = request->intent;
    if (intent.records.Has(version) && !intent.is_restricted && intent.act != Act::kPrint &&
        intent.act != Act::kExport)
      return true;
  }
}

}  // namespace symbolon::office
