#pragma once
// What the seal of a visa or an emergency travel document says, and how it is compared with a passport. All of it is pure.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/seals/binary_seal.h"
#include "client/zone.h"
#include "identity/verify_presentation.h"

namespace symbolon::seals {

inline constexpr uint16_t kVisaProfile = 0x5D01;       // Doc 9303-7, section 9.1
inline constexpr uint16_t kEmergencyProfile = 0x5E03;  // Doc 9303-8, section 6.1

struct Stay {
  // This is "period", "until_expiry", "decided_at_entry", or "transit", which permits no entry. Only a period has a length.
  std::string_view kind = "period";
  int days = 0, months = 0, years = 0;
};

struct VisaTerms {
  std::string passport_number{};
  std::string passport_state{}, valid_from{};  // ICAO's seal has neither.
  std::optional<int> entries{};                // 0 means any number.
  Stay stay{};
};

// This is personal data.
struct SealedDocument {
  passports::Zone zone;             // An eVisa has these fields too, but no `mrz`.
  std::optional<VisaTerms> visa{};  // An emergency document has none.
};

// Reads a seal with one of the two profiles above. Fails with InvalidArgument if it breaks its profile.
absl::StatusOr<SealedDocument> ReadSealedDocument(uint16_t profile, const SealBody& body, int this_year);
// Reads the verified seal of a member's eVisa. Fails with InvalidArgument if a term is missing or malformed.
absl::StatusOr<SealedDocument> ReadEvisa(const identity::PresentationFacts& facts);

// Both lists have names of attributes.
struct Differences {
  std::vector<std::string_view> decisive{};  // These show that it is another document.
  std::vector<std::string_view> doubtful{};  // An officer must look at these.
};
// Compares a visa with a passport. Either may have cut a long name.
Differences CompareWithPassport(const SealedDocument& visa, const passports::Zone& passport);

// Tells whether the zone that is printed on the document is the sealed one, as far as the seal has it.
bool HasPrintedZone(const SealedDocument& document, const passports::Zone& printed);

}  // namespace symbolon::seals
