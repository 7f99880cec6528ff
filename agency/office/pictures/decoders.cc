#include "office/pictures/decoders.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "office/pictures/limited_child.h"
#include "office/pictures/picture_header.h"

namespace symbolon::office {
namespace {

// Poppler exits with this code for a page that is missing. A page is drawn so small to see only whether it exists.
constexpr int kNoSuchPage = 99, kTinySide = 32;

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

// The crop box is what a person sees of the page. pdftoppm would draw white lines through some codes. Without -q, Poppler
// complains of each bad byte, and that takes most of its time.
absl::StatusOr<ChildResult> RunPageDrawer(const files::FileDescriptor& pdf, size_t page, int side) {
  const std::string number = std::to_string(page);
  return RunLimitedChild({{"pdftocairo", "-q", "-jpeg", "-gray", "-cropbox", "-scale-to",
                           std::to_string(side), "-singlefile", "-f", number, "-l", number, kPdfOfChild, "-"},
                          "poppler-utils",
                          {pdf.get()}});
}

// A decoder that lacks memory ends like one that meets a damaged file.
absl::Status FailureOf(const ChildResult& child, const absl::Status& if_damaged) {
  if (!child.was_short_of_memory) return if_damaged;
  return WithReason(absl::InvalidArgumentError(fmt::format(
                        "a decoder has failed ({}), and this job's ulimit -v or -d may be too low for it",
                        child.complaint)),
                    kChildFailed);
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
    return FailureOf(child, UndecodablePicture(lacks_end ? "its end is missing" : child.complaint));
  return std::move(child.output);
}

// Hints count only in the first object of a file (ISO 32000-1, F.3.3). So a meaningless word replaces the version in the header, and
// comes before that object. No offset moves, and the rest of the header's line stays a comment. The browser's reader does the same.
absl::StatusOr<files::FileDescriptor> OpenPdf(ByteView file) {
  constexpr ByteView kHeader = "%PDF-", kInsteadOfVersion = "\nx%";
  // Poppler looks no further for the header, and reads a file without one from its first byte.
  constexpr size_t kLastHeaderAt = 1000;
  const size_t header = file.substr(0, kLastHeaderAt + kHeader.size()).find(kHeader);
  if (header == ByteView::npos) return UnreadablePdf();
  const size_t version_at = header + kHeader.size();
  if (file.substr(version_at, kInsteadOfVersion.size()).find_first_of("\r\n") != ByteView::npos)
    return UnreadablePdf();
  ASSIGN_OR_RETURN(files::FileDescriptor pdf, MemoryFile(file));
  if (pwrite(pdf.get(), kInsteadOfVersion.data(), kInsteadOfVersion.size(), static_cast<off_t>(version_at)) !=
      std::ssize(kInsteadOfVersion))
    return WithReason(files::ErrnoStatus(errno, "writing", "a file in memory"), kChildFailed);
  return pdf;
}

absl::Status CheckPdfHints(ByteView file, size_t pages) {
  ASSIGN_OR_RETURN(const files::FileDescriptor pdf, MemoryFile(file));
  ASSIGN_OR_RETURN(const ChildResult child, RunPageDrawer(pdf, pages + 1, /*side=*/kTinySide));
  return child.exit_code == kNoSuchPage ? absl::OkStatus() : FailureOf(child, UnreadablePdf());
}

// What pdfinfo prints would not do, because the file's own texts stand in it. The step doubles until a page is missing,
// and is then halved.
absl::StatusOr<size_t> CountPdfPages(const files::FileDescriptor& pdf) {
  constexpr size_t kMorePagesThanAnyFile = 1 << 30;
  size_t known = 1, missing = kMorePagesThanAnyFile;
  while (known + 1 < missing) {
    const size_t page = std::min(2 * known, (known + missing) / 2);
    ASSIGN_OR_RETURN(const ChildResult child, RunPageDrawer(pdf, page, /*side=*/kTinySide));
    if (child.exit_code != 0 && child.exit_code != kNoSuchPage) return FailureOf(child, UnreadablePdf());
    (child.exit_code == 0 ? known : missing) = page;
  }
  return known;
}

absl::StatusOr<files::FileDescriptor> DrawPdfPage(const files::FileDescriptor& pdf, size_t page) {
  ASSIGN_OR_RETURN(const ChildResult jpeg, RunPageDrawer(pdf, page, kPdfPagePixels));
  if (jpeg.exit_code != 0) return FailureOf(jpeg, UnreadablePdf());
  ASSIGN_OR_RETURN(ChildResult child, RunJpegDecoder(jpeg.output, /*is_cmyk=*/false));
  if (child.exit_code != 0) return FailureOf(child, UnreadablePdf());
  return std::move(child.output);
}

}  // namespace symbolon::office
