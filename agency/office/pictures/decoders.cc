#include "office/pictures/decoders.h"

#include <fmt/format.h>

#include <limits>
#include <sstream>

#include "base/status_macros.h"
#include "office/pictures/limited_child.h"
#include "office/pictures/picture_header.h"

namespace symbolon::office {
namespace {

// By this name each child opens the file anew, and so has a position of its own in it.
constexpr char kPdfOfChild[] = "/dev/fd/0";

absl::Status UndecodablePicture(std::string_view why) {
  return absl::InvalidArgumentError(
      fmt::format("the picture cannot be decoded ({}): copy or scan it again", why));
}

absl::Status UnreadablePdf() {
  return absl::InvalidArgumentError("the PDF file is damaged, or needs a password");
}

// The decoder cannot turn inks into grey, but it can turn them into colours.
absl::StatusOr<ChildResult> RunJpegDecoder(const files::FileDescriptor& jpeg, bool is_cmyk) {
  return RunLimitedChild(
      {{"djpeg", "-maxscans", "500", is_cmyk ? "-pnm" : "-grayscale"}, "libjpeg-turbo-progs", {jpeg.get()}});
}

absl::StatusOr<ChildResult> RunPngDecoder(const files::FileDescriptor& png) {
  return RunLimitedChild({{"pngtopam", "-mix", "-background=rgb:ff/ff/ff"}, "netpbm", {png.get()}});
}

}  // namespace

absl::StatusOr<files::FileDescriptor> DecodePicture(ByteView file) {
  const PictureHeader header = PictureHeaderOf(file);
  if (header.pixels() == 0) return UndecodablePicture("its header is damaged");
  if (header.pixels() > kMaxPicturePixels) {
    return absl::InvalidArgumentError(
        fmt::format("the picture has {} x {} pixels, and the limit is {} million: save it in a smaller size",
                    header.width, header.height, kMaxPicturePixels / 1'000'000));
  }
  const bool is_jpeg = PictureFormatOf(file) == "JPEG";
  // A file that lacks only its closing mark has all its pixels. If it lacks more, its decoder complains, except with
  // arithmetic coding.
  constexpr ByteView kEndOfPng("\0\0\0\0IEND\xae\x42\x60\x82", 12), kEndOfJpeg = "\xff\xd9";
  const ByteView end = is_jpeg ? kEndOfJpeg : kEndOfPng;
  const size_t pixels_at = is_jpeg ? file.find("\xff\xda", header.frame_at) : 0;
  const bool lacks_end = file.find(end, pixels_at) == ByteView::npos;
  if (lacks_end && header.is_arithmetic) return UndecodablePicture("its end is missing");
  ASSIGN_OR_RETURN(const files::FileDescriptor input,
                   lacks_end ? MemoryFile(Bytes(file).append(end)) : MemoryFile(file));
  ASSIGN_OR_RETURN(ChildResult child, is_jpeg ? RunJpegDecoder(input, header.is_cmyk) : RunPngDecoder(input));
  // Many cameras' files cause harmless warnings. A file that was cut causes one, too, and may have lost a certificate.
  constexpr int kOnlyWarnings = 2;
  const bool is_harmless = is_jpeg && child.exit_code == kOnlyWarnings && !lacks_end;
  if (child.exit_code != 0 && !is_harmless)
    return UndecodablePicture(lacks_end ? "its end is missing" : child.complaint);
  return std::move(child.output);
}

// Asked to draw a page that no file has, Poppler names the last one that it can draw. What pdfinfo prints would not
// do, because the file's own texts stand in it.
absl::StatusOr<size_t> CountPdfPages(const files::FileDescriptor& pdf) {
  const std::string beyond = std::to_string(std::numeric_limits<int32_t>::max());
  ASSIGN_OR_RETURN(
      const ChildResult child,
      RunLimitedChild({{"pdftocairo", "-jpeg", "-singlefile", "-f", beyond, "-l", beyond, kPdfOfChild, "-"},
                       "poppler-utils",
                       {pdf.get()}}));
  size_t pages = 0;
  if (child.complaint.starts_with("Wrong page range"))
    std::istringstream(child.complaint.substr(child.complaint.rfind('(') + 1)) >> pages;
  if (pages == 0) return UnreadablePdf();
  return pages;
}

absl::StatusOr<files::FileDescriptor> DrawPdfPage(const files::FileDescriptor& pdf, size_t page) {
  const std::string number = std::to_string(page);
  const std::string side = std::to_string(kPdfPagePixels);
  // The crop box is what a person sees of the page. pdftoppm would draw white lines through some codes.
  ASSIGN_OR_RETURN(const ChildResult jpeg,
                   RunLimitedChild({{"pdftocairo", "-jpeg", "-gray", "-cropbox", "-scale-to", side,
                                     "-singlefile", "-f", number, "-l", number, kPdfOfChild, "-"},
                                    "poppler-utils",
                                    {pdf.get()}}));
  if (jpeg.exit_code != 0) return UnreadablePdf();
  ASSIGN_OR_RETURN(ChildResult child, RunJpegDecoder(jpeg.output, /*is_cmyk=*/false));
  if (child.exit_code != 0) return UnreadablePdf();
  return std::move(child.output);
}

}  // namespace symbolon::office
