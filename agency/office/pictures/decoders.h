#pragma once
// Turns PNG, JPEG and PDF files into pixels, with Debian's programs in limited children. The caller only passes the result on: it is
// a memory file in Netpbm's format PBM, PGM or PPM. All functions are thread-safe.
//
// Errors are InvalidArgument if the file is damaged or exceeds a limit, and FailedPrecondition if a program is not installed.

#include <absl/status/statusor.h>

#include <cstdint>

#include "base/bytes.h"
#include "files/file_descriptor.h"

namespace symbolon::office {

// This is enough for A3 at 600 dots per inch.
inline constexpr uint64_t kMaxPicturePixels = 80'000'000;
// The longer side of every page gets this many pixels. For A4 these are 300 dots per inch.
inline constexpr int kPdfPagePixels = 3508;

// Takes the bytes of a PNG or JPEG file. Transparent parts become white.
absl::StatusOr<files::FileDescriptor> DecodePicture(ByteView file);

// Takes the bytes of a PDF file, and returns the file for the two functions below. They then follow its tree of pages, and ignore
// the hints of a linearized file, which may name fewer or other pages.
absl::StatusOr<files::FileDescriptor> OpenPdf(ByteView file);

// The result is at least 1.
absl::StatusOr<size_t> CountPdfPages(const files::FileDescriptor& pdf);

// Takes the bytes of a PDF file. Fails if a viewer that trusts its hints would show more than `pages`.
absl::Status CheckPdfHints(ByteView file, size_t pages);

// The first page has the number 1.
absl::StatusOr<files::FileDescriptor> DrawPdfPage(const files::FileDescriptor& pdf, size_t page);

}  // namespace symbolon::office
