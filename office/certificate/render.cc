#include "office/certificate/render.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <memory>

#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "office/certificate/drawing_libraries.h"
#include "office/certificate/fill.h"

namespace symbolon::office {
namespace {

constexpr double kPointsPerInch = 72;

using Picture = Drawn<RsvgHandle>;

absl::Status RenderError(std::string_view doing, GError* error) {
  const Drawn<GError> owned(error);
  return absl::InternalError(
      fmt::format("certificate: {}: {}", doing, owned ? owned->message : "librsvg gave no reason"));
}

// The page as librsvg has it. As it is not told where the picture comes from, it follows no link out of it.
absl::StatusOr<Picture> LoadPage(Templates& templates, const CertificatePage& page, double dots_per_inch) {
  RETURN_IF_ERROR(CheckPage(page));
  ASSIGN_OR_RETURN(const SvgNode* const svg, templates.Find(*page.record.type, page.language));
  ASSIGN_OR_RETURN(const std::string filled, FillTemplate(*svg, page));
  GError* error = nullptr;
  Picture picture(
      rsvg_handle_new_from_data(reinterpret_cast<const guint8*>(filled.data()), filled.size(), &error));
  if (!picture) return RenderError("the filled template is no SVG picture", error);
  rsvg_handle_set_dpi(picture.get(), dots_per_inch);
  return picture;
}

struct PageSize {
  double width = 0;
  double height = 0;
};

absl::StatusOr<PageSize> SizeOf(const Picture& picture) {
  PageSize size;
  if (!rsvg_handle_get_intrinsic_size_in_pixels(picture.get(), &size.width, &size.height) || size.width < 1 ||
      size.height < 1 || size.width > 20'000 || size.height > 20'000) {
    return absl::InvalidArgumentError(
        "certificate: the template needs a width and a height, such as width=\"210mm\" height=\"297mm\"");
  }
  return size;
}

absl::Status Draw(const Picture& picture, const PageSize& size, cairo_t* drawing) {
  const RsvgRectangle whole = {0, 0, size.width, size.height};
  GError* error = nullptr;
  if (!rsvg_handle_render_document(picture.get(), drawing, &whole, &error))
    return RenderError("drawing", error);
  return absl::OkStatus();
}

// Draws the emblem into the template's square. All pages of a file share its pixels, so the file has them once.
class EmblemPainter {
 public:
  void Paint(const CertificatePage& page, const Picture& picture, const PageSize& size, cairo_t* drawing) {
    if (page.letterhead == nullptr || page.letterhead->emblem.empty()) return;
    const RsvgRectangle whole = {0, 0, size.width, size.height};
    RsvgRectangle ink{}, square{};
    const std::string id = fmt::format("#{}", kFilledEmblemSquare);
    if (!rsvg_handle_get_geometry_for_layer(picture.get(), id.c_str(), &whole, &ink, &square, nullptr))
      return;
    if (png_ != page.letterhead->emblem) Read(page.letterhead->emblem);
    const double side = std::min(square.width, square.height);
    const int width = cairo_image_surface_get_width(pixels_.get());
    if (side <= 0 || width == 0) return;
    cairo_save(drawing);
    cairo_translate(drawing, square.x + (square.width - side) / 2, square.y + (square.height - side) / 2);
    cairo_scale(drawing, side / width, side / width);
    cairo_set_source_surface(drawing, pixels_.get(), 0, 0);
    cairo_paint(drawing);
    cairo_restore(drawing);
  }

 private:
  void Read(ByteView png) {
    png_ = png;
    const auto take = [](void* from, unsigned char* data, unsigned int size) {
      ByteView& rest = *static_cast<ByteView*>(from);
      if (rest.size() < size) return CAIRO_STATUS_READ_ERROR;
      rest.remove_prefix(rest.copy(reinterpret_cast<char*>(data), size));
      return CAIRO_STATUS_SUCCESS;
    };
    pixels_.reset(cairo_image_surface_create_from_png_stream(take, &png));
  }

  Bytes png_;
  Drawn<cairo_surface_t> pixels_;
};

absl::Status CairoError(cairo_status_t status) {
  return absl::InternalError(fmt::format("certificate: {}", cairo_status_to_string(status)));
}

// Takes what Cairo writes, and keeps the first error for the caller.
struct PdfOutput {
  std::function<absl::Status(ByteView)> append;
  absl::Status status;

  static cairo_status_t Write(void* self, const unsigned char* data, unsigned int size) {
    auto& output = *static_cast<PdfOutput*>(self);
    if (output.status.ok()) output.status = output.append({reinterpret_cast<const char*>(data), size});
    return output.status.ok() ? CAIRO_STATUS_SUCCESS : CAIRO_STATUS_WRITE_ERROR;
  }
};

absl::Status DrawPdf(Templates& templates, const std::function<absl::Status(const PrintPage& print)>& pages,
                     std::function<absl::Status(ByteView)> append) {
  RETURN_IF_ERROR(LoadDrawingLibraries());
  PdfOutput output{std::move(append), absl::OkStatus()};
  const Drawn<cairo_surface_t> surface(cairo_pdf_surface_create_for_stream(&PdfOutput::Write, &output, 1, 1));
  const Drawn<cairo_t> drawing(cairo_create(surface.get()));
  EmblemPainter emblem;
  absl::Status printed = pages([&](const CertificatePage& page) -> absl::Status {
    ASSIGN_OR_RETURN(const Picture picture, LoadPage(templates, page, kPointsPerInch));
    ASSIGN_OR_RETURN(const PageSize size, SizeOf(picture));
    cairo_pdf_surface_set_size(surface.get(), size.width, size.height);
    RETURN_IF_ERROR(Draw(picture, size, drawing.get()));
    emblem.Paint(page, picture, size, drawing.get());
    cairo_show_page(drawing.get());
    return output.status;
  });
  cairo_surface_finish(surface.get());
  RETURN_IF_ERROR(printed);
  RETURN_IF_ERROR(output.status);
  if (const auto status = cairo_surface_status(surface.get()); status != CAIRO_STATUS_SUCCESS) {
    return CairoError(status);
  }
  return absl::OkStatus();
}

}  // namespace

absl::Status RenderPdf(Templates& templates, const std::string& file,
                       const std::function<absl::Status(const PrintPage& print)>& pages) {
  ASSIGN_OR_RETURN(files::GrowingFile growing, files::GrowingFile::Create(file, 0600));
  RETURN_IF_ERROR(DrawPdf(templates, pages, [&](ByteView bytes) { return growing.Append(bytes); }));
  return growing.Finish();
}

absl::StatusOr<Bytes> RenderPdfBytes(Templates& templates,
                                     const std::function<absl::Status(const PrintPage& print)>& pages) {
  Bytes pdf;
  RETURN_IF_ERROR(DrawPdf(templates, pages, [&](ByteView bytes) {
    pdf += bytes;
    return absl::OkStatus();
  }));
  return pdf;
}

absl::StatusOr<Bytes> RenderPng(Templates& templates, const CertificatePage& page, double dots_per_inch) {
  RETURN_IF_ERROR(LoadDrawingLibraries());
  ASSIGN_OR_RETURN(const Picture picture, LoadPage(templates, page, dots_per_inch));
  ASSIGN_OR_RETURN(const PageSize size, SizeOf(picture));
  const Drawn<cairo_surface_t> surface(
      cairo_image_surface_create(CAIRO_FORMAT_RGB24, static_cast<int>(std::lround(size.width)),
                                 static_cast<int>(std::lround(size.height))));
  const Drawn<cairo_t> drawing(cairo_create(surface.get()));
  cairo_set_source_rgb(drawing.get(), 1, 1, 1);
  cairo_paint(drawing.get());
  RETURN_IF_ERROR(Draw(picture, size, drawing.get()));
  EmblemPainter().Paint(page, picture, size, drawing.get());
  return PngOf(surface.get());
}

}  // namespace symbolon::office
