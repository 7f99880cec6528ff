#include "office/travellers/list_visas.h"

#include <set>

#include "base/status_macros.h"
#include "tables/proposal/date_guess.h"
#include "tables/text/written_date.h"

namespace symbolon::office {
namespace {

// Returns the formats in which the list's dates of birth may be written.
std::vector<DateReading> ReadingsOfBirthDates(const TravellerList& list) {
  std::set<WrittenOrder> seen;
  for (const Traveller& one : list.travellers)
    seen.insert(OrderOf(one.birth_date, identity::Calendar::kGregorian));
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

// "Ask the state" would be wrong while another of the traveller's passports is unchecked.
int RankOfVisaAnswer(const visas::VisaAnswer& one) {
  if (one.answer == visas::kValid) return 4;
  if (one.answer == visas::kAskTheState) return one.reason.empty() ? 1 : 3;
  return one.reason.empty() ? 2 : 0;
}

}  // namespace

absl::StatusOr<std::vector<std::optional<visas::VisaAnswer>>> CheckListedVisas(const TravellerList& list,
                                                                               const std::string& destination,
                                                                               const std::string& day,
                                                                               const AskAboutVisas& ask) {
  const std::vector<DateReading> readings = ReadingsOfBirthDates(list);
  std::vector<std::optional<visas::VisaAnswer>> best;
  std::vector<visas::VisaQuery> queries;
  std::vector<std::pair<size_t, const ListedDocument*>> asked_for;
  for (const Traveller& traveller : list.travellers) {
    std::set<std::string> states;
    for (const ListedDocument& document : traveller.documents) {
      if (document.kind != ListedDocument::Kind::kPassport) continue;
      states.insert(document.state);
      if (document.number.empty() || document.state.empty() || document.state == destination) continue;
      for (const std::string& born : PossibleBirthDates(traveller.birth_date, readings, day)) {
        queries.push_back({document.state, document.number, born});
        asked_for.emplace_back(best.size(), &document);
      }
    }
    best.emplace_back();
    if (states != std::set{destination}) best.back() = visas::VisaAnswer{visas::kNotChecked, "bad_input"};
  }

  ASSIGN_OR_RETURN(std::vector<visas::VisaAnswer> answers, ask(queries));
  for (size_t i = 0; i < answers.size(); ++i) {
    const auto [traveller, passport] = asked_for[i];
    if (answers[i].answer == visas::kValid && !passport->expiry.empty() && passport->expiry < day)
      answers[i] = {visas::kAskTheState, "passport_expired"};
    best[traveller] = std::ranges::max(*best[traveller], answers[i], {}, RankOfVisaAnswer);
  }
  return best;
}

}  // namespace symbolon::office
