#include "node/fatal_signals.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <csignal>
#include <string_view>
#include <utility>

namespace symbolon::node {
namespace {

constexpr std::array<std::pair<int, std::string_view>, 5> kFatalSignals = {
    {{SIGSEGV, "SIGSEGV"}, {SIGBUS, "SIGBUS"}, {SIGILL, "SIGILL"}, {SIGFPE, "SIGFPE"}, {SIGABRT, "SIGABRT"}}};

// The logger and gmtime take locks and allocate, which a signal handler must not.
void OnFatalSignal(int number) {
  const auto now = std::chrono::floor<std::chrono::milliseconds>(std::chrono::system_clock::now());
  const auto midnight = std::chrono::floor<std::chrono::days>(now);
  const std::chrono::year_month_day date(midnight);
  const std::chrono::hh_mm_ss time(now - midnight);
  const std::string_view name =
      std::ranges::find(kFatalSignals, number, &std::pair<int, std::string_view>::first)->second;
  std::array<char, 256> line{};
  const auto written = fmt::format_to_n(
      line.data(), line.size(),
      R"({{"time":"{:04}-{:02}-{:02}T{:02}:{:02}:{:02}.{:03}Z","level":"error","node":"","event":"crashed","signal":"{}"}})"
      "\n",
      static_cast<int>(date.year()), static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()),
      time.hours().count(), time.minutes().count(), time.seconds().count(), time.subseconds().count(), name);
  alarm(1);  // ends the process if nobody reads the log
  [[maybe_unused]] const ssize_t ignored = write(STDERR_FILENO, line.data(), written.size);
  raise(number);  // SA_RESETHAND has restored the default action.
}

}  // namespace

void LogFatalSignals() {
  for (const auto& [number, name] : kFatalSignals) {
    struct sigaction action = {};
    if (sigaction(number, nullptr, &action) != 0 || action.sa_handler != SIG_DFL)
      continue;  // A sanitizer says more.
    action.sa_handler = OnFatalSignal;
    action.sa_flags = SA_RESETHAND;
    sigaction(number, &action, nullptr);
  }
}

}  // namespace symbolon::node
