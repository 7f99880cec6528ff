#pragma once
// Recognises fonts from before Unicode, which draw the letters of another script or language in place of Latin ones.

#include <string_view>

namespace symbolon::office {

// Takes the name of a font, such as "VNI-Times" or "SutonnyMJ".
bool IsLegacyFont(std::string_view name);

}  // namespace symbolon::office
