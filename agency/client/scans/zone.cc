#include "client/scans/zone.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <utility>

#include "identity/canonical/country.h"
#include "identity/canonical/date.h"
#include "identity/canonical/mrz.h"
#include "identity/travel_documents.h"

namespace symbolon::passports {
namespace {

constexpr size_t kTd1Width = 30, kTd2Width = 36, kTd3Width = 44;
constexpr size_t kMisread = 2;         // characters that a line may have too many, too few, or wrong
constexpr size_t kMaxZoneText = 1024;  // with all its blanks
constexpr size_t kDigitsOfDate = 6;
constexpr int kAnyYear = 2000;

bool IsZoneDigit(char c) {
  return c >= '0' && c <= '9';
}

bool IsZoneCharacter(char c) {
  return IsZoneDigit(c) || (c >= 'A' && c <= 'Z') || c == '<';
}

// Readers frame a zone with control characters, and type small letters when Caps Lock is on. Editors add a byte order mark.
// Empty if more than `most_wrong` characters belong in no zone. So a certificate's code is told from a zone by its start.
std::string WithoutBlanks(std::string_view text, size_t most_wrong = SIZE_MAX) {
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
  std::string kept;
  size_t wrong = 0;
  for (const char c : text) {
    if (static_cast<unsigned char>(c) <= ' ') continue;
    kept += absl::ascii_toupper(c);
    if (!IsZoneCharacter(kept.back()) && ++wrong > most_wrong) return "";
  }
  return kept;
}

// Some swipe readers type "START", "OCR Line 1: P<…", "MSR Track 1:" and "END". Only a zone's line is left of those.
std::string_view WithoutLabel(std::string_view line) {
  constexpr size_t kLongestLabel = 20;
  const size_t sign = line.substr(0, kLongestLabel).find_first_of(":=]");
  if (sign == std::string_view::npos && line.size() > kLongestLabel) return line;
  std::string label = WithoutBlanks(line.substr(0, sign));
  std::erase(label, '[');
  if (label == "START" || label == "BEGIN" || label == "END" || label == "STOP") return "";
  if (sign == std::string_view::npos) return line;
  if (label.starts_with("MSR")) return "";  // This is a magnetic stripe.
  for (const char* const word :
       {"OCR", "MRZ", "LINE", "LIGNE", "LINHA", "ZEILE", "RIGA", "TRACK", "ROW", "L1", "L2", "L3"}) {
    if (label.starts_with(word)) return line.substr(sign + 1);
  }
  return line;
}

std::string WithoutLabels(std::string_view text) {
  std::string kept;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, std::min(text.find('\r'), text.find('\n')));
    kept += WithoutLabel(line);
    text.remove_prefix(std::min(line.size() + 1, text.size()));
  }
  return kept;
}

bool FillsALine(const std::string& text) {
  return text.size() >= kTd1Width - kMisread;
}

// Too short for a line.
bool IsZoneFragment(const std::string& text) {
  return !text.empty() && !FillsALine(text) && std::ranges::all_of(text, IsZoneCharacter);
}

bool IsTd1Line(const std::string& line) {
  return line.size() <= kTd1Width + kMisread;
}

// The first of two lines has the name, and no date. The first of three has the document's code and number.
bool OpensZone(const std::string& line) {
  const auto digits = static_cast<size_t>(std::ranges::count_if(line, IsZoneDigit));
  return IsTd1Line(line) ? absl::ascii_isupper(line[0]) && digits > 0 : digits < kDigitsOfDate;
}

// A long number fills the first line of a card, and a long name that of a passport.
bool IsFullFirstLine(const std::string& line) {
  constexpr size_t kCheckDigit = 14;
  if (line.size() == kTd1Width)
    return line.find_first_of("ACI") == 0 &&
           std::all_of(line.begin() + 2, line.begin() + 5, absl::ascii_isupper) &&
           IsZoneDigit(line[kCheckDigit]);
  return (line.size() == kTd2Width || line.size() == kTd3Width) && line.find_first_of("ACIPV") == 0 &&
         std::ranges::all_of(line, absl::ascii_isupper);
}

absl::StatusOr<std::string> InLines(std::string text) {
  const auto other = std::ranges::find_if_not(text, IsZoneCharacter);
  if (other != text.end()) {
    return absl::InvalidArgumentError(
        fmt::format("character {} is none of A-Z, 0-9 and <. Is the reader set to this keyboard's layout?",
                    other - text.begin() + 1));
  }
  const size_t size = text.size();
  if (size != 3 * kTd1Width && size != 2 * kTd2Width && size != 2 * kTd3Width) {
    return absl::InvalidArgumentError(
        fmt::format("it has {} characters, and a zone has two lines of 44, two of 36, or three of 30", size));
  }
  const size_t width = size == 3 * kTd1Width ? kTd1Width : size / 2;
  for (size_t at = size - width; at > 0; at -= width) text.insert(at, "\n");
  return text;
}

// So that somebody who types knows where to look.
std::string_view FieldWithWrongDigit(const std::string& mrz) {
  const bool is_td1 = mrz[kTd1Width] == '\n';
  const size_t second = mrz.find('\n') + 1, number = is_td1 ? 5 : second;
  const auto fails = [&](size_t at, size_t size) {
    return identity::MrzCheckDigit(std::string_view(mrz).substr(at, size)) != mrz[at + size];
  };
  if (fails(second + (is_td1 ? 0 : 13), kDigitsOfDate)) return "the date of birth";
  if (fails(second + (is_td1 ? 8 : 21), kDigitsOfDate)) return "the date of expiry";
  if (mrz[number + 9] == '<') return "the number or the optional data";
  return fails(number, 9) ? "the number" : "the optional data or the whole line";
}

std::string WithSpaces(const std::string& field) {
  return absl::StrJoin(absl::StrSplit(field, '<', absl::SkipEmpty()), " ");
}

std::string CountryInZone(const std::string& field) {
  const identity::Canonical<Bytes> code = identity::CanonicalCountry(field);
  return code.ok() ? *code : WithSpaces(field);
}

}  // namespace

bool LooksLikeZone(std::string_view text) {
  if (text.size() > kMaxZoneText) return false;
  const std::string kept = WithoutBlanks(WithoutLabels(text), kMisread);
  const bool has_filler = kept.contains('<');
  // Who types only a passport's number is told what is needed.
  if (IsZoneFragment(kept))
    return has_filler || std::cmp_greater_equal(std::ranges::count_if(kept, IsZoneDigit), kDigitsOfDate);
  return FillsALine(kept) && (has_filler || ReadZone(kept, kAnyYear).ok());
}

absl::StatusOr<Zone> ReadZone(std::string_view text, int this_year) {
  const absl::StatusOr<std::string> mrz = InLines(WithoutBlanks(WithoutLabels(text)));
  if (!mrz.ok()) return mrz.status();
  if (!absl::ascii_isupper(mrz->front()) || std::any_of(mrz->begin() + 2, mrz->begin() + 5, IsZoneDigit))
    return absl::InvalidArgumentError("it does not begin with a document code and a state, such as P<VNM");
  if (!identity::CanonicalMrz(*mrz).ok()) {
    if (mrz->starts_with("IDFRA") && (*mrz)[kTd2Width] == '\n') {
      return absl::InvalidArgumentError(
          "French cards from before 2021 have a format of their own, which is not read");
    }
    return absl::InvalidArgumentError(
        fmt::format("the check digit of {} is wrong", FieldWithWrongDigit(*mrz)));
  }
  const identity::MrzFields fields = identity::FieldsOfMrz(*mrz);
  // No check digit covers these, and a misread letter would pass for an altered passport.
  if (std::ranges::any_of(fields.name + fields.nationality + fields.sex, IsZoneDigit))
    return absl::InvalidArgumentError("the name, the nationality or the sex has a digit");
  const auto birth = identity::CanonicalMrzDate(fields.birth, identity::MrzDateKind::kBirth, this_year);
  const Bytes expiry = identity::ExpiryOfZone(*mrz, this_year);
  if (expiry.empty()) return absl::InvalidArgumentError("the date of expiry is no date");
  if (fields.number.empty()) return absl::InvalidArgumentError("it has no document number");
  const size_t names = std::min(fields.name.find("<<"), fields.name.size());
  return Zone{.mrz = *mrz,
              .format = identity::MrzFormatName(*mrz),
              .kind = identity::TravelKindOf(*mrz),
              .document_code = WithSpaces(mrz->substr(0, 2)),
              .issuing_state = CountryInZone(fields.state),
              .number = fields.number,
              .family_name = WithSpaces(fields.name.substr(0, names)),
              .given_name = WithSpaces(fields.name.substr(names)),
              .nationality = CountryInZone(fields.nationality),
              .birth_date = birth.ok() ? *birth : "",
              .sex = std::string(1, fields.sex == 'F' || fields.sex == 'M' ? fields.sex : 'X'),
              .expiry_date = expiry};
}

std::vector<std::string> ZoneJoiner::Add(std::string line) {
  if (const std::string_view rest = WithoutLabel(line); rest.size() < line.size()) {
    if (WithoutBlanks(rest).empty()) return {};
    line = std::string(rest);
  }
  const std::string kept = line.size() > kMaxZoneText ? "" : WithoutBlanks(line, kMisread);
  if (lines_ > 0 && IsZoneFragment(kept)) {
    held_ += kept;
    return Finish();
  }
  // A second line may have no filler.
  const bool is_part = kept.size() <= kTd3Width + kMisread && FillsALine(kept) &&
                       (lines_ > 0 || kept.contains('<') || IsFullFirstLine(kept));
  const bool opens = is_part && OpensZone(kept);
  // The name in the third line may have a digit that was misread.
  const bool is_third =
      lines_ == 2 && is_part && IsTd1Line(kept) && std::ranges::count_if(kept, IsZoneDigit) <= 2;
  std::vector<std::string> papers;
  if (!is_part || (opens && !is_third)) papers = Finish();
  if (!is_part) {
    papers.push_back(std::move(line));
    return papers;
  }
  held_ += kept + "\n";
  ++lines_;
  const bool is_last = IsTd1Line(kept) ? lines_ == 3 || std::ranges::none_of(kept, IsZoneDigit) : !opens;
  if (is_last) papers.push_back(Finish().front());
  return papers;
}

std::vector<std::string> ZoneJoiner::Finish() {
  if (std::exchange(lines_, 0) == 0) return {};
  return {std::exchange(held_, "")};
}

std::vector<std::string> SplitZones(std::string_view text) {
  ZoneJoiner joiner;
  std::vector<std::string> zones;
  for (const auto line : absl::StrSplit(std::string(text), absl::ByAnyChar("\r\n"), absl::SkipWhitespace()))
    std::ranges::move(joiner.Add(std::string(line)), std::back_inserter(zones));
  std::ranges::move(joiner.Finish(), std::back_inserter(zones));
  return zones;
}

}  // namespace symbolon::passports
