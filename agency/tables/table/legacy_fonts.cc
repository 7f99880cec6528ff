#include "tables/table/legacy_fonts.h"

#include <absl/strings/ascii.h>

#include <algorithm>
#include <string>

namespace symbolon::office {

bool IsLegacyFont(std::string_view name) {
  constexpr std::string_view kStarts[] = {
      "vni",           ".vn",
      "vps",  // Vietnamese
      "boishakhi",
      "adarshalipi",  // Bengali
      "krutidev",      "devlys",   "chanakya",      "shusha",        "shree-",
      "preeti",        "kantipur", "himalb",
      "fontasyhimali",  // Hindi and Nepali
      "bamini",        "fmabhaya", "dl-",           "ml-tt",
      "anmollipi",  // Tamil, Sinhala, Malayalam and Punjabi
      "limon",         "abc-text", "saysetthalao",  "wininnwa",
      "-win---",  // Khmer, Lao and Burmese
      "acadnusx",      "litnusx",  "arialarmenian", "timesarmenian", "arialmon",
      "ge'ez-",        "vg2"};  // Georgian, Armenian, Mongolian and Amharic
  std::string plain = absl::AsciiStrToLower(std::string(name));
  std::erase(plain, ' ');
  // The names of Bijoy's Bengali fonts end in MJ, and those of their Unicode versions in OMJ.
  if (plain.ends_with("mj")) return !name.ends_with("OMJ");
  return !plain.starts_with("arialmono") &&
         std::ranges::any_of(kStarts, [&](std::string_view start) { return plain.starts_with(start); });
}

}  // namespace symbolon::office
