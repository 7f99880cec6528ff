#include "cli/plain_words.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "identity/catalogue/catalogue.h"
#include "identity/display/in_words.h"
#include "tables/proposal/column_choices.h"
#include "tables/proposal/evident_answers.h"
#include "tables/proposal/question.h"

namespace symbolon::cli {
namespace {

using KeyAndWords = std::pair<std::string_view, std::string_view>;

constexpr KeyAndWords kWordsOfDesk[] = {
#include "desk_words.inc"
};

std::string WordsOfDesk(std::string_view prefix, std::string_view name, std::string_view otherwise) {
  const std::string key = fmt::format("{}.{}", prefix, name);
  const auto* const found = std::ranges::find(kWordsOfDesk, key, &KeyAndWords::first);
  return std::string(found == std::end(kWordsOfDesk) ? otherwise : found->second);
}

std::string CellInWords(const std::string& text) {
  if (text.empty()) return "an empty cell";
  return text == "*" ? "any other text" : fmt::format("\"{}\"", text);
}

}  // namespace

std::string AttributeInWords(std::string_view attribute) {
  return WordsOfDesk("attribute", attribute, attribute);
}

std::string ValueInWords(const identity::RecordType& type, std::string_view reading,
                         const std::string& value) {
  if (value == "wrong") return "A mistake: leave these rows out";
  if (reading == office::kStatusReading) return value == "leave_out" ? "left out" : value;
  const identity::Slot* const slot = identity::FindSlot(type, reading);
  if (slot != nullptr && office::HoldsCountry(*slot)) {
    if (std::string name = identity::CountryInWords(value, "en"); !name.empty()) return name;
  }
  // "single" says one thing of a birth, and another of a person.
  return WordsOfDesk("value", fmt::format("{}.{}", reading, value), WordsOfDesk("value", value, value));
}

std::string ConstantInWords(const identity::RecordType& type, std::string_view attribute,
                            const std::string& values) {
  const size_t comma = values.find(',');
  if (attribute != "party_1_sex" || comma == std::string::npos) return ValueInWords(type, attribute, values);
  return fmt::format("{}, and the second spouse {}", ValueInWords(type, attribute, values.substr(0, comma)),
                     ValueInWords(type, attribute, values.substr(comma + 1)));
}

std::string ChoiceInWords(const identity::RecordType& type, const office::ColumnChoice& choice) {
  if (choice.reading.empty()) return "Not published";
  if (choice.is_also_registration) return "Date of marriage and of registration";
  std::string label =
      choice.reading == office::kStatusReading ? "Status of the record" : AttributeInWords(choice.reading);
  if (choice.reading.ends_with("family_name")) label += ", or the whole name";
  if (choice.reading == "expiry_date" && identity::IsEvisa(type)) label += " (the visa, not the passport)";
  std::vector<std::string> words;
  words.reserve(choice.words.size());
  for (const auto& [text, value] : choice.words)
    words.push_back(fmt::format("{} is {}", CellInWords(text), ValueInWords(type, choice.reading, value)));
  return words.empty() ? label : fmt::format("{} ({})", label, fmt::join(words, ", "));
}

std::string AnswerInWords(const identity::RecordType& type, const office::Question& question,
                          const std::string& answer) {
  switch (question.kind) {
    case office::Question::Kind::kType:
      return WordsOfDesk("type", answer, answer);
    case office::Question::Kind::kSex:
      return ValueInWords(type, "sex", answer);
    case office::Question::Kind::kStatus:
      return ValueInWords(type, office::kStatusReading, answer);
    case office::Question::Kind::kValue:
      return ValueInWords(type, office::AttributeOfWord(question), answer);
    default:
      return answer;
  }
}

}  // namespace symbolon::cli
