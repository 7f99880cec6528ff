#pragma once
// The country codes of ISO 3166, in upper case. Pure.

#include <optional>
#include <string_view>

namespace symbolon::identity {

// The alpha-3 code of the country with this alpha-2 code in ISO 3166-1.
std::optional<std::string_view> Alpha3Of(std::string_view alpha2);
// Whether a country of today has this code in ISO 3166-1.
bool IsAlpha3(std::string_view code);
// Whether a country that no longer exists had this code in ISO 3166-3 (SUN, YUG, CSK).
bool IsFormerAlpha3(std::string_view code);

}  // namespace symbolon::identity
