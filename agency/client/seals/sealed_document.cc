#include "client/seals/sealed_document.h"

#include <absl/strings/str_replace.h>

#include "base/status_macros.h"
#include "client/holders/passport_holder.h"
#include "identity/travel_documents.h"
#include "identity/validate.h"
#include "identity/visa.h"

namespace symbolon::seals {
namespace {

using passports::Zone;

enum VisaTag : uint8_t { kLongZone = 1, kShortZone = 2, kEntries = 3, kStay = 4, kPassportNumber = 5 };
constexpr size_t kLongLine = 44, kShortLine = 36;
constexpr size_t kSealedOfSecondLine = 28;  // A visa's seal lacks the optional data.

Bytes FeatureOf(const SealBody& body, VisaTag tag) {
  return body.features.contains(tag) ? body.features.at(tag) : "";
}

Stay StayOf(ByteView feature) {
  if (feature == ByteView("\0\0\0", 3)) return {"until_expiry"};
  if (feature == "\xFF\xFF\xFF") return {"decided_at_entry"};
  if (feature == "\xFE\xFE\xFE") return {"transit"};
  return {"period", Data(feature)[0], Data(feature)[1], Data(feature)[2]};
}

absl::StatusOr<VisaTerms> ReadVisaTerms(const SealBody& body) {
  VisaTerms terms{DecodeC40(FeatureOf(body, kPassportNumber)).value_or("")};
  std::erase(terms.passport_number, '<');
  if (terms.passport_number.empty()) return absl::InvalidArgumentError("it names no passport");
  const Bytes stay = FeatureOf(body, kStay), entries = FeatureOf(body, kEntries);
  if (stay.size() != 3 || entries.size() > 1)
    return absl::InvalidArgumentError("its stay or its entries cannot be read");
  terms.stay = StayOf(stay);
  if (!entries.empty()) terms.entries = Data(entries)[0];
  return terms;
}

bool HasPassportNumber(const SealedDocument& visa, const Zone& passport) {
  constexpr size_t kLongestInSeal = 9;
  const std::string& number = visa.visa->passport_number;
  return number == passport.number ||
         (!visa.zone.mrz.empty() && number.size() == kLongestInSeal && passport.number.starts_with(number));
}

}  // namespace

absl::StatusOr<SealedDocument> ReadSealedDocument(uint16_t profile, const SealBody& body, int this_year) {
  const bool is_visa = profile == kVisaProfile, is_long = is_visa && body.features.contains(kLongZone);
  const size_t width = is_long ? kLongLine : kShortLine;
  std::string lines = DecodeC40(FeatureOf(body, is_long ? kLongZone : kShortZone)).value_or("");
  if (lines.size() < width + (is_visa ? kSealedOfSecondLine : width) || lines.size() > 2 * width ||
      lines.starts_with('V') != is_visa || (is_long && body.features.contains(kShortZone)))
    return absl::InvalidArgumentError("it lacks the machine-readable zone of its profile");
  lines.resize(2 * width, '<');
  ASSIGN_OR_RETURN(const Zone zone, passports::ReadZone(lines, this_year));
  if (!is_visa) return SealedDocument{zone};
  ASSIGN_OR_RETURN(const VisaTerms terms, ReadVisaTerms(body));
  return SealedDocument{zone, terms};
}

absl::StatusOr<SealedDocument> ReadEvisa(const identity::PresentationFacts& facts) {
  identity::Record record(*facts.record_type);
  for (const auto& [slot, value] : facts.attributes) record.values[slot->number] = value;
  for (const identity::Finding& error : identity::Validate(record).errors) {
    // The seal has only the Latin names.
    if (error.reason != identity::RejectCode::kNoName)
      return absl::InvalidArgumentError("the visa has no readable " + std::string(error.slot->name));
  }
  const auto get = [&](const char* name) {
    return absl::StrReplaceAll(std::string(record.Get(name)), {{"<", " "}});
  };
  const Zone zone{.mrz = "",
                  .format = "",
                  .kind = identity::kVisaKind,
                  .document_code = "V",
                  .issuing_state = identity::StateOfAgency(facts.issuer),
                  .number = get("visa_number"),
                  .family_name = get("family_name_latin"),
                  .given_name = get("given_name_latin"),
                  .nationality = get("nationality"),
                  .birth_date = get("birth_date"),
                  .sex = get("sex"),
                  .expiry_date = get("expiry_date")};
  if (zone.issuing_state.empty()) return absl::InvalidArgumentError("its issuer is no agency of a state");
  return SealedDocument{zone, VisaTerms{get("passport_number"),
                                        get("passport_state"),
                                        get("valid_from"),
                                        identity::EntriesOf(record),
                                        {.days = std::stoi(get("stay_days"))},
                                        std::string(record.Get("category"))}};
}

Differences CompareWithPassport(const SealedDocument& visa, const Zone& passport) {
  Differences found;
  if (!HasPassportNumber(visa, passport)) found.decisive.emplace_back("passport_number");
  // The nationality must not stand in for a missing state: refugees have the passports of other states.
  if (const std::string& state = visa.visa->passport_state; !state.empty() && state != passport.issuing_state)
    found.decisive.emplace_back("passport_state");

  using enum passports::Agreement;
  const Zone& holder = visa.zone;
  const passports::HolderAgreement agreement = CompareHolder(passports::HolderOf(holder), passport);
  if (agreement.birth_date != kSame)
    (agreement.birth_date == kSimilar ? found.doubtful : found.decisive).emplace_back("birth_date");
  // The number has found the passport, so a similar name is enough.
  if (agreement.name > kSimilar) found.doubtful.emplace_back("name");
  if (agreement.sex != kSame) found.doubtful.emplace_back("sex");
  if (!holder.nationality.empty() && holder.nationality != passport.nationality)
    found.doubtful.emplace_back("nationality");
  if (passport.kind != identity::kPassportKind) found.doubtful.emplace_back("document_kind");
  return found;
}

bool HasPrintedZone(const SealedDocument& document, const Zone& printed) {
  const std::string& sealed = document.zone.mrz;
  const size_t length = document.visa ? sealed.find('\n') + 1 + kSealedOfSecondLine : sealed.size();
  return sealed.substr(0, length) == printed.mrz.substr(0, length);
}

}  // namespace symbolon::seals
