#include "tables/proposal/column_slots.h"

#include <absl/strings/ascii.h>

#include <algorithm>
#include <set>

#include "identity/canonical/country.h"
#include "identity/canonical/subdivision.h"
#include "identity/canonical/unicode.h"
#include "tables/proposal/status_shape.h"
#include "tables/text/visa_words.h"

namespace symbolon::office {
namespace {

constexpr int kMissingSlotCosts = 3;  // as much as three columns more

bool IsMappable(const identity::Slot& slot) {
  return slot.presence != identity::Presence::kDerived && slot.presence != identity::Presence::kReserved;
}

const identity::Slot* FindMappableSlot(const identity::RecordType& type, const std::string& name) {
  const identity::Slot* slot = identity::FindSlot(type, name);
  return slot != nullptr && IsMappable(*slot) ? slot : nullptr;
}

std::string LettersOf(std::string_view attribute) {
  std::string letters;
  for (const char c : attribute) {
    if (c != '_') letters += c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  }
  return letters;
}

template <class Check>
bool AllCells(const SampleColumn& column, const Check& check) {
  constexpr size_t kSome = 20;
  const size_t count = std::min(kSome, column.values.size());
  return count > 0 &&
         std::all_of(column.values.begin(), column.values.begin() + static_cast<std::ptrdiff_t>(count),
                     [&](const auto& value) { return IsNone(value.first) || check(value.first); });
}

std::vector<std::string> EndingsFor(const SampleColumn& column, const DateGuess& date,
                                    const ColumnMeaning& meaning) {
  if (column.filled == 0) return {"", "_date", "_number"};
  // "Entry" has a number, and "Registered" a day.
  if (date.may_be_numbers && !meaning.letters.starts_with("REGISTERED")) return {"", "_number", "_date"};
  if (!date.format.empty()) return {"", "_date"};
  if (AllCells(column, [](const std::string& c) { return identity::CanonicalSubdivision(c).ok(); }))
    return {"", "_subdivision"};
  if (AllCells(column,
               [](const std::string& c) { return c.size() == 3 && identity::CanonicalCountry(c).ok(); }))
    return {"", "_country"};
  if (AllCells(column,
               [](const std::string& c) { return c.find_first_of("0123456789") != std::string::npos; }))
    return {"", "_number"};
  return {"", "_place", "_office"};
}

// The table of births need not say of each column that it is about the birth.
std::string WithoutEvent(const std::string& what, const identity::RecordType& type) {
  const std::string event = std::string(type.name) + "_";
  return what.starts_with(event) ? what.substr(event.size()) : what;
}

int FitOfType(const std::vector<ColumnFacts>& columns, const identity::RecordType& type) {
  std::set<const identity::Slot*> slots;
  int score = 0;
  for (const ColumnFacts& column : columns) {
    const SlotGuess guess = SlotOf(column, type);
    if (guess.slot != nullptr) slots.insert(guess.slot);
    score += NamePartOf(column) != NamePart::kNone &&
             identity::FindSlot(type, column.meaning.whose + "family_name_latin") != nullptr;
  }
  score += static_cast<int>(slots.size());
  for (const identity::Slot& slot : type.slots) {
    const bool only_in_table =
        slot.type == identity::ValueType::kNumber || slot.type == identity::ValueType::kDate ||
        slot.type == identity::ValueType::kPartialDate || slot.type == identity::ValueType::kMrz;
    if (slot.presence == identity::Presence::kRequired && only_in_table && !slots.contains(&slot))
      score -= kMissingSlotCosts;
  }
  return score;
}

}  // namespace

ColumnFacts::ColumnFacts(const SampleColumn& of, ColumnMeaning said, DateGuess dates, bool chosen)
    : column(&of),
      meaning(std::move(said)),
      date(std::move(dates)),
      endings(EndingsFor(of, date, meaning)),
      is_chosen(chosen) {}

ColumnMeaning ColumnFacts::CertainMeaning() const {
  return column->group.heading.empty() || column->group.is_exact ? meaning : MeaningOf(column->group.own);
}

const std::string& ColumnFacts::CertainHeading() const {
  return column->group.heading.empty() || column->group.is_exact ? column->name : column->group.own;
}

bool ColumnFacts::HasDateOfMostRows(size_t rows) const {
  return !date.format.empty() && !date.may_be_numbers && column->filled * 2 > rows &&
         !NamesCancellation(column->name);
}

bool ColumnFacts::IsAboutPassport() const {
  const std::string& heading = CertainHeading();
  return (MentionsPassport(MeaningOf(heading).letters) || HasWordForPassport(heading)) &&
         !WithoutWordForVisa(heading);
}

bool HoldsWords(const SampleColumn& column) {
  const auto is_word = [](const auto& value) {
    const identity::Canonical<std::u32string> points = identity::DecodeUtf8(value.first);
    return points.ok() && value.first.size() > 1 && std::ranges::none_of(*points, identity::IsNumber) &&
           !IsNone(value.first);
  };
  return std::ranges::count_if(column.values, is_word) * 2 > std::ssize(column.values);
}

bool HoldsYears(const SampleColumn& column) {
  const auto is_year = [](const auto& value) {
    const std::string& text = value.first;
    return text.size() == 4 && std::ranges::all_of(text, absl::ascii_isdigit) && text > "1300" &&
           text < "2700";
  };
  return std::ranges::count_if(column.values, is_year) * 2 > std::ssize(column.values);
}

bool NamesOtherEvent(const ColumnMeaning& heading, std::string_view attribute) {
  // Any date under "Old passport" is one of that document.
  if (heading.what.contains("replace")) return true;
  if (!heading.sure && heading.parts < 2) return false;
  const auto is_other = [&](std::string_view event) {
    return heading.what.contains(event) && !attribute.contains(event);
  };
  const bool is_other_in_life = is_other("birth") || is_other("death") || is_other("marriage");
  // A record is often registered on the day on which its certificate is issued.
  if (attribute == "registration_date") return is_other_in_life && !heading.what.contains("registration");
  return is_other_in_life || is_other("registration") || is_other("issue") || is_other("expiry");
}

bool HoldsPassportZones(const SampleColumn& column) {
  // A second line may begin with P too, but has digits.
  const auto is_zone = [](const auto& value) {
    return value.first.starts_with('P') && value.first.find("<<") != std::string::npos &&
           std::ranges::none_of(value.first.substr(0, 20), absl::ascii_isdigit);
  };
  return std::ranges::count_if(column.values, is_zone) * 2 > std::ssize(column.values);
}

NamePart NamePartOf(const ColumnFacts& facts) {
  const ColumnMeaning& meaning = facts.meaning;
  if (!meaning.sure && meaning.parts < 2) return NamePart::kNone;
  if (meaning.what == "family_name") return NamePart::kFamily;
  if (meaning.what == "given_name" || meaning.what == "given_name_middle_name") return NamePart::kGiven;
  if (meaning.what == "middle_name") return NamePart::kMiddle;
  const bool whole = meaning.what == "name" || meaning.what == "family_name_given_name" ||
                     (meaning.what.empty() && !meaning.whose.empty());
  return whole ? NamePart::kWhole : NamePart::kNone;
}

SlotGuess SlotOf(const ColumnFacts& facts, const identity::RecordType& type) {
  const ColumnMeaning& meaning = facts.meaning;
  const NamePart name = NamePartOf(facts);
  if (name != NamePart::kNone && name != NamePart::kMiddle) return {};
  for (const identity::Slot& slot : type.slots) {
    if (IsMappable(slot) && LettersOf(slot.name) == meaning.letters) return {&slot, true};
  }
  if (IsEvisa(type)) {
    if (const identity::Slot* const term = FindSlot(type, VisaAttributeNamed(meaning.letters)))
      return {term, true};
    if (MentionsPassport(meaning.letters) || (!facts.is_chosen && HasWordForPassport(facts.column->name)))
      return {};
  }
  if (meaning.what.empty() || (!meaning.sure && meaning.parts < 2)) return {};
  const std::string starts[] = {"", "registration_", std::string(type.name) + "_", "birth_", "document_"};
  for (const std::string& start : starts) {
    for (const std::string& what : {meaning.what, WithoutEvent(meaning.what, type)}) {
      for (const std::string& ending : facts.endings) {
        std::string wanted = meaning.whose + start + what + ending;
        const identity::Slot* slot = FindMappableSlot(type, wanted);
        if (slot == nullptr && wanted.ends_with("_type"))
          slot = FindMappableSlot(type, wanted.replace(wanted.size() - 4, 4, "kind"));
        if (slot != nullptr) return {slot, meaning.sure && start.empty()};
      }
    }
  }
  return {};
}

bool HasCardNumbers(const std::vector<ColumnFacts>& columns) {
  return std::ranges::any_of(columns, [](const ColumnFacts& facts) {
    const SlotGuess guess = SlotOf(facts, *identity::FindRecordType("identity_document"));
    return guess.slot != nullptr && guess.slot->name == "document_number" && guess.sure &&
           (facts.is_chosen || !HasWordForPassport(facts.column->name));
  });
}

const identity::RecordType& BestType(const std::vector<ColumnFacts>& columns,
                                     const std::function<bool(const identity::RecordType&)>& is_allowed) {
  const auto has = [&](std::string_view attribute) {
    return std::ranges::any_of(columns, [&](const ColumnFacts& one) {
      return VisaAttributeNamed(one.meaning.letters) == attribute || one.meaning.what == attribute;
    });
  };
  const identity::RecordType& visa = *identity::FindRecordType("visa");
  const auto has_zones = [](const ColumnFacts& one) { return HoldsPassportZones(*one.column); };
  if (is_allowed(visa) && (has("visa_number") || has("entries")) && std::ranges::any_of(columns, has_zones))
    return visa;
  // A visa with a zone of its own is a sticker, which is published as a travel document.
  if (is_allowed(visa) && has("visa_number") && has("passport_number") && !has("mrz")) return visa;
  std::vector<const identity::RecordType*> types;
  std::ranges::copy_if(identity::AllRecordTypes(), std::back_inserter(types),
                       [&](const auto* type) { return is_allowed(*type); });
  const identity::RecordType& best =
      **std::ranges::max_element(types, {}, [&](const auto* type) { return FitOfType(columns, *type); });
  // A passport's number and dates look like those of a card.
  const bool is_document = best.name == "identity_document" || best.name == "travel_document";
  const bool mentions_visas =
      has("entries") || has("stay_days") || std::ranges::any_of(columns, [](const ColumnFacts& one) {
        return WithoutWordForVisa(one.column->name).has_value();
      });
  const bool has_zone =
      has("mrz") || std::ranges::any_of(columns, [](const ColumnFacts& one) {
        return !one.column->values.empty() && one.column->values[0].first.find("<<") != std::string::npos;
      });
  const bool is_card = best.name == "identity_document" && HasCardNumbers(columns);
  return is_allowed(visa) && is_document && mentions_visas && !has_zone && !is_card ? visa : best;
}

}  // namespace symbolon::office
