#include "app/verifying/file_papers.h"

#include <absl/status/status.h>

#include <optional>
#include <string>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/verdict/join.h"
#include "client/verify/paper_checker.h"
#include "identity/paper_reason.h"
#include "office/pictures/limited_child.h"

namespace symbolon::app {
namespace {

ShownItem WithoutCode(const absl::Status& why) {
  if (ReasonOf(why) != office::kChildFailed) return {.unread = UnreadablePaper(why)};
  return {.unread = CheckedPaper{
              {}, Join({{PaperReason::kReaderFailed, std::string(why.message()), std::nullopt}})}};
}

ShownItem ItemOf(const office::CodeOnPage& found) {
  if (!found.code.ok()) return WithoutCode(found.code.status());
  // With an empty text, a passport's chip would be checked in place of the paper.
  if (found.code->empty())
    return WithoutCode(absl::InvalidArgumentError("this QR code is no certificate or seal"));
  return {.text = *found.code, .is_foreign = found.is_foreign};
}

}  // namespace

absl::StatusOr<std::vector<PaperInFile>> PapersInFile(
    const absl::StatusOr<std::vector<office::CodeOnPage>>& codes) {
  if (absl::IsInvalidArgument(codes.status()) || ReasonOf(codes.status()) == office::kChildFailed)
    return std::vector<PaperInFile>{{/*page=*/0, WithoutCode(codes.status())}};
  RETURN_IF_ERROR(codes.status());
  std::vector<PaperInFile> papers;
  for (const office::CodeOnPage& found : *codes) papers.push_back({found.page, ItemOf(found)});
  return papers;
}

}  // namespace symbolon::app
