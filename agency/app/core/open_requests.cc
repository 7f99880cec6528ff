#include "app/core/open_requests.h"

#include <algorithm>
#include <string>

#include "app/core/kept_call.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/answers/confirm_changes.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/approvals/outdated_requests.h"
#include "office/vault/approvals/request_text.h"
#include "office/vault/log/office_log.h"
#include "office/waiting/duplicate_cases.h"

namespace symbolon::app {
namespace {

bool OverridesObjection(const office::ApprovalRequest& request) {
  return request.intent.act == office::Act::kPublish &&
         office::HasLine(request.intent, office::kOverrideLine);
}

// A case may close in many ways, such as a suspension of one of two duplicates. Only reading it shows them all.
absl::StatusOr<bool> AnswersClosedCase(office::Vault& vault, office::CaseFinder& cases,
                                       const office::ApprovalRequest& request) {
  const office::Intent& intent = request.intent;
  if (intent.is_whole || (intent.act != office::Act::kRevoke && !OverridesObjection(request) &&
                          !office::AnswersQuestionOfSource(intent)))
    return false;
  ASSIGN_OR_RETURN(const KeptCall call, KeptCall::Load(vault, request.asker, request.number));
  if (call.operation != "records decide") return false;
  const office::OfficeLog::As as(vault.log(), office::Author{request.asker});
  return ReasonOf(cases.Find(call.request.value("id", uint64_t{0})).status()) == "waits_no_more";
}

bool PublishesHeldRow(const office::ApprovalRequest& request, const office::Case& one) {
  if (!OverridesObjection(request) || request.asker.office != one.office) return false;
  if (one.record != office::kNoRecord && request.intent.records.Has(one.record)) return true;
  const identity::RecordType& type = *one.row->record.type;
  const std::string key(type.slots[type.key_slot].name);
  for (const office::GivenRecord& added : request.facts.new_records) {
    const auto number = added.attributes.find(key);
    if (added.type != type.name || number == added.attributes.end()) continue;
    if (number->second == one.row->AsRegistered() || number->second == one.row->record.Get(key)) return true;
  }
  return false;
}

// A clerk answers a case about stored records by changing their status.
bool WouldSettle(const office::ApprovalRequest& request, const office::Case& one) {
  using office::Act;
  if (one.row) return PublishesHeldRow(request, one);
  if (one.reason == office::kCasePastLimit || one.reason == office::kCaseReplacedDocuments ||
      one.reason == office::kCaseReturnedRow)
    return office::AnswersQuestion(request.intent, one);
  const office::Intent& intent = request.intent;
  if (!intent.records.Has(one.record) &&
      (!office::IsDuplicateCase(one.id) || !intent.records.Has(one.against)))
    return false;
  if (one.reason == office::kCaseUnsealed) return intent.act == Act::kUnrestrict;
  return intent.act == Act::kRevoke || intent.act == Act::kErase || intent.act == Act::kSuspend ||
         (intent.act == Act::kReinstate && one.reason == office::kCaseDuplicateEnded);
}

}  // namespace

absl::StatusOr<std::vector<office::ApprovalRequest>> WaitingRequests(office::Vault& vault, size_t most) {
  office::Approvals approvals(vault, NowMs());
  office::CaseFinder cases(vault);
  while (true) {
    ASSIGN_OR_RETURN(std::vector<office::ApprovalRequest> all, approvals.Requests(most));
    bool has_lapsed = false;
    for (const office::ApprovalRequest& request : all) {
      ASSIGN_OR_RETURN(const bool is_closed, AnswersClosedCase(vault, cases, request));
      if (is_closed) RETURN_IF_ERROR(approvals.Lapse(request.number, "case_closed"));
      has_lapsed |= is_closed;
    }
    if (!has_lapsed) return all;
  }
}

absl::Status EndRequestsOfAllOffices(office::Vault& vault) {
  ASSIGN_OR_RETURN(const std::vector<office::ApprovalRequest> about_cases, office::EndStaleRequests(vault));
  office::CaseFinder cases(vault);
  for (const office::ApprovalRequest& request : about_cases) {
    ASSIGN_OR_RETURN(const bool is_closed, AnswersClosedCase(vault, cases, request));
    if (is_closed) RETURN_IF_ERROR(office::Approvals(vault, NowMs()).Lapse(request.number, "case_closed"));
  }
  return absl::OkStatus();
}

absl::Status CheckCanBeFinished(office::Vault& vault, uint64_t request) {
  ASSIGN_OR_RETURN(const auto open, WaitingRequests(vault));
  if (std::ranges::count(open, request, &office::ApprovalRequest::number) > 0) return absl::OkStatus();
  return WithReason(absl::FailedPreconditionError(
                        "its record or its case has changed since this request, so it must be asked again"),
                    "record_changed");
}

OpenRequest OpenRequestOf(const office::ApprovalRequest& request, const office::Actor& caller) {
  // If the approval of a whole change is still stored, carrying it out has failed, and it must be approved again.
  const bool is_approved = !request.approver.name.empty() && !request.intent.is_whole;
  const char* const for_author = is_approved ? "approved" : "asked";
  const char* const for_others = is_approved ? "to_finish" : "to_approve";
  return {request.number, request.asker.name, std::string(ActName(request.intent.act)),
          request.asker.stamp == caller.stamp ? for_author : for_others};
}

std::vector<OpenRequest> RequestsThatSettle(const office::Case& one,
                                            const std::vector<office::ApprovalRequest>& waiting,
                                            const office::Actor& caller) {
  std::vector<OpenRequest> found;
  for (const office::ApprovalRequest& request : waiting) {
    if (WouldSettle(request, one)) found.push_back(OpenRequestOf(request, caller));
  }
  return found;
}

}  // namespace symbolon::app
