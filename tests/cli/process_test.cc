#include "provision/process.h"

#include <gmock/gmock.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <string>

namespace symbolon::cli {
namespace {

TEST(NodeProcessTest, IsFoundAtOnceThoughAScriptStartsItSlowly) {
  const Path folder = testing::TempDir() + "wrapped_node_" + std::to_string(getpid());
  const Path script = folder / "symbolond";
  const Path config = folder / "node.toml";
  std::filesystem::create_directories(folder);
  // The stand-in for the node stops itself, and so stays until it is killed.
  std::ofstream(script) << "#!/bin/bash\nsleep 0.2\nexec -a symbolond sh -c 'kill -STOP $$' sh \"$@\"\n";
  std::filesystem::permissions(script, std::filesystem::perms::owner_all);

  const auto pid = SpawnDetached({script.string(), "--config", config.string()}, folder / "log");
  ASSERT_TRUE(pid.ok()) << pid.status();
  EXPECT_THAT(NodeProcesses(config), testing::ElementsAre(*pid));

  EXPECT_TRUE(KillProcess(*pid).ok());
  std::filesystem::remove_all(folder);
}

}  // namespace
}  // namespace symbolon::cli
