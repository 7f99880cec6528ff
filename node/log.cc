#include "node/log.h"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <chrono>
#include <mutex>

#include "node/log_output.h"

namespace symbolon::node {
namespace {

constexpr const char* kLevelNames[] = {"debug", "info", "warning", "error"};

// RFC 8259 section 7. Error messages may quote bytes from outside: anything that is not plain ASCII is
// escaped, so that a line is always valid JSON and always one line.
void AppendJsonString(std::string& out, std::string_view text) {
  out += '"';
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (c == '"' || c == '\\') {
      out += '\\';
      out += c;
    } else if (byte < 0x20 || byte >= 0x7f) {
      fmt::format_to(std::back_inserter(out), "\\u{:04x}", byte);
    } else {
      out += c;
    }
  }
  out += '"';
}

void AppendField(std::string& out, const LogField& field) {
  out += ',';
  AppendJsonString(out, field.name);
  out += ':';
  if (const auto* text = std::get_if<std::string_view>(&field.value)) {
    AppendJsonString(out, *text);
  } else if (const auto* flag = std::get_if<bool>(&field.value)) {
    out += *flag ? "true" : "false";
  } else if (const auto* number = std::get_if<int64_t>(&field.value)) {
    fmt::format_to(std::back_inserter(out), "{}", *number);
  } else {
    fmt::format_to(std::back_inserter(out), "{}", std::get<uint64_t>(field.value));
  }
}

std::string Timestamp(uint64_t wall_ms) {
  return fmt::format("{:%Y-%m-%dT%H:%M:%S}.{:03}Z", fmt::gmtime(static_cast<std::time_t>(wall_ms / 1000)),
                     wall_ms % 1000);
}

std::string LineOf(uint64_t wall_ms, LogLevel level, const std::string& node, std::string_view event,
                   Logger::Fields fields) {
  std::string line = fmt::format(R"({{"time":"{}","level":"{}")", Timestamp(wall_ms),
                                 kLevelNames[static_cast<size_t>(level)]);
  AppendField(line, {"node", node});
  AppendField(line, {"event", event});
  for (const LogField& field : fields) AppendField(line, field);
  return line + '}';
}

uint64_t SystemMilliseconds() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return static_cast<uint64_t>(std::chrono::duration_cast<std::chrono::milliseconds>(now).count());
}

}  // namespace

LogLevel LogLevelFromName(std::string_view name) {
  for (size_t i = 0; i < std::size(kLevelNames); ++i) {
    if (name == kLevelNames[i]) return static_cast<LogLevel>(i);
  }
  return LogLevel::kInfo;
}

struct Logger::Output {
  const std::function<void(const std::string&)> sink;
  std::mutex mutex = {};
};

Logger::Logger(std::string node_name, LogLevel least)
    : node_name_(std::move(node_name)), least_(least), wall_ms_(SystemMilliseconds) {}

Logger::Logger(std::string node_name, LogLevel least, std::function<void(const std::string& line)> sink,
               std::function<uint64_t()> wall_ms)
    : node_name_(std::move(node_name)),
      least_(least),
      wall_ms_(wall_ms ? std::move(wall_ms) : SystemMilliseconds),
      output_(std::make_unique<Output>(std::move(sink))) {}

Logger::~Logger() {
  if (!output_) FlushLog();
}

void Logger::Write(LogLevel level, std::string_view event, Fields fields) {
  if (level < least_) return;
  const std::string line = LineOf(wall_ms_(), level, node_name_, event, fields);
  if (!output_) {
    return QueueLogLine(line, [this](uint64_t count) {
      return LineOf(wall_ms_(), LogLevel::kWarning, node_name_, "log_lines_dropped", {{"count", count}});
    });
  }
  const std::lock_guard lock(output_->mutex);
  output_->sink(line);
}

}  // namespace symbolon::node
