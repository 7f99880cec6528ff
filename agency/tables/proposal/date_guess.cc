#include "tables/proposal/date_guess.h"

#include <absl/strings/ascii.h>

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "base/status_macros.h"
#include "tables/text/cell_guess.h"
#include "tables/text/vocabulary.h"
#include "tables/text/written_date.h"

namespace symbolon::office {
namespace {

constexpr size_t kEnoughDates = 1000;
constexpr size_t kNoDatesAfter = 50;
// One cell in this many may be a mistake, and is no evidence.
constexpr size_t kOneMistakeIn = 10;

using Texts = std::vector<std::string>;

// Spread over the column: a sorted register begins with the first days of a month.
Texts DateTextsOf(const SampleColumn& column) {
  Texts texts;
  const size_t step = column.values.size() / kEnoughDates + 1;
  for (size_t i = 0; i < column.values.size(); i += step) {
    const std::string& text = column.values[i].first;
    const bool has_no_digit = std::ranges::none_of(text, absl::ascii_isdigit);
    if (SaysNoEnd(text)) continue;
    if (!has_no_digit || !(IsNone(text) || IsPerhapsNone(text))) texts.push_back(text);
  }
  return texts;
}

// What one reading makes of a column.
struct DateTrial {
  DateReading reading;
  Texts dates{};  // empty where it reads none
  size_t readable = 0;
  bool has_real_date = false;  // years alone are no dates, and 12/2023 may be a number
};

DateTrial TryReading(const Texts& texts, DateReading reading) {
  DateTrial trial{std::move(reading), Texts(texts.size())};
  const identity::DateFormat format =
      identity::DateFormat::Parse(trial.reading.format).value_or(identity::DateFormat());
  for (size_t i = 0; i < texts.size() && (i < kNoDatesAfter || trial.readable > 0); ++i) {
    const identity::Canonical<Bytes> date = ReadDate(texts[i], format, trial.reading.calendar);
    if (!date.ok()) continue;
    trial.dates[i] = *date;
    ++trial.readable;
    trial.has_real_date |=
        date->find('X') == Bytes::npos || (texts[i].size() >= 8 && !date->starts_with('X'));
  }
  return trial;
}

bool HasYearLast(const std::string& text) {
  const WrittenOrder order = OrderOf(text, identity::Calendar::kEthiopian);  // it has the most months
  return order != WrittenOrder::kNothing && order != WrittenOrder::kYearFirst &&
         order != WrittenOrder::kYearFirstEither;
}

// The formats that have the separator of the texts. The most usual one comes first. Where the texts show no order of
// day and month, the mapping must not state one for later tables.
Texts FormatsFor(const Texts& texts) {
  std::map<char, size_t> separators;
  size_t compact = 0;
  for (const std::string& text : texts) {
    const size_t at = text.find_first_of("/-. ");
    compact += std::min(text.size(), text.find_first_not_of("0123456789")) >= 7;
    if (at != std::string::npos) ++separators[text[at]];
  }
  if (compact * 2 > texts.size()) return {"YYYYMMDD", "DDMMYYYY", "MMDDYYYY"};
  const auto most = std::ranges::max_element(separators, {}, [](const auto& one) { return one.second; });
  const std::string s(1, most == separators.end() ? '/' : most->first);
  const std::string day_first = "DD" + s + "MM" + s + "YYYY", month_first = "MM" + s + "DD" + s + "YYYY";
  if (std::ranges::any_of(texts, HasYearLast)) return {day_first, month_first, "YYYY-MM-DD"};
  return {"YYYY-MM-DD", day_first};
}

bool HasScript(const std::vector<SampleColumn>& columns, char32_t first, char32_t last) {
  const auto has = [&](const std::string& text) {
    const identity::Canonical<std::u32string> points = identity::DecodeUtf8(text);
    return points.ok() && std::ranges::any_of(*points, [&](char32_t c) { return c >= first && c <= last; });
  };
  // A few foreigners' names say nothing about the office.
  return std::ranges::any_of(columns, [&](const SampleColumn& column) {
    const auto some =
        column.values.begin() + static_cast<std::ptrdiff_t>(std::min(column.values.size(), kNoDatesAfter));
    return has(column.name) ||
           std::count_if(column.values.begin(), some, [&](const auto& value) { return has(value.first); }) *
                   2 >
               some - column.values.begin();
  });
}

bool HasAnyOf(const std::string& text, std::initializer_list<const char*> words) {
  const std::string folded = " " + Folded(text) + " ";
  return std::ranges::any_of(words, [&](const char* word) { return folded.find(word) != std::string::npos; });
}

// "Date of birth (E.C.)"
bool NamesEthiopianCalendar(const std::string& text) {
  return HasAnyOf(text, {" E C ", " EC ", " ETHIOPIAN CAL", " ETHIOPIAN DATE", " ዓ ም "});
}

bool NamesEthiopia(const std::string& text) {
  return HasAnyOf(text, {" ETH ", " ETHIOPIA", " ADDIS ", " KEBELE ", " WOREDA "});
}

// "Born (MM/DD/YYYY)". Empty if the name does not say it.
std::string OrderInName(const std::string& name) {
  if (HasAnyOf(name, {" DD MM ", " DDMM", " JJ MM ", " D M "})) return "DMY";
  return HasAnyOf(name, {" MM DD YY", " MM DD AA", " MMDDYY", " M D Y"}) ? "MDY" : "";
}

class DateGuesser {
 public:
  DateGuesser(const TableSample& table, const DateHints& hints)
      : current_year_(hints.current_year),
        prefers_ethiopian_(NamesEthiopianCalendar(table.title)),
        in_ethiopia_(hints.country == "ETH" || HasScript(table.columns, 0x1200, 0x137F) ||
                     NamesEthiopia(table.title)),
        in_nepal_(hints.country == "NPL" || HasScript(table.columns, 0x0900, 0x097F)) {
    for (const SampleColumn& column : table.columns) {
      prefers_ethiopian_ |= NamesEthiopianCalendar(column.name);
      in_ethiopia_ |= NamesEthiopia(column.name) ||
                      (!column.values.empty() && NamesEthiopia(column.values.front().first));
    }
    in_ethiopia_ |= prefers_ethiopian_;
  }

  // A register has one calendar. What one column may be, or is guessed to be, holds for the others too.
  std::vector<DateGuess> OfAll(const std::vector<SampleColumn>& columns) {
    std::vector<DateGuess> guesses(columns.size());
    const auto guess_all = [&] {
      std::ranges::transform(columns, guesses.begin(), std::bind_front(&DateGuesser::Of, this));
    };
    guess_all();
    for (const DateGuess& guess : guesses) {
      may_be_ethiopian_ |=
          std::ranges::count(guess.readings, identity::Calendar::kEthiopian, &DateReading::calendar) > 0;
      prefers_ethiopian_ |= guess.calendar == identity::Calendar::kEthiopian;
    }
    if (may_be_ethiopian_ || prefers_ethiopian_) guess_all();
    return guesses;
  }

  DateGuess Of(const SampleColumn& column) const {
    const Texts texts = DateTextsOf(column);
    if (texts.empty()) return {};
    std::vector<DateTrial> trials;
    const Texts formats = FormatsFor(texts);
    for (const identity::Calendar calendar :
         {identity::Calendar::kGregorian, identity::Calendar::kBuddhist, identity::Calendar::kSolarHijri,
          identity::Calendar::kEthiopian}) {
      for (const std::string& format : formats) trials.push_back(TryReading(texts, {format, calendar}));
    }
    std::ranges::stable_sort(trials, std::greater(), [&](const DateTrial& trial) {
      return std::pair(trial.readable,
                       prefers_ethiopian_ && trial.reading.calendar == identity::Calendar::kEthiopian);
    });
    DropUnlikelyEthiopian(trials);
    if (!trials.front().has_real_date || trials.front().readable * 2 < texts.size())
      return OfDayNumbers(texts);
    DateGuess guess;
    std::vector<const DateTrial*> open;
    for (const DateTrial& trial : trials) {
      const auto is_within = [&](const DateTrial* better) { return IsWithin(trial, *better); };
      if (!open.empty() && (std::ranges::any_of(open, is_within) || !IsRival(trial, trials.front())))
        continue;
      open.push_back(&trial);
      guess.readings.push_back(trial.reading);
    }
    guess.sure = open.size() == 1 && IsCalendarEvident(trials.front(), texts);
    if (guess.readings.front().calendar == identity::Calendar::kEthiopian && !guess.sure) {
      // It stays a choice. And one 30 February is more often a slip than another calendar.
      const DateReading gregorian{guess.readings.front().format};
      std::erase_if(guess.readings,
                    [&](const DateReading& reading) { return reading.Name() == gregorian.Name(); });
      const bool is_slip = !prefers_ethiopian_ && !in_ethiopia_ && HasOneSlipIn(gregorian, texts);
      guess.readings.insert(guess.readings.begin() + (is_slip ? 0 : 1), gregorian);
    }
    static_cast<DateReading&>(guess) = guess.readings.front();
    return guess;
  }

  // Years around 1400 may be those of the lunar Hijri calendar, which has no 31st day. Nepal's years look Gregorian.
  bool IsCalendarEvident(const DateTrial& trial, const Texts& texts) const {
    if (trial.reading.calendar == identity::Calendar::kEthiopian) return in_ethiopia_;
    if (trial.reading.calendar != identity::Calendar::kSolarHijri) return !in_nepal_;
    return std::ranges::any_of(texts, [&](const std::string& text) {
      const std::string words = " " + Folded(text) + " ";
      const bool has_name = words.find_first_not_of("0123456789 T") != std::string::npos;
      return trial.reading.Read(text).ok() && (has_name || words.find(" 31 ") != std::string::npos);
    });
  }

 private:
  // Its years look Gregorian. Outside Ethiopia, only a 13th month or a 30 February speaks for it.
  void DropUnlikelyEthiopian(std::vector<DateTrial>& trials) const {
    if (in_ethiopia_) return;
    const auto other = std::ranges::find_if(trials, [](const DateTrial& trial) {
      return trial.reading.calendar != identity::Calendar::kEthiopian;
    });
    const size_t otherwise = other->readable;
    const std::string next_year = std::to_string(current_year_ + 1);
    std::erase_if(trials, [&](const DateTrial& trial) {
      if (trial.reading.calendar != identity::Calendar::kEthiopian) return false;
      return (trial.readable <= otherwise && !may_be_ethiopian_) ||
             (current_year_ > 0 && std::ranges::max(trial.dates) >= next_year);
    });
  }

  // A 13th month is none: that of the Ethiopian calendar lies in September.
  static bool HasOneSlipIn(const DateReading& gregorian, const Texts& texts) {
    size_t slips = 0;
    for (const std::string& text : texts) {
      const identity::Canonical<Bytes> other =
          DateReading{gregorian.format, identity::Calendar::kEthiopian}.Read(text);
      if (other.ok() && !gregorian.Read(text).ok()) slips += other->substr(5, 2) == "09" ? 2 : 1;
    }
    return slips == 1;
  }

  // It reads no date that `better` does not read in the same way.
  static bool IsWithin(const DateTrial& trial, const DateTrial& better) {
    const bool has_other_order =
        trial.readable == better.readable && trial.reading.calendar == better.reading.calendar &&
        !better.reading.format.starts_with('Y') && !trial.reading.format.starts_with('Y');
    // 01/01/2024 is the same in both orders, but the next table has other dates.
    return !has_other_order &&
           std::ranges::equal(trial.dates, better.dates,
                              [](const auto& a, const auto& b) { return a.empty() || a == b; });
  }

  // The dates that only the best reading has must be many more than those that only this one has, and not just a stray one.
  static bool IsRival(const DateTrial& trial, const DateTrial& best) {
    size_t only_best = 0, only_this = 0, different = 0;
    for (size_t i = 0; i < best.dates.size(); ++i) {
      only_best += !best.dates[i].empty() && trial.dates[i].empty();
      only_this += best.dates[i].empty() && !trial.dates[i].empty();
      different += !best.dates[i].empty() && !trial.dates[i].empty() && best.dates[i] != trial.dates[i];
    }
    const bool has_other_calendar = trial.reading.calendar != best.reading.calendar;
    // Few days tell the Ethiopian calendar from the Gregorian one: the 31st, and the 13th month.
    if (has_other_calendar && different > 0)
      return only_best <= only_this * kOneMistakeIn +
                              (best.reading.calendar == identity::Calendar::kEthiopian ? 1 : 0) ||
             only_best * kEnoughDates < different * kOneMistakeIn;
    if (only_best == 0) return true;
    return different > 0 && (only_this * kOneMistakeIn > only_best || only_best * kOneMistakeIn < different);
  }

  static DateGuess OfDayNumbers(const Texts& texts) {
    DateGuess guess;
    const DateTrial trial = TryReading(texts, {"DAYS1900"});
    const size_t long_ones = std::ranges::count_if(texts, [](const std::string& text) {
      return std::min(text.size(), text.find_first_not_of("0123456789")) == 5 && text.front() != '0';
    });
    if (trial.readable * 2 <= texts.size() || long_ones * 2 <= texts.size()) return guess;
    guess.readings = {{"DAYS1900"}, {"DAYS1904"}};
    guess.format = "DAYS1900";
    guess.sure = false;
    guess.may_be_numbers = true;
    return guess;
  }

  int current_year_;
  bool prefers_ethiopian_;
  bool may_be_ethiopian_ = false;
  bool in_ethiopia_;
  bool in_nepal_;
};

std::string OrderNamed(const DateReading& reading) {
  return identity::DateFormat::Parse(reading.format).value_or(identity::DateFormat()).order();
}

// Where a column leaves only the order of day and month open, its name or the other columns may show it.
void FollowOrder(DateGuess& guess, const std::set<std::string>& orders, bool is_calendar_evident) {
  if (guess.sure || guess.may_be_numbers || orders.size() != 1) return;
  const auto others = std::stable_partition(
      guess.readings.begin(), guess.readings.end(),
      [&](const DateReading& reading) { return OrderNamed(reading) == *orders.begin(); });
  guess.sure = is_calendar_evident && others - guess.readings.begin() == 1;
  static_cast<DateReading&>(guess) = guess.readings.front();
}

}  // namespace

std::string DateReading::Name() const {
  return calendar == identity::Calendar::kGregorian
             ? format
             : format + " " + std::string(identity::CalendarName(calendar));
}

std::optional<DateReading> DateReading::Named(const std::string& name) {
  const size_t space = name.rfind(' ');
  const std::optional<identity::Calendar> calendar = identity::CalendarNamed(name.substr(space + 1));
  DateReading reading{calendar ? name.substr(0, space) : name,
                      calendar.value_or(identity::Calendar::kGregorian)};
  const std::optional<identity::DateFormat> format = identity::DateFormat::Parse(reading.format);
  return format && !format->is_mrz() ? std::optional(reading) : std::nullopt;
}

identity::Canonical<Bytes> DateReading::Read(const std::string& text) const {
  return ReadDate(text, identity::DateFormat::Parse(format).value_or(identity::DateFormat()), calendar);
}

std::vector<DateGuess> GuessDates(const TableSample& table, const DateHints& hints) {
  const std::vector<SampleColumn>& columns = table.columns;
  DateGuesser guesser(table, hints);
  std::vector<DateGuess> guesses = guesser.OfAll(columns);
  std::set<std::string> orders;
  for (size_t i = 0; i < columns.size(); ++i) {
    const DateGuess& guess = guesses[i];
    if (guess.format.empty()) continue;
    const bool shows_order = std::ranges::any_of(columns[i].values, [&](const auto& value) {
      const WrittenOrder order = OrderOf(value.first, guess.calendar);
      return order == WrittenOrder::kDayFirst || order == WrittenOrder::kMonthFirst;
    });
    // A column that has both orders leaves the others in doubt, too.
    for (const DateReading& reading : guess.readings) {
      if (shows_order && !reading.format.starts_with('Y')) orders.insert(OrderNamed(reading));
    }
  }
  for (size_t i = 0; i < columns.size(); ++i) {
    if (guesses[i].sure) continue;
    const std::string named = OrderInName(columns[i].name);
    FollowOrder(guesses[i], named.empty() ? orders : std::set{named},
                guesser.IsCalendarEvident({guesses[i]}, DateTextsOf(columns[i])));
  }
  return guesses;
}

absl::StatusOr<Question> DateQuestion(const SampleColumn& column, const DateGuess& guess,
                                      const Answers& answers) {
  Question question{.kind = Question::Kind::kDate,
                    .id = "date:" + column.name,
                    .column = column.name,
                    .answer = guess.Name()};
  std::vector<DateReading> readings = guess.readings;
  const auto said = answers.find(question.id);
  for (const auto& more :
       {DateReading::Named(guess.Name()), DateReading::Named(said == answers.end() ? "" : said->second)}) {
    if (more && std::ranges::count(readings, more->Name(), &DateReading::Name) == 0)
      readings.push_back(*more);
  }
  // The text that shows the difference best.
  size_t most = 0;
  for (const std::string& text : DateTextsOf(column)) {
    std::set<std::string> dates;
    for (const DateReading& reading : readings) {
      const identity::Canonical<Bytes> date = reading.Read(text);
      if (date.ok()) dates.insert(*date);
    }
    if (dates.size() <= most && !question.text.empty()) continue;
    most = dates.size();
    question.text = text;
  }
  for (const DateReading& reading : readings) {
    const identity::Canonical<Bytes> date = reading.Read(question.text);
    question.choices.push_back({reading.Name(), date.ok() ? *date : ""});
  }
  question.choices.push_back({"other"});
  RETURN_IF_ERROR(question.Take(answers));
  return question;
}

}  // namespace symbolon::office
