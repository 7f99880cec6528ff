#pragma once
// Renders the pages of a PDF file as pictures. Poppler's programs do this with limits on time and memory, so a hostile
// file cannot crash the caller. Nothing is written to disk. All functions are thread-safe.
//
// Errors are InvalidArgument if the file is at fault, and FailedPrecondition if Poppler is not installed.

#include <absl/status/statusor.h>

#include <string>

#include "office/pictures/picture.h"

namespace symbolon::office {

// The longer side of every page gets this many pixels. For A4 these are 300 dots per inch.
inline constexpr int kPdfPagePixels = 3508;
inline constexpr int kMaxPdfPageSeconds = 20;  // This is processor time.
inline constexpr uint64_t kMaxPdfPageMemory = uint64_t{2} << 30;

// The result is at least 1.
absl::StatusOr<size_t> CountPdfPages(const std::string& file);

// The first page has the number 1.
absl::StatusOr<GreyPicture> DrawPdfPage(const std::string& file, size_t page);

}  // namespace symbolon::office
