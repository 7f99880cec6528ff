#include "office/pictures/code_reader.h"

#include <fmt/format.h>
#include <sys/resource.h>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/json.h"
#include "office/pictures/limited_child.h"

namespace symbolon::office {
namespace {

constexpr size_t kLongestReaderReply = 16 << 20;
// So many pixels add a second to the limit. Ordinary pictures need much less time.
constexpr uint64_t kPixelsOfOneSecond = 3'000'000;

bool IsListOfTexts(const Json& list) {
  return list.is_array() && std::ranges::all_of(list, [](const Json& one) { return one.is_string(); });
}

absl::Status ReaderFailed(std::string_view why) {
  return WithReason(
      absl::InvalidArgumentError(fmt::format("the reader of codes has failed on this picture ({})", why)),
      kChildFailed);
}

// Node.js reserves ten gigabytes of addresses for WebAssembly, unless it has this flag. Version 18 does not know it.
absl::StatusOr<ChildResult> RunNode(const ChildCommand& command) {
  constexpr int kUnknownFlag = 9;
  if (rlimit addresses{}; getrlimit(RLIMIT_AS, &addresses) != 0 || addresses.rlim_cur == RLIM_INFINITY)
    return RunLimitedChild(command);
  ChildCommand frugal = command;
  frugal.arguments.insert(frugal.arguments.begin() + 1, "--disable-wasm-trap-handler");
  absl::StatusOr<ChildResult> child = RunLimitedChild(frugal);
  if (child.ok() && child->exit_code == kUnknownFlag) child = RunLimitedChild(command);
  if (child.ok() && child->exit_code != 0) child = ReaderFailed(child->complaint);
  if (ReasonOf(child.status()) != kChildFailed) return child;
  return WithReason(
      absl::InvalidArgumentError(fmt::format("{}. This job's ulimit -v may be too low for Node.js",
                                             std::string(child.status().message()))),
      kChildFailed);
}

}  // namespace

absl::StatusOr<std::vector<CodesInPicture>> ReadCodes(std::span<const files::FileDescriptor> pictures,
                                                      uint64_t pixels) {
  ASSIGN_OR_RETURN(const files::FileDescriptor script, MemoryFile(CodeReaderScript()));
  ChildCommand command{{"node", "-", std::to_string(pictures.size())}, "nodejs", {script.get()}};
  for (const files::FileDescriptor& picture : pictures) command.inputs.push_back(picture.get());
  command.limits.cpu_seconds += pixels / kPixelsOfOneSecond;
  ASSIGN_OR_RETURN(const ChildResult child, RunNode(command));
  if (child.exit_code != 0) return ReaderFailed(child.complaint);

  ASSIGN_OR_RETURN(const Bytes output, ReadMemoryFile(child.output, kLongestReaderReply));
  Json reply = ParseJson(output);
  if (!reply.is_array() || reply.size() != pictures.size()) return ReaderFailed("it has not answered");
  std::vector<CodesInPicture> all;
  for (Json& one : reply) {
    if (!one.is_object() || !IsListOfTexts(one["papers"]) || !IsListOfTexts(one["others"]))
      return ReaderFailed("its answer is damaged");
    all.push_back({one["papers"], one["others"], one["hasDamaged"] != false});
  }
  return all;
}

}  // namespace symbolon::office
