#include "tables/travellers/traveller.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <algorithm>

#include "base/error_reason.h"
#include "identity/canonical/number.h"
#include "identity/canonical/text.h"
#include "tables/spoilt_cell.h"
#include "tables/text/cell_guess.h"
#include "tables/text/vocabulary.h"
#include "tables/travellers/headings.h"

namespace symbolon::office {
namespace {

constexpr size_t kMaxListedCharacters = 120;
// A zone has nine places for the number. Some states print a series before it.
constexpr size_t kDigitsInZone = 9, kLongestPassportNumber = 14;

// "123,456,789", as a spreadsheet may show a number.
bool IsGroupedNumber(const std::string& text) {
  for (size_t i = 0; i < text.size(); ++i) {
    const char c = text[text.size() - 1 - i];
    if (i % 4 == 3 ? c != ',' && c != '.' : !absl::ascii_isdigit(c)) return false;
  }
  return true;
}

// Without its punctuation, "X12 / Y34" would be asked as a number that nobody has, and be "not found".
bool IsOneNumber(const std::string& text) {
  if (IsGroupedNumber(text)) return true;

  if (text.find_first_of(",;/()+#?*&=") != std::string::npos || text.contains("\uFFFD")) return false;
  // A word in front: "Nro. X1234567".
  if (const size_t end = text.find_first_of(".:");
      end != std::string::npos && end > 0 && absl::ascii_islower(text[end - 1]))
    return false;
  return !text.contains('.') || text.find_first_not_of("0123456789.") != std::string::npos;
}

}  // namespace

absl::Status ListRefused(std::string_view reason, const std::string& message) {
  return WithReason(absl::InvalidArgumentError(message), reason);
}

bool TravellerList::HasOpenQuestions() const {
  return std::ranges::any_of(questions, &Question::open);
}

absl::Status TravellerList::Add(Traveller traveller) {
  if (travellers.size() == kMaxTravellers) {
    return ListRefused(kListTooLarge,
                       fmt::format("the list has more than {} travellers: divide it", kMaxTravellers));
  }
  travellers.push_back(std::move(traveller));
  return absl::OkStatus();
}

std::string ListedText(std::string_view text) {
  const identity::Canonical<std::u32string> points = identity::DecodeUtf8(text);
  if (!points.ok()) return "\uFFFD";
  std::u32string shown;
  for (const char32_t c : *points) {
    if (shown.size() == kMaxListedCharacters) return identity::EncodeUtf8(shown + U'…');
    if (c == U'<' || c == U'＜' || c < U' ' || (c >= 0x7F && c <= 0x9F) || identity::IsWhiteSpace(c)) {
      if (!shown.empty() && shown.back() != U' ') shown.push_back(U' ');
    } else if (c >= U'！' && c <= U'～') {
      // East Asian keyboards type these full-width forms of ASCII.
      shown.push_back(c - U'！' + U'!');
    } else if (!identity::IsInvisible(c)) {
      shown.push_back(c);
    }
  }
  if (shown.ends_with(U' ')) shown.pop_back();
  return identity::EncodeUtf8(identity::Nfc(shown));
}

bool SetListedNumber(std::string_view text, ListedDocument& document, CellKind cell) {
  std::string written = ListedText(text);
  const bool is_spoilt = written.starts_with('#');
  if (!is_spoilt && (IsNone(written) || identity::IsPlaceholderNumber(written))) return false;
  document.written_number = written;
  // A full stop may follow a number, but "12." begins a box of the form.
  constexpr size_t kShortestNumber = 5;
  if (written.size() > kShortestNumber && written.ends_with('.')) written.pop_back();
  // A table that went through floating point has also lost the zeros in front.

  if ((written.ends_with(".0") || written.ends_with(".00")) && written.rfind('.') >= kDigitsInZone)
    written.resize(written.rfind('.'));
  const identity::Canonical<Bytes> number = identity::CanonicalNumber(written);
  const bool is_readable = number.ok() && number->size() <= kLongestPassportNumber && IsOneNumber(written) &&
                           !WhySpoilt(written, cell, CellContent::kNumber) &&
                           number->find_first_of("123456789") != Bytes::npos;
  document.number = is_readable ? *number : "";
  return true;
}

std::string LikelyNumber(const ListedDocument& document) {
  constexpr size_t kMostLostZeros = 4;
  std::string number = document.number;
  if (std::ranges::all_of(number, absl::ascii_isdigit)) {
    const bool is_short =
        number.size() < kDigitsInZone && number.size() + kMostLostZeros >= kDigitsInZone && number[0] != '0';
    return is_short ? std::string(kDigitsInZone - number.size(), '0') + number : "";
  }
  // The letters before the first digit are a series, unless all of them are O.
  const size_t digit = number.find_first_of("0123456789");
  for (size_t i = number.find_first_not_of('O') == digit ? 0 : digit; i < number.size(); ++i) {
    if (number[i] == 'O') number[i] = '0';
    if (number[i] == 'I' || (number[i] == 'L' && document.written_number.contains('l'))) number[i] = '1';
  }
  return number == document.number ? "" : number;
}

ListedDocument::Kind DocumentKindOf(std::string_view text) {
  using Kind = ListedDocument::Kind;
  const std::string word = Folded(text);
  const bool is_code = word.size() <= 2;
  // The United States' passport card is an identity card.
  if (word.ends_with(" CARD")) return Kind::kOther;
  // Forms also have a short form, a slip, or only the class of the passport.
  constexpr std::string_view kAlsoPassports[] = {"39",       "P P",     "PPT",        "PASS",     "PASPORT",
                                                 "ORDINARY", "REGULAR", "DIPLOMATIC", "OFFICIAL", "SERVICE"};
  if (word.empty() || std::ranges::count(kAlsoPassports, word) > 0 || (is_code && word[0] == 'P') ||
      NamesPassport(word) || word.ends_with("TRAVEL DOCUMENT"))
    return Kind::kPassport;
  return (is_code && word[0] == 'V') || word.starts_with("VISA") ? Kind::kVisa : Kind::kOther;
}

}  // namespace symbolon::office
