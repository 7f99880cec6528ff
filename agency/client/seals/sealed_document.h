#pragma once
// Decodes the seal (signed barcode) of a visa or an emergency travel document, and compares it with a passport. The
// functions have no side effects.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/scans/zone.h"
#include "client/seals/binary_seal.h"
#include "identity/verify_presentation.h"

namespace symbolon::seals {

inline constexpr uint16_t kVisaProfile = 0x5D01;       // Doc 9303-7, section 9.1
inline constexpr uint16_t kEmergencyProfile = 0x5E03;  // Doc 9303-8, section 6.1

struct Stay {
  // This is "period", "until_expiry", "decided_at_entry", or "transit", which permits no entry. Only a period has a
  // length.
  std::string_view kind = "period";
  int days = 0, months = 0, years = 0;
};

struct VisaTerms {
  std::string passport_number{};
  std::string passport_state{}, valid_from{};  // Both are empty for an ICAO binary seal.
  std::optional<int> entries{};                // 0 means any number.
  Stay stay{};
  std::string category{};  // Only an eVisa may have one, in its state's own words.
};

// This is personal data.
struct SealedDocument {
  passports::Zone zone;             // An eVisa has these fields too, but no `mrz`.
  std::optional<VisaTerms> visa{};  // nullopt for an emergency travel document
};

// Reads a seal with one of the two profiles above. Fails with InvalidArgument if it breaks its profile.
absl::StatusOr<SealedDocument> ReadSealedDocument(uint16_t profile, const SealBody& body, int this_year);
// Reads the verified seal of a member's eVisa. Fails with InvalidArgument if a field of VisaTerms is missing or
// malformed.
absl::StatusOr<SealedDocument> ReadEvisa(const identity::PresentationFacts& facts);

// The names of the attributes that differ between a visa and a passport.
struct Differences {
  std::vector<std::string_view> decisive{};  // differences that prove that the visa is for another passport
  std::vector<std::string_view> doubtful{};  // differences that an officer must review
};
// Compares a visa with a passport, allowing for long names that either document has truncated.
Differences CompareWithPassport(const SealedDocument& visa, const passports::Zone& passport);

// Whether the printed machine-readable zone matches the part of the zone that the seal contains.
bool HasPrintedZone(const SealedDocument& document, const passports::Zone& printed);

}  // namespace symbolon::seals
