#include "office/pictures/file_codes.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <filesystem>
#include <fstream>

#include "base/in_order.h"
#include "base/status_macros.h"
#include "client/profile/check_address.h"
#include "client/scans/zone.h"
#include "files/atomic_file.h"
#include "office/pictures/code_reader.h"
#include "office/pictures/decoders.h"
#include "office/pictures/limited_child.h"
#include "office/pictures/picture_header.h"

namespace symbolon::office {
namespace {

// Starting the reader costs about half as much as reading a page. Each page that waits for it takes 9 MB.
constexpr size_t kMostPagesOfOneReader = 10;

using CodesOnPages = std::vector<CodeOnPage>;

std::string WhyNoCertificate(const CodesInPicture& codes) {
  if (codes.has_damaged) return "a QR code was found, but cannot be read";
  return codes.others.empty() ? "no QR code or Data Matrix was found"
                              : "only the QR code of a web address was found";
}

void AddCodesOfPage(size_t page, const CodesInPicture& codes, CodesOnPages& found) {
  const size_t before = found.size();
  for (const std::string& code : codes.papers) found.push_back({page, code});
  for (const std::string& code : codes.others) {
    if (!IsWebAddress(code)) found.push_back({page, code, /*is_foreign=*/!passports::LooksLikeZone(code)});
  }
  if (found.size() == before || codes.has_damaged) {
    constexpr char kAdvice[] =
        ". If this is a certificate, scan it again by itself, with its whole code in focus";
    found.push_back({page, absl::InvalidArgumentError(WhyNoCertificate(codes) + kAdvice)});
  }
}

absl::StatusOr<CodesOnPages> ReadCodesOnPages(size_t first, std::span<const files::FileDescriptor> pictures,
                                              uint64_t pixels) {
  ASSIGN_OR_RETURN(const std::vector<CodesInPicture> pages, ReadCodes(pictures, pixels));
  CodesOnPages found;
  for (size_t i = 0; i < pages.size(); ++i) AddCodesOfPage(first + i, pages[i], found);
  return found;
}

absl::StatusOr<CodesOnPages> ReadCodesOnPdfPages(const files::FileDescriptor& pdf, size_t first,
                                                 size_t last) {
  std::vector<files::FileDescriptor> pictures;
  for (size_t page = first; page <= last; ++page) {
    absl::StatusOr<files::FileDescriptor> picture = DrawPdfPage(pdf, page);
    // One such page ends the work, or else each of the others could use up its time, too.
    RETURN_IF_ERROR(Annotate(picture.status(), fmt::format("page {}", page)));
    pictures.push_back(*std::move(picture));
  }
  return ReadCodesOnPages(first, pictures, pictures.size() * kPdfPagePixels * kPdfPagePixels);
}

// Returns the file without what a scanner or a mail server has appended, or nothing if the file is cut. Poppler would
// take the pages that are left of a cut file for all. A file may have several ends, so no object may follow the last.
ByteView UpToEndOfPdf(ByteView pdf) {
  constexpr ByteView kEnd = "%%EOF";
  constexpr size_t kHarmlessBytesAfterEnd = 4096;
  const size_t end = pdf.rfind(kEnd);
  if (end == ByteView::npos) return {};
  if (pdf.size() - end <= kHarmlessBytesAfterEnd) return pdf;
  for (size_t at = end; (at = pdf.find(" obj", at + 1)) != ByteView::npos;) {
    if (absl::ascii_isdigit(pdf[at - 1]) && pdf.substr(at, 5) != " obje") return {};
  }
  return pdf.substr(0, end + kEnd.size());
}

absl::StatusOr<CodesOnPages> ReadCodesInPdf(ByteView file, size_t max_pages, const Observer& observer) {
  const ByteView bytes = UpToEndOfPdf(file);
  if (bytes.empty()) return absl::InvalidArgumentError("the end of the PDF file is missing: copy it again");
  ASSIGN_OR_RETURN(const files::FileDescriptor pdf, OpenPdf(bytes));
  ASSIGN_OR_RETURN(const size_t pages, CountPdfPages(pdf));
  RETURN_IF_ERROR(CheckPdfHints(bytes, pages));
  if (pages > max_pages) {
    return absl::InvalidArgumentError(
        fmt::format("the PDF file has {} pages, and the limit is {}: split it", pages, max_pages));
  }
  const size_t step = std::clamp<size_t>(pages / kMaxChildren, 1, kMostPagesOfOneReader);
  InOrder<absl::StatusOr<CodesOnPages>> reading;
  CodesOnPages all;
  for (size_t started = 0, done = 0; done < pages;) {
    // More pages under way would only wait for a child, and take memory.
    for (; started < std::min(pages, done + kMaxChildren * step); started += step)
      reading.Add(
          [&, started] { return ReadCodesOnPdfPages(pdf, started + 1, std::min(started + step, pages)); });
    ASSIGN_OR_RETURN(const CodesOnPages found, reading.Take());
    all.insert(all.end(), found.begin(), found.end());
    done = found.back().page;
    observer.progress(done, pages);
  }
  return all;
}

absl::Status FileTooLarge(size_t max_bytes) {
  return absl::InvalidArgumentError(
      fmt::format("the file is larger than the limit of {} MiB", max_bytes >> 20));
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
  start.resize(std::ifstream(file, std::ios::binary).read(start.data(), std::ssize(start)).gcount());
  return !PictureFormatOf(start).empty();
}

absl::StatusOr<CodesOnPages> ReadCodesInFile(const std::string& file, const Observer& observer) {
  const absl::StatusOr<Bytes> bytes = files::ReadWholeFile(file, kMaxPictureFileBytes);
  if (absl::IsResourceExhausted(bytes.status())) return FileTooLarge(kMaxPictureFileBytes);
  RETURN_IF_ERROR(bytes.status());
  return ReadCodesInBytes(*bytes, {}, observer);
}

absl::StatusOr<CodesOnPages> ReadCodesInBytes(ByteView file, const FileLimits& limits,
                                              const Observer& observer) {
  if (file.size() > limits.bytes) return FileTooLarge(limits.bytes);
  if (file.empty()) return absl::InvalidArgumentError("the file is empty: scan or copy it again");
  const std::string_view format = PictureFormatOf(file);
  if (format == "PDF") return ReadCodesInPdf(file, limits.pages, observer);
  if (format != "PNG" && format != "JPEG") {
    return absl::InvalidArgumentError(fmt::format("{} files are not read: save the scan as PDF, PNG or JPEG",
                                                  format.empty() ? "such" : format));
  }
  ASSIGN_OR_RETURN(const files::FileDescriptor picture, DecodePicture(file));
  return ReadCodesOnPages(1, {&picture, 1}, PictureHeaderOf(file).pixels());
}

}  // namespace symbolon::office
