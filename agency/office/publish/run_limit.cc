#include "office/publish/run_limit.h"

#include <absl/strings/str_join.h>
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/secret.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "office/model/by_hand.h"
#include "office/publish/lines_text.h"
#include "office/publish/listed_rows.h"
#include "office/vault/cases/cases.h"
#include "office/vault/cases/office_counts.h"
#include "office/vault/cases/run_memories.h"
#include "office/vault/sources/publications.h"

namespace symbolon::office {
namespace {

constexpr size_t kExamplesOfKind = 3, kWithheldLinesShown = 21;
constexpr size_t kMostRememberedTables = 10'000;
// Older mappings have left only the short checksum of each publication. Among those of many years, one would fit by chance.
constexpr uint64_t kShortChecksumLastsMs = 366 * kApprovalWindowMs;

// A revocation has one of these in place of a hash of values.
constexpr uint64_t kOfRecord = 0, kOfNumberAlone = 1;

// As for approvals, continuing an expired record is a correction, and bringing back a revoked one a reinstatement.
WithheldChange NewVersionBy(const ImportedRow& row, const Comparison& found) {
  const Act act = found.known == Known::kChanged || found.is_expired ? Act::kCorrect : Act::kReinstate;
  const identity::Record* const before = found.before ? &found.before->record : nullptr;
  WithheldChange change{.number = MarkOfNumber(row), .act = act};
  Writer values;
  for (const identity::Slot& slot : row.record->type->slots) {
    const std::optional<Bytes>& value = row.record->values[slot.number];
    if (before != nullptr && before->values[slot.number] == value) continue;
    values.U8(slot.number).Vec32(value.value_or(""));
    if (before == nullptr) continue;
    values.Vec32(before->values[slot.number].value_or(""));
    if (slot.presence != identity::Presence::kDerived)
      (value ? change.changed : change.removed).set(slot.number);
  }
  Bytes plain = values.Take();
  const WipeOnExit wipe(plain);
  change.values = MarkOfValue(Sha256(plain));
  return change;
}

}  // namespace

absl::StatusOr<RunLimit> RunLimit::Read(Vault& vault, const Mapping& mapping, uint64_t now_ms) {
  RunLimit limit(vault, mapping, now_ms);
  if (!mapping.HasLimit()) return limit;
  RunMemories memories(vault, *mapping.type, vault.log().office());
  ASSIGN_OR_RETURN(limit.before_, memories.Of(mapping.source));
  ASSIGN_OR_RETURN(limit.case_before_, memories.CaseOf(limit.before_));
  return limit;
}

std::span<const WithheldChange> RunLimit::WithheldFor(uint64_t number) const {
  return std::ranges::equal_range(before_.withheld, number, {}, &WithheldChange::number);
}

bool RunLimit::IsConfirmed(const WithheldChange& change) const {
  return std::ranges::any_of(WithheldFor(change.number), [&](const WithheldChange& one) {
    return one.state == WithheldChange::kConfirmed && one.Key() == change.Key();
  });
}

bool RunLimit::Allows(const WithheldChange& change, const ImportedRow& row, RecordId id) {
  const bool is_confirmed = IsConfirmed(change);
  const bool is_allowed = is_confirmed || !Withholds(change.act);
  if (!found_.seen.insert(change.Key()).second) return is_allowed;
  if (is_confirmed) {
    ++found_.exempt[change.act];
  } else if (is_allowed) {
    // A register's first table has all its cancellations of many years.
    if (id != kNoRecord || !before_.tables.empty())
      found_.counted[change.act].emplace_back(id, change.changed | change.removed);
  } else {
    if (found_.lines.size() < kWithheldLinesShown) found_.lines.push_back(row.line);
    if (id != kNoRecord && found_.example_count[change.act]++ < kExamplesOfKind) {
      Case& example = found_.examples[found_.withheld.size()];
      example = {.reason = kCasePastLimit, .record = id};
      if (change.act == Act::kCorrect)
        example.row = std::make_shared<const HeldRecord>(
            HeldRecord{.number = row.key, .record = *row.record, .written = row.written});
    }
    found_.withheld.push_back(change);
  }
  return is_allowed;
}

bool RunLimit::AllowsDecision(const ImportedRow& row, const Comparison& found, const Admission& decision) {
  if (!mapping_.HasLimit()) return true;
  if (found.known == Known::kUnchanged || found.known == Known::kChanged) ++found_.records;
  // A row that waits for a clerk still shows that its source no longer asks for a correction.
  const bool states_values = decision.action != RowDecision::kRefuse || found.known == Known::kUnchanged ||
                             found.known == Known::kEnded;
  if (!before_.withheld.empty() && !row.has_only_status && states_values &&
      !WithheldFor(MarkOfNumber(row)).empty()) {
    found_.with_values.insert(MarkOfNumber(row));
    // A run without `--again` does not make a return that its row still asks for, and so leaves it waiting.
    if (found.known == Known::kEnded && !decision.attests() && row.status != RowStatus::kRevoked)
      found_.still_wanted.insert(NewVersionBy(row, found).Key());
  }
  if (decision.action == RowDecision::kEnd) {
    WithheldChange ending{MarkOfNumber(row), Act::kRevoke, decision.version ? kOfRecord : kOfNumberAlone};
    ending.version = decision.version.value_or(kNoRecord).value();
    return Allows(ending, row, decision.version.value_or(kNoRecord));
  }
  if (!decision.attests() || (found.known != Known::kChanged && found.known != Known::kEnded)) return true;
  const WithheldChange change = NewVersionBy(row, found);
  const bool is_allowed = Allows(change, row, found.newest.value_or(kNoRecord));
  if (is_allowed && change.act == Act::kReinstate) found_.last_return = change;
  if (change.act == Act::kReinstate && row.status == RowStatus::kSuspended && found.newest)
    found_.return_suspended.insert(*found.newest);
  return is_allowed;
}

bool RunLimit::AllowsRevoking(const ImportedRow& row, RecordId id, bool is_suspended) {
  if (!mapping_.HasLimit()) return true;
  WithheldChange change{MarkOfNumber(row), Act::kRevoke, kOfRecord};
  change.version = id.value();
  change.has_suspended =
      !is_suspended || std::ranges::any_of(WithheldFor(change.number), &WithheldChange::has_suspended);
  return Allows(change, row, id);
}

bool RunLimit::AllowsLifting(const ImportedRow& row, RecordId id, bool has_inherited) {
  if (!mapping_.HasLimit()) return true;
  const WithheldChange change{MarkOfNumber(row), Act::kReinstate, kOfRecord};
  // A record that returns and loses its suspension is one change.
  if (found_.last_return.number == change.number) {
    if (IsConfirmed(found_.last_return)) ++found_.exempt[Act::kReinstate];
    return true;
  }
  if (has_inherited || std::ranges::none_of(WithheldFor(change.number), &WithheldChange::has_suspended))
    return Allows(change, row, id);
  if (found_.seen.insert(change.Key()).second) ++found_.exempt[Act::kReinstate];
  return true;
}

void RunLimit::ForgetReturns(std::multiset<RecordId> ids) {
  for (auto& [act, changes] : found_.counted) {
    if (act != Act::kRevoke)
      std::erase_if(changes, [&](const auto& one) { return !ids.extract(one.first).empty(); });
  }
}

void RunLimit::NoteStatus(const ImportedRow& row) {
  if (before_.withheld.empty()) return;
  if (const uint64_t number = MarkOfNumber(row); !WithheldFor(number).empty())
    found_.with_status[number] = std::max(found_.with_status[number], *row.status);
}

absl::StatusOr<bool> RunLimit::HasWithheldRevoking(const ImportedRow& row, RecordId id) const {
  if (before_.withheld.empty()) return false;
  const std::span<const WithheldChange> all = WithheldFor(MarkOfNumber(row));
  const auto withheld = std::ranges::find(all, Act::kRevoke, &WithheldChange::act);
  if (withheld == all.end()) return false;
  if (withheld->version == id.value()) return true;
  ASSIGN_OR_RETURN(const RecordHistory history, Publications(vault_).HistoryOf(id));
  return std::ranges::none_of(history, [&](const RecordEvent& event) {
    return event.kind == RecordEvent::kReturned && !event.is_undone &&
           event.version.value() > withheld->version;
  });
}

absl::Status RunLimit::CountRecords() {
  if (records_) return absl::OkStatus();
  ASSIGN_OR_RETURN(records_, CountRecordsOfType(vault_, *mapping_.type));
  return absl::OkStatus();
}

// The table's own rows usually show that the office has enough records, which saves counting millions of them.
uint64_t RunLimit::Limit() const {
  const uint64_t records = std::max(records_.value_or(0), found_.records);
  return mapping_.change_limit.value_or(kLeastChangeLimit + records / kRecordsPerFurtherChange);
}

absl::StatusOr<bool> RunLimit::IsTooMany(uint64_t count) {
  if (count > Limit()) RETURN_IF_ERROR(CountRecords());
  return count > Limit();
}

std::optional<RunMemory::Table> RunLimit::FindEarlierTable() const {
  std::optional<RunMemory::Table> earlier;
  if (mapping_.only_statuses) return earlier;
  const auto known = std::ranges::find(before_.tables, checksum_, &RunMemory::Table::checksum);
  if (known != before_.tables.end()) earlier = *known;
  for (const Publication& one : of_same_table_) {
    const bool has_long_checksum =
        std::ranges::count(before_.tables, one.number, &RunMemory::Table::publication) > 0;
    if (!has_long_checksum && one.type->name == mapping_.type->name &&
        (!earlier || one.time_ms <= earlier->time_ms) &&
        vault_.log().author().source.HasId(IdOfSource(one.source_name)))
      return RunMemory::Table{checksum_, one.time_ms, one.number};
  }
  return earlier;
}

absl::StatusOr<bool> RunLimit::ReversesLaterRun(const RunMemory::Table& earlier, Act act) {
  Publications publications(vault_);
  for (const auto& [id, slots] : found_.counted.at(act)) {
    if (id == kNoRecord || found_.return_suspended.contains(id)) continue;
    const auto is_changed_again = [&changed = slots](const auto& value) { return changed[value.first]; };
    ASSIGN_OR_RETURN(const RecordHistory history, publications.HistoryOf(id));
    for (const RecordEvent& event : history) {
      const bool is_reversed =
          act == Act::kCorrect
              ? event.kind == RecordEvent::kCorrected && std::ranges::any_of(event.values, is_changed_again)
              : event.kind == RecordEvent::kSuspended || event.kind == RecordEvent::kStillSuspended;
      if (!is_reversed || event.is_undone || event.publication == 0 ||
          !vault_.log().author().source.HasId(IdOfSource(event.source_name)))
        continue;
      // A mended mapping may read the same table differently.
      if (std::ranges::count(of_same_table_, event.publication, &Publication::number) > 0) continue;
      const absl::StatusOr<Publication> later = publications.Get(event.publication);
      if (absl::IsNotFound(later.status())) continue;  // It is another office's.
      RETURN_IF_ERROR(later.status());
      if (std::pair(later->time_ms, later->number) > std::pair(earlier.time_ms, earlier.publication))
        return true;
    }
  }
  return false;
}

absl::StatusOr<bool> RunLimit::EndSurvey(const Survey& survey, uint64_t checksum, bool is_refused) {
  if (!mapping_.HasLimit()) return false;
  checksum_ = survey.checksum_of_cells;
  is_refused_ = is_refused;
  if (is_refused) {
    std::erase_if(found_.counted, [](const auto& kind) { return kind.first != Act::kRevoke; });
    if (found_.counted.contains(Act::kRevoke))
      std::erase_if(found_.counted[Act::kRevoke], [](const auto& one) { return one.first == kNoRecord; });
  }
  std::optional<RunMemory::Table> earlier;
  if (found_.counted.contains(Act::kCorrect) || found_.counted.contains(Act::kReinstate)) {
    ASSIGN_OR_RETURN(of_same_table_, Publications(vault_).OfTable(
                                         checksum, now_ms_ - std::min(now_ms_, kShortChecksumLastsMs)));
    earlier = FindEarlierTable();
  }
  const size_t kinds_before = past_.size();
  for (const auto& [act, ids] : found_.counted) {
    if (ids.empty()) continue;
    ASSIGN_OR_RETURN(const bool is_too_many, IsTooMany(ids.size() + before_.Counted(act, now_ms_)));
    ASSIGN_OR_RETURN(const bool reverses,
                     earlier&& act != Act::kRevoke ? ReversesLaterRun(*earlier, act) : false);
    is_earlier_table_ |= reverses && !is_too_many;
    if (is_too_many || reverses) past_.insert(act);
  }
  if (past_.size() == kinds_before) return false;
  RETURN_IF_ERROR(CountRecords());
  found_ = Findings();
  return true;
}

void RunLimit::ReduceCounts(Intent& intent) const {
  for (const auto& [act, count] : found_.exempt) {
    if (intent.counts.contains(act)) intent.counts[act] -= std::min(intent.counts[act], count);
  }
}

// A person may have confirmed a change while the table was read.
absl::Status RunLimit::AddWithheld(const std::string& table, RunMemory& memory) {
  if (found_.withheld.empty()) return absl::OkStatus();
  std::tie(memory.origin, memory.is_earlier_table) = std::tie(table, is_earlier_table_);
  memory.records = std::max(*records_, found_.records);
  memory.limit = Limit();
  for (auto& [place, example] : std::exchange(found_.examples, {})) {
    ASSIGN_OR_RETURN(found_.withheld[place].example, Cases(vault_).AddExample(std::move(example)));
  }
  std::vector<WithheldChange> all = found_.withheld;
  for (WithheldChange& one : all) {
    const auto stored = std::ranges::equal_range(memory.withheld, one.Key(), {}, &WithheldChange::Key);
    if (!stored.empty() && stored.front().state == WithheldChange::kConfirmed)
      one.state = WithheldChange::kConfirmed;
  }
  // Of equal changes, the first stays.
  memory.withheld.insert(memory.withheld.begin(), all.begin(), all.end());
  return absl::OkStatus();
}

absl::Status RunLimit::Begin(const std::string& table) {
  if (!mapping_.HasLimit()) return absl::OkStatus();
  const auto count = [&](RunMemory& memory) -> absl::Status {
    std::erase_if(memory.tallies, [&](const RunMemory::Tally& one) { return one.until_ms <= now_ms_; });
    for (const auto& [act, ids] : found_.counted) {
      if (ids.empty()) continue;
      ASSIGN_OR_RETURN(const bool is_too_many, IsTooMany(ids.size() + memory.Counted(act, now_ms_)));
      if (is_too_many)
        return WithReason(absl::AbortedError("nothing was changed, because another run of this source has "
                                             "changed records meanwhile. Publish the table again"),
                          kChangedMeanwhile);
      memory.tallies.push_back({act, now_ms_ + kApprovalWindowMs, ids.size()});
    }
    return AddWithheld(table, memory);
  };
  return RunMemories(vault_, *mapping_.type, vault_.log().office()).Change(mapping_.source, count).status();
}

bool RunLimit::IsReplaced(const WithheldChange& earlier) const {
  const auto status = found_.with_status.find(earlier.number);
  // A refused table lifts nothing, and changes no value.
  if (is_refused_)
    return earlier.act != Act::kCorrect && earlier.values == kOfRecord &&
           status != found_.with_status.end() && status->second != RowStatus::kValid;
  if (found_.still_wanted.contains(earlier.Key())) return false;
  const bool is_of_status = earlier.act == Act::kRevoke || earlier.values == kOfRecord;
  return is_of_status ? status != found_.with_status.end() : found_.with_values.contains(earlier.number);
}

absl::Status RunLimit::Finish(const std::string& table, PublishSummary& summary) {
  if (!mapping_.HasLimit()) return absl::OkStatus();
  const auto replace = [&](RunMemory& memory) -> absl::Status {
    RETURN_IF_ERROR(AddWithheld(table, memory));
    absl::flat_hash_set<std::tuple<uint64_t, Act, uint64_t>> withheld;
    for (const WithheldChange& one : found_.withheld) withheld.insert(one.Key());
    std::erase_if(memory.withheld, [&](const WithheldChange& one) {
      return !withheld.contains(one.Key()) && IsReplaced(one);
    });
    const bool has_acted = !is_refused_ || summary.publication != 0;
    if (has_acted && std::ranges::count(memory.tables, checksum_, &RunMemory::Table::checksum) == 0)
      memory.tables.push_back({checksum_, now_ms_, summary.publication});
    if (memory.tables.size() > kMostRememberedTables) memory.tables.erase(memory.tables.begin());
    return absl::OkStatus();
  };
  RunMemories memories(vault_, *mapping_.type, vault_.log().office());
  ASSIGN_OR_RETURN(const uint64_t id, memories.Change(mapping_.source, replace));
  if (id == 0 && case_before_ != 0)
    summary.warnings.push_back(
        {"", "question_ended",
         fmt::format("Case {} is closed, because no change of this source waits any longer.", case_before_)});
  if (id == 0) return absl::OkStatus();
  ASSIGN_OR_RETURN(const RunMemory memory, memories.Of(mapping_.source));
  const std::string question = fmt::format(
      "{} To see examples, run `symbolon records cases`. If the changes are right, run `symbolon records "
      "decide "
      "{} apply`, and publish their table again.",
      absl::StrJoin(WaitingChanges::Of(memory, *mapping_.type).Sentences(), " "), id);
  if (found_.withheld.empty()) {
    summary.warnings.push_back(
        {"", "question_waits", fmt::format("Case {} about an earlier table still waits. {}", id, question)});
    return absl::OkStatus();
  }
  summary.past_limit_case = id;
  summary.sums.push_back(
      {"", kPastLimit, question, found_.withheld.size(), LinesText(found_.lines).substr(sizeof "lines")});
  return absl::OkStatus();
}

void RunLimit::Forecast(PublishSummary& summary) const {
  if (past_.empty()) return;
  summary.warnings.push_back(
      {"", kPastLimit,
       is_earlier_table_
           ? "This source has sent the same table before. What would reverse later changes will wait for a "
             "person's confirmation."
           : fmt::format("This source may make at most {} corrections, revocations or reinstatements in 24 "
                         "hours. Each kind that has more will wait for a person's confirmation.",
                         Limit())});
}

}  // namespace symbolon::office
