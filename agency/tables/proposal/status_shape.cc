#include "tables/proposal/status_shape.h"

#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>

#include <algorithm>

#include "identity/canonical/number.h"
#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

constexpr size_t kMostStatusTexts = 20;
constexpr size_t kFewRows = 4;  // so few may all have another status

// In whatever language: a day and a year, with a month in digits or letters. Or a spreadsheet's day of our time.
bool IsShapedLikeDate(const std::string& text) {
  constexpr size_t kLongest = 48;
  constexpr int kLastDay = 31, kFirstYear = 1300, kLastYear = 2700, kFirstDayNumber = 30'000,
                kLastDayNumber = 50'000;
  const std::vector<std::string> words = absl::StrSplit(Folded(text), ' ', absl::SkipEmpty());
  int number = 0;
  if (absl::SimpleAtoi(text, &number)) return number > kFirstDayNumber && number < kLastDayNumber;
  size_t days = 0, years = 0, others = 0;
  for (const std::string& word : words) {
    if (!absl::SimpleAtoi(word, &number)) continue;
    ++(number > 0 && number <= kLastDay && word.size() <= 2              ? days
       : word.size() == 2 || (number > kFirstYear && number < kLastYear) ? years
                                                                         : others);
  }
  const bool begins_so = !words.empty() && (absl::ascii_isdigit(words[0][0]) || words[0].size() > 2);
  return text.size() <= kLongest && begins_so && words.size() >= 3 && others == 0 && days > 0 &&
         days + years >= 2 && days + years <= 3;
}

// A remark may have a date or the number of a file. A code is a number, and stays.
CountedTexts PatternsOf(const SampleColumn& column) {
  CountedTexts patterns;
  for (const auto& [text, rows] : column.values) {
    const bool is_remark = text == StatusMapping::kAnyText || text.contains(' ');
    const std::string pattern = is_remark ? StatusMapping::PatternOf(text) : text;
    auto found = std::ranges::find(patterns, pattern, &CountedTexts::value_type::first);
    if (found == patterns.end()) found = patterns.emplace(found, pattern, 0);
    found->second += rows;
    if (patterns.size() > kMostStatusTexts) break;
  }
  return patterns;
}

// A column that may not be empty needs a date for "still in force": the end of the calendar, or whatever most rows have.
CountedTexts UsualDates(const SampleColumn& column, const ColumnFacts& facts, size_t rows) {
  CountedTexts usual;
  for (const auto& [text, count] : column.values) {
    const bool is_in_most = column.filled == rows && count * 2 > rows && count < rows && HasDates(facts);
    if ((is_in_most || MeansNever(text)) && usual.size() < kMostStatusTexts) usual.emplace_back(text, count);
  }
  return usual;
}

// "Mother's occupation" and "Informant" describe a person. "Registrar's decision" is about the record.
bool DescribesOtherPerson(const ColumnFacts& facts) {
  const ColumnMeaning meaning = facts.CertainMeaning();
  if (meaning.whose != "somebody_else_") return !meaning.whose.empty();
  return meaning.sure && !meaning.what.starts_with("status_kind");
}

}  // namespace

// "deleted_at" and "Fecha de anulación" say so however many rows they fill.
bool NamesCancellation(const std::string& heading) {
  constexpr std::string_view kStems[] = {" DELET", " CANCEL", " REVOK", " REVOC",
                                         " VOID",  " ANNUL",  " ANULA", " ANULOW"};
  const std::string words = " " + Folded(heading);
  return std::ranges::any_of(kStems, [&](std::string_view stem) { return words.contains(stem); });
}

bool HasDates(const ColumnFacts& facts) {
  const auto& values = facts.column->values;
  return (!facts.date.format.empty() && !facts.date.may_be_numbers) ||
         std::ranges::count_if(values, [](const auto& value) { return IsShapedLikeDate(value.first); }) * 5 >
             std::ssize(values) * 4;
}

std::optional<RowStatus> KnownStatus(const std::string& text) {
  constexpr std::pair<std::string_view, RowStatus> kMeanings[] = {{"is_valid", RowStatus::kValid},
                                                                  {"is_suspended", RowStatus::kSuspended},
                                                                  {"is_revoked", RowStatus::kRevoked},
                                                                  {"is_draft", RowStatus::kLeaveOut}};
  for (const auto& [meaning, status] : kMeanings) {
    if (SaysCell(text, meaning)) return status;
  }
  return std::nullopt;
}

bool IsCounter(const SampleColumn& column) {
  return std::ranges::all_of(column.values, [](const auto& value) {
    return value.second == 1 && identity::CanonicalInteger(value.first).ok();
  });
}

bool HasWordForInvalid(const SampleColumn& column) {
  return std::ranges::any_of(column.values,
                             [](const auto& value) { return KnownStatus(value.first) > RowStatus::kValid; });
}

bool MeansNever(const std::string& text) {
  constexpr std::string_view kWithoutSeparators[] = {"99991231", "31129999", "12319999", "29991231",
                                                     "00000000"};
  constexpr std::string_view kDaysAndMonths[] = {"00", "01", "1", "09", "12", "30", "31", "99", "JAN", "DEC"};
  // The years between are those of real dates, in some calendar.
  constexpr std::pair<int, int> kYears[] = {
      {0, 1000}, {1753, 1753}, {1899, 1900}, {2099, 2299}, {2900, 9999}};
  std::vector<std::string> words = absl::StrSplit(Folded(text), ' ');
  if (words.size() < 3) return std::ranges::count(kWithoutSeparators, text) > 0;
  words.resize(3);
  std::erase_if(words, [&](const std::string& word) { return std::ranges::count(kDaysAndMonths, word) > 0; });
  int year = 0;
  return words.size() == 1 && words[0].size() == 4 && absl::SimpleAtoi(words[0], &year) &&
         std::ranges::any_of(kYears,
                             [&](const auto& span) { return year >= span.first && year <= span.second; });
}

CountedTexts StatusTextsOf(const SampleColumn& column, const ColumnFacts& facts, size_t rows) {
  CountedTexts texts = PatternsOf(column), usual = UsualDates(column, facts, rows);
  if (!usual.empty() || (!facts.date.format.empty() && !facts.date.may_be_numbers) ||
      texts.size() > kMostStatusTexts) {
    texts = std::move(usual);
    texts.emplace_back(StatusMapping::kAnyText, 0);
  }
  if (column.filled < rows) texts.emplace_back("", SIZE_MAX);
  return texts;
}

// A few texts, or remarks and dates in a few rows. A column that counts the rows has none.
bool MayBeStatus(const SampleColumn& column, const ColumnFacts& facts, size_t rows) {
  if (HasWordForInvalid(column)) return true;
  if (column.filled == 0 || DescribesOtherPerson(facts)) return false;
  if (NamesCancellation(column.name)) return true;
  const size_t patterns = PatternsOf(column).size();
  if (NamesStatus(facts.meaning) || (patterns > 1 && patterns <= kMostStatusTexts &&
                                     patterns < column.values.size() && facts.date.format.empty()))
    return true;
  if (!UsualDates(column, facts, rows).empty()) return true;
  if (HasDates(facts) && column.filled == rows) return false;
  if (NamePartOf(facts) != NamePart::kNone && column.values.size() == column.filled && column.filled > 2)
    return false;
  if (NamePartOf(facts) == NamePart::kFamily && facts.meaning.sure)
    return false;  // Only some people have a former name.
  if (column.filled * 2 <= rows) return true;
  const bool all_differ = column.values.size() == rows;
  const bool counts = all_differ && rows > 2 && IsCounter(column);
  return column.values.size() <= kMostStatusTexts && !counts && (!all_differ || rows <= kFewRows);
}

bool MayBeStatus(const SampleColumn& column, size_t rows) {
  TableSample alone;
  alone.columns = {column};
  return MayBeStatus(column,
                     {column, MeaningOf(column.name), GuessDates(alone, {}).front(), /*chosen=*/false}, rows);
}

}  // namespace symbolon::office
