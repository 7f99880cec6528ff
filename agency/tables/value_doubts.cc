#include "tables/value_doubts.h"

#include <absl/container/flat_hash_set.h>
#include <absl/strings/ascii.h>
#include <absl/strings/match.h>

#include <algorithm>

#include "identity/canonical/latin_name.h"
#include "identity/canonical/name_titles.h"
#include "tables/mapping.h"
#include "tables/name_slots.h"
#include "tables/table_warnings.h"
#include "tables/text/cell_guess.h"
#include "tables/text/damaged_letters.h"
#include "tables/text/odd_names.h"
#include "tables/text/vocabulary.h"
#include "tables/text/written_date.h"

namespace symbolon::office {
namespace {

bool IsWordForNone(ByteView text) {
  static const absl::flat_hash_set<std::string> words = [] {
    // A proposal takes the vocabulary's words for placeholders without a question. These need one.
    absl::flat_hash_set<std::string> all = {"NULL",
                                            "NULL NULL",
                                            "SYSTEM.DBNULL",
                                            "N/A",
                                            "N.A.",
                                            "N/K",
                                            "NOT APPLICABLE",
                                            "(BLANK)",
                                            "-",
                                            "--",
                                            "N.N.",
                                            "N. N.",
                                            "PND",
                                            "TBD",
                                            "TBC",
                                            "DETAILS NOT AVAILABLE",
                                            "DETAILS UNKNOWN",
                                            "DETAILS NOT KNOWN",
                                            "INFORMATION NOT AVAILABLE",
                                            "DATA NOT AVAILABLE",
                                            "SEE REMARKS",
                                            "SEE NOTES",
                                            "ILLEGIBLE",
                                            "MISSING",
                                            "REDACTED",
                                            "UNKOWN",
                                            "UNNAMED",
                                            "DECEASED",
                                            "STILLBORN",
                                            "DELETED",
                                            "DO NOT USE",
                                            "SURNAME"};
    for (const Words& row : CellWords()) {
      if (row.meaning == "none") all.insert(row.words.begin(), row.words.end());
    }
    return all;
  }();
  const std::string upper = absl::AsciiStrToUpper({text.data(), text.size()});
  const bool is_crossed_out = upper.size() >= 3 && upper.find_first_not_of('X') == std::string::npos;
  return is_crossed_out || IsProgramsNone(text) || words.contains(upper) || IsWordForUnknown(text);
}

// Only facts about somebody else can be refused. Whoever is registered has given their own name, unless a program's code
// stands in its place.
bool SaysRefused(ByteView text, const identity::Slot& slot) {
  const bool is_of_parent = slot.name.starts_with("mother_") || slot.name.starts_with("father_");
  return is_of_parent ? absl::EqualsIgnoreCase({text.data(), text.size()}, "REFUSED") : text == "REFUSED";
}

std::optional<identity::RejectCode> DoubtOfName(const Bytes& name, const identity::Slot& slot) {
  if (IsDittoMark(name, /*among_names=*/false)) return identity::RejectCode::kDittoMark;
  if (IsMarkedCell(name, /*is_number=*/false)) return identity::RejectCode::kMarkedRow;
  if (const auto doubt = DoubtOfWords(name, slot)) return doubt;
  if (std::ranges::any_of(name, absl::ascii_isdigit)) return identity::RejectCode::kDigitInName;
  if (identity::WithoutTitles(name, /*keeps_dit=*/true) != name) return identity::RejectCode::kTitleInName;
  if (HasSignOfNoName(name)) return identity::RejectCode::kSignInName;
  return std::nullopt;
}

// A Latin form that follows from its original has no doubt of its own.
std::optional<identity::RejectCode> DoubtOfLatinName(const identity::Record& record,
                                                     const identity::Slot& slot) {
  const Bytes& latin = *record.values[slot.number];
  Bytes words = latin;
  std::ranges::replace(words, '<', ' ');
  const std::optional<identity::RejectCode> doubt = DoubtOfName(words, slot);
  if (!doubt || slot.number < 2 || record.type->slots[slot.number - 2].type != identity::ValueType::kName)
    return doubt;
  const identity::Canonical<Bytes> derived =
      identity::CanonicalLatinName(record.values[slot.number - 2].value_or(""));
  return derived.ok() && *derived == latin ? std::nullopt : doubt;
}

std::optional<identity::RejectCode> DoubtOfValue(const identity::Record& record, const identity::Slot& slot,
                                                 ByteView number) {
  using enum identity::ValueType;
  const Bytes& value = *record.values[slot.number];
  const bool is_key = slot.number == record.type->key_slot;
  if (is_key && IsMarkedCell(Bytes(number), /*is_number=*/true)) return identity::RejectCode::kMarkedRow;
  if (slot.type == kName) return DoubtOfName(value, slot);
  if (slot.type == kLatinName) return DoubtOfLatinName(record, slot);
  if (HoldsDate(slot) && IsStandInDate(value)) return identity::RejectCode::kStandInDate;
  if (slot.type != kText && slot.type != kNumber) return std::nullopt;
  if (IsDittoMark(value, /*among_names=*/false)) return identity::RejectCode::kDittoMark;
  return slot.type == kText ? DoubtOfWords(value, slot) : DoubtOfNumber(value, is_key);
}

}  // namespace

std::optional<identity::RejectCode> DoubtOfNumber(ByteView text, bool is_key) {
  if (IsProgramsNone(text) || (!is_key && IsStandInNumber(text))) return identity::RejectCode::kLooksLikeNone;
  // A number may mix scripts. Misread letters are those of Latin-1.
  if (text.find_first_of("\xC2\xC3") != ByteView::npos && HasDamagedLetters(text))
    return identity::RejectCode::kDamagedLetters;
  return std::nullopt;
}

std::optional<identity::RejectCode> DoubtOfWords(ByteView text, const identity::Slot& slot) {
  const bool is_name = HoldsName(slot);
  if (HasDamagedLetters(text)) return identity::RejectCode::kDamagedLetters;
  if (IsWordForNone(text) || SaysRefused(text, slot) || (is_name && SaysUnknownRelative(text)))
    return identity::RejectCode::kLooksLikeNone;
  if (is_name && IsHalfUnknown(text)) return identity::RejectCode::kHalfUnknown;
  return std::nullopt;
}

bool AreDividedWordsForNone(ByteView family, ByteView given) {
  const auto is_phrase = [](ByteView first, ByteView second) {
    // Such a phrase begins with a short word for "not" or "without". That spares most names the search.
    constexpr size_t kLongestDenial = sizeof "нет" - 1;
    return !first.empty() && first.size() <= kLongestDenial && !second.empty() &&
           IsWordForNone(Bytes(first).append(" ").append(second));
  };
  return is_phrase(family, given) || is_phrase(given, family);
}

std::vector<identity::Finding> DoubtsOfValues(const identity::Record& record, ByteView number) {
  // A machine-readable zone confirms the dates and the Latin names.
  const bool has_zone = std::ranges::any_of(record.type->slots, [&](const identity::Slot& slot) {
    return slot.type == identity::ValueType::kMrz && record.values[slot.number];
  });
  std::vector<identity::Finding> doubts;
  for (const identity::Slot& slot : record.type->slots) {
    if (!record.values[slot.number] || slot.presence == identity::Presence::kDerived ||
        (has_zone && (HoldsDate(slot) || slot.type == identity::ValueType::kLatinName)))
      continue;
    if (const auto doubt = DoubtOfValue(record, slot, number)) doubts.push_back({&slot, *doubt});
  }
  for (const NameSlots& person : PeopleOf(*record.type)) {
    if (person.family == nullptr || person.given == nullptr ||
        !AreDividedWordsForNone(record.Get(person.family->name), record.Get(person.given->name)))
      continue;
    for (const identity::Slot* const slot : {person.family, person.given})
      doubts.push_back({slot, identity::RejectCode::kLooksLikeNone});
  }
  return doubts;
}

}  // namespace symbolon::office
