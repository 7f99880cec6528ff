#pragma once
// Turns the codes that were found in a PDF file or a picture into papers. What could not be read is never verified, and
// never refused as a forgery.

#include <absl/status/statusor.h>

#include <cstddef>
#include <vector>

#include "app/verifying/papers.h"
#include "office/pictures/file_codes.h"

namespace symbolon::app {

struct PaperInFile {
  size_t page = 0;  // The first is 1. It is 0 if the whole file could not be read.
  ShownItem item;
};

// `codes` is the result of office::ReadCodesInFile or ReadCodesInBytes. Returns at least one paper, in the order of the
// pages. A file that is damaged or exceeds a limit is one unreadable paper. Fails if a program for reading is missing.
absl::StatusOr<std::vector<PaperInFile>> PapersInFile(
    const absl::StatusOr<std::vector<office::CodeOnPage>>& codes);

}  // namespace symbolon::app
