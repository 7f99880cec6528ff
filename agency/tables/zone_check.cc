#include "tables/zone_check.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <string>

#include "identity/canonical/country.h"
#include "identity/canonical/mrz.h"
#include "identity/travel_documents.h"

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

}  // namespace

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
