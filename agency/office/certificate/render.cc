#include "office/certificate/render.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <memory>
#include <optional>

#include "base/in_order.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "office/certificate/drawing_libraries.h"
#include "office/certificate/fill.h"

namespace symbolon::office {
namespace {

constexpr double kPointsPerInch = 72;
// A thread must find its fonts first, which takes as long as these.
constexpr size_t kPagesWithoutThreads = 4;

using Picture = Drawn<RsvgHandle>;

absl::Status RenderError(std::string_view doing, GError* error) {
  const Drawn<GError> owned(error);
  return absl::InternalError(
      fmt::format("certificate: {}: {}", doing, owned ? owned->message : "librsvg gave no reason"));
}

absl::StatusOr<const SvgNode*> TemplateOf(Templates& templates, const CertificatePage& page) {
  RETURN_IF_ERROR(CheckPage(page));
  return templates.Find(*page.record.type, page.language);
}

// The page as librsvg has it. As it is not told where the picture comes from, it follows no link out of it.
absl::StatusOr<Picture> LoadPage(const SvgNode& svg, const CertificatePage& page, double dots_per_inch) {
  ASSIGN_OR_RETURN(const std::string filled, FillTemplate(svg, page));
  GError* error = nullptr;
  const Drawn<GInputStream> stream(
      g_memory_input_stream_new_from_data(filled.data(), std::ssize(filled), nullptr));
  // A template's photograph has become a PNG file, which may exceed the XML parser's usual limit of 10 MB.
  Picture picture(rsvg_handle_new_from_stream_sync(stream.get(), /*base_file=*/nullptr,
                                                   RSVG_HANDLE_FLAG_UNLIMITED, nullptr, &error));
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

// Empty if the page has no emblem, or the template no place for it.
RsvgRectangle EmblemSquareOf(const CertificatePage& page, const Picture& picture, const PageSize& size) {
  if (page.letterhead == nullptr || page.letterhead->emblem.empty()) return {};
  const RsvgRectangle whole = {0, 0, size.width, size.height};
  RsvgRectangle ink{}, square{};
  const std::string id = fmt::format("#{}", kFilledEmblemSquare);
  if (!rsvg_handle_get_geometry_for_layer(picture.get(), id.c_str(), &whole, &ink, &square, nullptr))
    return {};
  return square;
}

// Draws the emblem into the template's square. All pages of a file share its pixels, so the file has them once.
class EmblemPainter {
 public:
  void Paint(const CertificatePage& page, const RsvgRectangle& square, cairo_t* drawing) {
    const double side = std::min(square.width, square.height);
    if (side <= 0) return;
    if (png_ != page.letterhead->emblem) Read(page.letterhead->emblem);
    const int width = cairo_image_surface_get_width(pixels_.get());
    if (width == 0) return;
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

// A page that another thread has laid out, as Cairo's record of the drawing.
struct RecordedPage {
  PageSize size;
  std::shared_ptr<cairo_pattern_t> drawing;
  RsvgRectangle emblem_square;
};

absl::StatusOr<RecordedPage> RecordPage(const SvgNode& svg, const CertificatePage& page) {
  ASSIGN_OR_RETURN(const Picture picture, LoadPage(svg, page, kPointsPerInch));
  ASSIGN_OR_RETURN(const PageSize size, SizeOf(picture));
  // librsvg keeps text as text only if it sees a PDF surface. A group on such a surface is a record.
  const Drawn<cairo_surface_t> nowhere(
      cairo_pdf_surface_create_for_stream(nullptr, nullptr, size.width, size.height));
  const Drawn<cairo_t> drawing(cairo_create(nowhere.get()));
  cairo_push_group(drawing.get());
  RETURN_IF_ERROR(Draw(picture, size, drawing.get()));
  return RecordedPage{
      size, {cairo_pop_group(drawing.get()), ReleaseDrawing()}, EmblemSquareOf(page, picture, size)};
}

// For one thread.
class PdfFile {
 public:
  explicit PdfFile(std::function<absl::Status(ByteView)> append)
      : output_{std::move(append), absl::OkStatus()},
        surface_(cairo_pdf_surface_create_for_stream(&PdfOutput::Write, &output_, 1, 1)),
        drawing_(cairo_create(surface_.get())) {}

  absl::Status Add(const SvgNode& svg, const CertificatePage& page) {
    ASSIGN_OR_RETURN(const Picture picture, LoadPage(svg, page, kPointsPerInch));
    ASSIGN_OR_RETURN(const PageSize size, SizeOf(picture));
    cairo_pdf_surface_set_size(surface_.get(), size.width, size.height);
    RETURN_IF_ERROR(Draw(picture, size, drawing_.get()));
    return EndPage(page, EmblemSquareOf(page, picture, size));
  }

  absl::Status Add(const RecordedPage& recorded, const CertificatePage& page) {
    cairo_pdf_surface_set_size(surface_.get(), recorded.size.width, recorded.size.height);
    cairo_save(drawing_.get());
    cairo_set_source(drawing_.get(), recorded.drawing.get());
    cairo_paint(drawing_.get());
    cairo_restore(drawing_.get());
    return EndPage(page, recorded.emblem_square);
  }

  absl::Status Finish() {
    cairo_surface_finish(surface_.get());
    RETURN_IF_ERROR(output_.status);
    const cairo_status_t status = cairo_surface_status(surface_.get());
    return status == CAIRO_STATUS_SUCCESS ? absl::OkStatus() : CairoError(status);
  }

 private:
  absl::Status EndPage(const CertificatePage& page, const RsvgRectangle& emblem_square) {
    emblem_.Paint(page, emblem_square, drawing_.get());
    cairo_show_page(drawing_.get());
    // After an error of its own the context draws nothing more, and the surface does not know it.
    const cairo_status_t status = cairo_status(drawing_.get());
    return !output_.status.ok() || status == CAIRO_STATUS_SUCCESS ? output_.status : CairoError(status);
  }

  PdfOutput output_;
  Drawn<cairo_surface_t> surface_;
  Drawn<cairo_t> drawing_;
  EmblemPainter emblem_;
};

absl::StatusOr<Bytes> PdfOfPage(const SvgNode& svg, const CertificatePage& page) {
  Bytes pdf;
  PdfFile file([&pdf](ByteView bytes) {
    pdf += bytes;
    return absl::OkStatus();
  });
  RETURN_IF_ERROR(file.Add(svg, page));
  RETURN_IF_ERROR(file.Finish());
  return pdf;
}

// A page with all that it refers to.
struct KeptPage {
  explicit KeptPage(const CertificatePage& p)
      : record(p.record),
        letterhead(p.letterhead != nullptr ? *p.letterhead : Letterhead()),
        page{record,
             p.language,
             p.issuer,
             p.attestation_number,
             p.attested_date,
             p.code,
             p.check_at,
             p.status_date,
             p.number,
             p.check_at_code,
             p.letterhead != nullptr ? &letterhead : nullptr,
             p.is_specimen,
             p.is_suspended,
             p.is_deceased,
             p.visa_for} {}

  identity::Record record;
  Letterhead letterhead;
  CertificatePage page;
};

// The first pages go to `here`. For each further one, some thread runs `elsewhere`, and then this one runs `take`, in order.
template <typename T, typename Here, typename Take>
absl::Status DrawOnAllCores(Templates& templates, const PrintPages& pages, Here here,
                            absl::StatusOr<T> (*elsewhere)(const SvgNode&, const CertificatePage&),
                            Take take) {
  using Done = std::pair<absl::StatusOr<T>, std::shared_ptr<const KeptPage>>;
  std::optional<InOrder<Done>> threads;
  const auto take_oldest = [&] {
    Done done = threads->Take();
    return done.first.ok() ? take(*std::move(done.first), done.second->page) : done.first.status();
  };
  size_t count = 0;
  RETURN_IF_ERROR(pages([&](const CertificatePage& page) -> absl::Status {
    ASSIGN_OR_RETURN(const SvgNode* const svg, TemplateOf(templates, page));
    if (++count <= kPagesWithoutThreads) return here(*svg, page);
    if (!threads) threads.emplace(/*under_way_per_thread=*/2);
    threads->Add([elsewhere, svg, kept = std::make_shared<const KeptPage>(page)] {
      return Done(elsewhere(*svg, kept->page), kept);
    });
    return threads->full() ? take_oldest() : absl::OkStatus();
  }));
  while (threads && !threads->empty()) RETURN_IF_ERROR(take_oldest());
  return absl::OkStatus();
}

}  // namespace

absl::Status RenderPdf(Templates& templates, const std::string& file, const PrintPages& pages) {
  RETURN_IF_ERROR(LoadDrawingLibraries());
  ASSIGN_OR_RETURN(files::GrowingFile growing, files::GrowingFile::Create(file, 0600));
  PdfFile pdf([&](ByteView bytes) { return growing.Append(bytes); });
  const auto add = [&pdf](const auto& what, const CertificatePage& page) { return pdf.Add(what, page); };
  RETURN_IF_ERROR(DrawOnAllCores(templates, pages, add, &RecordPage, add));
  RETURN_IF_ERROR(pdf.Finish());
  return growing.Finish();
}

absl::StatusOr<std::vector<Bytes>> RenderEachPdf(Templates& templates, const PrintPages& pages) {
  RETURN_IF_ERROR(LoadDrawingLibraries());
  std::vector<Bytes> pdfs;
  const auto here = [&pdfs](const SvgNode& svg, const CertificatePage& page) -> absl::Status {
    ASSIGN_OR_RETURN(pdfs.emplace_back(), PdfOfPage(svg, page));
    return absl::OkStatus();
  };
  const auto take = [&pdfs](Bytes pdf, const CertificatePage&) {
    pdfs.push_back(std::move(pdf));
    return absl::OkStatus();
  };
  RETURN_IF_ERROR(DrawOnAllCores(templates, pages, here, &PdfOfPage, take));
  return pdfs;
}

absl::StatusOr<Bytes> RenderPng(Templates& templates, const CertificatePage& page, double dots_per_inch) {
  RETURN_IF_ERROR(LoadDrawingLibraries());
  ASSIGN_OR_RETURN(const SvgNode* const svg, TemplateOf(templates, page));
  ASSIGN_OR_RETURN(const Picture picture, LoadPage(*svg, page, dots_per_inch));
  ASSIGN_OR_RETURN(const PageSize size, SizeOf(picture));
  const Drawn<cairo_surface_t> surface(
      cairo_image_surface_create(CAIRO_FORMAT_RGB24, static_cast<int>(std::lround(size.width)),
                                 static_cast<int>(std::lround(size.height))));
  const Drawn<cairo_t> drawing(cairo_create(surface.get()));
  cairo_set_source_rgb(drawing.get(), 1, 1, 1);
  cairo_paint(drawing.get());
  RETURN_IF_ERROR(Draw(picture, size, drawing.get()));
  EmblemPainter().Paint(page, EmblemSquareOf(page, picture, size), drawing.get());
  return PngOf(surface.get());
}

}  // namespace symbolon::office
