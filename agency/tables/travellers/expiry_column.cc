#include "tables/travellers/expiry_column.h"

#include <algorithm>

#include "base/status_macros.h"
#include "identity/travel_documents.h"
#include "tables/text/written_date.h"

namespace symbolon::office {
namespace {

constexpr char kYearFirst[] = "YYYY/MM/DD";

bool IsSixDigits(const std::string& text) {
  return text.size() == 6 && text.find_first_not_of("0123456789") == std::string::npos;
}

// No passport on a list has expired before 2000. Returns an empty text for anything but a whole date.
std::string ListedDay(std::string text, const DateReading& reading) {
  if (IsSixDigits(text)) text.insert(4, "/").insert(2, "/");
  const identity::Canonical<Bytes> day = reading.Read(InThisCentury(text, reading.format.starts_with('Y')));
  return day.ok() && day->find('X') == Bytes::npos && !IsStandInDate(*day) ? *day : "";
}

// Returns the days that six digits may mean. Only a heading such as "Expiry (YYMMDD)" settles their order.
std::set<std::string> DaysOfSixDigits(const std::string& text, const std::string& heading) {
  std::set<std::string> days;
  for (const auto& [order, format] :
       {std::pair("YYMMDD", +kYearFirst), {"DDMMYY", "DD/MM/YYYY"}, {"MMDDYY", "MM/DD/YYYY"}}) {
    const bool is_stated = ColumnKey(heading).find(order) != std::string::npos;
    if (is_stated) days.clear();
    days.insert(ListedDay(text, {format}));
    if (is_stated) break;
  }
  days.erase("");
  return days;
}

SampleColumn WithWholeYears(const std::string& name, const std::set<std::string>& texts) {
  SampleColumn column{.name = name};
  for (const std::string& text : texts) {
    if (!text.empty()) column.values.emplace_back(InThisCentury(text, /*year_first=*/false), 1);
  }
  column.filled = column.values.size();
  return column;
}

}  // namespace

bool IsListedDate(const std::string& text) {
  return text.size() > sizeof "45343" &&
         std::ranges::any_of(std::initializer_list<const char*>{"DD/MM/YYYY", "MM/DD/YYYY"},
                             [&](const char* format) {
                               const identity::Canonical<Bytes> date =
                                   DateReading{format}.Read(InThisCentury(text, /*year_first=*/false));
                               return date.ok() && date->find('X') == Bytes::npos;
                             });
}

ExpiryColumn::ExpiryColumn(const ListTable& table, size_t column, const std::set<std::string>& texts)
    : column_{.name = table.NameOf(column)},
      day_numbers_{table.days == identity::DayCount::k1904 ? "DAYS1904" : "DAYS1900"} {
  for (const std::string& text : texts) column_.values.emplace_back(text, 1);
  std::set<std::string> dates;
  for (const size_t births : table.With({Heading::kBirthDate})) {
    for (const TableRow& row : table.rows) dates.insert(ListedCell(row, births));
  }
  TableSample sample;
  sample.columns = {WithWholeYears(column_.name, texts), WithWholeYears("", dates)};
  const DateGuess guess = GuessDates(sample, {})[0];
  readings_ = guess.sure && !guess.format.empty() ? std::vector{DateReading{guess.format, guess.calendar}}
                                                  : guess.readings;
  std::erase_if(readings_, [&](const DateReading& one) {
    return guess.may_be_numbers || one.calendar == identity::Calendar::kEthiopian;
  });

  // Only a number above 31, or the heading, shows where a short year stands.
  const auto has_two_places = [](const std::string& text) {
    return InThisCentury(text, true) != InThisCentury(text, false);
  };
  if (std::ranges::none_of(texts, has_two_places)) return;
  dates.insert(texts.begin(), texts.end());
  const std::string name = ColumnKey(column_.name);
  std::ptrdiff_t for_year_first = 0;
  if (name.contains("YY")) for_year_first = name.find("YY") < name.find("DD") ? 1 : -1;
  for (const std::string& text : dates) {
    if (!has_two_places(text)) continue;
    for_year_first += ListedDay(text, {kYearFirst}).empty() ? 0 : 1;
    for_year_first -= (ListedDay(text, {"DD/MM/YYYY"}) + ListedDay(text, {"MM/DD/YYYY"})).empty() ? 0 : 1;
  }
  if (for_year_first > 0) readings_.clear();
  if (for_year_first >= 0) readings_.push_back({kYearFirst});
}

std::set<std::string> ExpiryColumn::DaysOf(const std::string& text) const {
  if (SaysNoEnd(text)) return {identity::kNoExpiry};
  if (IsSixDigits(text) && !is_answered_) return DaysOfSixDigits(text, column_.name);
  std::set<std::string> days;
  for (const DateReading& reading : readings_) {
    const std::string day = ListedDay(text, reading);
    // Few lists have a short year first. So that reading may spare a passport, but casts no doubt on a good one.
    if (!day.empty() && (reading.format != kYearFirst || days.empty() || day > *days.begin()))
      days.insert(day);
  }
  if (!days.empty() || is_answered_) return days;
  // Several people may have filled in the form.
  days = {ListedDay(text, {"DD/MM/YYYY"}), ListedDay(text, {"MM/DD/YYYY"}),
          text.size() >= sizeof "45343" - 1 ? ListedDay(text, day_numbers_) : ""};
  days.erase("");
  return days;
}

absl::Status ExpiryColumn::Ask(const ListOptions& options, TravellerList& list) {
  const auto doubtful = std::ranges::find_if(
      column_.values, [&](const auto& value) { return MayHaveExpired(DaysOf(value.first), options.today); });
  if (doubtful == column_.values.end() && !options.answers.contains("date:" + column_.name))
    return absl::OkStatus();
  DateGuess guess;
  guess.readings =
      readings_.size() > 1 ? readings_ : std::vector<DateReading>{{"DD/MM/YYYY"}, {"MM/DD/YYYY"}};
  if (std::ranges::any_of(column_.values, [](const auto& value) { return IsSixDigits(value.first); }))
    guess.readings = {{"DD/MM/YYYY"}, {"MM/DD/YYYY"}, {kYearFirst}};
  ASSIGN_OR_RETURN(Question question, DateQuestion(column_, guess, options.answers));
  question.choices.pop_back();  // That is "other". The answer "none" to "column:expiry" says so here.
  RETURN_IF_ERROR(question.Take(options.answers));
  if (doubtful != column_.values.end()) question.text = doubtful->first;
  for (Question::Choice& choice : question.choices) {
    const DateReading reading = DateReading::Named(choice.answer).value_or(day_numbers_);
    choice.reads = ListedDay(question.text, reading);
    if (choice.answer == question.answer) readings_ = {reading};
  }
  is_answered_ = options.answers.contains(question.id);
  question.open = false;
  if (std::ranges::count(list.questions, question.id, &Question::id) == 0)
    list.questions.push_back(std::move(question));
  return absl::OkStatus();
}

}  // namespace symbolon::office
