#include "tables/proposal/column_choices.h"

#include <absl/status/status.h>
#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <iterator>
#include <numeric>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/status_macros.h"
#include "identity/canonical/country.h"
#include "identity/catalogue/catalogue.h"
#include "tables/mapping.h"
#include "tables/proposal/column_slots.h"
#include "tables/proposal/proposal.h"
#include "tables/proposal/question.h"
#include "tables/proposal/status_shape.h"
#include "tables/proposal/table_sample.h"
#include "tables/text/cell_guess.h"
#include "tables/text/country_names.h"
#include "tables/text/foreign_words.h"

namespace symbolon::office {
namespace {

using WordValues = std::vector<std::pair<std::string, std::string>>;

// The lines of ColumnChoice::answer. Answers to questions follow, as "ID=ANSWER".
enum AnswerLine : uint8_t { kColumnLine, kTypeLine, kReadingLine, kFirstWordLine };

constexpr std::string_view kRegisteredAtWedding = "attribute:registration_date=same:marriage_date";
constexpr size_t kMostWordsOfCodes = 12, kMostWaysOffered = 6, kMostCountriesLookedUp = 300;

template <class Check>
bool MostTexts(const SampleColumn& column, const Check& check) {
  return std::ranges::count_if(column.values, [&](const auto& value) { return check(value.first); }) * 2 >
         std::ssize(column.values);
}

// A few texts that repeat. In a tiny table, nothing need repeat.
bool HasFewTexts(const SampleColumn& column, size_t most) {
  return column.values.size() <= most &&
         (column.values.size() * 4 <= column.filled * 3 || column.filled <= 3);
}

// Whether the `count` most frequent texts fill more than half of the rows, or two of them more than three quarters.
bool FillMostRows(const SampleColumn& column, size_t count) {
  std::vector<size_t> rows;
  std::ranges::transform(column.values, std::back_inserter(rows),
                         [](const auto& value) { return value.second; });
  std::ranges::sort(rows, std::greater());
  rows.resize(count);
  return std::accumulate(rows.begin(), rows.end(), size_t{0}) * 2 * count > column.filled * (2 * count - 1);
}

bool NamesCountries(const SampleColumn& column) {
  return column.values.size() <= kMostCountriesLookedUp &&
         MostTexts(column, [](const std::string& text) { return TypedCountry(text).has_value(); });
}

// A column with the properties that need a look at all of its texts. Each attribute is compared with them.
struct ScannedColumn {
  explicit ScannedColumn(const ColumnFacts& of)
      : facts(of),
        has_dates(HasDates(of)),
        has_words(HoldsWords(*of.column)),
        is_zone(MostTexts(*of.column, [](const std::string& text) { return text.contains("<<"); })),
        has_digits(MostTexts(*of.column, [](const std::string& text) {
          return text.find_first_of("0123456789") != std::string::npos;
        })) {}

  const ColumnFacts& facts;
  const bool has_dates, has_words, is_zone, has_digits;
};

bool FitsCells(const identity::Slot& slot, const ScannedColumn& scanned) {
  using enum identity::ValueType;
  constexpr size_t kMostSexes = 4, kShortestHash = 40, kLongestCount = 3;
  const auto& [facts, has_dates, has_words, is_zone, has_digits] = scanned;
  const SampleColumn& column = *facts.column;
  if (HoldsDate(slot))
    return has_dates || facts.date.may_be_numbers || (slot.type == kBirthDate && HoldsYears(column));
  if (has_dates && !facts.date.may_be_numbers && !facts.date.format.empty()) return false;
  if (is_zone || slot.type == kMrz) return is_zone && slot.type == kMrz;
  const bool has_codes = HasFewTexts(column, kMostWordsOfCodes);
  const bool has_names = has_words && (column.values.size() > 2 || column.filled < 4);
  const bool all_differ = column.filled > 1 && column.values.size() == column.filled;
  if (HoldsCountry(slot)) return has_words && ((has_codes && !all_differ) || NamesCountries(column));
  switch (slot.type) {
    case kName:
    case kLatinName:
      return has_names;
    case kSubdivision:
      return has_words && (column.values.size() < column.filled || has_codes);
    case kText:
      return has_words || (has_digits && column.values.size() < column.filled);
    case kNumber:
      return has_digits;
    case kInteger:
      return has_digits && (slot.name == "stay_days" || MostTexts(column, [](const std::string& text) {
                              return text.size() <= kLongestCount;
                            }));
    case kBytes:
      return MostTexts(column, [](const std::string& text) { return text.size() >= kShortestHash; });
    case kSex:
      return HasFewTexts(column, kMostSexes) && (column.filled <= 3 || FillMostRows(column, 2));
    default:
      return has_codes;
  }
}

bool MayHaveParts(const identity::Slot& slot, const identity::RecordType& type) {
  return HoldsName(slot) || slot.type == identity::ValueType::kMrz || slot.number == type.key_slot;
}

// Whether the column may have a further part of the name of whom the record is about, by its heading or its place.
bool MayContinueName(const ProposedField& name, const ColumnFacts& facts, const Proposal& proposal) {
  const identity::Slot* const slot = name.slot;
  const bool is_own = slot->presence == identity::Presence::kRequiredOneName ||
                      (slot->number > 0 && slot[-1].presence == identity::Presence::kRequiredOneName);
  const bool follows = facts.column != proposal.table.columns.data() &&
                       std::ranges::count(name.columns, facts.column[-1].name) > 0;
  return is_own && slot->name.starts_with(facts.meaning.whose) &&
         (facts.meaning.what.ends_with("name") || (follows && !facts.meaning.sure));
}

// Another column has the attribute, or it is the Latin form of a name that seldom needs one.
bool IsUnlikely(const identity::Slot& slot, const ColumnFacts& facts, const Proposal& proposal) {
  const ProposedField* const field = proposal.FieldFor(slot);
  if (field != nullptr && !field->columns.empty() &&
      std::ranges::count(field->columns, facts.column->name) == 0)
    return field->sure && !MayContinueName(*field, facts, proposal);
  constexpr std::string_view kLatin = "_latin";
  if (!slot.name.ends_with(kLatin)) return false;
  const identity::Slot* const own =
      identity::FindSlot(*proposal.type, slot.name.substr(0, slot.name.size() - kLatin.size()));
  if (own == nullptr) return false;
  const ProposedField* const name = proposal.FieldFor(*own);
  const SampleColumn* const names = name == nullptr ? nullptr : proposal.OnlyColumnOf(*name);
  return names == nullptr || MostTexts(*names, [](const std::string& text) {
           return std::ranges::any_of(text, absl::ascii_isalpha);
         });
}

// The most frequent text comes first.
std::vector<std::string> ByFrequency(CountedTexts texts) {
  std::ranges::stable_sort(texts, std::greater(), [](const auto& one) { return one.second; });
  std::vector<std::string> sorted;
  std::ranges::transform(texts, std::back_inserter(sorted), [](const auto& one) { return one.first; });
  return sorted;
}

// Returns every way to give the texts different values, or none if those are too many to read.
std::vector<WordValues> WaysToAssign(const std::vector<std::string>& texts,
                                     const std::vector<std::string>& values) {
  std::vector<WordValues> ways(texts.empty() ? 0 : 1);
  for (const std::string& text : texts) {
    std::vector<WordValues> longer;
    for (const WordValues& way : ways) {
      for (const std::string& value : values) {
        if (std::ranges::count(way, value, &WordValues::value_type::second) == 0)
          longer.emplace_back(way).emplace_back(text, value);
      }
    }
    if (longer.size() > kMostWaysOffered) return {};
    ways = std::move(longer);
  }
  return ways;
}

std::string IdOfWord(const identity::Slot& slot, const std::string& text) {
  return slot.type == identity::ValueType::kSex ? "sex:" + text
                                                : absl::StrCat("value:", std::string(slot.name), ":", text);
}

// A letter or a digit means another sex in each language, unless the letters are M and F.
std::vector<std::string> UnknownWords(const identity::Slot& slot, const SampleColumn& column) {
  const auto is_m_or_f = [](const auto& value) { return value.first == "M" || value.first == "F"; };
  const bool trusts_letters =
      slot.type != identity::ValueType::kSex || std::ranges::count_if(column.values, is_m_or_f) == 2;
  std::vector<std::string> unknown;
  for (const std::string& text : ByFrequency(column.values)) {
    bool sure = true;
    const Translations read = TranslateCells({{text, 1}}, slot, "", {}, sure);
    if (!read.empty() && (!read.begin()->second || !sure || (text.size() == 1 && !trusts_letters)))
      unknown.push_back(text);
  }
  return unknown;
}

void AddWords(const WordValues& words, const std::function<std::string(const std::string&)>& id_of,
              ColumnChoice& choice) {
  for (const auto& [text, value] : words) absl::StrAppend(&choice.answer, "\n", id_of(text), "=", value);
  choice.words.insert(choice.words.end(), words.begin(), words.end());
}

// A register has its own word for its citizens, and that is the most frequent one.
std::vector<WordValues> WaysOfCountries(const identity::Slot& slot, const SampleColumn& column,
                                        const std::string& country) {
  WordValues named;
  std::string own;
  for (const std::string& text : UnknownWords(slot, column)) {
    if (const std::optional<std::string> code = CountryInAnyLanguage(text)) {
      named.emplace_back(text, *code);
    } else if (own.empty()) {
      own = text;
    }
  }
  std::vector<WordValues> ways;
  const bool is_usually_own = slot.name.ends_with("nationality") || slot.name.starts_with("issuing");
  if (!own.empty() && !country.empty() && is_usually_own) {
    ways.push_back({{own, country}});
    ways.back().insert(ways.back().end(), named.begin(), named.end());
  }
  if (!named.empty()) ways.push_back(std::move(named));
  return ways;
}

std::vector<WordValues> WaysOfWords(const identity::Slot& slot, const SampleColumn& column,
                                    const ProposalOptions& options) {
  if (HoldsCountry(slot)) return WaysOfCountries(slot, column, options.country);
  if (slot.enum_values.empty()) return {};
  std::vector<std::string> unknown = UnknownWords(slot, column);
  if (slot.type == identity::ValueType::kSex) {
    unknown.resize(std::min<size_t>(unknown.size(), 2));
    return WaysToAssign(unknown, {"F", "M"});
  }
  // Every column with a few texts would get these ways, so only the likeliest do.
  if (column.values.size() > 2 || !HoldsWords(column) || slot.name == "death_place_type") return {};
  return WaysToAssign(unknown, {slot.enum_values.begin(), slot.enum_values.end()});
}

// Most rows of a register are valid.
std::vector<WordValues> WaysOfStatuses(const ColumnFacts& facts, size_t rows) {
  const std::vector<std::string> texts = ByFrequency(StatusTextsOf(*facts.column, facts, rows));
  if (std::ranges::all_of(texts, [](const std::string& text) { return KnownStatus(text).has_value(); }))
    return {};
  if (texts.size() > 2 && facts.column->filled == rows && !FillMostRows(*facts.column, 1)) return {};
  std::vector<WordValues> all;
  for (size_t valid = 0; valid < (texts.size() == 2 ? 2U : 1U); ++valid) {
    std::vector<std::string> others = texts;
    others.erase(others.begin() + static_cast<std::ptrdiff_t>(valid));
    std::vector<WordValues> ways = WaysToAssign(others, {"revoked", "suspended", "leave_out"});
    if (ways.empty()) ways.emplace_back();
    for (WordValues& way : ways) {
      way.emplace(way.begin(), texts[valid], "valid");
      const auto contradicts = [](const auto& word) {
        const std::optional<RowStatus> known = KnownStatus(word.first);
        return known && (known == RowStatus::kValid) != (word.second == "valid");
      };
      if (std::ranges::none_of(way, contradicts)) all.push_back(std::move(way));
    }
  }
  return all;
}

bool HoldsCodes(const identity::Slot& slot) {
  return HoldsCountry(slot) || !slot.enum_values.empty();
}

// "Civil" and "Religioso" are kinds of marriage, so they are neither sexes nor statuses.
bool KnowsAllWords(const identity::Slot& slot, const ScannedColumn& scanned) {
  return HoldsCodes(slot) && scanned.has_words && FitsCells(slot, scanned) &&
         UnknownWords(slot, *scanned.facts.column).empty();
}

void AddChoicesOfSlot(const identity::Slot& slot, const ScannedColumn& scanned, bool has_known_words,
                      const Proposal& proposal, const ProposalOptions& options,
                      std::vector<ColumnChoice>& all) {
  const ColumnFacts& facts = scanned.facts;
  ColumnChoice plain = PlainChoice(facts.column->name, slot.name, proposal);
  plain.fits = FitsCells(slot, scanned) && !IsUnlikely(slot, facts, proposal) &&
               (!has_known_words || !HoldsCodes(slot) || KnowsAllWords(slot, scanned));
  // A text in a few rows is more likely a remark than a word for triplets.
  const bool offers_words =
      plain.fits && (HoldsCountry(slot) || facts.column->filled * 2 > proposal.table.rows.size());
  for (const WordValues& words :
       offers_words ? WaysOfWords(slot, *facts.column, options) : std::vector<WordValues>())
    AddWords(words, std::bind_front(IdOfWord, std::cref(slot)), all.emplace_back(plain));
  // The choices with words have both ways of two sexes.
  if (slot.type == identity::ValueType::kSex && !all.empty() && all.back().reading == slot.name)
    plain.fits = false;
  all.push_back(plain);
  if (slot.name != "marriage_date") return;
  plain.is_also_registration = true;
  plain.answer.append("\n").append(kRegisteredAtWedding);
  all.push_back(std::move(plain));
}

// Whether the `later` answer takes back the `earlier` one.
bool Replaces(const std::vector<std::string>& later, const std::vector<std::string>& earlier,
              const identity::RecordType& type) {
  const identity::Slot* const slot = identity::FindSlot(type, later[kReadingLine]);
  const bool takes_attribute =
      slot != nullptr && !MayHaveParts(*slot, type) && earlier[kReadingLine] == slot->name;
  return later[kColumnLine] == earlier[kColumnLine] || takes_attribute;
}

}  // namespace

ColumnChoice PlainChoice(const std::string& column, std::string_view reading, const Proposal& proposal) {
  ColumnChoice choice{.reading = std::string(reading)};
  choice.answer = absl::StrCat(column, "\n", std::string(proposal.type->name), "\n", choice.reading);
  if (reading == kStatusReading) absl::StrAppend(&choice.answer, "\nunused=status:", column);
  return choice;
}

std::vector<ColumnChoice> ChoicesFor(const ColumnFacts& facts, const Proposal& proposal,
                                     const ProposalOptions& options) {
  const std::string& name = facts.column->name;
  const size_t rows = proposal.table.rows.size();
  const ScannedColumn scanned(facts);
  const bool has_known_words = std::ranges::any_of(
      proposal.type->slots, [&](const identity::Slot& slot) { return KnowsAllWords(slot, scanned); });
  std::vector<ColumnChoice> all;
  for (const identity::Slot& slot : proposal.type->slots) {
    if (slot.presence != identity::Presence::kDerived && slot.presence != identity::Presence::kReserved)
      AddChoicesOfSlot(slot, scanned, has_known_words, proposal, options, all);
  }
  ColumnChoice status = PlainChoice(name, kStatusReading, proposal);
  status.fits =
      proposal.HasStatusIn(name) || (!has_known_words && MayBeStatus(*facts.column, facts, rows) &&
                                     (facts.column->filled < rows || facts.column->values.size() < rows ||
                                      rows <= 3 || HasWordForInvalid(*facts.column)));
  const bool may_be_status = status.fits;
  for (const WordValues& words : status.fits ? WaysOfStatuses(facts, rows) : std::vector<WordValues>())
    AddWords(
        words, [&](const std::string& text) { return absl::StrCat("status:", name, ":", text); },
        all.emplace_back(status));
  all.push_back(std::move(status));
  all.push_back(PlainChoice(name, "", proposal));
  const bool says_status = may_be_status && (NamesCancellation(name) || HasWordForInvalid(*facts.column));
  std::ranges::stable_sort(all, {}, [&](const ColumnChoice& choice) {
    if (!choice.fits) return 3;
    if (says_status && choice.reading == kStatusReading) return 0;
    return choice.reading.empty() ? 1 : 2;
  });
  return all;
}

absl::Status ApplyAnswers(const PersonsAnswers& said, ProposalOptions& options) {
  std::vector<std::vector<std::string>> columns;
  for (const std::string& answer : said.columns) {
    std::vector<std::string> lines = absl::StrSplit(answer, '\n');
    const identity::RecordType* const type =
        lines.size() < kFirstWordLine ? nullptr : identity::FindRecordType(lines[kTypeLine]);
    if (type == nullptr)
      return absl::InvalidArgumentError("a reading must be the answer of a column's choice");
    std::erase_if(columns, [&](const auto& earlier) { return Replaces(lines, earlier, *type); });
    // Otherwise the guess of the type would change with the columns.
    options.answers["type"] = lines[kTypeLine];
    columns.push_back(std::move(lines));
  }
  if (said.answers.contains("type")) options.answers["type"] = said.answers.at("type");
  const bool has_registration = std::ranges::any_of(
      columns, [](const auto& lines) { return lines[kReadingLine] == "registration_date"; });
  for (const std::vector<std::string>& lines : columns) {
    const identity::RecordType* const type = identity::FindRecordType(options.answers.at("type"));
    const bool is_attribute = !lines[kReadingLine].empty() && lines[kReadingLine] != kStatusReading;
    // After a change of the type, the columns that both types have stay as they were said.
    if (type == nullptr || (is_attribute && identity::FindSlot(*type, lines[kReadingLine]) == nullptr))
      continue;
    options.chosen[lines[kColumnLine]] = is_attribute ? lines[kReadingLine] : "";
    for (size_t i = kFirstWordLine; i < lines.size(); ++i) {
      if (!has_registration || lines[i] != kRegisteredAtWedding)
        RETURN_IF_ERROR(AddAnswer(lines[i], options.answers));
    }
  }
  for (const auto& [id, answer] : said.answers) options.answers[id] = answer;
  return absl::OkStatus();
}

std::optional<std::string> TypedCountry(const std::string& typed) {
  if (const identity::Canonical<Bytes> code = identity::CanonicalCountry(typed); code.ok()) return *code;
  bool sure = true;
  const std::optional<std::string> named = CountryCell(typed, sure);
  return named && sure ? named : CountryInAnyLanguage(typed);
}

}  // namespace symbolon::office
