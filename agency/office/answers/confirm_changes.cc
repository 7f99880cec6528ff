#include "office/answers/confirm_changes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "base/status_macros.h"
#include "office/admission/admitter.h"
#include "office/executor/executor.h"
#include "office/publish/apply_statuses.h"
#include "office/publish/table_intent.h"
#include "office/vault/approvals/approval_use.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/cases/cases.h"
#include "office/vault/cases/run_memories.h"
#include "office/vault/records/causes.h"
#include "office/vault/sources/publications.h"
#include "office/vault/sources/survivors.h"
#include "tables/record_rules.h"

namespace symbolon::office {
namespace {

constexpr size_t kMostExamplesOfCase = 30;

absl::StatusOr<Intent> IntentOfConfirmation(Vault& vault, const Case& question) {
  ASSIGN_OR_RETURN(const ChangesOfCase changes, ChangesOf(vault, question));
  const WaitingChanges& waiting = changes.waiting;
  Intent intent{.counts = {{Act::kCorrect, waiting.corrections},
                           {Act::kRevoke, waiting.revocations},
                           {Act::kReinstate, waiting.reinstatements}},
                .shown = waiting.Sentences(),
                .content = ContentOfAnswer(question, Case::kAccepted)};
  if (waiting.suspensions > 0) intent.counts[Act::kSuspend] = waiting.suspensions;
  std::vector<RecordId> ids;
  for (const auto& [act, id, row] : changes.examples) {
    const absl::StatusOr<HeldRecord> held = vault.records().Record(id);
    if (absl::IsNotFound(held.status())) continue;
    RETURN_IF_ERROR(held.status());
    // A request that names a revoked version would lapse at once.
    if (held->standing != Standing::kValid || !vault.records().CheckMayChange(id).ok()) continue;
    ids.push_back(id);
    intent.shown.push_back(fmt::format("{}: {}{}", act, WhoseIs(held->record, held->AsRegistered()),
                                       row ? ChangedValuesText(held->record, row->record) : ""));
  }
  intent.records = IdRanges::Of(std::move(ids));
  return intent;
}

// Closes the case, and calls `settle` for each row that it has asked about. That returns whether the row stays held.
absl::Status SettleRows(Vault& vault, const Case& question, Case::State answer,
                        const std::function<bool(RunMemory&, RowChange&)>& settle) {
  ASSIGN_OR_RETURN(const identity::RecordType* const type, TypeOfQuestion(question));
  const auto edit = [&](RunMemory& memory) -> absl::Status {
    RETURN_IF_ERROR(Cases(vault).Get(question.id).status());  // A later table may have replaced it.
    RETURN_IF_ERROR(UseUpApproval(vault, vault.log().author().request));
    RETURN_IF_ERROR(Cases(vault).Close(question, answer));
    const bool has_waiting = std::ranges::count(memory.held, RowChange::kWaiting, &RowChange::state) > 0;
    for (RowChange& row : std::exchange(memory.held, {})) {
      if ((has_waiting && row.state != RowChange::kWaiting) || settle(memory, row))
        memory.held.push_back(std::move(row));
    }
    memory.is_overdue = false;
    return Cases(vault).Remove(question.id);
  };
  return RunMemories(vault, *type, question.office).Change(question.source, edit).status();
}

// A watched folder's changes of status are those of its table, although a person has released them. So they get a
// publication, which can be undone, and which lets a later row restore a cancelled entry. It has nothing to resume.
absl::StatusOr<uint64_t> PublicationOfAnswer(Vault& vault, const Case& question,
                                             const StatusChanges& statuses, uint64_t now_ms) {
  if (std::ranges::all_of(statuses.changes, &PlannedStatus::is_provisional)) return 0;
  ASSIGN_OR_RETURN(const identity::RecordType* const type, TypeOfQuestion(question));
  ASSIGN_OR_RETURN(const RunMemory memory, MemoryOfQuestion(vault, question));
  const Publication publication{.time_ms = now_ms, .type = type, .name = memory.held_tables.back().name};
  ASSIGN_OR_RETURN(const uint64_t number, Publications(vault).Begin(publication));
  RETURN_IF_ERROR(Executor::ApplyLocal(vault, PublicationPlan{number, Publication::kPublished}));
  return number;
}

// The case stays open until the last change is stored, so an interrupted answer can be given again.
absl::Status AnswerWithStatuses(Registrar& registrar, Vault& vault, const Case& question,
                                const Intent& intent, const StatusChanges& statuses,
                                const std::function<absl::Status()>& close) {
  if (statuses.changes.empty()) {
    RETURN_IF_ERROR(Approvals(vault, registrar.Now()).Permit(intent));
    return close();
  }
  ASSIGN_OR_RETURN(const identity::RecordType* const type, TypeOfQuestion(question));
  ASSIGN_OR_RETURN(const KnownSources known, KnownSourcesOf(vault, *type));
  const OfficeLog::As as(vault.log(), AuthorFrom(vault, SourceNamed(question.source, known)));
  return Executor(registrar).ApplyInSteps(intent, [&](const ApplyStep& step) {
    ASSIGN_OR_RETURN(const uint64_t publication,
                     PublicationOfAnswer(vault, question, statuses, registrar.Now()));
    const ApplyStep step_of_table = [&](Plan plan) {
      return ApplyInPublication(vault, publication, step, std::move(plan));
    };
    for (const Act act : {Act::kRevoke, Act::kSuspend, Act::kReinstate})
      RETURN_IF_ERROR(ApplyStatuses(vault, statuses, act, step_of_table, nullptr));
    return close();
  });
}

// Returns the newest version of the row's record, or kNoRecord if that is revoked or erased.
absl::StatusOr<RecordId> LiveRecordOf(Vault& vault, const RowChange& row) {
  ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(row.record));
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(newest));
  return version.standing == Standing::kValid ? newest : kNoRecord;
}

}  // namespace

absl::StatusOr<ChangesOfCase> ChangesOf(Vault& vault, const Case& question) {
  ASSIGN_OR_RETURN(const identity::RecordType* const type, TypeOfQuestion(question));
  ASSIGN_OR_RETURN(const RunMemory memory, MemoryOfQuestion(vault, question));
  ChangesOfCase changes{WaitingChanges::Of(memory, *type)};
  std::map<uint64_t, std::string_view> in_order;
  for (const RowChange& one : memory.held) {
    if (one.example != 0) in_order[one.example] = one.act() ? ActName(*one.act()) : "misfit";
  }
  for (const auto& [id, act] : in_order) {
    ASSIGN_OR_RETURN(const std::optional<Case> example, Cases(vault).Example(id));
    if (example) changes.examples.push_back({act, example->record, example->row});
    if (changes.examples.size() == kMostExamplesOfCase) break;
  }
  return changes;
}

absl::Status ConfirmChanges(Registrar& registrar, Vault& vault, const Case& question) {
  ASSIGN_OR_RETURN(Intent intent, IntentOfConfirmation(vault, question));
  ASSIGN_OR_RETURN(const RunMemory memory, MemoryOfQuestion(vault, question));
  StatusChanges statuses;
  std::set<RecordId> provisional;
  for (const RowChange* const row : memory.InQuestion()) {
    // The table may come again only in a month, and the papers must not stay green until then.
    const bool is_green = row->EndsRecord() && row->meanwhile == RowChange::kNotSuspended;
    ASSIGN_OR_RETURN(const RecordId id,
                     row->needs_table && !is_green ? kNoRecord : LiveRecordOf(vault, *row));
    if (id == kNoRecord) continue;
    if (!row->needs_table) {
      statuses.changes.push_back({.id = id, .act = row->act().value(), .meanwhile = row->meanwhile});
    } else if (provisional.insert(row->record).second) {
      statuses.changes.push_back({.id = id, .act = Act::kSuspend, .is_provisional = true});
    }
  }
  if (!provisional.empty())
    intent.counts[Act::kSuspend] = std::max<uint64_t>(intent.counts[Act::kSuspend], provisional.size());
  return AnswerWithStatuses(registrar, vault, question, intent, statuses, [&] {
    return SettleRows(vault, question, Case::kAccepted, [&](RunMemory&, RowChange& row) {
      row.state = RowChange::kConfirmed;
      if (row.EndsRecord() && provisional.contains(row.record)) row.meanwhile = RowChange::kProvisionally;
      return row.needs_table;
    });
  });
}

absl::Status KeepPublishedValues(Vault& vault, const Case& question, const std::string& attribute) {
  ASSIGN_OR_RETURN(const identity::RecordType* const type, TypeOfQuestion(question));
  ASSIGN_OR_RETURN(const ChangesOfCase changes, ChangesOf(vault, question));
  std::vector<std::string> names;
  std::ranges::transform(changes.waiting.attributes, std::back_inserter(names),
                         &WaitingChanges::Attribute::name);
  const std::string& name = attribute.empty() && names.size() == 1 ? names.front() : attribute;
  if (std::ranges::count(names, name) == 0)
    return absl::InvalidArgumentError(fmt::format(
        "nothing was changed: name the attribute whose values stay with --attribute. These rows change: {}",
        fmt::join(names, ", ")));
  // A name's Latin form goes with it.
  const auto is_kept = [&](const RowChange::Attribute& one) {
    return type->slots[one.slot].name == name || type->slots[one.slot].name == name + "_latin";
  };
  return SettleRows(vault, question, Case::kDismissed, [&](RunMemory& memory, RowChange& row) {
    for (const RowChange::Attribute& one : row.attributes) {
      if (is_kept(one)) memory.kept_values.insert(one.mark);
    }
    if (!row.needs_table) return true;
    row.state = RowChange::kReleased;
    return std::erase_if(row.attributes, is_kept) == 0 || !row.attributes.empty();
  });
}

absl::Status DiscardChanges(Registrar& registrar, Vault& vault, const Case& question) {
  ASSIGN_OR_RETURN(const RunMemory memory, MemoryOfQuestion(vault, question));
  StatusChanges statuses;
  std::set<RecordId> ids, ended;
  for (const RowChange* const row : memory.InQuestion()) {
    if (row->record == kNoRecord || (!row->EndsRecord() && row->kind != RowChange::kProvisional)) continue;
    ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(row->record));
    ASSIGN_OR_RETURN(const Suspension suspension, SuspensionOf(vault, newest));
    if (std::ranges::none_of(suspension.causes, &Cause::is_provisional)) continue;
    ASSIGN_OR_RETURN(const RecordId live, LiveRecordOf(vault, *row));
    (live != kNoRecord ? ids : ended).insert(newest);
  }
  // A clerk may have revoked a record as a duplicate since, and so passed its suspension on.
  for (const RecordId id : ended) {
    ASSIGN_OR_RETURN(const std::optional<RecordId> survivor, CurrentSurvivorOf(vault, id));
    if (survivor) ids.insert(*survivor);
  }
  for (const auto* const some : {&ids, &ended}) {
    for (const RecordId id : *some)
      statuses.changes.push_back({.id = id, .act = Act::kReinstate, .is_provisional = true});
  }
  const Intent intent{
      .counts = {{Act::kReinstate, ids.size()}},
      .records = IdRanges::Of({ids.begin(), ids.end()}),
      .shown = {fmt::format(
          "The table of the source \"{}\" was wrong, so its provisional suspensions are lifted.",
          question.source)},
      .content = ContentOfAnswer(question, Case::kDismissed)};
  return AnswerWithStatuses(registrar, vault, question, intent, statuses, [&] {
    return SettleRows(vault, question, Case::kDismissed, [](RunMemory& settled, RowChange& row) {
      // What is lifted leaves room for the sound table's own suspensions.
      if (row.meanwhile == RowChange::kProvisionally)
        std::erase_if(settled.counted, [&](const RunMemory::Counted& one) {
          return one.kind == RowChange::kProvisional && one.mark == row.number;
        });
      return false;
    });
  });
}

// A case never changes, and its id is never used again.
Bytes ContentOfAnswer(const Case& question, Case::State answer) {
  return fmt::format("{} {}{}", question.reason, question.id, answer == Case::kAccepted ? "" : " dismissed");
}

bool AnswersQuestionOfSource(const Intent& intent) {
  return intent.act == Act::kPublish &&
         std::ranges::any_of(std::array{kCasePastLimit, kCaseReplacedDocuments, kCaseReturnedRow},
                             [&](const char* reason) { return intent.content.starts_with(reason); });
}

bool AnswersQuestion(const Intent& intent, const Case& question) {
  return intent.act == Act::kPublish && (intent.content == ContentOfAnswer(question, Case::kAccepted) ||
                                         intent.content == ContentOfAnswer(question, Case::kDismissed));
}

}  // namespace symbolon::office
