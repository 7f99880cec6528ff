#include "app/admin/approvals.h"

#include <algorithm>

#include "app/core/context.h"
#include "app/core/kept_call.h"
#include "app/core/open_requests.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/national/supervision.h"
#include "office/publish/publisher.h"
#include "office/registering/given_records.h"
#include "office/rules/decide.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/approvals/approvers.h"
#include "office/vault/approvals/lapse_forecast.h"
#include "office/vault/records/withheld_grounds.h"
#include "office/vault/staff/staff.h"

namespace symbolon::app {
namespace {

absl::StatusOr<uint64_t> RequiredRequest(std::optional<uint64_t> number) {
  if (number) return *number;
  return absl::InvalidArgumentError("REQUEST is required");
}

// What an approval carries out is shown in full.
std::vector<RecordId> ListedRecords(const office::Intent& intent) {
  return intent.records.First(intent.is_whole ? SIZE_MAX : kMostFound);
}

// Opening a request opens its record. If it has several, they are a list.
absl::StatusOr<RequestView> ViewRequest(Context& context, const office::ApprovalRequest& request,
                                        ShownAs shown_as = ShownAs::kOpened) {
  const office::Intent& intent = request.intent;
  RequestView view{
      request.number,     TimeText(request.time_ms), request.asker.name,    std::string(ActName(intent.act)),
      request.why.ground, request.why.reason,        intent.records.Text(), request.facts.lines,
      intent.is_whole,    request.approver.name,     intent.CountsText()};
  view.adoption = request.facts.adoption != office::Adoption::kNone;
  view.unlinked = request.facts.adoption == office::Adoption::kUnlinked;
  view.status = OpenRequestOf(request, context.caller().actor()).status;
  view.carries_out |= office::IsStaffChange(intent.act);
  for (const office::GivenRecord& one : request.facts.new_records)
    view.new_records.push_back({one.type, one.attributes});
  if (!view.carries_out && request.asker.stamp == context.caller().actor().stamp) {
    ASSIGN_OR_RETURN(const KeptCall call, KeptCall::Load(context.vault(), request.asker, request.number));
    view.may_finish = !call.operation.empty();
  }
  if (intent.records.count() > 1) shown_as = ShownAs::kListed;
  const bool corrects = intent.act == office::Act::kCorrect && intent.is_whole;
  ASSIGN_OR_RETURN(const auto records,
                   context.View(ListedRecords(intent),
                                corrects ? IfWithheld::kToCorrect : IfWithheld::kNumberOnly, shown_as));
  for (const RecordView& one : records)
    view.records.push_back(
        {one.id, one.record_type, one.number, one.attributes, one.Title(), one.number_as_registered});
  view.more_records = intent.records.count() - records.size();
  for (const auto& [act, count] : intent.counts) {
    if (count > 0) view.counts[std::string(ActName(act))] = count;
    if (act == office::Act::kPublish)
      view.more_records += count - std::min<uint64_t>(count, office::kMaxShown);
  }
  // The lines about a table quote stored records in the table's order, so they may quote any of its records.
  if (intent.act == office::Act::kPublish && intent.records.count() > kMostFound)
    RETURN_IF_ERROR(context.NoteShown(intent.records.First(SIZE_MAX), ShownAs::kListed));
  return view;
}

// Numbers belong to the author's office, so the approver checks the record as a visitor there.
absl::StatusOr<FormCheck> CheckRequestedRecord(Context& context, const office::ApprovalRequest& asked,
                                               const RequestView::NewRecord& added) {
  const office::OfficeId office = asked.asker.office;
  office::Author visitor = context.vault().log().author();
  visitor.actor.is_visiting |= visitor.actor.office != office;
  visitor.actor.office = office;
  absl::StatusOr<office::CheckedRecord> checked = [&] {
    const office::OfficeLog::As as(context.vault().log(), std::move(visitor));
    return office::CheckGiven(&context.vault(), {.type = added.record_type,
                                                 .attributes = added.attributes,
                                                 .accepted_doubts = asked.facts.accepted_doubts});
  }();
  RETURN_IF_ERROR(checked.status());
  // The approver's own jurisdiction may be wider than the author's.
  if (checked->held) RETURN_IF_ERROR(WithholdGrounds(context.vault(), checked->held->objections));
  return DescribeCheck(context, *checked);
}

absl::Status AddRequestEvidence(Context& context, const office::ApprovalRequest& asked,
                                ShowRequest::Reply& reply) {
  if (reply.new_records.size() == 1) {
    ASSIGN_OR_RETURN(reply.check, CheckRequestedRecord(context, asked, reply.new_records[0]));
  } else if (asked.intent.act == office::Act::kCorrect && asked.intent.is_whole && !reply.records.empty()) {
    CheckCorrection correction{{.id = {reply.records[0].id}},
                               asked.facts.settings,
                               /*to_correct=*/true,
                               asked.facts.accepted_doubts};
    // A request that can no longer be carried out must still be shown, so that it can be returned.
    if (absl::StatusOr<FormCheck> check = correction.Run(context); check.ok())
      reply.check.emplace(*std::move(check));
  }
  const Json survivor = reply.options.is_object() ? reply.options.value("survivor", Json()) : Json();
  if (!survivor.is_number()) return absl::OkStatus();
  ASSIGN_OR_RETURN(const auto id,
                   context.vault().records().ByAttestation(AttestationNumber(survivor.get<uint64_t>())));
  if (!id) return absl::OkStatus();
  ASSIGN_OR_RETURN(const auto views, context.View({*id}, IfWithheld::kSkip, ShownAs::kOpened));
  if (!views.empty()) reply.survivor.emplace(views[0]);
  return absl::OkStatus();
}

// A job that rejects a request which another act has outdated has what it wants. A clerk at the desk is told instead,
// because the reason for the rejection would reach nobody.
absl::StatusOr<bool> IsOutdatedAlready(Context& context, uint64_t request) {
  if (context.caller().channel() == Channel::kDesk) return false;
  office::Approvals approvals(context.vault(), NowMs());
  const absl::Status found = approvals.Find(request).status();
  if (found.ok() || context.caller().actor().stamp.empty()) return false;
  ASSIGN_OR_RETURN(const auto lapsed, approvals.FindLapsed(request));
  constexpr std::string_view kOutdated[] = {"values_changed", "record_changed", "record_ended",
                                            "case_closed"};
  if (!lapsed || lapsed->number == 0 || std::ranges::count(kOutdated, lapsed->why) == 0) return false;
  context.options().warn("warning: " + std::string(found.message()));
  return true;
}

}  // namespace

absl::StatusOr<ShowRequest::Reply> ShowRequest::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  ASSIGN_OR_RETURN(const auto asked, office::Approvals(context.vault(), NowMs()).Find(request));
  ASSIGN_OR_RETURN(RequestView view, ViewRequest(context, asked));
  ASSIGN_OR_RETURN(KeptCall call, KeptCall::Load(context.vault(), asked.asker, request));
  if (call.request.is_object()) call.request.erase("out");
  Reply reply{std::move(view), {}, {}, call.operation, call.request};
  RETURN_IF_ERROR(AddRequestEvidence(context, asked, reply));
  ASSIGN_OR_RETURN(const bool has_approver,
                   reply.status == "asked" ? office::HasApprover(context.vault(), asked) : true);
  if (!has_approver) reply.lacks_approver = true;
  return reply;
}

absl::StatusOr<ListRequests::Reply> ListRequests::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  ASSIGN_OR_RETURN(auto all, WaitingRequests(context.vault()));
  std::erase_if(all, [&](const office::ApprovalRequest& request) { return request.number <= after; });
  Reply reply;
  if (page_size != 0 && all.size() > page_size) {
    all.erase(all.begin() + static_cast<ptrdiff_t>(page_size), all.end());
    reply.next = all.back().number;
  }
  // Viewed together, the records of all requests take one line of the log.
  std::vector<RecordId> ids;
  for (const auto& request : all) std::ranges::copy(ListedRecords(request.intent), std::back_inserter(ids));
  if (after == 0) {
    ASSIGN_OR_RETURN(reply.lapsed, ListLapsed(context, /*with_records=*/true, ids));
  } else {
    RETURN_IF_ERROR(context.View(ids, IfWithheld::kNumberOnly).status());
  }
  for (const auto& request : all) {
    ASSIGN_OR_RETURN(reply.requests.emplace_back(), ViewRequest(context, request, ShownAs::kListed));
  }
  return reply;
}

absl::StatusOr<ApproveRequest::Reply> ApproveRequest::Run(Context& context) const {
  ASSIGN_OR_RETURN(const uint64_t number, RequiredRequest(request));
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  ASSIGN_OR_RETURN(const auto asked, office::Approvals(context.vault(), NowMs()).Find(number));
  if (show) {
    ASSIGN_OR_RETURN(const RequestView view, ViewRequest(context, asked));
    show(view);
  }
  // The reset would end the session before the page could show the second part of the passphrase.
  if (asked.intent.act == office::Act::kSetPassphrase && context.caller().channel() == Channel::kDesk &&
      asked.facts.clerk == context.caller().actor().name)
    return WithReason(
        absl::FailedPreconditionError(
            "another clerk must approve the reset of your passphrase. You can also change it yourself"),
        "own_passphrase");
  if (asked.intent.is_whole || office::IsStaffChange(asked.intent.act))
    RETURN_IF_ERROR(office::AskBeforeLapse(context.vault(), asked));
  if (office::IsStaffChange(asked.intent.act)) {
    RETURN_IF_ERROR(context.Confirm(yes, "This log-in will be changed. Has that person asked for it?"));
    ASSIGN_OR_RETURN(const std::string part, office::ApproveStaffChange(context.vault(), number));
    return Reply{{asked.intent.act},
                 number,
                 true,
                 asked.asker.name,
                 part.empty() ? std::nullopt : std::optional(part)};
  }
  ChangeReply change;
  if (asked.intent.is_whole) {
    ASSIGN_OR_RETURN(change, ApproveAndChange(context, number, asked.intent.act, ListedRecords(asked.intent),
                                              {{}, yes, preview}));
  } else {
    RETURN_IF_ERROR(CheckCanBeFinished(context.vault(), number));
    RETURN_IF_ERROR(context.Confirm(yes, asked.asker.name + " may do this once."));
    RETURN_IF_ERROR(office::Approvals(context.vault(), NowMs()).Approve(number));
  }
  return Reply{change, number, asked.intent.is_whole, asked.asker.name};
}

absl::StatusOr<RejectRequest::Reply> RejectRequest::Run(Context& context) const {
  ASSIGN_OR_RETURN(const uint64_t number, RequiredRequest(request));
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  office::Vault& vault = context.vault();
  office::Approvals approvals(vault, NowMs());
  ASSIGN_OR_RETURN(const bool is_outdated, IsOutdatedAlready(context, number));
  if (is_outdated) return Reply{number};
  ASSIGN_OR_RETURN(office::Transaction transaction, vault.Begin());
  const absl::StatusOr<office::ApprovalRequest> asked = approvals.Find(number);
  RETURN_IF_ERROR(approvals.Reject(number));
  RETURN_IF_ERROR(asked.status());
  // A request to change the staff is filed in the office concerned, and not in its author's own.
  ASSIGN_OR_RETURN(const office::StaffMember author, office::Staff(vault).Get(asked->asker.name));
  if (author.actor.stamp != vault.log().actor().stamp) {
    office::ApprovalRequest returned = *asked;
    if (office::IsStaffChange(asked->intent.act)) returned.asker = author.actor;
    ASSIGN_OR_RETURN(KeptCall call, KeptCall::Load(vault, returned.asker, number));
    call.returned_by = vault.log().actor().name;
    call.returned_because = context.options().why.reason;
    RETURN_IF_ERROR(call.Store(vault, returned));
  }
  RETURN_IF_ERROR(transaction.Commit());
  return Reply{number};
}

}  // namespace symbolon::app
