#include "app/verifying/file_verdict.h"

#include <absl/status/status.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/exit_codes.h"
#include "client/verdict/join.h"
#include "client/verify/paper_checker.h"
#include "client/verify/result_json.h"
#include "identity/paper_reason.h"
#include "office/pictures/limited_child.h"

namespace symbolon::app {
namespace {

PaperInFile WithoutCode(size_t page, const absl::Status& why) {
  if (ReasonOf(why) != office::kChildFailed) return {page, UnreadablePaper(why), /*has_code=*/false};
  return {page,
          {{}, Join({{PaperReason::kReaderFailed, std::string(why.message()), std::nullopt}})},
          /*has_code=*/false};
}

absl::StatusOr<PaperInFile> JudgeCodeOnPage(const office::CodeOnPage& found, CodeCheck check) {
  if (!found.code.ok()) return WithoutCode(found.page, found.code.status());
  // With an empty text, a passport's chip would be checked in place of the paper.
  if (!found.code->empty()) {
    absl::StatusOr<CheckedPaper> paper = check(*found.code);
    if (paper.ok()) return PaperInFile{found.page, *std::move(paper)};
    // Another state's seal needs no profile, and a file number beside it must not ask for one.
    if (!found.is_foreign) return paper.status();
  }
  return WithoutCode(found.page, absl::InvalidArgumentError("this QR code is no certificate or seal"));
}

}  // namespace

const PaperInFile& FileVerdict::worst() const {
  // The lowest exit code of a failure is kNotVerified, so an unreadable page never hides a refusal.
  return *std::ranges::min_element(papers, {}, [](const PaperInFile& one) {
    const ExitCode code = ExitCodeOf(one.paper.result->answer());
    return std::pair(code == kOk, code);
  });
}

absl::StatusOr<FileVerdict> JudgeFile(const absl::StatusOr<std::vector<office::CodeOnPage>>& codes,
                                      CodeCheck check, absl::FunctionRef<void(const PaperInFile&)> each) {
  FileVerdict verdict;
  if (absl::IsInvalidArgument(codes.status()) || ReasonOf(codes.status()) == office::kChildFailed) {
    each(verdict.papers.emplace_back(WithoutCode(/*page=*/0, codes.status())));
    return verdict;
  }
  RETURN_IF_ERROR(codes.status());
  for (const office::CodeOnPage& found : *codes) {
    ASSIGN_OR_RETURN(PaperInFile paper, JudgeCodeOnPage(found, check));
    each(verdict.papers.emplace_back(std::move(paper)));
  }
  return verdict;
}

}  // namespace symbolon::app
