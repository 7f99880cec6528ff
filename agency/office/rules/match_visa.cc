#include "office/rules/match_visa.h"

#include <algorithm>

#include "identity/travel_documents.h"
#include "office/rules/match.h"

namespace symbolon::office {
namespace {

enum class DatesFit : uint8_t { kNo, kIssue, kAll };

// Two visas may both end with their passport, so an equal expiry does not outweigh different days of issue.
DatesFit FitOfDates(const identity::Record& row, const identity::Record& visa) {
  const bool knows_issue = !row.Get("issue_date").empty() && !visa.Get("issue_date").empty();
  if (knows_issue && row.Get("issue_date") != visa.Get("issue_date")) return DatesFit::kNo;
  if (row.Get("expiry_date") == visa.Get("expiry_date")) return DatesFit::kAll;
  return knows_issue ? DatesFit::kIssue : DatesFit::kNo;
}

}  // namespace

bool VisaRow::OmitsOptionalData() const {
  return identity::VisaNumberIn(record.Get("mrz")).empty();
}

bool MayBeSameVisa(const identity::Record& a, const identity::Record& b) {
  return identity::TravelKindOf(a) == identity::kVisaKind &&
         identity::TravelKindOf(b) == identity::kVisaKind && identity::SeriesOf(a) != identity::SeriesOf(b) &&
         IsSamePerson(a, b) && FitOfDates(a, b) != DatesFit::kNo;
}

// Revoked visas count too, or repeating a cancellation would reach the next visa.
VisaMatch MatchVisa(const VisaRow& row, const std::vector<OtherVisa>& others) {
  const bool may_contradict_table = row.ends && !row.is_known && row.OmitsOptionalData();
  std::vector<const OtherVisa*> fitting;
  DatesFit best = DatesFit::kNo;
  for (const OtherVisa& other : others) {
    if (other.has_own_row && !may_contradict_table) continue;
    const DatesFit fit = FitOfDates(row.record, other.stored.held->record);
    if (fit > best) fitting.clear();
    best = std::max(best, fit);
    if (fit == best) fitting.push_back(&other);
  }
  if (!row.is_known && best != DatesFit::kNo && fitting.size() == 1 && !fitting[0]->has_own_row)
    return {.meant = &fitting[0]->stored};
  if (!row.ends) {
    // A valid row that fits several visas is a further one, unless it may be an old export of a revoked visa.
    const auto revoked = std::ranges::find_if(
        fitting, [](const OtherVisa* other) { return other->stored.version.standing != Standing::kValid; });
    return {.meant = best != DatesFit::kNo && revoked != fitting.end() ? &(*revoked)->stored : nullptr};
  }
  VisaMatch match;
  if (row.is_known && best == DatesFit::kNo) return match;
  for (const OtherVisa* const other : fitting) {
    if (other->stored.version.standing == Standing::kValid)
      match.doubtful.push_back(other->stored.version.id);
  }
  return match;
}

}  // namespace symbolon::office
