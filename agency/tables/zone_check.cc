#include "tables/zone_check.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <string>

#include "identity/canonical/country.h"
#include "identity/canonical/date.h"
#include "identity/canonical/latin_name.h"
#include "identity/canonical/mrz.h"
#include "identity/canonical/number.h"
#include "identity/travel_documents.h"
#include "identity/visa.h"
#include "tables/passport_doubts.h"

namespace symbolon::office {
namespace {

bool ZoneHasOtherDate(const std::string& zone, ByteView date) {
  for (size_t part = 0; part < 3; ++part) {
    const std::string printed = zone.substr(2 * part, 2);
    const ByteView written = date.substr(2 + 3 * part, 2);
    const bool is_known =
        absl::ascii_isdigit(printed[0]) && (part == 0 || printed != "00") && written != "XX";
    if (is_known && printed != written) return true;
  }
  return false;
}

// British passports name a class of nationality (GBN), and the zone may have none (XXX).
bool ZoneHasOtherCountry(const std::string& zone, ByteView country) {
  const identity::Canonical<Bytes> code = identity::CanonicalCountry(zone);
  if (!code.ok() || *code == "XXX" || country == "XXX") return false;
  const bool is_class = code->starts_with("GB") || code->starts_with("XX");
  return is_class ? code->substr(0, 2) != country.substr(0, 2) : *code != country;
}

// The consonants that transliterations agree on: MUELLER, MULLER and MUXLLER are all MLR.
std::string SkeletonOf(std::string_view name) {
  constexpr std::string_view kLetters = "BCDFGKLMNPQRSTVZ", kSounds = "BKTBKKLMNBKRKTBK";
  std::string skeleton;
  for (const char c : name) {
    const size_t at = kLetters.find(c);
    if (at != std::string_view::npos && !skeleton.ends_with(kSounds[at])) skeleton += kSounds[at];
  }
  return skeleton;
}

// The zone may cut a name, or join its components.
bool SharesComponent(const Bytes& name, const std::string& zone) {
  const std::vector<std::string> ours = absl::StrSplit(name, '<', absl::SkipEmpty());
  const std::vector<std::string> printed = absl::StrSplit(zone, '<', absl::SkipEmpty());
  const bool may_be_cut = !zone.ends_with('<');
  for (const std::string& one : ours) {
    for (const std::string& other : printed) {
      const bool is_start = other.starts_with(one) || (may_be_cut && one.starts_with(other));
      if (is_start || SkeletonOf(one) == SkeletonOf(other) || SkeletonOf(name) == SkeletonOf(other))
        return true;
    }
  }
  return false;
}

// Validation refuses a zone with a fault, and says why.
bool HasPassportZone(const identity::Record& record) {
  return !record.Get("passport_mrz").empty() &&
         !identity::FaultOfVisaTerm(record, *identity::FindSlot(*record.type, "passport_mrz"));
}

// A zone has no century. The holder was born before the visa's first day, unless the visa states the year itself.
Bytes BirthDateInZone(const identity::Record& visa, const std::string& printed) {
  constexpr int kAnyYear = 1999;  // A visa without a first day is refused for that alone.
  const auto first_day = identity::ParseCanonicalDate(visa.Get("valid_from"));
  const identity::Canonical<Bytes> date =
      identity::CanonicalMrzDate(printed, identity::MrzDateKind::kBirth,
                                 first_day.value_or(identity::DateParts()).year.value_or(kAnyYear));
  const ByteView stated = visa.Get("birth_date");
  if (!date.ok() || date->empty() || date->starts_with('X')) return Bytes(stated);
  return stated.empty() || stated.starts_with('X') ? *date : Bytes(stated.substr(0, 2)) + date->substr(2);
}

struct ValueOfPassport {
  const identity::Slot* slot;
  Bytes value;       // It is empty if the zone has none.
  bool may_replace;  // The visa's own value is missing, or is only another way to write this one.
};

// Returns what a border post will read in the zone of the visa's passport.
std::vector<ValueOfPassport> ValuesOfPassport(const identity::Record& visa) {
  const identity::MrzFields zone = identity::FieldsOfMrz(visa.Get("passport_mrz"));
  std::vector<ValueOfPassport> all;
  const auto add = [&](const char* name, ByteView value, const auto& agrees) {
    const Bytes own(visa.Get(name));
    all.push_back({identity::FindSlot(*visa.type, name), Bytes(value), own.empty() || agrees(own)});
  };
  const std::string words = absl::StrReplaceAll(zone.name, {{"<", " "}});
  const size_t gap = std::min(words.find("  "), words.size());
  const identity::PersonName name = *identity::CanonicalPersonName(words.substr(0, gap), words.substr(gap));
  const auto is_in_name = [&](const Bytes& own) {
    return SharesComponent(own, zone.name) || IsStandInName(own);
  };
  add("family_name_latin", name.family_latin, is_in_name);
  add("given_name_latin", name.given_latin, is_in_name);
  add("birth_date", BirthDateInZone(visa, zone.birth),
      [&](const Bytes& own) { return own.starts_with('X') || !ZoneHasOtherDate(zone.birth, own); });
  const bool has_sex = zone.sex == 'M' || zone.sex == 'F';
  add("sex",
      has_sex                   ? Bytes(1, zone.sex)
      : visa.Get("sex").empty() ? "X"
                                : Bytes(visa.Get("sex")),
      [](const Bytes& own) { return own == "X"; });
  const identity::Canonical<Bytes> nationality = identity::CanonicalCountry(zone.nationality);
  add("nationality", nationality.ok() ? *nationality : "", [&](const Bytes& own) {
    return !IsNationalityInPassports(own) || !ZoneHasOtherCountry(zone.nationality, own);
  });
  add("passport_state", *identity::CanonicalCountry(zone.state),
      [](const Bytes& own) { return !IssuesPassports(own); });
  // The canonical form has turned a number sign into letters.
  add("passport_number", zone.number, [&](const Bytes& own) {
    return identity::WithoutZerosInFront(absl::StrReplaceAll(own, {{"NO", ""}})) ==
           identity::WithoutZerosInFront(zone.number);
  });
  return all;
}

ZoneDifferences CompareWithPassportZone(const identity::Record& visa) {
  ZoneDifferences found;
  for (const ValueOfPassport& one : ValuesOfPassport(visa)) {
    if (visa.Get(one.slot->name) != one.value) found.contradicted.push_back(one.slot);
  }
  return found;
}

}  // namespace

void TakeFromPassportZone(identity::Record& visa) {
  if (!HasPassportZone(visa)) return;
  const bool lacks_names = visa.Get("family_name").empty() && visa.Get("given_name").empty();
  for (const auto& [slot, value, may_replace] : ValuesOfPassport(visa)) {
    if (may_replace) visa.values[slot->number] = value.empty() ? std::nullopt : std::optional(value);
    // A name stands two slots before its Latin form.
    if (lacks_names && slot->type == identity::ValueType::kLatinName && !value.empty())
      visa.values[slot->number - 2] = absl::StrReplaceAll(value, {{"<", " "}});
  }
}

Bytes ZoneInLines(ByteView cell) {
  Bytes lines(cell);
  if (lines.find('\n') != Bytes::npos) return lines;
  std::erase(lines, ' ');
  const size_t width = lines.size() == 90 ? 30 : lines.size() / 2;
  if (lines.size() != 90 && lines.size() != 88 && lines.size() != 72) return Bytes(cell);
  for (size_t at = lines.size() - width; at > 0; at -= width) lines.insert(at, "\n");
  return lines;
}

Bytes ValueInZone(const Bytes& mrz, std::string_view attribute) {
  const identity::MrzFields zone = identity::FieldsOfMrz(mrz);
  const auto before_filler = [](const Bytes& field) { return field.substr(0, field.find('<')); };
  if (attribute == "mrz_format") return Bytes(identity::MrzFormatName(mrz));
  if (attribute == "document_code") return before_filler(mrz.substr(0, 2));
  if (attribute == "issuing_state") return before_filler(zone.state);
  if (attribute == "nationality") return before_filler(zone.nationality);
  return attribute == "document_number" ? zone.number : "";
}

ZoneDifferences CompareWithZone(const identity::Record& record) {
  if (HasPassportZone(record)) return CompareWithPassportZone(record);
  const identity::Slot* const zone_slot = identity::FindSlot(*record.type, "mrz");
  const Bytes mrz = zone_slot == nullptr ? "" : record.values[zone_slot->number].value_or("");
  if (mrz.empty() || identity::MrzFormatName(mrz).empty()) return {};
  const identity::MrzFields zone = identity::FieldsOfMrz(mrz);
  ZoneDifferences found;
  const auto check = [&](const char* attribute, const auto& differs,
                         std::vector<const identity::Slot*>& list) {
    const identity::Slot* const slot = identity::FindSlot(*record.type, attribute);
    const std::optional<Bytes>& value = record.values[slot->number];
    if (value && differs(*value)) list.push_back(slot);
    return value.has_value();
  };
  size_t names = 0;
  for (const char* const name : {"family_name_latin", "given_name_latin"})
    names += check(
        name, [&](const Bytes& v) { return !SharesComponent(v, zone.name); }, found.doubtful);
  if (found.doubtful.size() == names) found.contradicted.swap(found.doubtful);
  // A lost family name leaves the given name as the only one, which the zone has too.
  const ByteView single = record.Get("given_name_latin").empty() ? record.Get("family_name_latin") : "";
  const std::string primary = zone.name.substr(0, zone.name.find("<<"));
  if (!single.empty() && !primary.empty() && found.contradicted.empty() &&
      !SharesComponent(Bytes(single), primary))
    found.doubtful.push_back(identity::FindSlot(*record.type, "family_name_latin"));
  std::vector<const identity::Slot*>& list = found.contradicted;
  check(
      "birth_date", [&](const Bytes& v) { return ZoneHasOtherDate(zone.birth, v); }, list);
  check(
      "sex", [&](const Bytes& v) { return (zone.sex == 'M' || zone.sex == 'F') && v[0] != zone.sex; }, list);
  check(
      "nationality", [&](const Bytes& v) { return ZoneHasOtherCountry(zone.nationality, v); }, list);
  check(
      "document_code", [&](const Bytes& v) { return v[0] != mrz[0]; }, list);
  check(
      "issuing_state", [&](const Bytes& v) { return ZoneHasOtherCountry(zone.state, v); }, list);
  // A visa's zone may have its holder's passport number, and the visa's own number beside that or not at all.
  const auto is_visa_number = [&](const Bytes& v) {
    const Bytes own = identity::VisaNumberIn(mrz);
    return mrz[0] == 'V' && (own.empty() || own.find(v) != Bytes::npos);
  };
  check(
      "document_number",
      [&](const Bytes& v) { return v.find(zone.number) == Bytes::npos && !is_visa_number(v); }, list);
  const auto has_other_end = [&](const Bytes& v) {
    if (identity::LacksExpiry(mrz) && v >= identity::kNoExpiry) return false;
    return ZoneHasOtherDate(zone.expiry, v) && !(v == identity::kNoExpiry && identity::MayBeLifelong(mrz));
  };
  check("expiry_date", has_other_end, list);
  return found;
}

}  // namespace symbolon::office
