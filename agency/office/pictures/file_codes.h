#pragma once
// Finds the codes of the certificates in a PDF, PNG or JPEG file. The decoders are loaded when they are first needed.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "base/bytes.h"
#include "client/observer.h"

namespace symbolon::office {

// More limits are in picture.h and pdf_pages.h.
inline constexpr size_t kMaxPictureFileBytes = size_t{256} << 20;
inline constexpr size_t kMaxPdfPages = 200;

struct CodeOnPage {
  size_t page = 1;
  absl::StatusOr<Bytes> code;  // An error says that the page has no code, or an unreadable one.
};

// Tells by its first bytes whether this is a PDF, PNG or JPEG file. For a pipe it returns false without reading.
// A TIFF file counts too, because scanners make them, and ReadCodesInFile refuses it with advice. An empty file goes by its name.
bool IsPictureFile(const std::string& file);

// Returns the codes in the order of the pages, with at least one entry for every page. Web addresses are left out,
// because a certificate may show the address of a check page. The observer is told how many pages are done. Fails with
// InvalidArgument if the file is damaged or exceeds a limit, and with FailedPrecondition if a decoder is missing.
absl::StatusOr<std::vector<CodeOnPage>> ReadCodesInFile(const std::string& file,
                                                        const Observer& observer = {});

}  // namespace symbolon::office
