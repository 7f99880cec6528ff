#include "app/tasks/cases.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <tuple>

#include "app/core/context.h"
#include "app/core/open_requests.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/admission/vault_check.h"
#include "office/answers/answer_case.h"
#include "office/answers/answer_doubt.h"
#include "office/answers/confirm_changes.h"
#include "office/answers/status_answers.h"
#include "office/executor/begin.h"
#include "office/publish/published_doubts.h"
#include "office/rules/admission_words.h"
#include "office/rules/unapplied_case.h"
#include "office/vault/cases/cases.h"
#include "office/waiting/duplicate_cases.h"

namespace symbolon::app {
namespace {

constexpr size_t kCasesOnPage = 50;
constexpr std::string_view kAccept = "accept", kDismiss = "dismiss", kKeepPublished = "keep-published",
                           kMeansNone = "none";

// The cases of one kind offer the same answers.
enum class CaseKind : uint8_t {
  kHeldRow,
  kOtherValues,
  kTwoSources,
  kPastLimit,
  kDoubt,
  kReplacedDocuments,
  kReturnedRow,
  kDuplicate,
  kSurvivor,
  kUnsealed,
  kSealedButFound,
  kUnknownNumber,
  kUnknownAction,
  kValidRecord
};

struct AnswerOfKind {
  CaseKind kind;
  std::string_view word, same_as, sentence;
};

// The desk translates each word under the key "case.answer.WORD".
constexpr AnswerOfKind kCaseAnswers[] = {
    {CaseKind::kHeldRow, "publish", kAccept, "Publish this row despite the warning."},
    {CaseKind::kHeldRow, "keep-refused", kDismiss,
     "Keep this row refused. No table or connector will publish it."},
    {CaseKind::kOtherValues, "take-row", kAccept, "Replace the record's values with the row's."},
    {CaseKind::kOtherValues, "keep-record", kDismiss, "Keep the record's values."},
    {CaseKind::kTwoSources, "same-source", kAccept, "Treat both tables as one source from now on."},
    {CaseKind::kTwoSources, "different-sources", kDismiss, "Keep treating the tables as different sources."},
    {CaseKind::kPastLimit, "apply", kAccept,
     "The changes are right. Their table goes through when it is published again."},
    {CaseKind::kPastLimit, kKeepPublished, kKeepPublished,
     "Keep the published values of one attribute. The table's next run counts its other changes afresh."},
    {CaseKind::kPastLimit, "discard", kDismiss,
     "The table was wrong. Forget its rows, and lift its provisional suspensions."},
    {CaseKind::kDoubt, "real", kAccept, "The values are real. Publish them as they stand."},
    {CaseKind::kDoubt, kMeansNone, kMeansNone, "These texts mean \"none\". Publish the rows without them."},
    {CaseKind::kDoubt, "leave-out", kDismiss, "Leave these rows out, and later ones like them."},
    {CaseKind::kReplacedDocuments, "suspend-replaced", kAccept, "Suspend all these documents."},
    {CaseKind::kReplacedDocuments, "keep-valid", kDismiss, "Keep them valid."},
    {CaseKind::kReturnedRow, "lift", kAccept,
     "Lift this suspension, because the list comes in several parts. All of them come within the days that "
     "you state."},
    {CaseKind::kReturnedRow, "keep-suspended", kDismiss,
     "Keep the record suspended, because it was reported anew."},
    {CaseKind::kDuplicate, "one-person", kAccept, "Keep one record, and revoke the other."},
    {CaseKind::kDuplicate, "two-people", kDismiss, "Keep both records."},
    {CaseKind::kSurvivor, "keep-status", kDismiss, "Leave the record's status as it is."},
    {CaseKind::kUnsealed, "keep-restricted", kDismiss, "Keep the record restricted."},
    {CaseKind::kSealedButFound, "acknowledge", kDismiss,
     "Confirm that you know this. Published look-up tags cannot be removed."},
    {CaseKind::kUnknownNumber, "acknowledge", kDismiss, "Confirm that you have checked the number."},
    {CaseKind::kUnknownAction, "ignore-action", kAccept,
     "It leaves a registration valid. Publish events with it, now and in future."},
    {CaseKind::kUnknownAction, "suspend-records", kDismiss,
     "It ends a registration. Treat it as a revocation, now and in future."},
    {CaseKind::kValidRecord, "keep-valid", kDismiss, "Keep the record valid."},
};

CaseKind KindOfCase(const office::Case& one) {
  if (one.reason == office::kCaseUnknownNumber) return CaseKind::kUnknownNumber;
  if (one.row) {
    const bool changes_values = office::IsAboutSomeValues(one) || one.reason == office::kNewReading;
    return changes_values ? CaseKind::kOtherValues : CaseKind::kHeldRow;
  }
  if (one.reason == office::kCaseOtherSource) return CaseKind::kTwoSources;
  if (one.reason == office::kCasePastLimit) return CaseKind::kPastLimit;
  if (one.reason == office::kCaseDoubt) return CaseKind::kDoubt;
  if (one.reason == office::kCaseReplacedDocuments) return CaseKind::kReplacedDocuments;
  if (one.reason == office::kCaseReturnedRow) return CaseKind::kReturnedRow;
  if (one.reason == office::kCaseDuplicate) return CaseKind::kDuplicate;
  if (one.reason == office::kCaseDuplicateEnded) return CaseKind::kSurvivor;
  if (one.reason == office::kCaseUnsealed) return CaseKind::kUnsealed;
  if (one.reason == office::kCaseSealedButFound) return CaseKind::kSealedButFound;
  if (one.reason == office::kCaseUnknownAction) return CaseKind::kUnknownAction;
  return CaseKind::kValidRecord;
}

absl::StatusOr<std::vector<CaseAnswer>> AnswersToCase(office::Vault& vault, const office::Case& one) {
  ASSIGN_OR_RETURN(const office::DoubtQuestion doubt, one.reason == office::kCaseDoubt
                                                          ? office::DescribeDoubt(vault, one)
                                                          : office::DoubtQuestion());
  std::vector<CaseAnswer> answers;
  for (const auto& [kind, word, same_as, sentence] : kCaseAnswers) {
    if (kind != KindOfCase(one) || (word == kMeansNone && std::ranges::count(doubt.answers, word) == 0))
      continue;
    answers.push_back({std::string(word), std::string(same_as), std::string(sentence),
                       kind == CaseKind::kDuplicate && same_as == kAccept});
  }
  return answers;
}

// Translates the word of an answer into "accept" or "dismiss". Fails if the case does not offer that word.
absl::StatusOr<std::string> AcceptOrDismiss(Context& context, uint64_t id, const std::string& word) {
  if (word == kAccept || word == kDismiss) return word;
  if (std::ranges::count(kCaseAnswers, word, &AnswerOfKind::word) == 0)
    return absl::InvalidArgumentError(
        "the answer is one of the words that the case lists, or accept or dismiss");
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(const office::Case one, office::FindCase(context.vault(), id));
  std::vector<std::string> choices;
  ASSIGN_OR_RETURN(const std::vector<CaseAnswer> answers, AnswersToCase(context.vault(), one));
  for (const CaseAnswer& offered : answers) {
    if (offered.word == word) return offered.same_as;
    choices.push_back(offered.word);
  }
  return absl::InvalidArgumentError(fmt::format("nothing was changed: {} is no answer to case {}. Answer {}",
                                                word, id, fmt::join(choices, " or ")));
}

absl::Status DescribeChanges(Context& context, const office::Case& question, ShownCase& shown) {
  ASSIGN_OR_RETURN(const office::ChangesOfCase changes, office::ChangesOf(context.vault(), question));
  shown.changes = changes.waiting;
  shown.sentence = fmt::to_string(fmt::join(changes.waiting.Sentences(), " "));
  shown.evidence.clear();
  const office::WaitingChanges& waiting = changes.waiting;
  std::erase_if(shown.answers, [&](const CaseAnswer& answer) {
    return answer.same_as != kDismiss &&
           (waiting.is_answered || (answer.word == kKeepPublished && waiting.attributes.empty()));
  });
  if (!waiting.needs_table) shown.answers.front().sentence = "The changes are right. Make them now.";
  std::vector<RecordId> ids;
  ids.reserve(changes.examples.size());
  for (const auto& example : changes.examples) ids.push_back(example.record);
  ASSIGN_OR_RETURN(const auto views, context.ViewById(ids, IfWithheld::kSkip));
  shown.examples.emplace();
  for (const auto& [act, id, row] : changes.examples) {
    if (!views.contains(id)) continue;
    shown.examples->push_back({std::string(act), views.at(id)});
    if (row)
      shown.examples->back().row = {std::string(row->record.type->name), row->AsRegistered(),
                                    AttributesOf(row->record)};
  }
  return absl::OkStatus();
}

absl::Status DescribeReplaced(Context& context, const office::Case& question, ShownCase& shown) {
  constexpr size_t kMostShown = 100;
  ASSIGN_OR_RETURN(std::vector<RecordId> ids, office::DocumentsOfCase(context.vault(), question, SIZE_MAX));
  shown.evidence.clear();
  shown.document_count = ids.size();
  ids.resize(std::min(ids.size(), kMostShown));
  ASSIGN_OR_RETURN(const auto views, context.ViewById(ids, IfWithheld::kSkip));
  shown.documents.emplace();
  for (const auto& [id, view] : views) shown.documents->push_back(view);
  return absl::OkStatus();
}

absl::StatusOr<ShownCase> DescribeCase(Context& context, const office::Case& one,
                                       const std::map<RecordId, RecordView>& views,
                                       const std::vector<office::ApprovalRequest>& waiting) {
  office::Vault& vault = context.vault();
  ShownCase shown{one.id,
                  TimeText(one.time_ms),
                  one.reason,
                  std::string(office::CaseSentence(one.reason)) + ".",
                  one.VisibleEvidence(),
                  one.origin,
                  CanAccept(one)};
  ASSIGN_OR_RETURN(shown.answers, AnswersToCase(vault, one));
  shown.requests = RequestsThatSettle(one, waiting, vault.log().actor());
  if (views.contains(one.record)) shown.record.emplace(views.at(one.record));
  if (views.contains(one.against) && one.against != one.record) shown.against.emplace(views.at(one.against));
  if (one.reason == office::kCasePastLimit) RETURN_IF_ERROR(DescribeChanges(context, one, shown));
  if (one.reason == office::kCaseReplacedDocuments) RETURN_IF_ERROR(DescribeReplaced(context, one, shown));
  if (one.reason == office::kCaseDoubt) {
    ASSIGN_OR_RETURN(shown.doubt, office::DescribeDoubt(vault, one));
    shown.sentence = shown.doubt->Headline() + " " + shown.doubt->sentence;
  }
  if (one.reason == office::kCaseReturnedRow || one.reason == office::kCaseDoubt) shown.evidence.clear();
  if (one.reason == office::kCaseEndedElsewhere) {
    const office::UnappliedCase words = office::DescribeUnapplied(one);
    std::tie(shown.sentence, shown.origin) = std::tie(words.sentence, words.origin);
    shown.status_in_table = words.status;
    shown.not_applied = words.why;
  }
  if (one.reason == office::kDoubtfulValue && !one.row)
    shown.sentence = office::ObjectionsInWords(one.objections);
  if (!one.row) return shown;
  shown.explanation = one.objections.empty() ? shown.sentence : office::ObjectionsInWords(one.objections);
  ASSIGN_OR_RETURN(const identity::Record row,
                   shown.record ? office::ValuesIfAccepted(vault, one) : one.row->record);
  shown.row = {std::string(row.type->name), one.row->AsRegistered(), AttributesOf(row)};
  return shown;
}

// The page may have been loaded before the request was made.
absl::Status CheckNoRequestWaits(Context& context, uint64_t id) {
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(const office::Case one, office::FindCase(context.vault(), id));
  ASSIGN_OR_RETURN(const auto waiting, WaitingRequests(context.vault()));
  const office::Actor& caller = context.vault().log().actor();
  const std::vector<OpenRequest> requests = RequestsThatSettle(one, waiting, caller);
  if (requests.empty() || std::ranges::count(requests, caller.name, &OpenRequest::clerk) > 0)
    return absl::OkStatus();
  return WithReason(absl::FailedPreconditionError(fmt::format(
                        "nothing was changed: request {} would settle this case. Approve or reject it first",
                        requests[0].request)),
                    "request_waits");
}

// Says what must still happen before an answer takes effect. It is empty if the answer acts at once.
absl::StatusOr<std::string> NoteOnAnswer(office::Vault& vault, uint64_t id, const std::string& same_as) {
  ASSIGN_OR_RETURN(const office::Case one, office::FindCase(vault, id));
  if (one.reason == office::kCaseUnknownAction)
    return std::string(
        "The connector now reads the held events again. If it does not run, run `symbolon office sync`.");
  if (one.reason == office::kCaseDoubt && same_as != kDismiss)
    return std::string("The rows take effect when their table is published again.");
  if (one.reason != office::kCasePastLimit || same_as == kDismiss) return std::string();
  ASSIGN_OR_RETURN(const office::ChangesOfCase changes, office::ChangesOf(vault, one));
  return std::string(changes.waiting.needs_table ? "The table's rows take effect when it is published again."
                                                 : "");
}

}  // namespace

std::vector<std::string> AllAnswerWords() {
  std::vector<std::string> words = {std::string(kAccept), std::string(kDismiss)};
  for (const AnswerOfKind& one : kCaseAnswers) {
    if (std::ranges::count(words, one.word) == 0) words.emplace_back(one.word);
  }
  return words;
}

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
  ASSIGN_OR_RETURN(const auto waiting, WaitingRequests(context.vault()));
  for (const office::Case& one : all) {
    ASSIGN_OR_RETURN(reply.cases.emplace_back(), DescribeCase(context, one, views, waiting));
  }
  ASSIGN_OR_RETURN(reply.tasks, after == 0 ? ListOtherDecisions(context) : std::vector<TaskRow>());
  return reply;
}

absl::StatusOr<ShownCase> ShowCase::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(const office::Case one, office::FindCase(context.vault(), id));
  std::vector ids = {one.record, one.against};
  std::erase(ids, office::kNoRecord);
  ASSIGN_OR_RETURN(const auto views, context.ViewById(ids, IfWithheld::kSkip, ShownAs::kOpened));
  ASSIGN_OR_RETURN(const auto waiting, WaitingRequests(context.vault()));
  return DescribeCase(context, one, views, waiting);
}

absl::StatusOr<DecideCase::Reply> DecideCase::Run(Context& context) const {
  ASSIGN_OR_RETURN(const std::string same_as, AcceptOrDismiss(context, id, answer));
  const bool accepts = same_as == kAccept;
  if (survivor.has_value() != (accepts && office::IsDuplicateCase(id)))
    return absl::InvalidArgumentError(
        "if two records are about one person, name the attestation that stays with --survivor. No other "
        "answer has a "
        "survivor");
  if (!attribute.empty() && same_as != kKeepPublished)
    return absl::InvalidArgumentError(
        "nothing was changed: only the answer keep-published has an --attribute");
  if (context.caller().channel() == Channel::kDesk) RETURN_IF_ERROR(CheckNoRequestWaits(context, id));
  context.SaveIfApprovalNeeded(*this);
  RETURN_IF_ERROR(context.OpenRegistrar());
  RETURN_IF_ERROR(office::BeginPublishing(context.registrar(), context.vault()).status());
  if (office::IsDuplicateCase(id)) {
    if (survivor) RETURN_IF_ERROR(context.caller().CheckRight(Right::kDeduplicate));
    RETURN_IF_ERROR(office::AnswerDuplicateCase(context.registrar(), context.vault(), id, survivor));
    return Reply{id, survivor};
  }
  office::ClerksAnswer given{
      accepts ? office::Case::kAccepted : office::Case::kDismissed, {}, days, same_as == kMeansNone};
  if (same_as == kKeepPublished) given.kept_attribute = attribute;
  ASSIGN_OR_RETURN(const std::string note, NoteOnAnswer(context.vault(), id, same_as));
  ASSIGN_OR_RETURN(const auto attested, office::AnswerCase(context.registrar(), context.vault(), id, given));
  if (!note.empty()) context.options().note(note);
  return Reply{id, attested};
}

absl::StatusOr<CheckRecords::Reply> CheckRecords::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault());
  const auto report = [&](uint64_t done, uint64_t total) {
    context.options().progress("checking", done, total);
    return absl::OkStatus();
  };
  office::PublishedDoubts doubts(context.vault());
  ASSIGN_OR_RETURN(
      const office::VaultChecked done,
      office::CheckVault(context.vault(), report, std::bind_front(&office::PublishedDoubts::Check, &doubts)));
  context.options().progress("", 0, 0);
  return Reply{done.records, done.opened + doubts.opened(), done.resumed, doubts.found()};
}

}  // namespace symbolon::app
