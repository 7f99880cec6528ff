#include "app/tasks/cases.h"

#include "app/core/context.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/admission/vault_check.h"
#include "office/executor/begin.h"
#include "office/publish/answer_case.h"
#include "office/rules/admit.h"
#include "office/vault/staff/cases.h"
#include "office/waiting/duplicate_cases.h"

namespace symbolon::app {
namespace {

constexpr size_t kCasesOnPage = 50;

absl::StatusOr<ShownCase> DescribeCase(office::Vault& vault, const office::Case& one,
                                       const std::map<RecordId, RecordView>& views) {
  ShownCase shown{one.id,        TimeText(one.time_ms),
                  one.reason,    std::string(office::CaseSentence(one.reason)) + ".",
                  one.evidence,  one.origin,
                  CanAccept(one)};
  if (views.contains(one.record)) shown.record.emplace(views.at(one.record));
  if (views.contains(one.against) && one.against != one.record) shown.against.emplace(views.at(one.against));
  if (!one.row) return shown;
  identity::Record row = one.row->record;
  if (shown.record) {
    ASSIGN_OR_RETURN(const office::HeldRecord held, vault.records().Record(one.record));
    office::MergeRow(held, one.source, row);
  }
  shown.row = {std::string(row.type->name), one.row->AsRegistered(), AttributesOf(row)};
  return shown;
}

}  // namespace

absl::StatusOr<ListCases::Reply> ListCases::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(std::vector<office::Case> all,
                   office::ListAllCases(context.vault(), after, kCasesOnPage + 1));
  Reply reply;
  if (all.size() > kCasesOnPage) {
    all.pop_back();
    reply.next = all.back().id;
  }
  std::vector<RecordId> ids;
  for (const office::Case& one : all) ids.insert(ids.end(), {one.record, one.against});
  std::erase(ids, office::kNoRecord);
  ASSIGN_OR_RETURN(const auto views, context.ViewById(ids, IfWithheld::kSkip));
  for (const office::Case& one : all) {
    ASSIGN_OR_RETURN(reply.cases.emplace_back(), DescribeCase(context.vault(), one, views));
  }
  return reply;
}

absl::StatusOr<ShownCase> ShowCase::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(const office::Case one, office::FindCase(context.vault(), id));
  std::vector ids = {one.record, one.against};
  std::erase(ids, office::kNoRecord);
  ASSIGN_OR_RETURN(const auto views, context.ViewById(ids, IfWithheld::kSkip));
  return DescribeCase(context.vault(), one, views);
}

absl::StatusOr<DecideCase::Reply> DecideCase::Run(Context& context) const {
  if (answer != "accept" && answer != "dismiss")
    return absl::InvalidArgumentError("the answer is accept or dismiss");
  if (survivor.has_value() != (answer == "accept" && office::IsDuplicateCase(id)))
    return absl::InvalidArgumentError(
        "to accept a duplicate, name the attestation that stays with --survivor. No other answer has a "
        "survivor");
  context.SaveIfApprovalNeeded(*this);
  RETURN_IF_ERROR(context.OpenRegistrar());
  RETURN_IF_ERROR(office::BeginPublishing(context.registrar(), context.vault()).status());
  if (office::IsDuplicateCase(id)) {
    if (survivor) RETURN_IF_ERROR(context.caller().CheckRight(Right::kDeduplicate));
    RETURN_IF_ERROR(office::AnswerDuplicateCase(context.registrar(), context.vault(), id, survivor));
    return Reply{id, survivor};
  }
  ASSIGN_OR_RETURN(const auto attested, office::AnswerCase(context.registrar(), context.vault(), id,
                                                           answer == "accept" ? office::Case::kAccepted
                                                                              : office::Case::kDismissed));
  return Reply{id, attested};
}

absl::StatusOr<CheckRecords::Reply> CheckRecords::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault());
  const auto report = [&](uint64_t done, uint64_t total) {
    context.options().progress("checking", done, total);
    return absl::OkStatus();
  };
  ASSIGN_OR_RETURN(const office::VaultChecked done, office::CheckVault(context.vault(), report));
  context.options().progress("", 0, 0);
  return Reply{done.records, done.opened, done.resumed};
}

}  // namespace symbolon::app
