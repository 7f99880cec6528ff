#include "office/publish/ended_rows.h"

#include <absl/hash/hash.h>

#include <algorithm>
#include <filesystem>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "identity/travel_documents.h"
#include "office/admission/known.h"
#include "office/admission/people_check.h"
#include "office/publish/file_source.h"
#include "office/publish/survey.h"
#include "office/rules/hold.h"
#include "office/rules/holder.h"
#include "office/vault/records/number_shape.h"

namespace symbolon::office {
namespace {

// A table gives no grounds, so only a copy of a document waits, and that has the same date of expiry.
size_t EndedRowKey(const identity::Record& record, ByteView key) {
  return absl::HashOf(key, record.Get("expiry_date"));
}

HeldRecord DecodeEndedRow(const identity::RecordType& type, ByteView encoded) {
  identity::Record ended(type);
  Reader in(encoded, "row");
  const ByteView number = in.Vec32("number", 0, encoded.size());
  while (in.ok() && in.remaining() > 0) {
    std::optional<Bytes>& value = ended.values.at(in.U8("slot"));
    value = in.Vec32("value", 0, encoded.size());
  }
  return {Bytes(number), std::move(ended)};
}

// Publishing would find this doubt only once the ended row is in the vault, which is too late for a dry run or a question.
absl::StatusOr<bool> MayShareNumber(const ImportedRow& row, const EndedRows::Row& ended, Vault* vault) {
  identity::Record record = *row.record;
  HeldRecord held = DecodeEndedRow(*record.type, ended.encoded);
  if (held.number == row.key || IsOfOtherSeries(held, record)) return false;
  ASSIGN_OR_RETURN(const std::optional<RecordId> id,
                   vault ? vault->search().NewestLike(record, held.number) : std::optional<RecordId>());
  if (!id && ended.line > row.line) return false;
  std::vector<Candidate> candidates;
  candidates.push_back({{.suspended = true}, SeparatorsAgree(row.key, held.number)});
  if (id || !ended.is_revoked)
    candidates[0].stored.held = std::move(held);  // Otherwise only its number is kept.
  return Match(record, row.key, std::move(candidates)).known == Known::kUndecided;
}

absl::StatusOr<bool> RepeatsEndedRow(const ImportedRow& row, const EndedRows::Row& other_row, Vault* vault) {
  const identity::Record& record = *row.record;
  const HeldRecord held = DecodeEndedRow(*record.type, other_row.encoded);
  const identity::Record& ended = held.record;
  const ByteView number = held.number;
  const auto is_same = [&, person = SubjectsOf(record)[0]](const NamedPerson& other) {
    return SufficesToHold(ComparePeople(person, other), *record.type);
  };
  if (WithoutSpelling(number) == WithoutSpelling(row.key) ||
      std::ranges::none_of(SubjectsOf(ended), is_same) || !AreOfSameKind(record, ended) ||
      (IsDocument(*record.type) && !RepeatsDocument(record, ended, {})))
    return false;
  if (vault == nullptr) return true;
  // If the record has ended in the vault, PeopleCheck judges by its ground, which may be a loss or a duplicate.
  ASSIGN_OR_RETURN(const std::optional<RecordId> id, vault->search().NewestLike(ended, number));
  if (!id) return true;
  ASSIGN_OR_RETURN(const StoredVersion stored, ReadStored(*vault, *id));
  if (stored.version.standing != Standing::kValid || stored.suspended)
    return stored.ending == Ending::kUndone;
  ASSIGN_OR_RETURN(const bool may_replace, other_row.is_revoked&& stored.held
                                               ? PeopleCheck(*vault).MayReplace(*stored.held, record)
                                               : false);
  return !may_replace;
}

}  // namespace

absl::StatusOr<EndedRows> EndedRows::Read(const std::string& file, const Mapping& mapping) {
  EndedRows all;
  if (std::error_code ignored; mapping.statuses.empty() || std::filesystem::is_other(file, ignored))
    return all;
  ASSIGN_OR_RETURN(const std::unique_ptr<FileSource> source, FileSource::Open(file));
  ASSIGN_OR_RETURN(const auto records, OpenRecords(*source, mapping, /*is_checked=*/!mapping.only_statuses));
  for (RowInWork row;; row.status.reset(), row.refusals.clear()) {
    ASSIGN_OR_RETURN(const bool more, records->Cut(row));
    if (!more || !row.refusals.empty()) return all;  // The survey reports a bad header.
    if (!row.cells.problem) records->ReadStatus(row);
    if (row.status != RowStatus::kRevoked && row.status != RowStatus::kSuspended) continue;
    records->Convert(row);
    if (row.ok() || (mapping.only_statuses && row.AsRead() != nullptr)) all.Add(row);
  }
}

void EndedRows::Add(const ImportedRow& row) {
  const identity::Record& record = *row.AsRead();
  by_number_[WithoutSpelling(row.key)].push_back(static_cast<uint32_t>(rows_.size()));
  for (const NamedPerson& person : SubjectsOf(record)) {
    const std::vector<Bytes> periods = BirthDateKeys(person.birth_date, /*asks=*/false);
    for (const Bytes& period : periods) by_key_.try_emplace(EndedRowKey(record, period));
    std::vector<Bytes> keys = NameKeys(person, periods);
    if (!person.personal_number.empty()) keys.push_back(person.personal_number);
    for (const Bytes& key : keys)
      by_key_[EndedRowKey(record, key)].push_back(static_cast<uint32_t>(rows_.size()));
  }
  Writer out;
  out.Vec32(row.key);
  for (const identity::Slot& slot : record.type->slots) {
    const std::optional<Bytes>& value = record.values[slot.number];
    if (value && slot.type != identity::ValueType::kBytes) out.U8(slot.number).Vec32(*value);
  }
  rows_.push_back({out.Take(), row.line, row.status == RowStatus::kRevoked, row.ok(), row.is_short});
}

bool EndedRows::Have(ByteView number) const {
  return by_number_.contains(WithoutSpelling(number));
}

bool EndedRows::Outrank(const ImportedRow& row, const Comparison& found) const {
  const auto same = by_number_.find(WithoutSpelling(row.key));
  if (same == by_number_.end() || row.status == RowStatus::kLeaveOut) return false;
  const bool is_unknown = found.known == Known::kNew || found.known == Known::kUndecided;
  const identity::Record& record = found.before ? found.before->record : *row.record;
  return std::ranges::any_of(same->second, [&](uint32_t place) {
    const Row& other = rows_[place];
    const HeldRecord ended = DecodeEndedRow(*record.type, other.encoded);
    const std::string_view kind = identity::TravelKindOf(ended.record);
    const bool is_other_paper = ended.record.Get("mrz").empty()
                                    ? !kind.empty() && kind != identity::TravelKindOf(record)
                                    : IsOfOtherSeries(ended, record);
    if (is_other_paper || !SeparatorsAgree(row.key, ended.number)) return false;
    if (row.status == RowStatus::kValid) return MayNameHolder(ended.record, record);
    // A row that can be published does not give way to one that cannot.
    if (!is_unknown || !other.is_good || (other.is_short && !row.is_short)) return false;
    const bool is_revoked = row.status == RowStatus::kRevoked;
    return other.is_revoked == is_revoked ? other.line < row.line : other.is_revoked;
  });
}

absl::StatusOr<bool> EndedRows::Hold(const ImportedRow& row, Vault* vault) const {
  if (rows_.empty()) return false;
  if (const auto same = by_number_.find(WithoutSpelling(row.key)); same != by_number_.end()) {
    for (const uint32_t place : same->second) {
      ASSIGN_OR_RETURN(const bool is_doubtful, MayShareNumber(row, rows_[place], vault));
      if (is_doubtful) return true;
    }
  }
  if (row.status != RowStatus::kValid) return false;
  const identity::Record& record = *row.record;
  const auto has = [&](const Bytes& key) { return by_key_.contains(EndedRowKey(record, key)); };
  std::vector<Bytes> keys = BirthDateKeys(FirstBirthDate(record), /*asks=*/true);
  if (std::ranges::any_of(keys, has)) keys = NameKeys(SubjectsOf(record)[0], keys);  // Names cost the most.
  keys.emplace_back(record.Get("personal_number"));
  for (const Bytes& key : keys) {
    if (!has(key)) continue;
    for (const uint32_t place : by_key_.at(EndedRowKey(record, key))) {
      ASSIGN_OR_RETURN(const bool repeats, RepeatsEndedRow(row, rows_[place], vault));
      if (repeats) return true;
    }
  }
  return false;
}

}  // namespace symbolon::office
