#pragma once
// Judges a PDF file or a picture by the codes that were found in it. The worst code counts. What could not be read is
// never verified, and never refused as a forgery.

#include <absl/functional/function_ref.h>
#include <absl/status/statusor.h>

#include <cstddef>
#include <string>
#include <vector>

#include "client/judge/checked_paper.h"
#include "office/pictures/file_codes.h"

namespace symbolon::app {

struct PaperInFile {
  size_t page = 0;  // The first is 1. It is 0 if the whole file could not be read.
  CheckedPaper paper;
  bool has_code = true;  // Without a code, the verdict's `part` says why there is none.
};

struct FileVerdict {
  std::vector<PaperInFile> papers;  // There is at least one. They are in the order of the pages.

  // Returns the first of the papers with the worst answer. From the worst, the answers are: not verified, not checked,
  // status unknown, unreadable and verified.
  const PaperInFile& worst() const;
};

using CodeCheck = absl::FunctionRef<absl::StatusOr<CheckedPaper>(const std::string& code)>;

// `codes` is the result of office::ReadCodesInFile or ReadCodesInBytes. A file that is damaged or exceeds a limit gets
// a verdict. Fails if a program for reading is missing, or if `check` fails on a code that may be a paper's.
// `each` gets every verdict as soon as it is known, so that a later failure hides no refusal.
absl::StatusOr<FileVerdict> JudgeFile(
    const absl::StatusOr<std::vector<office::CodeOnPage>>& codes, CodeCheck check,
    absl::FunctionRef<void(const PaperInFile&)> each = [](const PaperInFile&) {});

}  // namespace symbolon::app
