#include "node/upkeep/peer_memory.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "tests/storage/support/simulated_disk.h"

namespace symbolon::node {
namespace {

TEST(PeerMemoryTest, OnlyADiskThatHasGoneBackIsRemembered) {
  const std::string file = ::testing::TempDir() + "peers_" + std::to_string(getpid());
  DataFolder data(storage::OperatingSystemDisk());
  const auto reopen = [&] {
    PeerMemory memory(storage::OperatingSystemDisk(), &data, file);
    EXPECT_TRUE(memory.Load().ok());
    return memory;
  };
  PeerMemory first = reopen();
  for (const uint64_t node : {1, 2, 3, 4})
    EXPECT_FALSE(first.Hear(node, {.incarnation = 5, .mark_writes = 90}));
  ASSERT_TRUE(first.Save().ok());

  PeerMemory second = reopen();
  EXPECT_FALSE(second.Hear(1, {.incarnation = 91, .mark_writes = 91})) << "a restart";
  EXPECT_FALSE(second.Hear(2, {})) << "an older release";
  EXPECT_TRUE(second.Hear(3, {.incarnation = 50, .mark_writes = 200})) << "an image that has caught up";
  EXPECT_TRUE(second.Hear(4, {.incarnation = 5, .mark_writes = 50})) << "an image with its memory";
  second.Hear(3, {.incarnation = 300, .mark_writes = 300});
  ASSERT_TRUE(second.Save().ok());
  EXPECT_THAT(reopen().rolled_back(), ::testing::ElementsAre(3, 4));

  std::ofstream(file, std::ios::app) << "1 1 1 1\n";
  EXPECT_THAT(reopen().rolled_back(), ::testing::IsEmpty()) << "a damaged file shuts nobody out";
  std::filesystem::remove(file);
}

TEST(PeerMemoryTest, AFailingDiskIsReported) {
  storage::SimulatedDisk disk;
  DataFolder data(&disk);
  PeerMemory memory(&disk, &data, "/data/PEERS");
  memory.Hear(1, {.incarnation = 5, .mark_writes = 90});
  disk.FailFrom(1, storage::Fault::kError);
  EXPECT_FALSE(memory.Save().ok());
  data.Retry();
  EXPECT_FALSE(data.failure().ok());
  disk.Heal();
  data.Retry();
  EXPECT_TRUE(data.failure().ok());
  ASSERT_TRUE(memory.Save().ok());

  PeerMemory next(&disk, &data, "/data/PEERS");
  disk.FailReads(true);
  EXPECT_FALSE(next.Load().ok());
  disk.FailReads(false);
  EXPECT_TRUE(next.Load().ok());
  EXPECT_TRUE(next.Hear(1, {.incarnation = 5, .mark_writes = 50}));
}

}  // namespace
}  // namespace symbolon::node
