#include "office/certificate/drawing_libraries.h"

#include "office/certificate/open_fonts.h"

namespace symbolon::office {

// librsvg brings Cairo, Pango and GLib with it.
const files::SharedLibrary& DrawingLibraries() {
  static const files::SharedLibrary libraries("librsvg-2.so.2", "librsvg2-2");
  return libraries;
}

absl::Status LoadDrawingLibraries() {
  if (DrawingLibraries().status().ok()) KeepFontsOpen();
  return DrawingLibraries().status();
}

absl::StatusOr<Bytes> PngOf(cairo_surface_t* surface) {
  const auto append = [](void* file, const unsigned char* data, unsigned int size) {
    static_cast<Bytes*>(file)->append(reinterpret_cast<const char*>(data), size);
    return CAIRO_STATUS_SUCCESS;
  };
  Bytes png;
  const cairo_status_t status = cairo_surface_write_to_png_stream(surface, append, &png);
  if (status == CAIRO_STATUS_SUCCESS) return png;
  return absl::InternalError(std::string("certificate: ") + cairo_status_to_string(status));
}

}  // namespace symbolon::office
