#include "tables/text/column_meaning.h"

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

constexpr size_t kPeopleRows = 6;  // at the top of ColumnWords()
constexpr size_t kShortestStem = 4;
constexpr size_t kLongestEnding = 2;

using Dictionary = std::map<std::string, size_t, std::less<>>;  // folded word -> row in ColumnWords()

const Dictionary& ColumnDictionary() {
  static const Dictionary dictionary = [] {
    Dictionary all;
    for (size_t row = 0; row < ColumnWords().size(); ++row) {
      for (const std::string& word : ColumnWords()[row].words) all.emplace(word, row);
    }
    return all;
  }();
  return dictionary;
}

// Thai and Chinese are written without spaces, so a word may begin and end anywhere.
bool IsThaiOrChineseAt(std::string_view text, size_t at) {
  const std::string_view start = text.substr(at, 3);
  return (start >= "\u0E00" && start < "\u0E80") || (start >= "\u4E00" && start < "\uA000");
}

bool CanEndAt(std::string_view text, size_t at) {
  return at == text.size() || text[at] == ' ' || IsThaiOrChineseAt(text, at);
}

// "REGIST" and "SURNAMES": the row of the only word that begins so, or that is only a little shorter.
std::optional<size_t> RowOfSimilar(const std::string& word) {
  const bool is_latin = std::all_of(word.begin(), word.end(), [](char c) { return c >= 'A' && c <= 'Z'; });
  if (!is_latin || word.size() < kShortestStem) return std::nullopt;
  const Dictionary& dictionary = ColumnDictionary();
  for (size_t size = word.size() - 1; size >= kShortestStem && size + kLongestEnding >= word.size(); --size) {
    const auto found = dictionary.find(std::string_view(word).substr(0, size));
    if (found != dictionary.end()) return found->second;
  }
  std::set<size_t> rows;
  for (auto it = dictionary.lower_bound(word); it != dictionary.end() && it->first.starts_with(word); ++it) {
    if (it->first.find(' ') == std::string::npos) rows.insert(it->second);
  }
  return rows.size() == 1 ? std::optional(*rows.begin()) : std::nullopt;
}

// "FECHADEFUNCION" and "GEBURTSDATUM": the rows of the fewest known words that make up all of `word`. Empty if there are
// none. Words of one or two letters would fit into anything, so only a few of them count.
std::vector<size_t> RowsOfRunTogether(std::string_view word) {
  constexpr size_t kShortestPart = 3, kLongestWord = 40;
  static const Dictionary parts = [] {
    const std::set<std::string> short_ones = {"DE", "DU", "DO", "DA", "DI", "OF", "NO", "NR"};
    Dictionary all;
    for (const auto& [phrase, row] : ColumnDictionary()) {
      // A saved mapping asks again about a column that names a status, so knowing more of those would stop jobs.
      if (ColumnWords()[row].meaning == "status_kind") continue;
      std::string letters = phrase;
      std::erase(letters, ' ');
      if (letters.size() >= kShortestPart || short_ones.contains(phrase)) all.emplace(letters, row);
    }
    return all;
  }();
  if (word.size() < 2 * kShortestStem - 1 || word.size() > kLongestWord) return {};
  std::vector<std::vector<size_t>> rows_before(word.size() + 1);
  for (size_t end = 1; end <= word.size(); ++end) {
    for (size_t at = 0; at < end; ++at) {
      const auto part = parts.find(word.substr(at, end - at));
      if (part == parts.end() || (at > 0 && rows_before[at].empty())) continue;
      if (!rows_before[end].empty() && rows_before[end].size() <= rows_before[at].size() + 1) continue;
      rows_before[end] = rows_before[at];
      rows_before[end].push_back(part->second);
    }
  }
  return std::move(rows_before.back());
}

// The rows of all words in the name, the longest words first. False if a word has none.
bool FindRows(std::string_view text, std::set<size_t>& rows) {
  const Dictionary& dictionary = ColumnDictionary();
  static const size_t longest =
      std::ranges::max(dictionary | std::views::keys | std::views::transform(std::ranges::size));
  bool all_known = true;
  for (size_t at = 0; at < text.size();) {
    if (text[at] == ' ') {
      ++at;
      continue;
    }
    size_t end = std::min(text.size(), at + longest);
    auto found = dictionary.end();
    for (; end > at; --end) {
      if (CanEndAt(text, end)) found = dictionary.find(text.substr(at, end - at));
      if (found != dictionary.end()) break;
    }
    if (found != dictionary.end()) {
      rows.insert(found->second);
    } else {
      end = at + 1;
      while (!CanEndAt(text, end)) ++end;
      const std::string word(text.substr(at, end - at));
      const std::optional<size_t> similar = RowOfSimilar(word);
      const std::vector<size_t> of_word = similar ? std::vector{*similar} : RowsOfRunTogether(word);
      rows.insert(of_word.begin(), of_word.end());
      all_known &= !of_word.empty();
    }
    at = end;
  }
  return all_known;
}

}  // namespace

ColumnMeaning MeaningOf(std::string_view column_name) {
  std::set<size_t> rows;
  ColumnMeaning meaning;
  meaning.letters = Folded(column_name);
  meaning.sure = FindRows(meaning.letters, rows);
  std::erase(meaning.letters, ' ');
  for (const size_t row : rows) {
    const std::string& part = ColumnWords()[row].meaning;
    if (row < kPeopleRows) {
      meaning.whose += part + "_";
      ++meaning.parts;
    } else if (part == "latin") {
      meaning.latin = true;
    } else if (part != "nothing" &&
               !("_" + meaning.what).ends_with("_" + part)) {  // "name" after "family_name"
      meaning.what += (meaning.what.empty() ? "" : "_") + part;
      ++meaning.parts;
    }
  }
  return meaning;
}

bool NamesRegistration(const ColumnMeaning& meaning) {
  // A further word changes the meaning: "Date certificate printed", "Registration expiry date".
  return meaning.sure &&
         (meaning.what.ends_with("registration") || meaning.what.ends_with("registration_date"));
}

// Without merged cells, the last heading seems to reach over all further columns.
std::string WhoseColumn(const ColumnGroup& group) {
  if (group.heading.empty()) return "";
  const ColumnMeaning own = MeaningOf(group.own);
  const bool is_beyond = !group.is_exact && own.what.starts_with("registration");
  return is_beyond || !own.whose.empty() ? "" : MeaningOf(group.heading).whose;
}

}  // namespace symbolon::office
