#include "office/certificate/specimen.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <vector>

#include "office/certificate/words.h"

namespace symbolon::office {
namespace {

// Styles are inline, where a template's own rules do not reach them.
std::string RedText(std::string_view words, double y, double size, double width, double opacity,
                    bool right_to_left = false) {
  return fmt::format(
      "<text x=\"105\" y=\"{}\" data-width=\"{}\" style=\"font-family:Noto Sans, Noto Sans Thai, Noto Sans "
      "Bengali, Noto Sans Arabic, sans-serif;font-weight:bold;font-size:{}px;text-anchor:middle;direction:{};"
      "stroke:none;fill:#b00020;fill-opacity:{}\">{}</text>",
      y, width, size, right_to_left ? "rtl" : "ltr", opacity, words);
}

// The box covers the ornament at the foot of the sheet, and ends above the margin that printers leave blank.
std::string NoteForHeirs(const Language& language) {
  constexpr double kSize = 2.8, kWidth = 184;
  const auto line = [](const Language& in, double y) {
    return RedText(WordFor("deceased_note", in), y, kSize, kWidth, 1, in.right_to_left);
  };
  const Language& english = kLanguages[0];
  return R"(<rect x="11" y="283.5" width="188" height="9.2" style="fill:#fff;stroke:#b00020;stroke-width:0.3"/>)" +
         (&language == &english ? line(english, 289.1) : line(language, 287.3) + line(english, 291.2));
}

}  // namespace

// The large words are pale, so that the record stays legible. A copier may lose them, but not the line at the top.
std::string SpecimenMark(const CertificatePage& page, double x, double y) {
  const Language& language = *FindLanguage(page.language);
  const Language& english = kLanguages[0];
  const std::string_view status = page.is_deceased    ? "deceased_mark"
                                  : page.is_suspended ? "suspended_mark"
                                                      : "";
  const auto line = [&](const Language& in) {
    std::vector<std::string_view> parts;
    if (page.is_specimen) parts = {WordFor("specimen", in), WordFor("specimen_note", in)};
    if (!status.empty()) parts.push_back(WordFor(status, in));
    return fmt::format("{}", fmt::join(parts, " – "));
  };
  const std::string_view large = status.empty() ? "specimen" : status;
  constexpr double kPale = 0.16;
  const bool is_english = &language == &english;
  std::string top = RedText(line(english), 9.6, is_english ? 3.4 : 2.8, 190, 1);
  std::string across = RedText(WordFor(large, english), is_english ? 145 : 155, 30, 200, kPale);
  if (!is_english) {
    top += RedText(line(language), 6.2, 2.8, 190, 1);
    across += RedText(WordFor(large, language), 118, 30, 200, kPale);
  }
  return fmt::format(
      "<svg x=\"{}\" y=\"{}\" width=\"100%\" height=\"100%\" viewBox=\"0 0 210 297\" "
      "preserveAspectRatio=\"xMidYMin\">{}<g transform=\"rotate(-35 105 130)\">{}</g>{}</svg>",
      x, y, top, across, page.is_deceased ? NoteForHeirs(language) : "");
}

}  // namespace symbolon::office
