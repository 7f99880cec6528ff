#include "office/publish/publisher.h"

#include <absl/container/flat_hash_set.h>
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <span>
#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "client/profile/ownership.h"
#include "files/atomic_file.h"
#include "identity/travel_documents.h"
#include "office/admission/known.h"
#include "office/executor/begin.h"
#include "office/executor/executor.h"
#include "office/executor/lookup_tags.h"
#include "office/publish/column_questions.h"
#include "office/publish/concurrent_changes.h"
#include "office/publish/credential_folder.h"
#include "office/publish/ended_rows.h"
#include "office/publish/file_source.h"
#include "office/publish/judge_row.h"
#include "office/publish/retention_warnings.h"
#include "office/publish/revoked_rows.h"
#include "office/publish/row_comparer.h"
#include "office/publish/row_pipeline.h"
#include "office/publish/row_statuses.h"
#include "office/publish/survey.h"
#include "office/publish/survey_steps.h"
#include "office/publish/table_intent.h"
#include "office/publish/table_notes.h"
#include "office/publish/table_numbering.h"
#include "office/publish/table_run.h"
#include "office/publish/unsearchable.h"
#include "office/publish/visa_rows.h"
#include "office/tagging/tag_published.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/approvals/request_encoding.h"
#include "office/vault/cases/cases.h"
#include "office/vault/log/office_log.h"
#include "office/vault/notices/protected_people.h"
#include "office/vault/outbox/tag_notes.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/filings.h"
#include "office/vault/records/number_shape.h"
#include "tables/record_rules.h"

namespace symbolon::office {
namespace {

constexpr uint64_t kMostRowsInTurn = uint64_t{4} * ledger::kMaxBatchCount;

struct RowToPublish : RowInWork {
  absl::StatusOr<ReadyRecord> ready;  // has the record and its number
};

class Publisher {
 public:
  Publisher(Registrar& registrar, Vault& vault, const PublishOptions& options,
            const PublishCallbacks& callbacks, const Mapping& mapping, TableSource& source,
            ListedRows& listed, RunLimit& limit)
      : registrar_(registrar),
        vault_(vault),
        options_(options),
        callbacks_(callbacks),
        source_(source),
        listed_(listed),
        limit_(limit),
        comparer_(vault),
        visas_(vault, options, mapping),
        statuses_(vault, source, listed, limit),
        revoked_rows_(&vault, options),
        run_(vault, options),
        concurrent_(registrar, vault,
                    options.correct || options.again || options.decision || !mapping.statuses.empty()),
        notes_(vault, source, mapping.keep_years) {}

  PublishSummary& summary() { return summary_; }
  const std::vector<uint64_t>& waiting() const { return waiting_; }

  uint64_t checksum() const { return run_.checksum(); }

  // `begun` has the work of earlier readings of the same table.
  absl::Status Begin(std::optional<Begun>& begun) {
    if (!begun) {
      ASSIGN_OR_RETURN(begun, BeginPublishing(registrar_, vault_, callbacks_.revoke_lost));
    }
    ASSIGN_OR_RETURN(const ApprovalRules rules, Approvals(vault_, NowMs()).Rules());
    ASSIGN_OR_RETURN(const std::vector<uint64_t> guarded, vault_.log().author().lapse_guard
                                                              ? StoredRequestNumbers(vault_)
                                                              : std::vector<uint64_t>());
    if (!rules.empty() || !guarded.empty()) intent_.emplace();
    ASSIGN_OR_RETURN(first_unsurveyed_, vault_.records().NextId());
    summary_.expired = begun->expired;
    finished_ = begun->batches;
    summary_.batches = finished_;
    for (const PublishedBatch& batch : finished_) summary_.attested += batch.count;
    return absl::OkStatus();
  }

  absl::StatusOr<Survey> SurveyRows(const Mapping& mapping) {
    const files::FileDescriptor pause = PauseBackgroundTagging(registrar_.profile());
    RETURN_IF_ERROR(revoked_rows_.Begin(mapping));
    RETURN_IF_ERROR(Filings(vault_).CheckIsOpen(vault_.log().office()));
    ASSIGN_OR_RETURN(ended_rows_, EndedRows::Read(options_.file, mapping));
    TableNumbering numbering(vault_, options_, mapping);
    SurveyHooks hooks;
    hooks.prepare = [&](SurveyedRow& row) { PrepareComparison(comparer_, row); };
    hooks.expect = [&](std::span<const SurveyedRow> rows) {
      std::vector<ProtectedPeople::Seen> seen(rows.size());
      for (size_t i = 0; i < rows.size(); ++i) seen[i].record = rows[i].AsRead();
      RETURN_IF_ERROR(ProtectedPeople(vault_).Add(std::move(seen)));
      return ExpectSurveyed(comparer_, rows);
    };
    hooks.refused = [&](const ImportedRow& row, const TableRow& cells) {
      return statuses_.AddRefused(row, cells, options_.changes_statuses, summary_);
    };
    uint64_t at_last_turn = 0;
    hooks.between = [&](uint64_t rows, uint64_t total) {
      comparer_.Pause();
      callbacks_.on_checking(rows, total);
      if (rows - at_last_turn < options_.batch_size) return absl::OkStatus();
      at_last_turn = rows;
      return concurrent_.LetOthersWork();
    };
    const auto check = [&](SurveyedRow& row) -> absl::StatusOr<std::string> {
      ASSIGN_OR_RETURN(Comparison found,
                       comparer_.Compare(*row.record, row.key, row.keys, row.stored, row.status));
      RETURN_IF_ERROR(visas_.Review(*row.record, row.key, row.status, found));
      RETURN_IF_ERROR(numbering.Review(row, found));
      ASSIGN_OR_RETURN(std::string reason, Check(row, found));
      row.is_new = found.known == Known::kNew;
      const bool may_end = row.status == RowStatus::kRevoked &&
                           (found.known == Known::kNew || found.known == Known::kUndecided ||
                            (found.known == Known::kEnded && options_.again));
      if (row.is_short) {  // It is never attested, so it is not read again.
        const bool has_ended = found.known == Known::kEnded || found.known == Known::kRevokedInRegister;
        if (reason.empty() && !row.IsLeftOut()) ++(has_ended ? summary_.ended : unchanged_);
        return reason;
      }
      if (reason.empty() && (!row.IsLeftOut() || may_end)) RETURN_IF_ERROR(PlanRow(row.place, found));
      if (reason.empty() && !(found.newest && limit_.Withholds(Act::kRevoke)))
        RETURN_IF_ERROR(revoked_rows_.Note(row, found));
      return reason;
    };
    ASSIGN_OR_RETURN(Survey survey, SurveyFile(options_.file, mapping, check, hooks));
    for (const auto& [place, line] : survey.unanswered) is_planned_[place] = false;
    planned_ -= survey.unanswered.size();
    numbering.Finish(survey, summary_);
    for (const RecordId id : statuses_.revoked_again()) run_.AddRevoked(id);
    RETURN_IF_ERROR(run_.EndSurvey(mapping, survey));
    limit_.ForgetReturns(run_.LeftEnded());
    RETURN_IF_ERROR(notes_.TellOfOtherRecords());
    return survey;
  }

  // The survey's question about each good row: a reason to refuse it, or "".
  absl::StatusOr<std::string> Check(SurveyedRow& row, Comparison& found) {
    ASSIGN_OR_RETURN(const Admission decision,
                     JudgeRow(&vault_, &statuses_, &admitter_, ended_rows_, options_, row, found, summary_));
    RETURN_IF_ERROR(run_.Add(row, found, decision));
    RETURN_IF_ERROR(notes_.Add(row, found, decision, PolicyOf(options_, row)));
    if (decision.action == RowDecision::kRefuse) return std::string(decision.reason);
    if (row.IsLeftOut()) {
      new_not_valid_[Act::kRevoke] += decision.action == RowDecision::kEnd;
      return "";
    }
    // Earlier rows may yet make it a new version, and the second reading has no warnings.
    const auto bar = std::ranges::find_if(row.warnings, BarsNewVersion, &Refusal::reason);
    if (bar != row.warnings.end() && found.known != Known::kUnchanged) barred_[row.line] = *bar;
    if (!decision.objections.empty() && !decision.overrides()) return "";
    if (decision.overrides()) decided_.push_back(row.line);
    if (decided_.size() <= kMaxShown) ShowOverrides(decision, overrides_);
    if (decision.facts.ShapeVersion()) facts_[row.line] = decision.facts;
    if (row.status == RowStatus::kSuspended && decision.attests() && !found.before)
      ++new_not_valid_[Act::kSuspend];
    if (!decision.attests()) return "";
    if (intent_ && found.before) intent_->AddCorrection(*found.newest, *found.before, *row.record);
    if (intent_ && !found.before) intent_->AddNew(*row.record, row.AsRegistered());
    return "";
  }

  // A person may take long to answer.
  absl::Status Ask() {
    const bool asks = !run_.brought_back().empty() || !decided_.empty() || !statuses_.Question().empty() ||
                      summary_.corrected > 0 || (callbacks_.confirm_revoked && revoked_rows_.HasQuestion());
    return asks ? concurrent_.LetOthersWork([this] { return AskAll(); }) : absl::OkStatus();
  }

  absl::Status AskAll() {
    if (callbacks_.confirm_revoked) revoked_rows_.Ask(callbacks_);
    if (!run_.brought_back().empty()) RETURN_IF_ERROR(callbacks_.ask(summary_, run_.Question()));
    if (!decided_.empty()) RETURN_IF_ERROR(callbacks_.ask(summary_, DecisionText()));
    if (const std::string question = statuses_.Question(); !question.empty())
      RETURN_IF_ERROR(callbacks_.ask(summary_, question));
    if (summary_.corrected == 0) return absl::OkStatus();
    return callbacks_.ask(
        summary_,
        fmt::format("{} {} corrected. Certificates of the old {} will be refused.", summary_.corrected,
                    summary_.corrected == 1 ? "record will be" : "records will be",
                    summary_.corrected == 1 ? "version" : "versions"));
  }

  absl::Status PublishRows(const Mapping& mapping, const Survey& survey) {
    keep_until_ms_ = KeepUntilMs(registrar_, mapping.keep_years);
    summary_.unchanged = unchanged_;
    const auto publish = [&](const ApplyStep& step) -> absl::Status {
      step_ = step;
      if (planned_ > 0) RETURN_IF_ERROR(PublishPlanned(mapping, survey));
      const auto attest = [&](std::vector<HeldRecord> rows) {
        RETURN_IF_ERROR(
            step(ChangePlan{.to_attest = std::move(rows), .keep_until_ms = keep_until_ms_}).status());
        return concurrent_.LetOthersWork();
      };
      return revoked_rows_.Publish(mapping, survey, attest);
    };
    ASSIGN_OR_RETURN(const bool is_reduced, KeepToApproval(survey, mapping.keep_years));
    RETURN_IF_ERROR(CarryOut(IntentOf(survey, mapping.keep_years, statuses_), publish));
    RETURN_IF_ERROR(notes_.Store(run_.name(), summary_.publication));
    RETURN_IF_ERROR(
        listed_.Store([&](RecordId id) { return !is_reduced || statuses_.Ends(id); }, /*is_refused=*/false));
    RETURN_IF_ERROR(limit_.Finish(run_.name(), summary_));
    RETURN_IF_ERROR(ReportUnapplied());
    if (summary_.still_suspended > 0) {  // The new values may link further documents to a fraudulent birth.
      ASSIGN_OR_RETURN(std::vector<RecordId> forged, SuspendedBy(vault_, {Cause::kFraud}));
      std::erase_if(forged, [&](RecordId id) { return id < first_unsurveyed_; });
      RETURN_IF_ERROR(OpenCasesForFraud(vault_, forged));
    }
    revoked_rows_.Report(summary_);
    TagWhatIsDue(vault_, registrar_);
    if (options_.out.empty()) return absl::OkStatus();
    return registrar_.WithoutKey(
        [&] { return WriteCredentialFolder(registrar_.profile(), vault_, ids_, options_.out); });
  }

  // Applies the suspensions and revocations of a table that is refused. Unless its rows only differ from their records, it
  // may be misread. Then a missing approval is not its main fault, and does not change the job's result.
  absl::Status PublishOnlyEndings(const Survey& survey, bool only_differs) {
    const bool had_changes = statuses_.HasChanges();
    statuses_.KeepOnlyEndings(/*only_certain=*/!only_differs, summary_);
    // The table lifts nothing, but it shows that its source still runs. So no later list is an edit of it.
    if (only_differs && had_changes && !statuses_.HasChanges()) RETURN_IF_ERROR(source_.Note());
    ASSIGN_OR_RETURN(const bool is_confirmed,
                     statuses_.HasChanges() ? AreStatusesConfirmed() : run_.JoinsRevocation());
    absl::Status applied;
    if (is_confirmed) {
      Intent intent = intent_ ? TableIntent().Finish(survey.digest, 0, 0) : Intent();
      if (intent_) statuses_.AddTo(intent);
      limit_.ReduceCounts(intent);
      applied = CarryOut(intent, [](const ApplyStep&) { return absl::OkStatus(); });
      if (only_differs || ReasonOf(applied) != "approval_needed") RETURN_IF_ERROR(applied);
    }
    if (only_differs && (is_confirmed || survey.waits_for_clerk))
      RETURN_IF_ERROR(notes_.Store(run_.name(), summary_.publication));
    if (!statuses_.HasChanges() || (is_confirmed && applied.ok()))
      RETURN_IF_ERROR(limit_.Finish(run_.name(), summary_));
    if (!is_confirmed || !applied.ok()) statuses_.DropAll(summary_);
    RETURN_IF_ERROR(listed_.Store([&](RecordId id) { return statuses_.Ends(id); }, /*is_refused=*/true));
    return ReportUnapplied(std::string(applied.message()));
  }

 private:
  // Revokes and suspends before `publish` attests the rows, and reinstates afterwards.
  absl::Status CarryOut(const Intent& intent, const std::function<absl::Status(const ApplyStep&)>& publish) {
    const auto steps = [&](const ApplyStep& step) -> absl::Status {
      RETURN_IF_ERROR(limit_.Begin(run_.name()));
      RETURN_IF_ERROR(source_.Note());
      RETURN_IF_ERROR(listed_.StoreUnconfirmed());
      for (const Act act : {Act::kRevoke, Act::kSuspend})
        RETURN_IF_ERROR(statuses_.CarryOut(act, step, concurrent_));
      RETURN_IF_ERROR(publish(step));
      return statuses_.CarryOut(Act::kReinstate, step, concurrent_);
    };
    RETURN_IF_ERROR(Executor(registrar_).ApplyInSteps(intent, [&](const ApplyStep& step) -> absl::Status {
      ASSIGN_OR_RETURN(summary_.publication, run_.CarryOut(registrar_.Now(), step, steps));
      return absl::OkStatus();
    }));
    statuses_.WarnOfOtherCauses(summary_);
    return absl::OkStatus();
  }

  // An approval from before an upgrade does not show the rows in doubt. They must not hold up what it does show.
  absl::StatusOr<bool> KeepToApproval(const Survey& survey, uint64_t keep_years) {
    if (!intent_ || !statuses_.HasChangesInDoubt()) return false;
    RowStatuses others = statuses_;
    PublishSummary unused = summary_;
    others.DropChangesInDoubt(unused);
    Approvals approvals(vault_, registrar_.Now());
    ASSIGN_OR_RETURN(const bool covers_all, approvals.CoverTable(IntentOf(survey, keep_years, statuses_)));
    ASSIGN_OR_RETURN(const bool covers_others, approvals.CoverTable(IntentOf(survey, keep_years, others)));
    if (covers_all || !covers_others) return false;
    statuses_.DropChangesInDoubt(summary_);
    return true;
  }

  absl::StatusOr<bool> AreStatusesConfirmed() {
    const std::string question = statuses_.Question();
    absl::Status confirmed;
    RETURN_IF_ERROR(concurrent_.LetOthersWork([&] {
      if (!question.empty()) confirmed = callbacks_.ask(summary_, question);
      return absl::OkStatus();
    }));
    return confirmed.ok();
  }

  absl::Status ReportUnapplied(const std::string& why = "") {
    statuses_.unapplied().Report(summary_, why);
    return statuses_.unapplied().OpenCases(vault_, run_.name());
  }

  std::string DecisionText() const {
    return fmt::format(
        "{} of the rows may be records that were revoked, suspended or corrected. They will be {}: {}.",
        decided_.size(), ledger::StatusName(*options_.decision), LinesText(decided_));
  }

  Intent IntentOf(const Survey& survey, uint64_t keep_years, const RowStatuses& statuses) const {
    if (!intent_) return {};
    Intent intent = intent_->Finish(survey.digest, options_.out.empty() ? 0 : survey.good, keep_years);
    if (!run_.brought_back().empty()) intent.counts[Act::kReinstate] = run_.brought_back().size();
    if (run_.superseded() > 0) {
      intent.counts[Act::kCorrect] += run_.superseded();
      intent.shown.push_back(run_.Question());
    }
    statuses.AddTo(intent);
    for (const auto& [act, count] : new_not_valid_) intent.counts[act] += count;
    revoked_rows_.AddTo(intent);
    limit_.ReduceCounts(intent);
    if (decided_.empty()) return intent;
    intent.counts[ActOf(*options_.decision)] += decided_.size();
    intent.shown.push_back(DecisionText());
    intent.shown.insert(intent.shown.end(), overrides_.shown.begin(), overrides_.shown.end());
    return intent;
  }

  // An unchanged row is not read again, unless its credential is wanted.
  absl::Status PlanRow(uint64_t place, const Comparison& found) {
    if (found.known == Known::kUnchanged && options_.out.empty()) {
      ASSIGN_OR_RETURN(const bool counted, WasFinishedNow(*found.newest));
      if (!counted) ++unchanged_;
      return absl::OkStatus();
    }
    is_planned_.resize(place);
    is_planned_.push_back(true);
    is_stranger_.resize(place);
    is_stranger_.push_back(found.is_stranger);
    ++planned_;
    if (found.known == Known::kNew || found.known == Known::kChanged) ++expected_;
    return absl::OkStatus();
  }

  // With these, the cores compute the next batch's tags while one is stored and sent. The batch itself reports any failure.
  std::vector<OfficeLookupKey> KeysForEarlyTags(const identity::RecordType& type) const {
    if (registrar_.profile().tags_later || OfficeOf(registrar_.profile()) != 0) return {};
    return LoadLookupKeys(registrar_.profile(), registrar_.trust(), type.type)
        .value_or(std::vector<OfficeLookupKey>());
  }

  // Records are made ready ahead of their turn. But only then are they compared with the vault, which others may have changed.
  absl::Status PublishPlanned(const Mapping& mapping, const Survey& survey) {
    const files::FileDescriptor pause = PauseBackgroundTagging(registrar_.profile());
    RETURN_IF_ERROR(vault_.search().ExpectRecords(expected_, callbacks_.on_rebuilding));
    ASSIGN_OR_RETURN(std::unique_ptr<FileSource> source, FileSource::Open(options_.file));
    source->Follow(survey.trail);
    ASSIGN_OR_RETURN(std::unique_ptr<RecordReader> records,
                     OpenRecords(*source, mapping, /*is_checked=*/true));
    const std::vector<OfficeLookupKey> keys = KeysForEarlyTags(*mapping.type);
    const uint64_t mark = MarkOfKeys(vault_, registrar_.LookupKeys());
    RowPipeline<RowToPublish> pipeline;
    pipeline.wants = [&](uint64_t place) { return place < is_planned_.size() && is_planned_[place]; };
    pipeline.prepare = [&](RowToPublish& row) {
      row.ready = row.ok() ? MakeReady(vault_, std::make_unique<HeldRecord>(row.key, *std::move(row.record)))
                           : FileChanged(options_.file);
      if (row.ready.ok()) row.ready->held->written = std::move(row.written);
      if (!row.ready.ok() || !is_stranger_[row.place] || row.status == RowStatus::kRevoked) return;
      if (auto tags = OwnTagsOf(keys, row.ready->held->record, row.ready->held->number); tags.ok())
        row.ready->early = {mark, *std::move(tags)};
    };
    uint64_t done = 0;
    pipeline.take = [&](std::span<RowToPublish> rows) -> absl::Status {
      std::vector<RowComparer::Expected> expected;
      for (const RowToPublish& row : rows) {
        RETURN_IF_ERROR(row.ready.status());
        expected.push_back({&row.ready->held->record, row.ready->held->number, &row.ready->keys});
      }
      RETURN_IF_ERROR(comparer_.Expect(expected));
      for (RowToPublish& row : rows) {
        if (is_stranger_[row.place]) row.ready->keys.not_before = first_unsurveyed_;
        const auto bar = barred_.find(row.line);
        RETURN_IF_ERROR(Take(
            row.line, *row.ready, PolicyAsConfirmed(row),
            bar == barred_.end() ? std::span<const Refusal>() : std::span(&std::as_const(bar->second), 1)));
        const size_t most = std::min<size_t>(
            options_.batch_size,
            plan_.initial_status == InitialStatus::kValid ? SIZE_MAX : ledger::kMaxStatusChanges);
        // Rows that attest nothing take time, too.
        if (plan_.ready.size() + plan_.rows_to_end.size() >= most || ++rows_in_turn_ == kMostRowsInTurn) {
          RETURN_IF_ERROR(PublishGathered());
          RETURN_IF_ERROR(comparer_.Expect({expected.begin() + (&row - rows.data()) + 1, expected.end()}));
        }
        callbacks_.on_progress(done++, planned_);
      }
      comparer_.Pause();
      return absl::OkStatus();
    };
    RETURN_IF_ERROR(pipeline.Run(*records));
    if (source->Finish() != survey.digest) return FileChanged(options_.file);
    return PublishGathered();
  }

  // Rows of batches that this run found pending are counted as attested.
  absl::StatusOr<bool> WasFinishedNow(RecordId id) {
    if (finished_.empty()) return false;
    ASSIGN_OR_RETURN(const Version version, vault_.records().Get(id));
    return std::any_of(finished_.begin(), finished_.end(), [&](const PublishedBatch& batch) {
      return version.attestation && *version.attestation - batch.first_attestation < batch.count;
    });
  }

  bool ClaimNumber(const HeldRecord& row) {
    return gathered_numbers_.insert(WithoutSpelling(row.number) + identity::SeriesOf(row.record)).second;
  }

  // Two rows may be one record. The second is then compared with the first, once that is in the vault.
  bool FitsBatch(const HeldRecord& row, const RowDecision& decision) {
    const auto suspended = options_.decision == ledger::Status::kSuspended ? InitialStatus::kSuspended
                                                                           : InitialStatus::kSuspendedByTable;
    const auto status = decision.action == RowDecision::kAttestSuspended ? suspended : InitialStatus::kValid;
    if (plan_.ready.empty()) plan_.initial_status = status;
    return plan_.initial_status == status && ClaimNumber(row) &&
           (!decision.version || replaced_.insert(*decision.version).second);
  }

  // Earlier rows can change what a row is. But `again` and a decision hold only for the lines that the question has named.
  // The statuses that it has named are applied apart from the rows.
  RowPolicy PolicyAsConfirmed(const ImportedRow& row) const {
    RowPolicy policy = PolicyOf(options_, row);
    policy.changes_statuses = false;
    policy.again &= std::ranges::binary_search(run_.brought_back(), row.line);
    if (row.status != RowStatus::kRevoked && !std::ranges::binary_search(decided_, row.line))
      policy.decision.reset();
    return policy;
  }

  absl::Status Take(uint64_t line, ReadyRecord& ready, const RowPolicy& policy,
                    std::span<const Refusal> warnings) {
    const std::optional<RowStatus> status = policy.status;
    ASSIGN_OR_RETURN(Comparison found,
                     comparer_.Compare(ready.held->record, ready.held->number, ready.keys, {}, status));
    RETURN_IF_ERROR(visas_.Review(ready.held->record, ready.held->number, status, found));
    if (found.is_erased && found.may_be_another && policy.decision && !concurrent_.HasChanged(*found.newest))
      found = DoubtOfErased();
    RecordFacts facts = facts_.contains(line) ? facts_.at(line) : RecordFacts();
    facts.changed_meanwhile = found.newest && concurrent_.HasChanged(*found.newest);
    // An earlier row of the table has published this record, and the survey could not know that.
    facts.changes_status = status > RowStatus::kValid && found.newest >= first_unsurveyed_ &&
                           (found.known == Known::kUnchanged || found.known == Known::kChanged);
    const Admission decision = Admit(ready.held->record, warnings, found, std::move(facts), policy);
    const auto take_in_next_batch = [&] {
      RETURN_IF_ERROR(PublishGathered());
      if (found.unmerged) ready.held->record = *found.unmerged;
      return Take(line, ready, policy, warnings);
    };
    if (decision.reason == kNeedsDecision && status != RowStatus::kRevoked) {
      waiting_.push_back(line);
      return absl::OkStatus();
    }
    if (decision.action == RowDecision::kRefuse) return LeaveOut(std::move(*ready.held), found, decision);
    if (status == RowStatus::kRevoked && !ClaimNumber(*ready.held)) return take_in_next_batch();
    if (!decision.attests())
      return LeaveOut(std::move(*ready.held), found, decision, status == RowStatus::kRevoked);
    if (!FitsBatch(*ready.held, decision)) return take_in_next_batch();
    if (CompleteVersion(found, decision, *ready.held)) {
      ASSIGN_OR_RETURN(ready, MakeReady(vault_, std::move(ready.held)));
    }
    // Nobody else adds records before this batch is in the vault.
    if (found.is_stranger) ready.keys.not_before = kAfterAllRecords;
    plan_.ready.reserve(options_.batch_size);
    plan_.ready.push_back(std::move(ready));
    return absl::OkStatus();
  }

  absl::Status LeaveOut(HeldRecord row, const Comparison& found, const RowDecision& decision,
                        bool by_status = false) {
    if (decision.action ==
        RowDecision::kRefuse) {  // by an earlier row, or by what others have done since the survey
      auto sum = std::ranges::find(summary_.warnings, decision.reason, &ReasonSum::reason);
      if (sum == summary_.warnings.end())
        summary_.warnings.push_back({"", std::string(decision.reason),
                                     "Some rows were left out. Publish the file again to see which."});
      return absl::OkStatus();
    }
    if (decision.action == RowDecision::kKeep) {
      ASSIGN_OR_RETURN(const bool counted, WasFinishedNow(*found.newest));
      if (!counted) ++summary_.unchanged;
      if (!options_.out.empty()) ids_.push_back(*found.newest);
      return absl::OkStatus();
    }
    if (!by_status) ++summary_.ended;
    if (decision.action != RowDecision::kEnd) return absl::OkStatus();
    decision.version ? plan_.statuses.to_revoke.push_back(*decision.version)
                     : plan_.rows_to_end.push_back(std::move(row));
    return absl::OkStatus();
  }

  absl::Status PublishGathered() {
    comparer_.Pause();
    gathered_numbers_.erase(gathered_numbers_.begin(), gathered_numbers_.end());  // keeps its memory
    replaced_.clear();
    if (plan_.ready.empty() && plan_.rows_to_end.empty() && plan_.statuses.to_revoke.empty()) {
      rows_in_turn_ = 0;
      return concurrent_.LetOthersWork();
    }
    plan_.keep_until_ms = keep_until_ms_;
    ASSIGN_OR_RETURN(const Applied applied, step_(std::exchange(plan_, {})));
    const PublishedBatch& batch = applied.batch;
    rows_in_turn_ = 0;
    if (batch.count == 0) return concurrent_.LetOthersWork();
    summary_.attested += batch.count;
    summary_.batches.push_back(batch);
    if (!options_.out.empty()) {
      ASSIGN_OR_RETURN(const RecordId end, vault_.records().NextId());  // nobody else has had the key since
      for (RecordId id = end - batch.count; id < end; ++id) ids_.push_back(id);
    }
    return concurrent_.LetOthersWork();
  }

  Registrar& registrar_;
  Vault& vault_;
  const PublishOptions& options_;
  const PublishCallbacks& callbacks_;
  TableSource& source_;
  ListedRows& listed_;
  RunLimit& limit_;
  Admitter admitter_{vault_, Admitter::kTable};
  EndedRows ended_rows_;
  RowComparer comparer_;
  VisaRows visas_;
  RowStatuses statuses_;
  RevokedRows revoked_rows_;
  TableRun run_;
  ConcurrentChanges concurrent_;
  TableNotes notes_;
  std::map<uint64_t, RecordFacts> facts_;  // by line, where they matter for the new version
  Intent overrides_;                       // only its lines
  std::map<Act, uint64_t> new_not_valid_;  // rows without a record that are suspended or revoked
  std::vector<bool> is_planned_;           // by the place of a row: whether it is read again
  std::vector<bool> is_stranger_;          // likewise: Comparison::is_stranger in the survey
  RecordId first_unsurveyed_{};            // the survey has seen all versions with smaller ids
  uint64_t planned_ = 0;
  uint64_t rows_in_turn_ = 0;
  uint64_t expected_ = 0;                 // records for the vault
  uint64_t unchanged_ = 0;                // and not planned
  std::vector<PublishedBatch> finished_;  // that earlier runs had begun
  std::vector<RecordId> ids_;             // of the rows, if their credentials are wanted
  std::optional<TableIntent> intent_;     // if the office has rules, or a LapseGuard has requests to guard
  uint64_t keep_until_ms_ = 0;
  std::vector<uint64_t> decided_;       // lines of rows that waited for a decision
  std::vector<uint64_t> waiting_;       // lines of rows that have begun to wait since the survey
  std::map<uint64_t, Refusal> barred_;  // by line: a warning that allows no new version
  ApplyStep step_;
  ChangePlan plan_;  // of the next batch
  absl::flat_hash_set<Bytes> gathered_numbers_;
  absl::flat_hash_set<RecordId> replaced_;
  PublishSummary summary_;
};

// Returns nothing, and has written nothing, if a further kind of change is past the limit.
absl::StatusOr<std::optional<PublishSummary>> PublishWithinLimit(Registrar& registrar, Vault& vault,
                                                                 const PublishOptions& options,
                                                                 const PublishCallbacks& callbacks,
                                                                 const Mapping& mapping, RunLimit& limit,
                                                                 std::optional<Begun>& begun) {
  ASSIGN_OR_RETURN(TableSource source, TableSource::Find(vault, options, mapping));
  ASSIGN_OR_RETURN(ListedRows listed, ListedRows::Read(vault, mapping, source.source(), source.headings()));
  const OfficeLog::As from_source(vault.log(), AuthorFrom(vault, listed.source()));
  Publisher publisher(registrar, vault, options, callbacks, mapping, source, listed, limit);
  RETURN_IF_ERROR(publisher.Begin(begun));
  ASSIGN_OR_RETURN(Survey survey, publisher.SurveyRows(mapping));
  RETURN_IF_ERROR(ApplyEarlierAnswer(&vault, mapping, survey));
  const uint64_t waiting = survey.held + survey.unanswered.size();
  const bool is_refused = survey.unreadable ? survey.bad > 0 : !options.skip_bad && survey.bad > waiting;
  ASSIGN_OR_RETURN(const bool is_past_limit, limit.EndSurvey(survey, publisher.checksum(), is_refused));
  if (is_past_limit) return std::nullopt;
  RETURN_IF_ERROR(OpenColumnQuestions(vault, options, mapping, survey));
  PublishSummary& summary = publisher.summary();
  RETURN_IF_ERROR(ReportSurvey(&vault, survey, mapping,
                               LookupRulesOf(registrar.trust(), registrar.profile().agency), summary));
  if (limit.HasSeenRecords()) RETURN_IF_ERROR(source.WarnOfUnnamedSources(mapping, summary.warnings));
  if (is_refused) {
    const bool only_differs = !survey.unreadable && survey.bad == waiting + survey.differing;
    RETURN_IF_ERROR(publisher.PublishOnlyEndings(survey, only_differs));
    return std::move(summary);
  }
  if (survey.bad > 0 && options.skip_bad) {
    summary.refused_file = BadRowsFile(options);
    RETURN_IF_ERROR(WriteBadRows(options.file, mapping, survey, summary.refused_file));
  }
  RETURN_IF_ERROR(callbacks.on_checked(summary));
  RETURN_IF_ERROR(publisher.Ask());
  RETURN_IF_ERROR(publisher.PublishRows(mapping, survey));
  summary.applied = true;
  RETURN_IF_ERROR(RefuseWaitingRows(options, mapping, publisher.waiting(), survey, summary));
  RETURN_IF_ERROR(CloseColumnQuestions(vault, mapping, survey));
  RETURN_IF_ERROR(ReviewRetentionWarning(vault, mapping, summary));
  return std::move(summary);
}

}  // namespace

absl::StatusOr<PublishSummary> Publish(Registrar& registrar, Vault& vault, const PublishOptions& options,
                                       const PublishCallbacks& callbacks) {
  if (std::error_code ignored; std::filesystem::is_other(options.file, ignored)) {
    return absl::InvalidArgumentError(
        options.file + " is a pipe or a device, but the table is read twice: save it as a file");
  }
  ASSIGN_OR_RETURN(const Mapping mapping, LoadMappingWithAnswers(options, &vault));
  if (!options.guesses_confirmed) RETURN_IF_ERROR(mapping.CheckAnswered(options.mapping_file));
  if (!options.out.empty()) RETURN_IF_ERROR(PrepareCredentialFolder(options.out));
  ASSIGN_OR_RETURN(RunLimit limit, RunLimit::Read(vault, mapping, registrar.Now()));
  for (std::optional<Begun> begun;;) {
    ASSIGN_OR_RETURN(std::optional<PublishSummary> summary,
                     PublishWithinLimit(registrar, vault, options, callbacks, mapping, limit, begun));
    if (summary) return *std::move(summary);
  }
}

}  // namespace symbolon::office
