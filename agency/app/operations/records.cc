#include "app/operations/records.h"

#include <fmt/ranges.h>

#include <algorithm>

#include "app/core/context.h"
#include "base/error_reason.h"
#include "base/secret.h"
#include "client/documents/sd_jwt_vc.h"
#include "client/documents/vds_nc.h"
#include "client/files.h"
#include "client/nodes/patience.h"
#include "client/nodes/statements.h"
#include "client/nodes/status_change.h"
#include "files/atomic_file.h"
#include "identity/canonical/date.h"
#include "office/certificate/code_path.h"
#include "office/executor/publish_lists.h"
#include "office/notices/inbox.h"
#include "office/registering/given_json.h"
#include "office/registering/given_records.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/audit/logged_acts.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/offices/offices.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/records/retention.h"
#include "office/vault/records/withheld_grounds.h"
#include "office/vault/search/people_index.h"
#include "office/vault/search/record_finder.h"
#include "office/vault/search/search_index.h"
#include "office/wallet/documents.h"

namespace symbolon::app {
namespace {

// The holder's own file. Its statement is signed today, if the network can be reached.
absl::StatusOr<std::string> CredentialText(Context& context, RecordId id) {
  ASSIGN_OR_RETURN(identity::Credential credential, context.vault().records().Credential(id));
  auto statements = GetStatements(context.profile(), {credential.statement.statement.attestation_number});
  if (statements.ok()) {
    credential.statement = std::move(statements->front());
  } else {
    context.options().warn(
        "this credential cannot be checked offline. Export it again when the nodes answer: " +
        std::string(statements.status().message()));
  }
  return identity::WriteCredential(credential);
}

absl::StatusOr<std::string> DocumentText(Context& context, const ExportRecord& request, RecordId id) {
  ASSIGN_OR_RETURN(const office::DocumentParts parts,
                   office::PartsOfDocument(context.profile(), context.vault(), id));
  if (request.as == "vds-nc")
    return documents::IssueVdsNc(parts.record, parts.signer, parts.status, parts.on_ledger);
  return documents::IssueSdJwtVc(parts.record, parts.signer,
                                 {parts.now_s, parts.status, request.holder_key, !request.without_iss});
}

absl::Status SignStatusListsOf(Context& context, const std::vector<RecordId>& ids) {
  for (const RecordId id : ids)
    RETURN_IF_ERROR(context.vault().outbox().MarkListDue(id, NowMs() - office::kListIsNewMs));
  ASSIGN_OR_RETURN(const bool is_due, office::HasDueLists(context.profile(), context.vault()));
  if (!is_due) return absl::OkStatus();
  RETURN_IF_ERROR(context.OpenRegistrar());
  return office::Executor(context.registrar()).FinishPending().status();
}

absl::StatusOr<office::GivenRecord> ReadGivenFile(const AddRecord& request) {
  constexpr size_t kMaxGivenBytes = 1 << 20;
  if (request.file.empty() == request.attributes.empty())
    return absl::InvalidArgumentError("FILE is required");
  if (request.type.empty()) return absl::InvalidArgumentError("--type is required");
  ASSIGN_OR_RETURN(const Bytes text, request.file.empty()
                                         ? request.attributes
                                         : files::ReadWholeFile(request.file, kMaxGivenBytes));
  auto attributes = office::ParseGivenAttributes(text);
  if (!attributes.ok())
    return request.file.empty() ? attributes.status() : Annotate(attributes.status(), request.file);
  office::GivenRecord given{request.type, *std::move(attributes), request.decide == "valid",
                            request.restricted, request.accept_doubts};
  for (auto& [name, value] : given.attributes) {
    if (name.ends_with("_date")) value = InGregorianYears(value);
  }
  return given;
}

// A server leaves a long backlog to its periodic task, because waiting searches would take up all its jobs.
absl::Status CatchUpSearchKeys(Context& context) {
  constexpr uint64_t kMostAtServer = 100'000;
  const auto goes_on = [&](uint64_t done, uint64_t total) {
    context.options().progress("indexing", done, total);
    return !context.connections().options().is_server || total - done <= kMostAtServer;
  };
  ASSIGN_OR_RETURN(const bool is_ready, office::SearchIndex(context.vault()).CatchUp(goes_on));
  context.options().progress("", 0, 0);
  if (is_ready) return absl::OkStatus();
  return WithReason(
      absl::FailedPreconditionError(
          "many new records are still being indexed: search by number or exact name, or try again later"),
      "search_index_behind");
}

absl::StatusOr<office::RecordQuery> PrepareQuery(Context& context, const FindRecords& request) {
  constexpr size_t kMostNameBytes = 400;
  office::RecordQuery query{fmt::to_string(fmt::join(request.words, " ")),
                            "",
                            request.parent,
                            request.type,
                            {},
                            request.similar,
                            request.after,
                            /*by_passport=*/true,
                            request.lists_all};
  if (!request.type.empty() && identity::FindRecordType(request.type) == nullptr)
    return absl::InvalidArgumentError("there is no record type " + request.type +
                                      ": try birth or travel_document");
  if (!request.born.empty()) {
    const auto date = identity::CanonicalDate(InGregorianYears(request.born));
    if (!date.ok() || date->starts_with('X'))
      return WithReason(absl::InvalidArgumentError("write the date of birth as YYYY-MM-DD, YYYY-MM or YYYY"),
                        "bad_date");
    query.born = *date;
  }
  if (!request.in_office.empty()) {
    ASSIGN_OR_RETURN(const auto owner, office::Offices(context.vault()).Find(request.in_office));
    query.office = owner.id;
  }
  if ((query.needs_search_keys() || query.office) && request.attestation.size() + request.id.size() > 0)
    return absl::InvalidArgumentError("search for records or name their attestations, not both");
  if (!query.needs_search_keys()) return query;
  if (query.words.size() + query.parent.size() > kMostNameBytes)
    return absl::InvalidArgumentError("these names are too long: a few words of each are enough");
  RETURN_IF_ERROR(CatchUpSearchKeys(context));
  return query;
}

absl::StatusOr<RecordId> SelectNewest(Context& context, AttestationNumber attestation) {
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(const office::Version version, office::VersionOf(context.vault(), attestation));
  ASSIGN_OR_RETURN(const RecordId newest, office::NewestVersionForActor(context.vault(), version.id));
  return RecordSelector{.id = {newest}}.SelectOne(context);
}

// After an adoption, the links would tell other offices who the person was.
absl::StatusOr<std::vector<RecordView>> ViewLinked(Context& context, RecordId id) {
  constexpr size_t kMostLinked = 20;
  const office::Actor& actor = context.vault().log().actor();
  ASSIGN_OR_RETURN(const office::HeldRecord held, context.vault().records().Record(id));
  if (!MayFollowFormerIdentity(actor, held)) return std::vector<RecordView>();
  std::set<RecordId> ids;
  for (const office::NamedPerson& person : office::SubjectsOf(held.record)) {
    ASSIGN_OR_RETURN(const auto matches, office::PeopleIndex(context.vault()).FindLinked(person));
    for (const office::PersonMatch& match : matches) {
      const bool may_show = MaySee(actor, match.held) && MayFollowFormerIdentity(actor, match.held);
      if (may_show && match.id != id && match.likeness == office::Likeness::kSame && ids.size() < kMostLinked)
        ids.insert(match.id);
    }
  }
  return context.View({ids.begin(), ids.end()}, IfWithheld::kSkip);
}

absl::StatusOr<std::string> GroundOfRevocation(office::Vault& vault, RecordId id) {
  ASSIGN_OR_RETURN(const office::Version version, vault.records().Get(id));
  if (version.standing == office::Standing::kValid) return "";
  ASSIGN_OR_RETURN(const auto revocations, office::LoggedActs(vault, office::Act::kRevoke).WithGround(id));
  return revocations.empty() ? "" : revocations[0].ground;
}

// A death that was registered a moment ago must be among the record's open cases. A service leaves that to its periodic
// task. The record is shown even if this fails.
void CompareNewDeaths(Context& context) {
  constexpr uint64_t kMostCompared = 10;
  const Channel channel = context.caller().channel();
  if (channel == Channel::kDesk || channel == Channel::kTerminal)
    office::Inbox(context.vault(), NowMs()).Compare(kMostCompared).IgnoreError();
}

absl::StatusOr<std::string> StatusOnLedger(Context& context, AttestationNumber attestation) {
  ASSIGN_OR_RETURN(const auto nodes, context.Nodes());
  ASSIGN_OR_RETURN(const auto statuses, nodes->GetStatus({attestation.value()}, {}, nullptr));
  return std::string(StatusName(statuses.front()));
}

absl::StatusOr<std::vector<LogEntry>> HistoryForCaller(Context& context, RecordId id) {
  constexpr size_t kLongestHistory = 1000;
  const office::LogQuery query{
      .record = id, .most = kLongestHistory, .ends_at_publication = true, .limits_readings_apart = true};
  return ReadLogEntries(context, query);
}

AddRecord::Reply ReplyToAdd(FormCheck check, const office::CheckedRecord& checked, uint64_t keep_years,
                            uint64_t agency_years) {
  office::RecordOutcome outcome = checked.outcome;
  if (keep_years < agency_years)
    outcome.warnings.push_back(
        {"", "short_retention", fmt::format("The agency keeps such records for {} years.", agency_years)});
  if (checked.record && checked.record->type->name == "birth" && checked.record->Get("birth_date").empty())
    outcome.warnings.push_back(
        {"birth_date", "no_birth_date", "This birth has no date, so look-ups and deaths may not find it."});
  check.refusals = outcome.refusals;
  check.warnings = outcome.warnings;
  return {std::move(check), outcome.refusals.empty(), outcome.attestation, outcome.is_new,
          keep_years,       checked.same_person,      agency_years};
}

}  // namespace

// Thai offices count years from 543 BC. No year is valid in both calendars, so nothing is guessed.
std::string InGregorianYears(const std::string& date) {
  const auto buddhist = identity::CanonicalDate(date, {}, identity::Calendar::kBuddhist);
  return buddhist.ok() && !identity::CanonicalDate(date).ok() ? *buddhist : date;
}

absl::StatusOr<FormCheck> DescribeCheck(Context& context, const office::CheckedRecord& checked) {
  FormCheck check{.refusals = checked.outcome.refusals, .warnings = checked.outcome.warnings};
  if (checked.record) check.attributes.emplace(AttributesOf(*checked.record));
  if (checked.held) check.objections = checked.held->VisibleEvidence();
  RecordId other = checked.same_person ? checked.quoted : office::kNoRecord;
  if (checked.held) other = checked.held->against;
  if (other == office::kNoRecord || !context.caller().CheckRight(Right::kRead).ok()) return check;
  ASSIGN_OR_RETURN(const auto views, context.View({other}, IfWithheld::kSkip, ShownAs::kOpened));
  if (views.empty()) return check;
  ASSIGN_OR_RETURN(const office::HeldRecord held, context.vault().records().Record(other));
  if (MayFollowFormerIdentity(context.vault().log().actor(), held)) check.against.emplace(views[0]);
  if (!check.against || !check.objections || !IsRestricted(held)) return check;
  ASSIGN_OR_RETURN(const office::Suspension suspension, office::SuspensionOf(context.vault(), other));
  ASSIGN_OR_RETURN(const std::string ground, GroundOfRevocation(context.vault(), other));
  check.grounds = ground.empty() ? CauseNames(suspension.causes) : std::vector{ground};
  return check;
}

absl::StatusOr<FindRecords::Reply> FindRecords::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(const office::RecordQuery query, PrepareQuery(context, *this));
  const office::ReadScope reads = context.vault().CacheReads();
  office::RecordPage page;
  if (attestation.empty() && id.empty()) {
    ASSIGN_OR_RETURN(
        page, (by_birth ? office::FindPageByBirth : office::FindPage)(context.vault(), query, kMostFound));
  } else {
    ASSIGN_OR_RETURN(page.ids, SelectAll(context));
  }
  if (page.ids.empty() && lists_all) return Reply{};
  if (page.ids.empty() && words.empty() && born.empty() && parent.empty())
    return absl::NotFoundError("say whom to find: give a number in the register, a name, --born or --parent");
  if (page.ids.empty())
    return absl::NotFoundError(
        "no record has all of these words: try the number of the record, one name only, or `similar` "
        "(--similar in a command)");
  ASSIGN_OR_RETURN(std::vector<RecordView> views, context.View(page.ids, IfWithheld::kSkip));
  // If all are withheld, the caller learns why. But a page of undecided records must not hide the next one.
  ASSIGN_OR_RETURN(const bool is_last,
                   views.empty() && page.next ? office::RecoveryNotes(context.vault()).IsRestoring() : true);
  if (views.empty() && is_last) RETURN_IF_ERROR(context.View(page.ids.back()).status());
  Reply reply{std::move(views), page.next.has_value()};
  if (page.next) reply.next = *page.next;
  if (page.total) reply.total = *page.total;
  return reply;
}

absl::StatusOr<ShowRecord::Reply> ShowRecord::Run(Context& context) const {
  ASSIGN_OR_RETURN(const RecordId selected, newest&& attestation.size() == 1
                                                ? SelectNewest(context, attestation[0])
                                                : SelectOne(context));
  CompareNewDeaths(context);
  ASSIGN_OR_RETURN(RecordView view, to_correct ? context.ViewToCorrect(selected) : context.View(selected));
  Reply reply{std::move(view)};
  if (to_correct && !context.vault().records().CheckMayShow(selected).ok()) reply.undecided = true;
  ASSIGN_OR_RETURN(const office::OfficePolicy policy, office::Offices(context.vault()).Policy());
  reply.may_print = reply.may_change || office::MayHandOutAnywhere(context.vault().log().actor(), policy);
  ASSIGN_OR_RETURN(const office::Suspension suspension, office::SuspensionOf(context.vault(), selected));
  if (!suspension.causes.empty()) {
    ASSIGN_OR_RETURN(reply.causes, office::VisibleCauses(context.vault(), selected));
  }
  if (reply.may_change) reply.sources = SourcesOf(suspension.causes);
  reply.deceased = HasCause(suspension.causes, office::Cause::kDeath);
  ASSIGN_OR_RETURN(const auto open, OpenTasksOf(context.vault(), {&selected, 1}));
  reply.state.open = open.at(selected);
  reply.requests = open.at(selected).requests;
  if (linked) {
    ASSIGN_OR_RETURN(reply.linked, ViewLinked(context, selected));
    ASSIGN_OR_RETURN(reply.ground, reply.may_change ? GroundOfRevocation(context.vault(), selected) : "");
  }
  if (history) {
    ASSIGN_OR_RETURN(reply.history, HistoryForCaller(context, selected));
  }
  if (!reply.attestation_number) return reply;
  context.CloseVault();
  const absl::StatusOr<std::string> on_ledger = StatusOnLedger(context, *reply.attestation_number);
  reply.state.AddLedgerStatus(on_ledger.value_or(""));
  reply.printable = reply.may_print && !reply.undecided && reply.state.is_current &&
                    (reply.state.status != "suspended" || reply.deceased);
  if (on_ledger.ok()) {
    reply.status = *on_ledger;
  } else if (even_offline && IsAway(on_ledger.status())) {
    context.connections().CloseIdle();  // A connection that has failed may wait long before it tries again.
  } else {
    if (without_status) without_status(reply);
    return on_ledger.status();
  }
  return reply;
}

void RenewStatusListsOf(Context& context, const std::vector<RecordId>& ids) {
  if (const absl::Status listed = SignStatusListsOf(context, ids); !listed.ok())
    context.options().warn(
        "warning: nobody can check it until its status list is signed (symbolon signer lists): " +
        std::string(listed.message()));
}

absl::StatusOr<ExportRecord::Reply> ExportRecord::Run(Context& context) const {
  if (!returns_text) context.SaveIfApprovalNeeded(*this);
  const bool is_document = as == "sd-jwt" || as == "vds-nc";
  if (!is_document && as != "credential")
    return absl::InvalidArgumentError("a record is exported as credential, sd-jwt or vds-nc");
  if (out.empty() && !returns_text) return absl::InvalidArgumentError("--out is required");
  if (out.ends_with(".png") || out.ends_with(".pdf"))
    return absl::InvalidArgumentError("a code is written as .svg, and everything else as text");
  if (!returns_text) RETURN_IF_ERROR(CheckCanWrite(out));
  ASSIGN_OR_RETURN(const RecordId selected, SelectOne(context));
  RETURN_IF_ERROR(context.vault().records().CheckMayShow(selected));
  ASSIGN_OR_RETURN(const office::Version version, context.vault().records().Get(selected));
  if (version.standing != office::Standing::kValid)
    return WithReason(absl::FailedPreconditionError("this record was revoked"), "revoked");
  ASSIGN_OR_RETURN(std::string text,
                   is_document ? DocumentText(context, *this, selected) : CredentialText(context, selected));
  const WipeOnExit wipe(text);
  RETURN_IF_ERROR(office::HandOut(context.vault(), office::Act::kExport, {selected}, as, holder_key));
  if (!returns_text)
    RETURN_IF_ERROR(out.ends_with(".svg") ? office::WriteCodePicture(out, text)
                                          : files::WriteFileAtomically(out, text, 0600));
  RETURN_IF_ERROR(WarnOfOpenTasks(context, selected));
  if (is_document) RenewStatusListsOf(context, {selected});
  return returns_text ? Reply{as, "", text} : Reply{as, out};
}

absl::StatusOr<AddRecord::Reply> AddRecord::Run(Context& context) const {
  if (keep_years && (*keep_years < 1 || *keep_years > 200))
    return absl::InvalidArgumentError("--keep-years must be from 1 to 200");
  ASSIGN_OR_RETURN(const office::GivenRecord given, ReadGivenFile(*this));
  RETURN_IF_ERROR(context.OpenProfile());
  const bool has_vault = HasVault(context.profile());
  if (has_vault) RETURN_IF_ERROR(context.OpenVault());
  office::Vault* const vault = has_vault ? &context.vault() : nullptr;
  const identity::RecordType* const record_type = identity::FindRecordType(type);
  ASSIGN_OR_RETURN(const uint64_t years,
                   keep_years || !record_type
                       ? keep_years.value_or(0)
                       : office::DefaultYears(vault, context.profile_file(), *record_type));
  ASSIGN_OR_RETURN(const uint64_t period,
                   vault&& record_type ? office::Retention(*vault).Period(*record_type) : 0);
  ASSIGN_OR_RETURN(office::CheckedRecord checked, office::CheckGiven(vault, given));
  if (!check && !checked.outcome.refusals.empty() && (has_vault || type == "protection_status")) {
    RETURN_IF_ERROR(context.OpenVault({.create = true}));
    RETURN_IF_ERROR(office::ProtectGiven(context.vault(), given));
  }
  if (!check && !checked.outcome.refusals.empty() &&
      checked.outcome.refusals[0].reason == office::kNeedsDecision)
    RETURN_IF_ERROR(office::KeepForClerk(context.vault(), given, years, checked.held));
  ASSIGN_OR_RETURN(const FormCheck described, DescribeCheck(context, checked));
  // A warning or a refusal may quote the number of a record that is not shown beside the form.
  if (checked.quoted != office::kNoRecord)
    RETURN_IF_ERROR(context.View({checked.quoted}, IfWithheld::kNumberOnly).status());
  if (check || !checked.outcome.refusals.empty()) return ReplyToAdd(described, checked, years, period);
  if (years == 0)
    return absl::InvalidArgumentError(
        "add --keep-years: for how many years does your law allow you to keep such records? An "
        "administrator sets that for all with `symbolon records retention`");
  const std::string twice = checked.same_person ? " Another record seems to be this person's." : "";
  RETURN_IF_ERROR(context.Confirm(yes, "This record will be published." + twice));
  RETURN_IF_ERROR(context.OpenVault({.create = true}));
  if (keep_years && record_type)
    RETURN_IF_ERROR(office::Retention(context.vault()).RememberYears(*record_type, years));
  context.SaveIfApprovalNeeded(AddRecord{"", type, years, false, restricted, decide, true,
                                         Json(given.attributes).dump(), accept_doubts});
  const std::vector records = {given};
  office::PublishMutation mutation(records, years);
  RETURN_IF_ERROR(context.Submit(mutation));
  checked.outcome = std::move(mutation.outcomes().front());
  return ReplyToAdd(described, checked, years, period);
}

}  // namespace symbolon::app
