#include "node/fatal_signals.h"

#include <gtest/gtest.h>
#include <sys/resource.h>

#include <csignal>

namespace symbolon::node {
namespace {

void CrashWithLog() {
  const rlimit no_core = {};
  setrlimit(RLIMIT_CORE, &no_core);
  std::signal(SIGSEGV, SIG_DFL);  // A sanitizer has its own handler.
  LogFatalSignals();
  std::raise(SIGSEGV);
}

TEST(FatalSignalsDeathTest, ACrashLogsOneLineAndStillEndsByItsSignal) {
  GTEST_FLAG_SET(death_test_style, "threadsafe");
  EXPECT_EXIT(
      CrashWithLog(), testing::KilledBySignal(SIGSEGV),
      R"(^\{"time":"20[-0-9]{8}T[:0-9]{8}\.[0-9]{3}Z","level":"error","node":"","event":"crashed","signal":"SIGSEGV"\}.$)");
}

}  // namespace
}  // namespace symbolon::node
