#include "tables/proposal/foreign_months.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <map>
#include <string>
#include <vector>

#include "tables/proposal/table_sample.h"
#include "tables/text/foreign_words.h"

namespace symbolon::office {

std::map<std::string, std::string> TranslateMonths(const std::string& country, TableSample& table) {
  constexpr size_t kTextsOfColumn = 200;
  std::vector<std::string> texts;
  for (const SampleColumn& column : table.columns) {
    const size_t step = column.values.size() / kTextsOfColumn + 1;
    for (size_t i = 0; i < column.values.size(); i += step) texts.push_back(column.values[i].first);
  }
  const std::string language = LanguageOfMonths(texts, country);
  std::map<std::string, std::string> languages;
  if (language.empty()) return languages;
  const auto is_date = [&](const auto& value) {
    return WithEnglishMonth(value.first, language) != value.first;
  };
  for (size_t i = 0; i < table.columns.size(); ++i) {
    const SampleColumn& column = table.columns[i];
    if (std::ranges::count_if(column.values, is_date) * 2 <= std::ssize(column.values)) continue;
    languages[column.name] = language;
    for (std::vector<std::string>& row : table.rows) row[i] = WithEnglishMonth(row[i], language);
    table.CountValues(i);
  }
  return languages;
}

}  // namespace symbolon::office
