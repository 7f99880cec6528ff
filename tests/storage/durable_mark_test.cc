#include "storage/log/durable_mark.h"

#include <gtest/gtest.h>

#include <atomic>
#include <mutex>
#include <thread>
#include <vector>

#include "tests/storage/support/disk_with_space.h"
#include "tests/storage/support/simulated_disk.h"
#include "tests/storage/test_store.h"

namespace symbolon::storage {
namespace {

class DurableMarkTest : public AnyDiskTest {
 protected:
  std::string Path() const { return folder_.path() + "/MARK"; }
  void Damage(size_t from, size_t to) {
    Bytes file = disk()->Read(Path(), 1 << 20).value();
    for (size_t i = from; i < to; ++i) file[i] = static_cast<char>(file[i] ^ 0x40);
    ASSERT_OK(disk()->Replace(Path(), file, 0600));
  }
};

TEST_P(DurableMarkTest, KeepsWhatWasPromised) {
  ASSERT_OK(DurableMark::Create(disk(), Path()));
  EXPECT_EQ(DurableMark::Read(*disk(), Path()).value(), Promises{});
  Promises expected;
  {
    auto mark = DurableMark::Open(disk(), Path()).value();
    for (uint64_t i = 1; i <= 5; ++i) ASSERT_OK(mark->SetLog(i, 2, 3, 7));
    ASSERT_OK(mark->SetSigned(4, Digest{9}, Digest{8}));
    expected = {5, 2, 3, 7, 4, Digest{9}, Digest{8}};
    EXPECT_EQ(mark->promises(), expected);
  }
  EXPECT_EQ(DurableMark::Open(disk(), Path()).value()->promises(), expected);
  EXPECT_TRUE(absl::IsAlreadyExists(DurableMark::Create(disk(), Path())));
}

TEST_P(DurableMarkTest, OneDamagedCopyIsMadeUpForByTheOther) {
  ASSERT_OK(DurableMark::Create(disk(), Path()));
  ASSERT_OK(DurableMark::Open(disk(), Path()).value()->SetLog(10, 1, 1, 0));
  ASSERT_OK(DurableMark::Open(disk(), Path()).value()->SetLog(11, 1, 1, 0));  // generation 2: blocks 0 and 1
  Damage(20, 21);
  EXPECT_EQ(DurableMark::Read(*disk(), Path())->last_index, 11u);
}

TEST_P(DurableMarkTest, ADamagedLockIsTakenFromTheOtherCopy) {
  ASSERT_OK(DurableMark::Create(disk(), Path()));
  const consensus::Locks locks{{consensus::Index(3), consensus::Term(1), Digest{7}}, {}, nullptr, nullptr};
  ASSERT_OK(DurableMark::Open(disk(), Path()).value()->SetLog(10, 1, 1, 0));
  ASSERT_OK(DurableMark::Open(disk(), Path()).value()->SetLog(11, 1, 1, 0, &locks));
  Damage(167, 168);
  EXPECT_EQ(DurableMark::Read(*disk(), Path())->lock, locks.lock);
}

TEST_P(DurableMarkTest, ATornWriteLeavesTheOneBefore) {
  ASSERT_OK(DurableMark::Create(disk(), Path()));
  ASSERT_OK(DurableMark::Open(disk(), Path()).value()->SetLog(10, 1, 1, 0));
  ASSERT_OK(DurableMark::Open(disk(), Path()).value()->SetLog(11, 1, 1, 0));
  Damage(0, 8192);
  EXPECT_EQ(DurableMark::Read(*disk(), Path())->last_index, 10u);
}

TEST_P(DurableMarkTest, WithoutAnIntactCopyNothingIsAssumed) {
  ASSERT_OK(DurableMark::Create(disk(), Path()));
  Damage(0, 16384);
  EXPECT_TRUE(absl::IsDataLoss(DurableMark::Open(disk(), Path()).status()));
  EXPECT_TRUE(absl::IsNotFound(DurableMark::Open(disk(), Path() + "x").status()));
}

// LV-14: a write that failed may be read back from the page cache, and be gone after a loss of power. What a
// process has read and gone by must not be.
TEST(DurableMark, WhatAnOpenMarkSaysIsDurable) {
  for (uint64_t seed = 0; seed < 50; ++seed) {
    SimulatedDisk disk;
    ASSERT_OK(DurableMark::Create(&disk, "/MARK"));
    {
      auto mark = DurableMark::Open(&disk, "/MARK").value();
      ASSERT_OK(mark->SetSigned(23, Digest{23}, {}));
      disk.FailFrom(1, Fault::kError);
      EXPECT_FALSE(mark->SetSigned(24, Digest{24}, {}).ok());
      disk.KillProcess();
      disk.Heal();
    }
    const Promises gone_by = DurableMark::Open(&disk, "/MARK").value()->promises();
    disk.LosePower(seed);
    EXPECT_EQ(DurableMark::Open(&disk, "/MARK").value()->promises(), gone_by) << "seed " << seed;
  }
}

// Counts the writes to files in place, which end when `moves` is free.
class WaitingDisk final : public DiskWithSpace {
 public:
  using DiskWithSpace::DiskWithSpace;
  absl::StatusOr<std::unique_ptr<FixedFile>> OpenFixed(const std::string& path) override {
    return std::make_unique<File>(this, DiskWithSpace::OpenFixed(path).value());
  }

  std::atomic<int> writes{0};
  std::mutex moves;

 private:
  class File final : public FixedFile {
   public:
    File(WaitingDisk* disk, std::unique_ptr<FixedFile> real) : disk_(disk), real_(std::move(real)) {}
    absl::Status Write(uint64_t offset, ByteView bytes) override {
      ++disk_->writes;
      const std::lock_guard lock(disk_->moves);
      return real_->Write(offset, bytes);
    }

   private:
    WaitingDisk* const disk_;
    const std::unique_ptr<FixedFile> real_;
  };
};

// A signature under load costs no sync of its own.
TEST(DurableMark, PromisesThatWaitShareAWrite) {
  constexpr int kThreads = 8;
  SimulatedDisk memory;
  WaitingDisk disk(&memory);
  ASSERT_OK(DurableMark::Create(&disk, "/MARK"));
  const auto mark = DurableMark::Open(&disk, "/MARK").value();
  disk.writes = 0;
  std::atomic<int> begun{0};
  std::vector<std::thread> threads;
  {
    const std::lock_guard lock(disk.moves);
    for (uint64_t i = 1; i <= kThreads; ++i) {
      threads.emplace_back([&, i] {
        ++begun;
        EXPECT_OK(i % 2 == 0 ? mark->SetLog(i, 1, 1, 0) : mark->SetSigned(i, {}, {}));
      });
    }
    while (begun < kThreads || disk.writes == 0) std::this_thread::yield();
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
  }
  for (std::thread& thread : threads) thread.join();
  EXPECT_LT(disk.writes, kThreads);
  EXPECT_EQ(DurableMark::Read(memory, "/MARK").value(), mark->promises());
}

ON_EVERY_DISK(DurableMarkTest);

}  // namespace
}  // namespace symbolon::storage
