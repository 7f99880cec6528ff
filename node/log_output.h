#pragma once
// Writes the log's lines to standard error on a thread of its own, so that a pipe that nobody reads stops no node.

#include <cstdint>
#include <functional>
#include <string>

namespace symbolon::node {

// Queues one line, and never waits for the reader. While 1 MiB is queued, further lines are dropped. `report_dropped` makes
// the line that counts them once there is room again. Thread-safe.
void QueueLogLine(const std::string& line, const std::function<std::string(uint64_t count)>& report_dropped);

// Waits for up to a second until the queued lines are written. Call it before the process ends.
void FlushLog();

}  // namespace symbolon::node
