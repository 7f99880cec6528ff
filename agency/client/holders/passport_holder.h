#pragma once
// Compares the person whom a visa or a certificate names with a passport's machine-readable zone. The functions have no
// side effects.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/scans/zone.h"

namespace symbolon::passports {

// Both parts have only the letters A to Z, with spaces or '<' between their words.
struct LatinName {
  std::string family, given;
};

// What a paper says about a person. It is personal data. A member is empty if the paper does not say it.
struct Holder {
  std::vector<LatinName> names{};  // Any of these spellings may be the passport's.
  std::string name_field{};        // This is set if the name comes from a zone, which may have cut it.
  std::string birth_date{};        // It has the form 1974-08-12, with X for unknown digits.
  std::string sex{};               // It is F, M or X.
};

Holder HolderOf(const Zone& zone);

// Returns every way in which Doc 9303-3, section 6, may write a name, such as MUELLER, MULLER and MUXXLLER. The result is
// empty if the name is in a script that has no table there.
std::vector<std::string> LatinSpellings(std::string_view name);

// The values are ordered from the best to the worst.
enum class Agreement : uint8_t {
  kSame,
  // One date lacks a part that the other has, or the names agree only if somebody has divided or cut one wrongly.
  kSimilar,
  kDiffers,
  kUnknown,  // The paper does not say it.
};

struct HolderAgreement {
  Agreement name = Agreement::kUnknown, birth_date = Agreement::kUnknown, sex = Agreement::kUnknown;
};

// Allows for long names that either zone has cut. A zone has no century, and the sex X agrees with any other.
HolderAgreement CompareHolder(const Holder& holder, const Zone& passport);

}  // namespace symbolon::passports
