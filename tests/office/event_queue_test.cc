#include "office/vault/sources/event_queue.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "office/connectors/comparison.h"
#include "office/vault/vault.h"

namespace symbolon::office {
namespace {

class EventQueueTest : public testing::Test {
 protected:
  EventQueueTest() {
    std::string path = testing::TempDir() + "symbolon-queue-XXXXXX";
    EXPECT_NE(mkdtemp(path.data()), nullptr);
    folder_ = path;
    vault_ = *Vault::Open((folder_ / "vault").string(), {(folder_ / "vault.key").string(), {}}, true,
                          SystemUser());
    queue_ = *EventQueue::Open(*vault_);
  }
  ~EventQueueTest() override { std::filesystem::remove_all(folder_); }

  std::vector<QueuedEvent> Due(uint64_t now_ms) { return queue_->Due(now_ms, 10).value(); }

  std::filesystem::path folder_;
  std::unique_ptr<Vault> vault_;
  std::unique_ptr<EventQueue> queue_;
};

// OpenCRVS may tell of a correction while the registration is being published. Then the event must be looked at once more.
TEST_F(EventQueueTest, NewsDuringTheWorkAreNotLost) {
  ASSERT_TRUE(queue_->Add("a", 1000).ok());
  ASSERT_TRUE(queue_->Add("a", 1500).ok());
  const std::vector<QueuedEvent> seen = Due(5000);
  ASSERT_EQ(seen.size(), 1u);
  EXPECT_EQ(seen[0].id, "a");
  const auto front = EventQueue::Open(*vault_);  // as the web server has it
  ASSERT_TRUE((*front)->Add("a", 6000).ok());
  ASSERT_TRUE(queue_->Remove(seen[0]).ok());
  ASSERT_TRUE(queue_->Postpone(seen[0], 999'000, "old problem").ok());
  ASSERT_EQ(Due(8000).size(), 1u);
  EXPECT_EQ(queue_->WithProblems(10)->size(), 0u);
  ASSERT_TRUE(queue_->Postpone(Due(8000)[0], 999'000, "new problem").ok());
  EXPECT_EQ(queue_->WithProblems(10)->size(), 1u);
  EXPECT_EQ(Due(8000).size(), 0u);
  ASSERT_TRUE(queue_->RetryProblems().ok());
  ASSERT_TRUE(queue_->Remove(Due(8000).at(0)).ok());
  EXPECT_EQ(queue_->Size().value(), 0u);
}

TEST_F(EventQueueTest, RetryAllForgetsTheTimesOfAClockThatWasAhead) {
  ASSERT_TRUE(queue_->Add("a", 900'000).ok());
  ASSERT_TRUE(queue_->RetryAll(5000).ok());
  ASSERT_EQ(Due(5000).size(), 1u);
  EXPECT_EQ(Due(5000)[0].since_ms, 5000u);
}

TEST_F(EventQueueTest, WhatWaitsSurvivesAndIsSealed) {
  const std::string id = "8e45f525-9085-4686-9b95-c5432bdc4132";
  ASSERT_TRUE(queue_->Add(id, 1000).ok());
  queue_.reset();
  for (const auto& entry : std::filesystem::directory_iterator(folder_)) {
    std::stringstream bytes;
    bytes << std::ifstream(entry.path()).rdbuf();
    EXPECT_EQ(bytes.str().find(id), std::string::npos) << entry.path();
  }
  queue_ = *EventQueue::Open(*vault_);
  ASSERT_EQ(Due(5000).size(), 1u);
  EXPECT_EQ(Due(5000)[0].id, id);
}

TEST(DailyComparison, GoesOnWhereTheLastGoodOneBegan) {
  constexpr uint64_t kHour = 3'600'000;
  const std::string file = testing::TempDir() + "symbolon-comparison-" + std::to_string(getpid());
  std::filesystem::create_directories(file);
  const auto vault = Vault::Open(file + "/vault", {file + "/key", {}}, true, SystemUser()).value();
  const auto queue = EventQueue::Open(*vault).value();
  RefusedTriggers refused;
  DailyComparison comparison(*queue, refused, 24);
  std::vector<std::pair<uint64_t, uint64_t>> asked;
  for (uint64_t hour = 100; hour < 150; ++hour) {
    comparison
        .Work(hour * kHour,
              [&](uint64_t since_ms) {
                asked.emplace_back(hour, since_ms / kHour);
                return hour == 124 ? absl::UnavailableError("away") : absl::OkStatus();
              })
        .IgnoreError();
  }
  EXPECT_EQ(asked, (decltype(asked){{124, 99}, {125, 99}, {149, 124}}));
  // Triggers are lost while the service is down.
  EXPECT_EQ(DailyComparison(*queue, refused, 24)
                .Work(150 * kHour, [](uint64_t) { return absl::UnavailableError("away"); })
                .message(),
            "away");
  std::filesystem::remove_all(file);
}

}  // namespace
}  // namespace symbolon::office
