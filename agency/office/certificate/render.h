#pragma once
// Certificates as PDF files, for printers, and as PNG pictures.

#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <functional>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "office/certificate/page.h"
#include "office/certificate/templates.h"

namespace symbolon::office {

// Prints one page of the file. The page and its record are no longer needed when it returns. All but the first few pages are drawn on
// all cores, so an error may be that of an earlier page.
using PrintPage = std::function<absl::Status(const CertificatePage& page)>;
using PrintPages = std::function<absl::Status(const PrintPage& print)>;

// Writes `file`, which only its owner may read, with the pages for which `pages` calls its argument. The file is
// there when all pages are in it, and not before. Memory does not grow with their number, except for a few
// hundred bytes a page. If `pages` fails, so does this.
absl::Status RenderPdf(Templates& templates, const std::string& file, const PrintPages& pages);

// The bytes of a file for each page.
absl::StatusOr<std::vector<Bytes>> RenderEachPdf(Templates& templates, const PrintPages& pages);

// The bytes of a PNG file. A page of A4 has 1654 x 2339 pixels at 200 dots per inch.
absl::StatusOr<Bytes> RenderPng(Templates& templates, const CertificatePage& page, double dots_per_inch);

}  // namespace symbolon::office
