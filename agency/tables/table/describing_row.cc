#include "tables/table/describing_row.h"

#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>

#include <algorithm>

#include "tables/text/column_meaning.h"
#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

constexpr char kInstructionWords[] =
    "enter, write, fill, select, choose, copy, use, give, provide, specify, leave, please, must, only, "
    "as in, as on, as per, as shown, as printed, in capitals, block letters, e g, ex, example, saisir, "
    "saisissez, indiquer, indiquez, exemple, escriba, indique, ingrese, ejemplo, preencha, informe, "
    "exemplo, bitte, ghi, nhập, ví dụ, isi, contoh, أدخل, اكتب, مثال, লিখুন";
// A heading may have the words of these two lists too, as in "Date of birth (dd/mm/yyyy, required)".
constexpr char kObligationWords[] =
    "required, mandatory, optional, conditional, obligatoire, facultatif, obligatorio, obrigatório, "
    "opcional, bắt buộc, wajib";
constexpr char kFormatWords[] =
    "format, characters, chars, letters, letter, digits, max, text, string, varchar, char, int, integer, "
    "numeric, alphanumeric, number, date, code, iso, dd, yyyy, ddmmyyyy, yyyymmdd, aaaa, m f, m or f, y n, "
    "day first, texte, texto";
constexpr std::string_view kWordsWithoutSpaces[] = {"กรอก", "ระบุ",    "ตัวอย่าง", "必填",
                                                    "格式", "不超过", "选择",   "填写"};

std::vector<std::string> SpacedWords(const char* list) {
  std::vector<std::string> words = absl::StrSplit(list, ',');
  for (std::string& word : words) word = " " + Folded(word) + " ";
  return words;
}

bool HasOneOf(const std::string& text, const auto& words) {
  return std::ranges::any_of(words, [&](const auto& word) { return text.contains(word); });
}

const std::vector<std::string>& ObligationWords() {
  static const std::vector<std::string> words = SpacedWords(kObligationWords);
  return words;
}

bool IsInstruction(const std::string& cell) {
  static const std::vector<std::string> words = SpacedWords(kInstructionWords);
  const absl::string_view tag = absl::StripLeadingAsciiWhitespace(cell);
  if (tag.size() > 1 && tag[0] == '#' && absl::ascii_islower(tag[1])) return true;
  const std::string spaced = " " + Folded(cell) + " ";
  return HasOneOf(spaced, words) || std::ranges::count(ObligationWords(), spaced) > 0 ||
         (HasOneOf(cell, kWordsWithoutSpaces) && !cell.starts_with("ไม่"));
}

bool IsNumberOrDate(const std::string& cell) {
  return std::ranges::any_of(Folded(cell), absl::ascii_isdigit);
}

bool ExplainsHeading(const std::string& cell, const std::string& name) {
  constexpr std::ptrdiff_t kSpacesInSentence = 4;
  static const std::vector<std::string> words = SpacedWords(kFormatWords);
  const std::string folded = Folded(cell);
  const std::string spaced = " " + folded + " ";
  if (folded == Folded(name) || HasOneOf(spaced, words) || HasOneOf(spaced, ObligationWords())) return true;
  if (IsNumberOrDate(cell)) return false;
  if (cell.starts_with('(') || std::ranges::count(cell, ' ') >= kSpacesInSentence) return true;
  const ColumnMeaning own = MeaningOf(cell), above = MeaningOf(name);
  return own.sure && own.parts > 0 &&
         (!above.sure || own.what == above.what ||
          (own.what.ends_with("name") && above.what.ends_with("name")));
}

// Accepts "(1) (2) (3)", "A B C", and "A B 1 2 3" of Vietnamese forms.
bool NumbersColumns(const std::vector<std::string>& cells) {
  int letters = 0, numbers = 0, last = -1;
  for (const std::string& cell : cells) {
    const std::string text = Folded(cell);
    if (text.empty()) continue;
    if (numbers == 0 && text.size() == 1 && text[0] == 'A' + letters) {
      ++letters;
      continue;
    }
    int number = 0;
    if (text.size() > 2 || !absl::SimpleAtoi(text, &number) || number <= last ||
        (numbers > 0 && number > last + 2))
      return false;
    last = number;
    ++numbers;
  }
  return letters + numbers >= 3;
}

// The clients of databases underline the headings.
bool UnderlinesColumns(const std::vector<std::string>& cells) {
  const auto has_only_dashes = [](const std::string& cell) {
    return cell.find_first_not_of("- ") == std::string::npos;
  };
  const auto is_line = [](const std::string& cell) { return cell.contains("---"); };
  return std::ranges::all_of(cells, has_only_dashes) && std::ranges::any_of(cells, is_line);
}

// Tells whether most filled cells describe their column, and none of the others has a digit.
bool MostlyDescribes(const std::vector<std::string>& cells, const auto& describes) {
  size_t filled = 0, describing = 0;
  for (size_t i = 0; i < cells.size(); ++i) {
    if (cells[i].empty()) continue;
    ++filled;
    // The series of a number may look like one of the words: EX1234567.
    const auto is_of_code = [](char c) { return absl::ascii_isascii(c) && !absl::ascii_islower(c); };
    if (std::ranges::count_if(cells[i], absl::ascii_isdigit) > 4 && std::ranges::all_of(cells[i], is_of_code))
      return false;
    if (IsInstruction(cells[i]) || describes(i)) {
      ++describing;
    } else if (IsNumberOrDate(cells[i])) {
      return false;
    }
  }
  return describing * 2 > filled;
}

}  // namespace

bool IsRowOfHints(const std::vector<std::string>& cells) {
  return NumbersColumns(cells) || MostlyDescribes(cells, [](size_t) { return false; });
}

bool DescribesColumns(const std::vector<std::string>& cells, const std::vector<std::string>& names) {
  // One cell alone may be all that a person's row has, and may be a name such as Max.
  const bool may_be_name = std::ranges::count(cells, "") + 1 == std::ssize(cells) &&
                           std::ranges::none_of(cells, [](const std::string& cell) {
                             return cell.starts_with('(') || Folded(cell).find("YY") != std::string::npos;
                           });
  return NumbersColumns(cells) || UnderlinesColumns(cells) ||
         (!may_be_name && MostlyDescribes(cells, [&](size_t i) {
           return i < names.size() && ExplainsHeading(cells[i], names[i]);
         }));
}

}  // namespace symbolon::office
