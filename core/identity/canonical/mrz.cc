#include "identity/canonical/mrz.h"

#include <algorithm>
#include <string_view>
#include <vector>

namespace symbolon::identity {
namespace {

bool IsMrzCharacter(char c) {
  return (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '<';
}

using Lines = std::vector<ByteView>;

// Gives at least one line.
Lines SplitLines(ByteView value) {
  Lines lines;
  while (lines.size() < 4) {
    const size_t end = value.find('\n');
    ByteView line = value.substr(0, end);
    if (!line.empty() && line.back() == '\r') line.remove_suffix(1);
    lines.push_back(line);
    if (end == ByteView::npos) break;
    value.remove_prefix(end + 1);
  }
  if (lines.size() > 1 && lines.back().empty()) lines.pop_back();
  return lines;
}

bool Checks(ByteView field, char digit) {
  return MrzCheckDigit(field) == digit;
}

// A document number of more than nine characters continues in the optional data, followed there by its check
// digit and '<'. The usual place of the check digit then has '<' (Doc 9303-5 and -6, section 4.2).
bool NumberChecks(ByteView number, char digit, ByteView optional) {
  if (digit != '<') return Checks(number, digit);
  const ByteView rest = optional.substr(0, optional.find('<'));
  if (rest.size() < 2) return false;
  const Bytes more(rest.substr(0, rest.size() - 1));
  // Belgian cards count the '<' between the two parts.
  return Checks(Bytes(number) + more, rest.back()) || Checks(Bytes(number) + '<' + more, rest.back());
}

// Checks number, birth date and expiry date, which are in the same places of the second line in all
// two-line formats.
bool CommonChecks(ByteView line, ByteView optional) {
  return NumberChecks(line.substr(0, 9), line[9], optional) && Checks(line.substr(13, 6), line[19]) &&
         Checks(line.substr(21, 6), line[27]);
}

bool CompositeChecks(std::initializer_list<ByteView> fields, char digit) {
  Bytes all;
  for (const ByteView field : fields) all += field;
  return Checks(all, digit);
}

bool Td1Checks(const Lines& lines) {
  const ByteView first = lines[0];
  const ByteView second = lines[1];
  return NumberChecks(first.substr(5, 9), first[14], first.substr(15, 15)) &&
         Checks(second.substr(0, 6), second[6]) && Checks(second.substr(8, 6), second[14]) &&
         CompositeChecks(
             {first.substr(5, 25), second.substr(0, 7), second.substr(8, 7), second.substr(18, 11)},
             second[29]);
}

bool Td2Checks(const Lines& lines) {
  const ByteView line = lines[1];
  return CommonChecks(line, line.substr(28, 7)) &&
         CompositeChecks({line.substr(0, 10), line.substr(13, 7), line.substr(21, 14)}, line[35]);
}

bool Td3Checks(const Lines& lines) {
  const ByteView line = lines[1];
  const ByteView personal = line.substr(28, 14);
  const bool empty = personal.find_first_not_of('<') == ByteView::npos;
  const bool personal_checks = Checks(personal, line[42]) || (empty && line[42] == '<');
  return CommonChecks(line, {}) && personal_checks &&
         CompositeChecks({line.substr(0, 10), line.substr(13, 7), line.substr(21, 22)}, line[43]);
}

bool VisaChecks(const Lines& lines) {
  return CommonChecks(lines[1], {});
}

struct Format {
  std::string_view name;
  bool (*checks)(const Lines& lines);  // whether all check digits are right
};
constexpr Format kTd1 = {"td1", Td1Checks};
constexpr Format kTd2 = {"td2", Td2Checks};
constexpr Format kTd3 = {"td3", Td3Checks};
constexpr Format kMrvA = {"mrva", VisaChecks};
constexpr Format kMrvB = {"mrvb", VisaChecks};

// nullptr when the lines have no format of Doc 9303.
const Format* FormatOf(const Lines& lines) {
  for (const ByteView line : lines) {
    if (line.size() != lines[0].size() || !std::all_of(line.begin(), line.end(), IsMrzCharacter))
      return nullptr;
  }
  const bool visa = lines[0].starts_with('V');
  if (lines.size() == 3 && lines[0].size() == 30) return &kTd1;
  if (lines.size() == 2 && lines[0].size() == 36) return visa ? &kMrvB : &kTd2;
  if (lines.size() == 2 && lines[0].size() == 44) return visa ? &kMrvA : &kTd3;
  return nullptr;
}

}  // namespace

Canonical<Bytes> CanonicalMrz(ByteView value) {
  const Lines lines = SplitLines(value);
  const Format* format = FormatOf(lines);
  if (format == nullptr) return RejectCode::kBadMrz;
  if (!format->checks(lines)) return RejectCode::kBadCheckDigit;
  Bytes out(lines[0]);
  for (size_t i = 1; i < lines.size(); ++i) {
    out.push_back('\n');
    out += lines[i];
  }
  return out;
}

std::string_view MrzFormatName(ByteView canonical_mrz) {
  const Format* format = FormatOf(SplitLines(canonical_mrz));
  return format == nullptr ? std::string_view() : format->name;
}

MrzFields FieldsOfMrz(ByteView canonical_mrz) {
  const Lines views = SplitLines(canonical_mrz);
  const std::vector<std::string> lines(views.begin(), views.end());
  const std::string &first = lines[0], &second = lines[1];
  // A long number goes on in the optional data, and has its check digit there.
  const auto number = [](const std::string& line, size_t at, size_t optional) {
    std::string all = line.substr(at, 9);
    const size_t end = line.find('<', optional);
    if (line[at + 9] == '<' && end > optional)
      all += line.substr(optional, std::min(end, line.size()) - optional - 1);
    std::erase(all, '<');
    return all;
  };
  if (lines.size() == 3) {
    return {first.substr(2, 3),  lines[2], number(first, 5, 15), second.substr(15, 3), second.substr(0, 6),
            second.substr(8, 6), second[7]};
  }
  return {first.substr(2, 3),
          first.substr(5),
          number(second, 0, 28),
          second.substr(10, 3),
          second.substr(13, 6),
          second.substr(21, 6),
          second[20]};
}

char MrzCheckDigit(ByteView field) {
  constexpr int kWeights[] = {7, 3, 1};
  int sum = 0;
  for (size_t i = 0; i < field.size(); ++i) {
    const char c = field[i];
    const int value = c >= '0' && c <= '9' ? c - '0' : c >= 'A' && c <= 'Z' ? c - 'A' + 10 : 0;
    sum = (sum + value * kWeights[i % 3]) % 10;
  }
  return static_cast<char>('0' + sum);
}

}  // namespace symbolon::identity
