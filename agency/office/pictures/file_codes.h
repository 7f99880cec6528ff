#pragma once
// Finds the codes of the certificates in a PDF, PNG or JPEG file. Only limited children decode it (limited_child.h).

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "base/bytes.h"
#include "client/observer.h"

namespace symbolon::office {

// More limits are in decoders.h and limited_child.h.
inline constexpr size_t kMaxPictureFileBytes = size_t{256} << 20;
inline constexpr size_t kMaxPdfPages = 200;

struct FileLimits {
  size_t bytes = kMaxPictureFileBytes;
  size_t pages = kMaxPdfPages;
};

struct CodeOnPage {
  size_t page = 1;
  absl::StatusOr<Bytes> code;  // An error says that the page has no code, or an unreadable one.
  bool is_foreign = false;     // The code is of no kind that can be verified, but a file number, say.
};

// Tells by its first bytes whether this is a PDF file or a picture. For a pipe it returns false without reading.
// Formats such as TIFF and HEIC count too, and ReadCodesInFile refuses them by name. An empty file goes by its name.
bool IsPictureFile(const std::string& file);

// Returns the codes in the order of the pages, with at least one entry for every page. Web addresses are left out,
// because a certificate may show the address of a check page. The observer is told how many pages are done. Fails with
// InvalidArgument if the file is damaged or exceeds a limit, and with FailedPrecondition if a program is missing.
absl::StatusOr<std::vector<CodeOnPage>> ReadCodesInFile(const std::string& file,
                                                        const Observer& observer = {});
// Does the same for a file's contents.
absl::StatusOr<std::vector<CodeOnPage>> ReadCodesInBytes(ByteView file, const FileLimits& limits,
                                                         const Observer& observer = {});

}  // namespace symbolon::office
