#include "office/waiting/waiting.h"

#include <absl/strings/numbers.h>
#include <fmt/format.h>

#include <cstdint>
#include <set>
#include <string_view>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/json.h"
#include "files/atomic_file.h"
#include "identity/same_person.h"
#include "office/admission/known.h"
#include "office/publish/file_source.h"
#include "office/publish/survey.h"
#include "office/publish/table_numbering.h"
#include "office/rules/admission_words.h"
#include "office/rules/people.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/log/office_log.h"
#include "office/vault/records/read_ahead.h"
#include "office/vault/sources/mapping_store.h"
#include "office/vault/staff/drafts.h"
#include "tables/proposal/proposal.h"
#include "tables/table/spreadsheet_text.h"

namespace symbolon::office {
namespace {

constexpr size_t kMostClosedAtOnce = 500;

bool AreStillAlike(const identity::Record& a, const identity::Record& b) {
  return identity::PersonMark(a) == identity::PersonMark(b) ||
         ComparePeople(SubjectsOf(a)[0], SubjectsOf(b)[0]) == Likeness::kSame;
}

// Each loop takes one round trip, and names the keys of the next.
absl::Status ExpectPairs(Vault& vault, PairStore store, std::span<const uint64_t> pairs) {
  ReadAhead ahead(vault);
  std::vector<uint64_t> numbers;
  std::vector<RecordId> ids;
  for (const uint64_t pair : pairs) store.Expect(pair);
  for (const uint64_t pair : pairs) {
    ASSIGN_OR_RETURN(const std::optional<StoredPair> stored, store.Get(pair));
    if (!stored) continue;
    for (const uint64_t number : stored->numbers) ahead.Number(numbers.emplace_back(number));
  }
  for (const uint64_t number : numbers) {
    ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault.search().WithNumberKey(number));
    for (const RecordId id : versions) ahead.Version(ids.emplace_back(id));
  }
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const Version version, vault.records().Get(id));
    if (version.attestation) ahead.Attestation(*version.attestation);
  }
  return absl::OkStatus();
}

absl::Status WaitsNoMore() {
  return WithReason(absl::NotFoundError("this waits no more: it was published, dismissed or too old"),
                    "waits_no_more");
}

// The comment of an open question quotes cells, perhaps of rows that were published.
std::string WithoutQuotedCells(std::string mapping) {
  const std::string_view mark = kOpenQuestion;
  for (size_t at = 0; (at = mapping.find(mark, at)) != std::string::npos;) {
    at += mark.size();
    mapping.erase(at, mapping.find('\n', at) - at);
  }
  return mapping;
}

}  // namespace

struct Waiting::Row {
  std::string mark;  // what is the same when it is refused again
  Bytes number;
  std::string text;
  bool needs_decision =
      false;  // It is kept even if its number was erased, because it may be somebody else's.
};

absl::StatusOr<Waiting> Waiting::Open(Vault& vault, uint64_t now_ms) {
  ASSIGN_OR_RETURN(TaskLists lists, TaskLists::Open(vault, now_ms));
  return Waiting(vault, std::move(lists), now_ms);
}

uint64_t Waiting::MarkOf(const std::string& text) const {
  const OfficeId office = vault_->log().office();
  return vault_->key().NumberHash(office == kWholeAgency ? "refused:" + text
                                                         : fmt::format("refused@{}:{}", office, text));
}

absl::Status Waiting::Keep(const Unpublished& head, const identity::RecordType* type,
                           const std::vector<Row>& rows) {
  ASSIGN_OR_RETURN(const bool is_shared, vault_->log().IsIndexed());
  ASSIGN_OR_RETURN(Transaction transaction, lists_.Begin());
  RefusalStore store = lists_.refusals();
  const OfficeId office = vault_->log().office();
  ASSIGN_OR_RETURN(const uint64_t id, store.Begin(office, now_ms_));
  uint64_t place = 0;
  for (const Row& row : rows) {
    std::optional<uint64_t> number;
    if (!row.number.empty()) {
      number = vault_->hashes().NumberKey(*type, row.number);
      ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault_->search().WithNumberKey(*number));
      if (!row.needs_decision && !versions.empty() &&
          absl::IsNotFound(vault_->records().Record(versions[0]).status()))
        continue;  // erased
    }
    RETURN_IF_ERROR(store.AddRow(id, office, {MarkOf(row.mark), ++place, number, row.text}));
  }
  if (place == 0) return absl::OkStatus();
  RETURN_IF_ERROR(
      store.Finish(id, head, actor().name, is_shared ? kMostRefusalsKept * 100 : kMostRefusalsKept));
  return transaction.Commit();
}

absl::Status Waiting::NoteTable(const std::string& name, const std::string& mapping_file,
                                const PublishSummary& summary) {
  if (summary.held) return absl::OkStatus();
  const std::string whole = "file:" + name;
  if (summary.refused > 0 && summary.refused_file.empty()) {
    const std::string reason = summary.sums.empty() ? "" : summary.sums.front().reason;
    return Keep({.kind = Unpublished::kFile, .name = name, .reason = reason}, nullptr, {{whole, "", ""}});
  }
  RETURN_IF_ERROR(lists_.refusals().RemoveMark(MarkOf(whole)));
  std::vector<Row> erased;
  std::string lines = name + ", line";
  for (const auto& [line, number] : summary.erased_numbers) {
    lines += fmt::format("{} {}", erased.empty() ? "" : ",", line);
    erased.push_back({"erased:" + number, number, "", true});
  }
  if (!erased.empty() && !summary.examples.empty())
    RETURN_IF_ERROR(Keep({.kind = Unpublished::kFile, .name = lines, .reason = kErasedNumber},
                         summary.examples[0].record.type, erased));
  if (summary.refused == 0) return absl::OkStatus();
  ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(mapping_file, kMaxMappingBytes));
  ASSIGN_OR_RETURN(const Mapping mapping, ParseMapping(text, mapping_file));
  // One reading for the cells, and one for the numbers in them.
  ASSIGN_OR_RETURN(const auto source, FileSource::Open(summary.refused_file));
  ASSIGN_OR_RETURN(const auto again, FileSource::Open(summary.refused_file));
  ASSIGN_OR_RETURN(const auto table, OpenTableFor(mapping, source->AsTable()));
  ASSIGN_OR_RETURN(const auto records, OpenRecords(*again, mapping));
  std::vector<Row> rows;
  TableRow cells;
  ImportedRow read;
  while (rows.size() < kMostRefusedRowsKept) {
    ASSIGN_OR_RETURN(const bool more, table->Next(cells));
    if (!more) break;
    RETURN_IF_ERROR(records->Next(read).status());
    std::string line = SpreadsheetLine(cells.fields, table->delimiter());
    const bool waits = !cells.fields.empty() && (cells.fields.front() == RowSentence(kNeedsDecision) ||
                                                 cells.fields.front().ends_with(kWaitsForAnswer));
    if (!cells.fields.empty()) cells.fields.front().clear();  // the reasons name lines, which change
    rows.push_back({SpreadsheetLine(cells.fields, ','), read.key, std::move(line), waits});
  }
  return Keep({.kind = Unpublished::kRows,
               .name = name,
               .not_kept = summary.refused - std::min(summary.refused, kMostRefusedRowsKept),
               .mapping = WithoutQuotedCells(text),
               .text = "\xEF\xBB\xBF" + SpreadsheetLine(table->header().fields, table->delimiter())},
              mapping.type, rows);
}

absl::Status Waiting::NoteRecord(const identity::RecordType& type, ByteView number,
                                 const std::map<std::string, std::string>& attributes,
                                 const std::string& reason, RecordChoices choices) {
  const std::string text = Json(attributes).dump(-1, ' ', false, Json::error_handler_t::replace);
  // A record has no mapping, so its choices can stand there without a new format.
  const Json chosen = {{"restricted", choices.is_restricted}, {"keep_years", choices.keep_years}};
  return Keep({.kind = Unpublished::kRecord,
               .name = std::string(type.name),
               .reason = reason,
               .mapping = chosen.dump()},
              &type, {{text, Bytes(number), text, reason == kNeedsDecision}});
}

absl::StatusOr<Unpublished> Waiting::Head(uint64_t id) {
  ASSIGN_OR_RETURN(std::optional<Unpublished> stored, lists_.refusals().Head(id));
  if (!stored) return WaitsNoMore();
  Unpublished head = *std::move(stored);
  if (head.kind != Unpublished::kRecord) return head;
  if (const Json chosen = ParseJson(std::exchange(head.mapping, "")); chosen.is_object())
    head.choices = {chosen.value("restricted", false), chosen.value("keep_years", uint64_t{0})};
  if (actor().is_visiting && (head.choices.is_restricted || head.name == "protection_status"))
    return WaitsNoMore();
  return head;
}

absl::StatusOr<std::vector<Unpublished>> Waiting::Refused(size_t most) {
  ASSIGN_OR_RETURN(const auto ids, lists_.refusals().Of(actor(), {.most = most}));
  return Heads(ids);
}

absl::StatusOr<std::vector<Unpublished>> Waiting::RefusedWithoutOtherTask(size_t most) {
  ASSIGN_OR_RETURN(const auto ids, lists_.refusals().WithoutOtherTask(actor(), most));
  return Heads(ids);
}

absl::StatusOr<std::vector<Unpublished>> Waiting::Heads(const std::vector<uint64_t>& ids) {
  std::vector<Unpublished> all;
  for (const uint64_t id : ids) {
    absl::StatusOr<Unpublished> head = Head(id);
    if (absl::IsNotFound(head.status())) continue;
    RETURN_IF_ERROR(head.status());
    head->mapping = head->text = "";
    all.push_back(*std::move(head));
  }
  return all;
}

absl::StatusOr<Unpublished> Waiting::RefusedInFull(uint64_t id) {
  ASSIGN_OR_RETURN(const auto own, lists_.refusals().Of(actor(), TaskQuery::Only(id)));
  ASSIGN_OR_RETURN(Unpublished all, Head(own.empty() ? 0 : id));
  ASSIGN_OR_RETURN(const std::string rows, lists_.refusals().RowsOf(id));
  all.text += rows;
  return all;
}

// With fewer than two records if it needs no answer now.
absl::StatusOr<PossibleDuplicate> Waiting::Pair(uint64_t id) {
  ASSIGN_OR_RETURN(const std::optional<StoredPair> found, lists_.pairs().Get(id));
  if (!found) return PossibleDuplicate{id};
  std::set<RecordId> ids;
  for (const uint64_t number : found->numbers) {
    ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault_->search().WithNumberKey(number));
    ids.insert(versions.begin(), versions.end());
  }
  PossibleDuplicate pair{id, found->time_ms};
  for (const RecordId one : ids) {
    StoredVersion stored;
    ASSIGN_OR_RETURN(stored.version, vault_->records().Get(one));
    if (stored.version.erased) continue;
    ASSIGN_OR_RETURN(stored.held, vault_->records().Record(one));
    ASSIGN_OR_RETURN(stored.suspended, vault_->records().IsSuspended(stored.version.attestation));
    const bool is_valid = stored.version.standing == Standing::kValid && !stored.suspended;
    const bool stays = found->is_repeat
                           ? is_valid || IsRestricted(*stored.held)
                           : is_valid && (pair.records.empty() ||
                                          AreStillAlike(pair.records[0].second.record, stored.held->record));
    pair.may_return |= stored.version.standing == Standing::kValid && stored.suspended;
    if (stays) pair.records.emplace_back(stored.version, *std::move(stored.held));
  }
  return pair;
}

absl::StatusOr<std::vector<PossibleDuplicate>> Waiting::Duplicates(size_t most, uint64_t last_id) {
  ASSIGN_OR_RETURN(const auto ids,
                   lists_.pairs().Of(actor(), {.most = most + kMostClosedAtOnce, .last_id = last_id}));
  std::vector<PossibleDuplicate> all;
  std::vector<uint64_t> settled;
  std::optional<ReadScope> reads = vault_->CacheReads();
  const ReadScope own_reads = lists_.CacheReads();
  if (vault_->is_on_server())
    RETURN_IF_ERROR(ExpectPairs(*vault_, lists_.pairs(), std::span(ids).first(std::min(most, ids.size()))));
  for (size_t i = 0; i < ids.size() && all.size() < most; ++i) {
    ASSIGN_OR_RETURN(PossibleDuplicate pair, Pair(ids[i]));
    if (pair.records.size() < 2) {
      if (!pair.may_return) settled.push_back(ids[i]);
    } else {
      std::erase_if(pair.records, [&](const auto& one) { return !MaySee(actor(), one.second); });
      if (pair.records.size() > 1) all.push_back(std::move(pair));
    }
  }
  reads.reset();
  if (settled.empty()) return all;
  // Without the lock, a record may only have seemed to end, in the middle of its correction.
  ASSIGN_OR_RETURN(Transaction transaction, lists_.Begin());
  for (const uint64_t id : settled) {
    ASSIGN_OR_RETURN(const PossibleDuplicate pair, Pair(id));
    if (pair.records.size() < 2 && !pair.may_return) RETURN_IF_ERROR(lists_.pairs().Remove(id));
  }
  RETURN_IF_ERROR(transaction.Commit());
  return all;
}

absl::StatusOr<std::vector<Version>> Waiting::ToPrint(size_t most, Imports imports) {
  RecordId indexed_below = kNoRecord;
  if (!HasWholeVault(actor())) {
    ASSIGN_OR_RETURN(const RecordId settled, vault_->records().FirstUnsettled());
    ASSIGN_OR_RETURN(indexed_below, lists_.prints().IndexByOffice(settled));
  }
  // A clerk who acts for a lower office does not see its restricted records.
  const auto is_shown = [&](RecordId id) -> absl::StatusOr<bool> {
    if (!actor().is_visiting) return true;
    ASSIGN_OR_RETURN(const Access access, vault_->records().AccessTo(id));
    return access != Access::kHidden;
  };
  return lists_.prints().List(actor(), indexed_below, most, imports, is_shown);
}

absl::StatusOr<std::optional<uint64_t>> Waiting::LastBackUpMs() {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> time_ms, lists_.LastBackUpMs());
  // A clock that was ahead must not make it look fresh until that day.
  constexpr uint64_t kDayMs = 86'400'000;
  return time_ms > now_ms_ + kDayMs ? std::nullopt : time_ms;
}

absl::Status Waiting::Dismiss(const std::string& item) {
  if (item.starts_with("column-")) return MappingStore(*vault_).Close(item, /*is_no_status=*/true);
  const size_t dash = item.find('-');
  const std::string kind = item.substr(0, dash);
  if (uint64_t id = 0; absl::SimpleAtoi(item.substr(dash + 1), &id)) {
    if (kind == "refused") return DismissRefusal(id);
    if (kind == "duplicate") return DismissPair(id);
    if (kind == "request" || kind == "returned") return DismissRequest(id, /*drops_copy=*/kind == "returned");
    if (kind == "print") return lists_.prints().Dismiss(actor(), RecordId(id), Imports::kIncluded);
    if (kind == "registered") return lists_.prints().Dismiss(actor(), RecordId(id), Imports::kLeftOut);
  }
  return absl::InvalidArgumentError("name what is dismissed as the list does, such as refused-3");
}

// The refused copy of the request's record can go when its author edits the record again, or gives it up.
absl::Status Waiting::DismissRequest(uint64_t number, bool drops_copy) {
  Drafts drafts(*vault_, actor());
  ASSIGN_OR_RETURN(const bool has_lapsed, lists_.HasLapsed(number));
  ASSIGN_OR_RETURN(const Draft returned, drafts.OfRequest(number));
  if (has_lapsed && drops_copy && !returned.text.empty()) {
    ASSIGN_OR_RETURN(const auto ids, lists_.refusals().OfRequest(number));
    ASSIGN_OR_RETURN(const std::vector<Unpublished> copies, Heads(ids));
    for (const Unpublished& copy : copies) {
      if (copy.kind == Unpublished::kRecord) RETURN_IF_ERROR(DismissRefusal(copy.id));
    }
  }
  if (has_lapsed) RETURN_IF_ERROR(drafts.Remove(returned.form));
  RETURN_IF_ERROR(lists_.ForgetLapse(number));
  return lists_.PurgeDeleted();
}

absl::Status Waiting::DismissRefusal(uint64_t id) {
  ASSIGN_OR_RETURN(const auto own, lists_.refusals().Of(actor(), TaskQuery::Only(id)));
  if (own.empty()) return absl::OkStatus();
  RETURN_IF_ERROR(lists_.refusals().Remove(id));
  return lists_.PurgeDeleted();
}

absl::Status Waiting::DismissPair(uint64_t id) {
  ASSIGN_OR_RETURN(const auto own, lists_.pairs().Of(actor(), TaskQuery::Only(id)));
  if (own.empty()) return absl::OkStatus();
  // Each of the two offices decides for itself.
  ASSIGN_OR_RETURN(const bool stays_for_other,
                   HasWholeVault(actor()) ? false : lists_.assignments().LeavePair(id, actor().office));
  if (stays_for_other) return absl::OkStatus();
  RETURN_IF_ERROR(lists_.pairs().Remove(id));
  return lists_.PurgeDeleted();
}

}  // namespace symbolon::office
