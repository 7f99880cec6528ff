#include "office/pictures/file_codes.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <filesystem>
#include <fstream>

#include "base/in_order.h"
#include "base/status_macros.h"
#include "client/check_address.h"
#include "files/atomic_file.h"
#include "office/pictures/data_matrix.h"
#include "office/pictures/pdf_pages.h"
#include "office/pictures/qr_codes.h"

namespace symbolon::office {
namespace {

constexpr ByteView kStartOfPdf = "%PDF";
constexpr ByteView kStartOfPng = "\x89PNG";
constexpr ByteView kStartOfJpeg = "\xff\xd8";

using CodesOnPages = std::vector<CodeOnPage>;

// Some web servers put a byte order mark or empty lines first, and viewers accept that.
bool HasStartOfPdf(ByteView file) {
  const size_t start = file.find_first_not_of("\xef\xbb\xbf \t\r\n");
  return start != ByteView::npos && file.substr(start).starts_with(kStartOfPdf);
}

bool HasStartOfTiff(ByteView file) {
  return file.starts_with(ByteView("II*\0", 4)) || file.starts_with(ByteView("MM\0*", 4));
}

std::string WhyNoCertificate(const QrCodes& codes) {
  if (codes.has_unreadable) return "a QR code was found, but cannot be read";
  return codes.contents.empty() ? "no QR code or Data Matrix was found"
                                : "only the QR code of a web address was found";
}

absl::StatusOr<CodesOnPages> ReadCodesOnPage(size_t page, GreyPicture picture) {
  ASSIGN_OR_RETURN(QrCodes codes, ReadQrCodes(picture));
  if (std::ranges::all_of(codes.contents, IsWebAddress)) {
    ASSIGN_OR_RETURN(std::vector<Bytes> matrices, ReadDataMatrices(std::move(picture)));
    // The modules of a Data Matrix may look like the corners of a QR code.
    if (!matrices.empty()) codes = {std::move(matrices)};
  } else {
    ASSIGN_OR_RETURN(const std::vector<Bytes> seals, ReadSealsOnPage(codes.rest));
    codes.contents.insert(codes.contents.end(), seals.begin(), seals.end());
  }
  CodesOnPages found;
  for (const Bytes& code : codes.contents) {
    if (!IsWebAddress(code)) found.push_back({page, code});
  }
  if (found.empty() || codes.has_unreadable) {
    constexpr char kAdvice[] =
        ". If this is a certificate, scan it again by itself, with its whole code in focus";
    found.push_back({page, absl::InvalidArgumentError(WhyNoCertificate(codes) + kAdvice)});
  }
  return found;
}

absl::StatusOr<CodesOnPages> ReadCodesOnPdfPage(const std::string& file, size_t page) {
  absl::StatusOr<GreyPicture> picture = DrawPdfPage(file, page);
  // One such page ends the work, or else each of the others could use up its time, too.
  RETURN_IF_ERROR(Annotate(picture.status(), fmt::format("page {}", page)));
  return ReadCodesOnPage(page, *std::move(picture));
}

// Poppler would take the pages that are left of a cut file for all.
bool HasEndOfPdf(ByteView pdf) {
  constexpr size_t kMostBytesAfterEnd = 4096;
  const size_t end = pdf.rfind("%%EOF");
  return end != ByteView::npos && pdf.size() - end <= kMostBytesAfterEnd;
}

absl::StatusOr<CodesOnPages> ReadCodesInPdf(const std::string& file, const Observer& observer) {
  ASSIGN_OR_RETURN(const size_t pages, CountPdfPages(file));
  if (pages > kMaxPdfPages) {
    return absl::InvalidArgumentError(
        fmt::format("the PDF file has {} pages, and the limit is {}: split it", pages, kMaxPdfPages));
  }
  InOrder<absl::StatusOr<CodesOnPages>> reading;
  for (size_t page = 1; page <= pages; ++page)
    reading.Add([&file, page] { return ReadCodesOnPdfPage(file, page); });
  CodesOnPages all;
  for (size_t page = 1; page <= pages; ++page) {
    ASSIGN_OR_RETURN(const CodesOnPages found, reading.Take());
    all.insert(all.end(), found.begin(), found.end());
    observer.progress(page, pages);
  }
  return all;
}

}  // namespace

bool IsPictureFile(const std::string& file) {
  if (std::error_code ignored; !std::filesystem::is_regular_file(file, ignored)) return false;
  if (std::error_code ignored; std::filesystem::is_empty(file, ignored)) {
    const std::string ending = absl::AsciiStrToLower(std::filesystem::path(file).extension().string());
    return ending == ".pdf" || ending == ".png" || ending == ".jpg" || ending == ".jpeg";
  }
  constexpr size_t kBytesOfStart = 64;
  Bytes start(kBytesOfStart, '\0');
  std::ifstream(file, std::ios::binary).read(start.data(), std::ssize(start));
  return HasStartOfPdf(start) || HasStartOfTiff(start) || start.starts_with(kStartOfPng) ||
         start.starts_with(kStartOfJpeg);
}

absl::StatusOr<CodesOnPages> ReadCodesInFile(const std::string& file, const Observer& observer) {
  const absl::StatusOr<Bytes> bytes = files::ReadWholeFile(file, kMaxPictureFileBytes);
  if (absl::IsResourceExhausted(bytes.status()))
    return absl::InvalidArgumentError(
        fmt::format("the file is larger than the limit of {} MiB", kMaxPictureFileBytes >> 20));
  RETURN_IF_ERROR(bytes.status());
  if (bytes->empty()) return absl::InvalidArgumentError("the file is empty: scan or copy it again");
  if (HasStartOfTiff(*bytes))
    return absl::InvalidArgumentError("TIFF files are not read: save the scan as PDF, PNG or JPEG");
  if (HasStartOfPdf(*bytes)) {
    if (!HasEndOfPdf(*bytes))
      return absl::InvalidArgumentError("the end of the PDF file is missing: copy it again");
    return ReadCodesInPdf(file, observer);
  }
  ASSIGN_OR_RETURN(GreyPicture picture,
                   bytes->starts_with(kStartOfPng) ? DecodePng(*bytes) : DecodeJpeg(*bytes));
  return ReadCodesOnPage(1, std::move(picture));
}

}  // namespace symbolon::office
