#include "node/context.h"

#include <utility>

namespace symbolon::node {

absl::Status NodeIsStopping() {
  return absl::UnavailableError("the node is stopping");
}

Context::Context(NodeOptions node_options, NodeFiles node_files,
                 std::function<void(const absl::Status&)> on_failure)
    : options(std::move(node_options)), files(std::move(node_files)), on_failure_(std::move(on_failure)) {}

void Context::NoteError(const absl::Status& status) {
  const std::lock_guard lock(mutex_);
  last_error_ = std::string(status.message());
}

std::string Context::last_error() const {
  const std::lock_guard lock(mutex_);
  return last_error_;
}

void Context::NoteOwnClock(uint64_t difference_ms) {
  if (clock_differs.exchange(difference_ms != 0) || difference_ms == 0) return;
  log->Warning("clock_differs",
               {{"seconds", difference_ms / 1000},
                {"consequence", "look at this machine's clock: the other voters have another time"}});
}

void Context::Fail(const absl::Status& status) {
  if (failed_.exchange(true)) return;
  NoteError(status);
  on_failure_(status);
}

}  // namespace symbolon::node
