#include "office/publish/short_rows.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "identity/travel_documents.h"
#include "office/admission/former_numbers.h"
#include "office/admission/known.h"
#include "office/rules/holder.h"
#include "office/rules/unapplied_case.h"
#include "office/vault/cases/cases.h"

namespace symbolon::office {
namespace {

bool LacksRequiredValue(const identity::Record& row) {
  return std::ranges::any_of(row.type->slots, [&](const identity::Slot& slot) {
    return slot.presence == identity::Presence::kRequired && !row.values[slot.number];
  });
}

bool IsRowOf(identity::Record row, const HeldRecord& held) {
  const std::string_view kind = identity::TravelKindOf(row);
  if (!kind.empty() && kind != identity::TravelKindOf(held.record)) return false;
  if (!row.Get("mrz").empty() && IsOfOtherSeries(held, row)) return false;
  if (held.by_hand) KeepByHand(held, row);
  return NamesHolder(row, held.record) || IsSamePerson(held.record, row);
}

}  // namespace

absl::Status CompleteShortRow(Vault& vault, identity::Record& row, ByteView number) {
  if (!LacksRequiredValue(row)) return absl::OkStatus();
  ASSIGN_OR_RETURN(std::vector<Candidate> candidates, CandidatesFor(vault, *row.type, number));
  RETURN_IF_ERROR(FollowFilings(vault, row, number, candidates));
  std::map<Bytes, const HeldRecord*> by_series;
  for (const auto& [stored, is_close] : candidates) {
    if (!is_close || !stored.held || !MaySee(vault.log().actor(), *stored.held) ||
        !IsRowOf(row, *stored.held))
      continue;
    const HeldRecord*& best = by_series[identity::SeriesOf(stored.held->record)];
    if (best == nullptr || stored.version.standing == Standing::kValid) best = &*stored.held;
  }
  // A visa may carry the number of its passport, whose series is empty, and so comes first.
  if (by_series.size() != 1 && !by_series.contains("")) return absl::OkStatus();
  const identity::Record& record = by_series.begin()->second->record;
  for (const identity::Slot& slot : row.type->slots) {
    if (!row.values[slot.number] && (slot.name == "mrz" || slot.type == identity::ValueType::kBirthDate))
      row.values[slot.number] = record.values[slot.number];
  }
  return absl::OkStatus();
}

absl::StatusOr<bool> UnknownNumbers::Add(Vault& vault, const ImportedRow& row) {
  const Author& author = vault.log().author();
  Case one{
      .reason = kCaseUnknownNumber,
      .evidence = fmt::format("listed as {}", row.status == RowStatus::kRevoked ? "revoked" : "suspended"),
      .row = std::make_shared<const HeldRecord>(
          HeldRecord{.number = row.key, .record = *row.record, .written = row.written}),
      .source = author.source.name,
      .ground = Cause::OfGround(author.why.ground).kind,
      .is_suspended = true};
  ASSIGN_OR_RETURN(const std::optional<Case::State> known, Cases(vault).StateOf(one));
  if (!known && to_open_.size() < kMostCasesOfTable) to_open_.emplace(row.line, std::move(one));
  return known.value_or(Case::kOpen) == Case::kOpen;
}

absl::Status UnknownNumbers::AddValid(Vault& vault, const ImportedRow& row) {
  for (const uint64_t key : Cases(vault).KeysOf(*row.record->type, row.key)) {
    ASSIGN_OR_RETURN(const std::vector<Case> all, Cases(vault).WithNumber(key));
    for (const Case& one : all) {
      if (one.reason == kCaseUnknownNumber && vault.log().author().source.HasName(one.source) &&
          one.IsOfSeries(*row.record) && MayNameHolder(one.row->record, *row.record))
        to_withdraw_.push_back(one.id);
    }
  }
  return absl::OkStatus();
}

absl::Status UnknownNumbers::Store(Vault& vault, const std::string& table) const {
  for (const uint64_t id : to_withdraw_) RETURN_IF_ERROR(Cases(vault).Remove(id));
  for (auto [line, one] : to_open_) {
    one.origin = fmt::format("{}, line {}", table, line);
    RETURN_IF_ERROR(Cases(vault).Open(one));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
