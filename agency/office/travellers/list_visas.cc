#include "office/travellers/list_visas.h"

#include <absl/time/civil_time.h>
#include <fmt/format.h>

#include <map>
#include <set>

#include "base/status_macros.h"
#include "tables/proposal/date_guess.h"
#include "tables/text/written_date.h"

namespace symbolon::office {
namespace {

// Each day costs a call of the issuer's service.
constexpr size_t kMostArrivalDays = 31;

// Returns the formats in which these dates of the list may be written.
std::vector<DateReading> ReadingsOf(const TravellerList& list,
                                    std::initializer_list<std::string Traveller::*> dates) {
  std::set<WrittenOrder> seen;
  for (const Traveller& one : list.travellers) {
    for (const auto date : dates) seen.insert(OrderOf(one.*date, identity::Calendar::kGregorian));
  }
  const bool day_first = seen.contains(WrittenOrder::kDayFirst);
  if (day_first != seen.contains(WrittenOrder::kMonthFirst))
    return {{day_first ? "DD/MM/YYYY" : "MM/DD/YYYY"}};
  return {{"DD/MM/YYYY"}, {"MM/DD/YYYY"}};
}

std::set<std::string> PossibleBirthDates(const std::string& text, const std::vector<DateReading>& readings,
                                         const std::string& day) {
  const std::string with_century = InThisCentury(text, /*year_first=*/false);
  std::set<std::string> dates;
  for (const DateReading& reading : readings) {
    const identity::Canonical<Bytes> date = reading.Read(with_century);
    if (date.ok() && !date->empty())
      dates.insert(with_century != text && *date > day ? "19" + date->substr(2) : *date);
  }
  return dates;
}

// Returns nothing unless the text has exactly one reading.
std::optional<absl::CivilDay> ClearDay(const std::string& text, const std::vector<DateReading>& readings) {
  std::set<absl::CivilDay> days;
  for (const DateReading& reading : readings) {
    const identity::Canonical<Bytes> date = reading.Read(InThisCentury(text, /*year_first=*/false));
    if (absl::CivilDay day; date.ok() && absl::ParseCivilTime(*date, &day)) days.insert(day);
  }
  return days.size() == 1 ? std::optional(*days.begin()) : std::nullopt;
}

// The passports that are asked about for one day.
struct QueriesOfDay {
  std::vector<visas::VisaQuery> queries;
  std::vector<std::pair<size_t, const ListedDocument*>> asked_for;  // with the traveller's index
};

// "Ask the state" would be wrong while another of the traveller's passports is unchecked.
int RankOfVisaAnswer(const visas::VisaAnswer& one) {
  if (one.answer == visas::kValid) return 5;
  if (IsRevokedOrSuspended(one)) return 4;
  if (one.answer == visas::kAskTheState) return one.reason.empty() ? 1 : 3;
  return one.reason.empty() ? 2 : 0;
}

}  // namespace

bool IsRevokedOrSuspended(const visas::VisaAnswer& answer) {
  return answer.reason == "revoked" || answer.reason == "suspended";
}

// An old date, as in a reused form, would make a visa valid that has expired since. Yesterday's flight may be late.
std::vector<std::string> SettleArrivalDays(TravellerList& list, const std::string& today) {
  constexpr int kDaysOfYear = 366;
  absl::CivilDay now;
  absl::ParseCivilTime(today, &now);
  const std::vector<DateReading> readings = ReadingsOf(list, {&Traveller::birth_date, &Traveller::arrival});
  std::vector<std::string> days;
  std::set<absl::CivilDay> used;
  uint64_t ignored = 0, unusual = 0;
  for (const Traveller& traveller : list.travellers) {
    days.push_back(today);
    if (traveller.arrival.empty()) continue;
    const std::optional<absl::CivilDay> day = ClearDay(traveller.arrival, readings);
    if (!day || *day < now - 1 || (used.size() == kMostArrivalDays && !used.contains(*day))) {
      ++ignored;
      continue;
    }
    used.insert(*day);
    unusual += *day < now || *day > now + kDaysOfYear;
    days.back() = absl::FormatCivilTime(*day);
  }
  if (const uint64_t missing = std::ranges::count(list.travellers, "", &Traveller::arrival); missing > 0)
    list.remarks.push_back(
        {"arrival_missing",
         fmt::format("Travellers for whom no day of arrival was found on the list, and whose "
                     "eVisas are checked for today: {}.",
                     missing),
         {missing}});
  if (ignored > 0)
    list.remarks.push_back({"arrival_ignored",
                            fmt::format("Travellers whose day of arrival on the list is unclear or over, and "
                                        "whose eVisas are checked for today: {}.",
                                        ignored),
                            {ignored}});
  if (unusual > 0)
    list.remarks.push_back({"arrival_unusual",
                            fmt::format("Travellers whose eVisas are checked for yesterday or for over a "
                                        "year ahead, as the list states: {}.",
                                        unusual),
                            {unusual}});
  return days;
}

absl::StatusOr<std::vector<std::optional<visas::VisaAnswer>>> CheckListedVisas(
    const TravellerList& list, const std::string& destination, const std::vector<std::string>& days,
    const AskAboutVisas& ask) {
  const std::vector<DateReading> readings = ReadingsOf(list, {&Traveller::birth_date});
  std::vector<std::optional<visas::VisaAnswer>> best;
  std::map<std::string, QueriesOfDay> by_day;
  for (const Traveller& traveller : list.travellers) {
    const std::string& day = days[best.size()];
    const std::set<std::string> birth_dates = PossibleBirthDates(traveller.birth_date, readings, day);
    std::set<std::string> states;
    for (const ListedDocument& document : traveller.documents) {
      if (document.kind != ListedDocument::Kind::kPassport) continue;
      states.insert(document.state);
      if (document.number.empty() || document.state.empty() || document.state == destination) continue;
      for (const std::string& born : birth_dates) {
        by_day[day].queries.push_back({document.state, document.number, born});
        by_day[day].asked_for.emplace_back(best.size(), &document);
      }
    }
    best.emplace_back();
    if (states == std::set{destination}) continue;
    best.back() = visas::VisaAnswer{visas::kNotChecked, "bad_input"};
    if (birth_dates.empty() && !traveller.birth_date.empty()) best.back()->unreadable = "birth_date";
  }

  for (const auto& [day, of_day] : by_day) {
    ASSIGN_OR_RETURN(std::vector<visas::VisaAnswer> answers, ask(of_day.queries, day));
    for (size_t i = 0; i < answers.size(); ++i) {
      const auto [traveller, passport] = of_day.asked_for[i];
      if (answers[i].answer == visas::kValid && !passport->expiry.empty() && passport->expiry < day)
        answers[i] = {visas::kAskTheState, "passport_expired"};
      best[traveller] = std::ranges::max(*best[traveller], answers[i], {}, RankOfVisaAnswer);
    }
  }
  return best;
}

}  // namespace symbolon::office
