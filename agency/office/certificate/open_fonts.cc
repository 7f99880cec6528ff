// Cairo 1.16 keeps ten fonts open. To open one more it closes another, without that font's mutex, while some other thread may
// be about to use it. It never closes a font that is locked. So all are locked, and stay so.

#include "office/certificate/open_fonts.h"

#include <mutex>
#include <span>
#include <vector>

#include "office/certificate/drawing_libraries.h"

namespace symbolon::office {

void KeepFontsOpen() {
  static std::once_flag once;
  static auto& kept = *new std::vector<cairo_scaled_font_t*>;
  std::call_once(once, [] {
    const FcFontSet* const installed = FcConfigGetFonts(nullptr, FcSetSystem);
    if (installed == nullptr) return;
    const cairo_matrix_t unscaled = {1, 0, 0, 1, 0, 0};
    cairo_font_options_t* const options = cairo_font_options_create();
    for (FcPattern* const font : std::span(installed->fonts, static_cast<size_t>(installed->nfont))) {
      cairo_font_face_t* const face = cairo_ft_font_face_create_for_pattern(font);
      kept.push_back(cairo_scaled_font_create(face, &unscaled, &unscaled, options));
      // This lock is a count. It keeps no other thread waiting.
      cairo_ft_scaled_font_lock_face(kept.back());
      cairo_font_face_destroy(face);
    }
    cairo_font_options_destroy(options);
  });
}

}  // namespace symbolon::office
