#include "app/tasks/queue.h"

#include <algorithm>
#include <utility>

#include "app/core/context.h"
#include "app/core/open_requests.h"
#include "client/files.h"
#include "identity/catalogue/catalogue.h"
#include "office/national/supervision.h"
#include "office/notices/decisions.h"
#include "office/notices/outbox.h"
#include "office/registering/given_records.h"
#include "office/rules/unapplied_case.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/sources/mapping_store.h"
#include "office/vault/staff/drafts.h"
#include "office/waiting/duplicate_cases.h"
#include "office/waiting/waiting.h"

namespace symbolon::app {
namespace {

using TaskRows = std::vector<TaskRow>;

// A row carries only what the queue shows.
void NameTask(std::string_view type_name, const auto& attributes, TaskRow& row) {
  const identity::RecordType* const type = identity::FindRecordType(type_name);
  if (type == nullptr) return;
  row.record_type = type_name;
  for (const auto& [name, value] : attributes) {
    const std::string own = name.starts_with("party_") ? name.substr(sizeof "party_1") : name;
    if (own.starts_with("family_name") || own.starts_with("given_name")) row.names[name] = value;
    if (name == type->slots[type->key_slot].name) row.number = value;
  }
}

TaskRow RowOfRequest(const office::ApprovalRequest& request, const office::Actor& caller) {
  const office::Intent& intent = request.intent;
  TaskRow row{"approval", OpenRequestOf(request, caller).status, request.number, TimeText(request.time_ms),
              std::string(ActName(intent.act))};
  const std::vector<office::GivenRecord>& added = request.facts.new_records;
  if (!added.empty()) {
    NameTask(added[0].type, added[0].attributes, row);
  } else if (intent.records.count() > 0) {
    row.record = intent.records.First(1)[0];
  } else if (office::IsStaffChange(intent.act)) {
    row.title = request.facts.clerk;
  }
  return row;
}

absl::StatusOr<TaskRows> ApprovalRows(office::Vault& vault, size_t most) {
  const office::Actor& actor = vault.log().actor();
  TaskRows rows;
  if (actor.kind != office::Actor::Kind::kClerk) return rows;
  ASSIGN_OR_RETURN(const auto requests, WaitingRequests(vault, most));
  ASSIGN_OR_RETURN(const auto lapsed, office::Approvals(vault, NowMs()).Lapsed());
  for (const office::LapsedRequest& one : std::span(lapsed).first(std::min(most, lapsed.size()))) {
    ASSIGN_OR_RETURN(const office::Draft kept, office::Drafts(vault, actor).OfRequest(one.number));
    rows.push_back({"approval", one.why == "rejected" ? "returned" : "lapsed", one.number,
                    TimeText(one.time_ms), one.ActText()});
    rows.back().why = one.why;
    if (one.records.count() > 0) rows.back().record = one.records.First(1)[0];
    rows.back().draft = kept.text;
  }
  for (const office::ApprovalRequest& one : requests) rows.push_back(RowOfRequest(one, actor));
  return rows;
}

absl::StatusOr<TaskRows> NoticeRows(office::Vault& vault, size_t most) {
  TaskRows rows;
  ASSIGN_OR_RETURN(const auto in, office::NoticeDecisions(vault, NowMs()).List(/*waiting=*/true, most));
  for (const office::ShownNotice& one : in.items) {
    rows.push_back({"notice", "to_compare", one.notice.id, TimeText(one.notice.time_ms)});
    rows.back().record = one.notice.record.value_or(office::kNoRecord);
    if (!one.notice.record && one.event) NameTask(one.notice.type, AttributesOf(*one.event), rows.back());
  }
  ASSIGN_OR_RETURN(const auto out, office::Outbox(vault, NowMs()).List(office::Dispatch::kWaits, most));
  for (const auto& [dispatch, kind] : out.items) {
    rows.push_back(
        {"notice", "to_release", dispatch.record.value(), TimeText(dispatch.time_ms), dispatch.partner});
    rows.back().record = dispatch.record;
  }
  return rows;
}

absl::StatusOr<TaskRows> CaseRows(office::Vault& vault, size_t most) {
  ASSIGN_OR_RETURN(const std::vector<office::Case> all, office::ListAllCases(vault, 0, most));
  TaskRows rows;
  for (const office::Case& one : all) {
    TaskRow& row = rows.emplace_back(
        TaskRow{"case", "to_review", one.id, TimeText(one.time_ms), one.reason, one.origin});
    row.record = one.record;
    if (one.reason == office::kCaseDuplicate) row.status = "duplicate";
    if (one.reason == office::kCaseEndedElsewhere) row.title = office::DescribeUnapplied(one).origin;
    if (one.reason == office::kCaseUnknownAction) row.title = one.evidence;
    if (!one.row || one.record != office::kNoRecord) continue;
    NameTask(one.row->record.type->name, AttributesOf(one.row->record), row);
    if (one.reason != office::kCaseUnknownNumber) row.status = "held";
    row.number = one.row->AsRegistered();
  }
  if (all.empty()) return rows;
  ASSIGN_OR_RETURN(const auto waiting, office::Approvals(vault, NowMs()).Requests());
  for (size_t i = 0; i < all.size(); ++i) {
    for (const OpenRequest& request : RequestsThatSettle(all[i], waiting, vault.log().actor()))
      rows[i].status = request.status == "approved" || request.status == "to_finish" ? "to_finish" : "asked";
  }
  return rows;
}

absl::StatusOr<TaskRows> DraftRows(office::Vault& vault, size_t most) {
  ASSIGN_OR_RETURN(const auto all, office::Drafts(vault, vault.log().actor()).Forms(NowMs(), most));
  TaskRows rows;
  for (const office::Draft& one : all) {
    ASSIGN_OR_RETURN(const bool is_shown, office::MayShowDraft(vault, one));
    if (!is_shown) continue;
    rows.push_back({"draft", "draft", 0, TimeText(one.time_ms), one.form});
    rows.back().record = one.record.value_or(office::kNoRecord);
    rows.back().draft = one.text;
  }
  return rows;
}

absl::StatusOr<TaskRows> RefusedRows(office::Waiting& waiting, size_t most) {
  ASSIGN_OR_RETURN(const auto all, waiting.RefusedWithoutOtherTask(most));
  TaskRows rows;
  for (const office::Unpublished& one : all) {
    rows.push_back({"refused", "refused", one.id, TimeText(one.time_ms), one.kind, one.name});
    rows.back().refused = RefusedInputOf(one);
  }
  return rows;
}

absl::StatusOr<TaskRows> PrintRows(office::Waiting& waiting, size_t most, bool without_imports) {
  ASSIGN_OR_RETURN(
      const std::vector<office::Version> all,
      waiting.ToPrint(most, without_imports ? office::Imports::kLeftOut : office::Imports::kIncluded));
  TaskRows rows;
  for (const office::Version& one : all)
    rows.emplace_back(TaskRow{"print", "print", one.id.value(), TimeText(one.time_ms)}).record = one.id;
  return rows;
}

// Counts all kinds, and returns the first `wanted` rows of the kind `only`, or of all kinds.
absl::StatusOr<TaskRows> CollectQueue(Context& context, office::Waiting& waiting, std::string_view only,
                                      size_t wanted, bool without_imports, std::vector<TaskCount>& counts) {
  RETURN_IF_ERROR(CatchUpNotices(context).status());
  TaskRows all;
  const auto add = [&](const char* kind, auto read, auto& from,
                       size_t counted = kTasksOnPage) -> absl::Status {
    const size_t lacking = only.empty() || only == kind ? wanted - all.size() : 0;
    ASSIGN_OR_RETURN(TaskRows rows, read(from, std::max(lacking, counted + 1)));
    counts.push_back({kind, std::min(rows.size(), counted), rows.size() > counted});
    std::ranges::move(std::span(rows).first(std::min(lacking, rows.size())), std::back_inserter(all));
    return absl::OkStatus();
  };
  RETURN_IF_ERROR(add("approval", ApprovalRows, context.vault()));
  RETURN_IF_ERROR(add("notice", NoticeRows, context.vault()));
  RETURN_IF_ERROR(add("case", CaseRows, context.vault()));
  RETURN_IF_ERROR(add("draft", DraftRows, context.vault()));
  RETURN_IF_ERROR(add("refused", RefusedRows, waiting));
  const auto print_rows = [&](office::Waiting& from, size_t most) {
    return PrintRows(from, most, without_imports);
  };
  RETURN_IF_ERROR(add("print", print_rows, waiting, without_imports ? kMostCountedToPrint : kTasksOnPage));
  return all;
}

absl::Status NameRefusedRecord(office::Waiting& waiting, TaskRow& row) {
  const absl::StatusOr<office::Unpublished> kept = waiting.RefusedInFull(row.id);
  if (absl::IsNotFound(kept.status()) || absl::IsDataLoss(kept.status())) return absl::OkStatus();
  RETURN_IF_ERROR(kept.status());
  if (const Json attributes = ParseJson(kept->text); attributes.is_object())
    NameTask(kept->name, attributes.get<office::GivenAttributes>(), row);
  return absl::OkStatus();
}

absl::Status NamePeopleOfTasks(Context& context, office::Waiting& waiting, TaskRows& rows) {
  std::vector<RecordId> ids;
  for (TaskRow& row : rows) {
    if (row.refused && row.topic == office::Unpublished::kRecord)
      RETURN_IF_ERROR(NameRefusedRecord(waiting, row));
    if (row.record == office::kNoRecord) continue;
    if (row.why) {
      ASSIGN_OR_RETURN(row.record, office::NewestVersionForActor(context.vault(), row.record));
    } else if (row.draft) {
      ASSIGN_OR_RETURN(row.record, context.vault().records().NewestVersionOf(row.record));
    }
    ids.push_back(row.record);
  }
  ASSIGN_OR_RETURN(const auto views, context.ViewById(ids, IfWithheld::kNumberOnly));
  for (TaskRow& row : rows) {
    const auto found = views.find(row.record);
    if (found == views.end()) {
      if (row.record != office::kNoRecord) row.draft.reset();
      continue;
    }
    const RecordView& view = found->second;
    NameTask(view.record_type, view.attributes, row);
    row.number = view.number_as_registered;
    row.attestation_number = view.attestation_number;
  }
  // Held rows and partners' notices are no stored records, but the log must say that their names were listed.
  const bool has_names = std::ranges::any_of(rows, [](const TaskRow& row) { return !row.names.empty(); });
  return views.empty() && has_names ? context.NoteShown({}, ShownAs::kListed) : absl::OkStatus();
}

absl::Status MarkPrintsToReview(office::Vault& vault, TaskRows& rows) {
  std::vector<RecordId> ids;
  for (const TaskRow& row : rows) {
    if (row.kind == "print") ids.push_back(row.record);
  }
  ASSIGN_OR_RETURN(const auto open, OpenTasksOf(vault, ids));
  for (TaskRow& row : rows) {
    if (row.kind == "print" && open.at(row.record).needs_review) row.status = "to_review";
  }
  return absl::OkStatus();
}

absl::StatusOr<TaskRows> OtherDecisionRows(Context& context, size_t most) {
  RETURN_IF_ERROR(CatchUpNotices(context).status());
  office::Vault& vault = context.vault();
  ASSIGN_OR_RETURN(TaskRows rows, NoticeRows(vault, most));
  ASSIGN_OR_RETURN(const auto requests, WaitingRequests(vault, most));
  for (const office::ApprovalRequest& one : requests) rows.push_back(RowOfRequest(one, vault.log().actor()));
  ASSIGN_OR_RETURN(const office::ColumnQuestions questions, office::MappingStore(vault).Questions());
  for (const office::ColumnQuestion& one : questions)
    rows.push_back({"column", "column", 0, TimeText(one.time_ms), one.column, one.table});
  office::RecoveryNotes notes(vault);
  ASSIGN_OR_RETURN(const auto undecided, notes.Undecided());
  ASSIGN_OR_RETURN(const auto holds, notes.Holds());
  if (!undecided.empty() || !holds.empty()) rows.push_back({"recovery", "recovery", 0, TimeText(NowMs())});
  return rows;
}

}  // namespace

absl::StatusOr<std::vector<TaskRow>> ListOtherDecisions(Context& context) {
  ASSIGN_OR_RETURN(TaskRows rows, OtherDecisionRows(context, kTasksOnPage));
  ASSIGN_OR_RETURN(office::Waiting waiting, office::Waiting::Open(context.vault(), NowMs()));
  if (!rows.empty()) RETURN_IF_ERROR(NamePeopleOfTasks(context, waiting, rows));
  return rows;
}

std::string DecisionCount::Sentence() const {
  return fmt::format("{}{} {} for a decision", more ? "At least " : "", count,
                     count == 1 ? "task waits" : "tasks wait");
}

absl::StatusOr<DecisionCount> CountDecisions(Context& context) {
  constexpr size_t kMostCounted = 100;
  ASSIGN_OR_RETURN(const TaskRows others, OtherDecisionRows(context, kMostCounted));
  ASSIGN_OR_RETURN(const std::vector<office::Case> cases,
                   office::ListAllCases(context.vault(), 0, kMostCounted));
  return DecisionCount{others.size() + cases.size(), std::max(others.size(), cases.size()) >= kMostCounted};
}

absl::StatusOr<CountQueue::Reply> CountQueue::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenProfile());
  Reply reply;
  if (!HasVault(context.profile())) return reply;
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(office::Waiting waiting, office::Waiting::Open(context.vault(), NowMs()));
  RETURN_IF_ERROR(CollectQueue(context, waiting, "", 0, without_imports, reply.counts).status());
  ASSIGN_OR_RETURN(const office::ApprovalRules rules, office::Approvals(context.vault(), NowMs()).Rules());
  for (const auto& [act, above] : rules) {
    if (above == 0) reply.needs_approval.emplace_back(ActName(act));
  }
  return reply;
}

absl::StatusOr<ListQueue::Reply> ListQueue::Run(Context& context) const {
  constexpr uint64_t kMostPages = 500;
  if (page >= kMostPages)
    return absl::InvalidArgumentError("the queue shows at most 500 pages: choose one kind of task");
  RETURN_IF_ERROR(context.OpenProfile());
  Reply reply;
  if (!HasVault(context.profile())) return reply;
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(office::Waiting waiting, office::Waiting::Open(context.vault(), NowMs()));
  const size_t first = page * kTasksOnPage, end = first + kTasksOnPage;
  ASSIGN_OR_RETURN(TaskRows rows,
                   CollectQueue(context, waiting, kind, end + 1, without_imports, reply.counts));
  if (!kind.empty() && std::ranges::count(reply.counts, kind, &TaskCount::kind) == 0)
    return absl::InvalidArgumentError("the kind is approval, notice, case, draft, refused or print");
  reply.more = rows.size() > end;
  for (size_t i = first; i < std::min(end, rows.size()); ++i) reply.rows.push_back(std::move(rows[i]));
  RETURN_IF_ERROR(NamePeopleOfTasks(context, waiting, reply.rows));
  RETURN_IF_ERROR(MarkPrintsToReview(context.vault(), reply.rows));
  RETURN_IF_ERROR(ListAlerts(context, waiting, /*with_records=*/true, reply.alerts));
  return reply;
}

}  // namespace symbolon::app
