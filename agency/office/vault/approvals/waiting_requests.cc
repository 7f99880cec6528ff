// The part of approvals.h that reads the stored requests, and ends those that can no longer be carried out.

#include <fmt/format.h>

#include <algorithm>

#include "base/error_reason.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/approvals/approvers.h"
#include "office/vault/approvals/outdated_requests.h"
#include "office/vault/approvals/request_encoding.h"
#include "office/vault/approvals/request_endings.h"
#include "office/vault/approvals/request_text.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/queries.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/log/office_log.h"
#include "office/vault/offices/offices.h"
#include "office/vault/staff/staff.h"

namespace symbolon::office {
namespace {

// `note` has the columns line, time and why of the table `lapsed`.
absl::StatusOr<LapsedRequest> DescribeLapse(OfficeLog& log, Statement& note) {
  LapsedRequest lapsed{note.Integer(0), note.Integer(1), "", "", std::string(note.Blob(2))};
  ASSIGN_OR_RETURN(const std::vector<LogLine> asked, log.Read(lapsed.number, lapsed.number));
  lapsed.asker = asked[0].actor;
  lapsed.counts = asked[0].detail;
  lapsed.records = IdRanges::Parse(asked[0].records).value_or(IdRanges());
  lapsed.office = asked[0].office;
  return lapsed;
}

absl::StatusOr<bool> IsAboutErasedRecord(VaultWithSearch& vault, const LapsedRequest& lapsed) {
  if (lapsed.why != "record_ended" || lapsed.records.count() == 0) return false;
  ASSIGN_OR_RETURN(const RecordId id, vault.records().NewestVersionOf(lapsed.records.First(1)[0]));
  return absl::IsNotFound(vault.records().Record(id).status());
}

// Programs rely on `no_such_request` for the request about an erased record.
absl::Status NoRequestWaits(VaultWithSearch& vault, uint64_t number,
                            const std::optional<LapsedRequest>& lapsed) {
  const std::string fate = lapsed && lapsed->why != "rejected"
                               ? fmt::format("it has lapsed, because {}", LapseInWords(lapsed->why))
                               : "it is done, was rejected or has lapsed";
  const std::string text = fmt::format(
      "no request {} waits: {}. See `symbolon clerk requests`{}", number, fate,
      lapsed ? "" : ". If its approval was interrupted, `symbolon records waiting --send` completes it");
  ASSIGN_OR_RETURN(const bool is_erased, lapsed ? IsAboutErasedRecord(vault, *lapsed) : false);
  const std::string why = lapsed && !is_erased ? lapsed->why : "";
  if (why == "values_changed") return WithReason(absl::FailedPreconditionError(text), why);
  if (why == "record_changed" || why == "record_ended" || why == "case_closed")
    return WithReason(absl::FailedPreconditionError(text), "record_changed");
  return WithReason(absl::NotFoundError(text), "no_such_request");
}

}  // namespace

absl::StatusOr<std::vector<ApprovalRequest>> Approvals::LoadFirst(size_t most) {
  RETURN_IF_ERROR(RequestEndings(vault_).EndOld(now_ms_));
  const Actor actor = vault_.log().actor();
  std::map<OfficeId, bool> is_within;
  std::vector<ApprovalRequest> all;
  std::optional<std::vector<uint64_t>> changed;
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
    if (!is_within[office] || IsHiddenFrom(actor, request)) continue;
    if (!changed) {
      ASSIGN_OR_RETURN(changed, RequestsAboutChangedRecords(vault_));
    }
    const bool has_changed = std::ranges::binary_search(*changed, request.number);
    ASSIGN_OR_RETURN(std::string_view why, has_changed ? WhyOvertaken(vault_, request) : "");
    ASSIGN_OR_RETURN(const bool has_approver,
                     request.approver.name.empty() ? false : Staff(vault_).HasValidLogIn(request.approver));
    if (!has_approver) request.approver = {};
    if (has_changed) RETURN_IF_ERROR(FollowVersions(vault_, request));
    ASSIGN_OR_RETURN(const bool has_asker, Staff(vault_).HasValidLogIn(request.asker));
    if (!has_asker) why = "asker_gone";
    if (why.empty()) {
      all.push_back(std::move(request));
    } else {
      RETURN_IF_ERROR(RequestEndings(vault_).End(request.number, why));
    }
  }
}

absl::StatusOr<ApprovalRequest> Approvals::Load(uint64_t number) {
  ASSIGN_OR_RETURN(std::vector<ApprovalRequest> all, LoadFirst());
  const auto found = std::ranges::find(all, number, &ApprovalRequest::number);
  if (found != all.end()) return std::move(*found);
  ASSIGN_OR_RETURN(const std::optional<LapsedRequest> lapsed, FindLapsed(number));
  return NoRequestWaits(vault_, number, lapsed && lapsed->number != 0 ? lapsed : std::nullopt);
}

absl::StatusOr<std::vector<ApprovalRequest>> Approvals::Requests(size_t most) {
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  std::vector<ApprovalRequest> waiting;
  for (bool is_complete = false; !is_complete;) {
    ASSIGN_OR_RETURN(std::vector<ApprovalRequest> all, LoadFirst(most));
    waiting.clear();
    for (ApprovalRequest& request : all) {
      ASSIGN_OR_RETURN(const std::string_view why, WhyStale(vault_, request));
      if (!why.empty()) {
        RETURN_IF_ERROR(RequestEndings(vault_).End(request.number, why));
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
    ASSIGN_OR_RETURN(LapsedRequest one, DescribeLapse(vault_.log(), get));
    if (HasWholeVault(actor) || one.asker == actor.name) all.push_back(std::move(one));
  }
}

absl::StatusOr<std::optional<LapsedRequest>> Approvals::FindLapsed(uint64_t number) {
  ASSIGN_OR_RETURN(Statement get,
                   database_.UseWith("SELECT line, time, why FROM lapsed WHERE line = ?", number));
  ASSIGN_OR_RETURN(const bool found, get.Step());
  if (!found) return std::nullopt;
  ASSIGN_OR_RETURN(LapsedRequest lapsed, DescribeLapse(vault_.log(), get));
  const Actor& actor = vault_.log().actor();
  if (HasWholeVault(actor) || lapsed.asker == actor.name) return lapsed;
  ASSIGN_OR_RETURN(const bool is_within, Offices(vault_).IsWithin(lapsed.office, actor.office));
  if (lapsed.records.count() == 0) {
    // The new record of a lower office may have been restricted, and nothing is left to tell.
    const bool is_own = lapsed.office == actor.office && !actor.is_visiting;
    return is_own || (is_within && lapsed.why == "asker_gone") ? std::optional(lapsed) : std::nullopt;
  }
  ASSIGN_OR_RETURN(const Access access, vault_.records().AccessTo(lapsed.records.First(1)[0]));
  if (is_within && access != Access::kHidden) return lapsed;
  if (access == Access::kChange) return LapsedRequest{.asker = "", .counts = "", .why = lapsed.why};
  return std::nullopt;
}

absl::StatusOr<ApprovalRequest> Approvals::Find(uint64_t number) {
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  absl::StatusOr<ApprovalRequest> request = Load(number);
  // The lapse that the caller hears of must be stored, also if this call has found it.
  if (absl::IsFailedPrecondition(request.status())) RETURN_IF_ERROR(transaction.Commit());
  RETURN_IF_ERROR(request.status());
  ASSIGN_OR_RETURN(request->facts, DecodeFacts(vault_, request->intent));
  return request;
}

absl::StatusOr<bool> HasRequestToChange(VaultWithSearch& vault, RecordId version) {
  ASSIGN_OR_RETURN(const std::vector<ApprovalRequest> all, StoredRequests(vault));
  return std::ranges::any_of(all, [&](const ApprovalRequest& request) {
    const Intent& intent = request.intent;
    return intent.records.Has(version) && !intent.is_restricted && intent.act != Act::kPrint &&
           intent.act != Act::kExport;
  });
}

}  // namespace symbolon::office
