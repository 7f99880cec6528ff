#include "tables/record_rules.h"

#include <absl/strings/numbers.h>

#include <algorithm>
#include <optional>

#include "identity/canonical/date.h"
#include "identity/travel_documents.h"
#include "tables/mapping.h"
#include "tables/passport_doubts.h"
#include "tables/value_doubts.h"
#include "tables/zone_check.h"

namespace symbolon::office {
namespace {

constexpr int kOldestAge = 125, kYoungestSpouse = 12;

// As far as `date` is known.
bool IsAfterDay(ByteView date, ByteView day) {
  const ByteView known = date.substr(0, date.find('X'));
  return !day.empty() && known > day.substr(0, known.size());
}

std::optional<int> YearsBetween(ByteView from, ByteView to) {
  int first = 0, last = 0;
  if (!absl::SimpleAtoi(Bytes(from.substr(0, 4)), &first) || !absl::SimpleAtoi(Bytes(to.substr(0, 4)), &last))
    return std::nullopt;
  return last - first;
}

}  // namespace

std::string LatestDay(uint64_t time_ms) {
  constexpr uint64_t kFirstZoneMs = uint64_t{14} * 3600 * 1000;
  constexpr uint64_t kDayMs = 86'400'000, kFirstDayOfUnix = 25'569;
  const uint64_t number = kFirstDayOfUnix + (time_ms + kFirstZoneMs) / kDayMs;
  const auto day = identity::DayOfNumber(static_cast<double>(number), identity::DayCount::kExcel1900);
  return day ? identity::FormatDate(*day) : "9999-12-31";
}

std::vector<const identity::Slot*> FutureDates(const identity::Record& record, const std::string& today) {
  std::vector<const identity::Slot*> future;
  for (const identity::Slot& slot : record.type->slots) {
    const std::optional<Bytes>& date = record.values[slot.number];
    const bool is_event = date && HoldsDate(slot) && slot.presence != identity::Presence::kDerived &&
                          slot.name != "expiry_date" && slot.name != "valid_from";
    if (is_event && IsAfterDay(*date, today)) future.push_back(&slot);
  }
  return future;
}

std::vector<identity::Finding> Implausibilities(const identity::Record& record) {
  const bool is_marriage = record.type->name == "marriage";
  if (!is_marriage && record.type->name != "death") return {};
  std::vector<identity::Finding> found;
  const identity::Slot* const event =
      identity::FindSlot(*record.type, is_marriage ? "marriage_date" : "death_date");
  const ByteView date = record.Get(event->name);
  if (IsAfterDay(date, record.Get("registration_date")))
    found.push_back({event, identity::RejectCode::kAfterRegistration});
  for (const identity::Slot& slot : record.type->slots) {
    if (slot.type != identity::ValueType::kBirthDate) continue;
    const std::optional<int> age = YearsBetween(record.Get(slot.name), date);
    if (age && (*age > kOldestAge || (is_marriage && *age < kYoungestSpouse)))
      found.push_back({&slot, identity::RejectCode::kUnlikelyAge});
  }
  const auto is_shared = [&](const std::string& name) {
    return record.Get("party_1_" + name) == record.Get("party_2_" + name);
  };
  if (is_marriage && is_shared("family_name") && is_shared("given_name") && is_shared("birth_date"))
    found.push_back(
        {identity::FindSlot(*record.type, "party_2_family_name"), identity::RejectCode::kSameParties});
  return found;
}

static std::vector<identity::Finding> DoubtsAbout(const identity::Record& record, ByteView number) {
  std::vector<identity::Finding> doubts = DoubtsOfValues(record, number);
  for (const identity::Finding& odd : Implausibilities(record)) doubts.push_back(odd);
  for (const identity::Finding& warning : identity::Validate(record).warnings) doubts.push_back(warning);
  for (const identity::Slot* slot : CompareWithZone(record).doubtful)
    doubts.push_back({slot, identity::RejectCode::kNameNotInMrz});
  for (const identity::Finding& doubt : DoubtsAboutPassport(record)) doubts.push_back(doubt);
  if (identity::HasExpiryOutsideZone(record))
    doubts.push_back(
        {identity::FindSlot(*record.type, "expiry_date"), identity::RejectCode::kMrzContradicts});
  return doubts;
}

std::vector<identity::Finding> WarningsOfCorrection(const identity::Record& before,
                                                    const identity::Record& after, ByteView number) {
  const std::vector<identity::Finding> published = DoubtsAbout(before, number);
  std::vector<identity::Finding> warnings = DoubtsAbout(after, number);
  std::erase_if(warnings, [&](const identity::Finding& now) {
    return before.values[now.slot->number] == after.values[now.slot->number] &&
           std::ranges::any_of(
               published, [&](const auto& old) { return old.slot == now.slot && old.reason == now.reason; });
  });
  return warnings;
}

bool BarsNewVersion(identity::RejectCode warning) {
  return warning == identity::RejectCode::kAfterRegistration ||
         warning == identity::RejectCode::kNoLatinFamilyName;
}

std::vector<identity::Finding> FaultsOfNewVersion(const identity::Record& record, uint64_t now_ms) {
  std::vector<identity::Finding> faults;
  for (const identity::Slot* slot : FutureDates(record, LatestDay(now_ms)))
    faults.push_back({slot, identity::RejectCode::kInFuture});
  for (const identity::Slot* slot : CompareWithZone(record).contradicted)
    faults.push_back({slot, identity::RejectCode::kMrzContradicts});
  for (const identity::Finding& finding : Implausibilities(record)) {
    if (BarsNewVersion(finding.reason)) faults.push_back(finding);
  }
  return faults;
}

bool MayHaveExistedAt(const identity::Record& record, uint64_t time_ms) {
  const std::string day = LatestDay(time_ms);
  return !IsAfterDay(record.Get("registration_date"), day) && !IsAfterDay(record.Get("issue_date"), day);
}

}  // namespace symbolon::office
