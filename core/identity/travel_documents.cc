#include "identity/travel_documents.h"

#include <string>

#include "identity/canonical/date.h"
#include "identity/canonical/mrz.h"

namespace symbolon::identity {
namespace {

constexpr size_t kOptionalDataAt = 28;  // in the second line of a visa's zone

Bytes ExpiryFieldOf(ByteView zone) {
  return MrzFormatName(zone).empty() ? "" : FieldsOfMrz(zone).expiry;
}

}  // namespace

std::string_view TravelKindOf(ByteView zone_or_code) {
  if (zone_or_code.starts_with('V')) return kVisaKind;
  return zone_or_code.starts_with('P') ? kPassportKind : kCardKind;
}

std::string_view TravelKindOf(const Record& record) {
  if (record.type->name != "travel_document") return "";
  const ByteView zone = record.Get("mrz"), start = zone.empty() ? record.Get("document_code") : zone;
  return start.empty() ? "" : TravelKindOf(start);
}

Bytes VisaNumberIn(ByteView zone) {
  if (!MrzFormatName(zone).starts_with("mrv")) return "";
  Bytes data(zone.substr(zone.find('\n') + 1 + kOptionalDataAt));
  if (data.starts_with('<')) return "";
  std::erase(data, '<');
  return data;
}

Bytes WithOptionalDataOf(ByteView zone, ByteView other) {
  if (zone.size() != other.size() || !MrzFormatName(zone).starts_with("mrv")) return Bytes(other);
  const size_t at = zone.find('\n') + 1 + kOptionalDataAt;
  return Bytes(zone.substr(0, at)) + Bytes(other.substr(at));
}

Bytes SeriesOf(const Record& record) {
  const std::string_view kind = TravelKindOf(record);
  if (kind.empty() || kind == kPassportKind) return "";
  return Bytes(kind) + VisaNumberIn(record.Get("mrz"));
}

bool LacksExpiry(ByteView zone) {
  const Bytes field = ExpiryFieldOf(zone);
  return field == "<<<<<<" || field == "999999" || field == "000000";
}

bool HasExpiryOutsideZone(const Record& record) {
  if (record.type->name != "travel_document" || !LacksExpiry(record.Get("mrz"))) return false;
  const ByteView expiry = record.Get("expiry_date");
  return !expiry.empty() && expiry < kNoExpiry;
}

bool MayBeLifelong(ByteView zone) {
  if (TravelKindOf(zone) == kPassportKind) return false;
  const Bytes field = ExpiryFieldOf(zone);
  return field == "991231" || field == "990101";
}

Bytes ExpiryOfZone(ByteView zone, int this_year, std::string_view trait) {
  if (LacksExpiry(zone) && ParseCanonicalDate(trait)) return Bytes(trait);
  if (LacksExpiry(zone)) return trait == kDatedTrait ? "" : kNoExpiry;
  // Viet Nam's cards had no zone in 1999, so they need no record to settle the century.
  const bool is_evident =
      trait.empty() && TravelKindOf(zone) == kCardKind && zone.size() > 2 && zone.substr(2, 3) == "VNM";
  if ((trait == kLifelongTrait || is_evident) && MayBeLifelong(zone)) return kNoExpiry;
  const Canonical<Bytes> date = CanonicalMrzDate(ExpiryFieldOf(zone), MrzDateKind::kExpiry, this_year);
  if (!date.ok() || date->find('X') != Bytes::npos) return "";
  // No other document holds for fifty years, so "95" is 1995.
  constexpr int kMostYears = 50;
  return std::stoi(*date) > this_year + kMostYears ? "19" + date->substr(2) : *date;
}

std::string_view TraitOf(const LookupProfile& profile, const Record& record) {
  if (profile.name == "document") return TravelKindOf(record);
  if (profile.name == "zone" && HasExpiryOutsideZone(record)) return record.Get("expiry_date");
  if (profile.name != "zone" || !MayBeLifelong(record.Get("mrz"))) return "";
  return record.Get("expiry_date").starts_with("2099") ? kLifelongTrait : kDatedTrait;
}

}  // namespace symbolon::identity
