#include "storage/place.h"

#include <gmock/gmock.h>
#include <time.h>

#include <filesystem>
#include <utility>

#include "files/atomic_file.h"
#include "tests/storage/test_store.h"

namespace symbolon::storage {
namespace {

namespace fs = std::filesystem;

using ::testing::HasSubstr;

class PlaceTest : public testing::Test {
 protected:
  void SetUp() override { ASSERT_OK(files::WriteFileAtomically(dir() + "/MARK", "promises", 0600)); }

  std::string dir() const { return folder_.path() + "/data"; }
  std::string Copy() const { return folder_.path() + "/copy"; }

  // As far as this matters.
  void Start() {
    ASSERT_OK(CheckPlace(dir(), false));
    ASSERT_OK(SettleHere(dir()));
  }
  void Stop() {
    AwaitTick();
    ASSERT_OK(SettleHere(dir()));
  }
  void MakeCopy() {
    AwaitTick();
    fs::copy(dir(), Copy());
  }
  // File systems read the time from a clock that ticks some hundred times a second.
  static void AwaitTick() {
    const auto now = [] {
      timespec time{};
      clock_gettime(CLOCK_REALTIME_COARSE, &time);
      return std::pair(time.tv_sec, time.tv_nsec);
    };
    const auto before = now();
    while (now() == before) {
    }
  }

 private:
  TemporaryFolder folder_;
  const bool made_ = fs::create_directory(folder_.path() + "/data");
};

TEST_F(PlaceTest, AFolderRunsWhereItRanLast) {
  for (int i = 0; i < 3; ++i) {
    Start();
    Stop();
  }
  fs::rename(dir(), Copy());
  fs::rename(Copy(), dir());
  Start();
}

TEST_F(PlaceTest, ACopyIsRefusedUntilSomebodySaysThatItIsTheFolderItself) {
  Start();
  Stop();
  MakeCopy();
  fs::remove_all(dir());
  fs::rename(Copy(), dir());
  const absl::Status refused = CheckPlace(dir(), false);
  EXPECT_TRUE(absl::IsFailedPrecondition(refused)) << refused;
  EXPECT_THAT(std::string(refused.message()), HasSubstr("Never start a copy or a backup: replace the node"));
  ASSERT_OK(CheckPlace(dir(), true));
  ASSERT_OK(SettleHere(dir()));
  Stop();
  EXPECT_TRUE(absl::IsFailedPrecondition(CheckPlace(dir(), true))) << "--moved is for one start";
  Start();
}

TEST_F(PlaceTest, ACopyThatIsWrittenOverTheFilesHereIsRefused) {
  Start();
  MakeCopy();
  Stop();
  fs::copy(Copy(), dir(), fs::copy_options::overwrite_existing | fs::copy_options::recursive);
  EXPECT_TRUE(absl::IsFailedPrecondition(CheckPlace(dir(), false)));
}

}  // namespace
}  // namespace symbolon::storage
