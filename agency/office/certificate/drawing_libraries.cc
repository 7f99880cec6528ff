#include "office/certificate/drawing_libraries.h"

#include <dlfcn.h>

#include <cstdlib>

#include "office/certificate/open_fonts.h"

namespace symbolon::office {
namespace {

// librsvg brings Cairo, Pango and GLib with it.
void* DrawingLibraries() {
  static void* const libraries = dlopen("librsvg-2.so.2", RTLD_LAZY);
  return libraries;
}

}  // namespace

absl::Status LoadDrawingLibraries() {
  if (DrawingLibraries() == nullptr) {
    return absl::FailedPreconditionError(
        "certificates need the library librsvg: install the package librsvg2-2");
  }
  KeepFontsOpen();
  return absl::OkStatus();
}

void* FindDrawingFunction(const char* name) {
  void* const function = dlsym(DrawingLibraries(), name);
  // The name of a library file changes when a function of it goes away.
  if (function == nullptr) std::abort();
  return function;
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
