#include "office/certificate/specimen.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <vector>

namespace symbolon::office {

// The large words are pale, so that the record stays legible. A copier may lose them, but not the line at the top. Styles are
// inline, where a template's own rules do not reach them.
std::string SpecimenMark(const Language& language, bool is_specimen, std::string_view status, double x,
                         double y) {
  const Language& english = kLanguages[0];
  const auto text = [](std::string_view words, double at, double size, double width, double opacity) {
    return fmt::format(
        "<text x=\"105\" y=\"{}\" data-width=\"{}\" style=\"font-family:Noto Sans, Noto Sans Thai, Noto Sans "
        "Bengali, Noto Sans Arabic, "
        "sans-serif;font-weight:bold;font-size:{}px;text-anchor:middle;direction:ltr;"
        "stroke:none;fill:#b00020;fill-opacity:{}\">{}</text>",
        at, width, size, opacity, words);
  };
  const auto line = [&](const Language& in) {
    std::vector<std::string_view> parts;
    if (is_specimen) parts = {WordFor("specimen", in), WordFor("specimen_note", in)};
    if (!status.empty()) parts.push_back(WordFor(status, in));
    return fmt::format("{}", fmt::join(parts, " – "));
  };
  const std::string_view large = status.empty() ? "specimen" : status;
  constexpr double kPale = 0.16;
  const bool is_english = &language == &english;
  std::string top = text(line(english), 9.6, is_english ? 3.4 : 2.8, 190, 1);
  std::string across = text(WordFor(large, english), is_english ? 145 : 155, 30, 200, kPale);
  if (!is_english) {
    top += text(line(language), 6.2, 2.8, 190, 1);
    across += text(WordFor(large, language), 118, 30, 200, kPale);
  }
  return fmt::format(
      "<svg x=\"{}\" y=\"{}\" width=\"100%\" height=\"100%\" viewBox=\"0 0 210 297\" "
      "preserveAspectRatio=\"xMidYMin\">{}<g transform=\"rotate(-35 105 130)\">{}</g></svg>",
      x, y, top, across);
}

}  // namespace symbolon::office
