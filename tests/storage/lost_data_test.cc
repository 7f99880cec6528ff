#include "storage/lost_data.h"

#include <gmock/gmock.h>

#include "base/error_reason.h"
#include "tests/storage/support/simulated_disk.h"

namespace symbolon::storage {
namespace {

TEST(LostData, AnEmptyMarkerIsEnoughOnAFullDisk) {
  SimulatedDisk disk;
  ASSERT_TRUE(disk.MakeFolder("data").ok());
  EXPECT_TRUE(CheckNoLostData(disk, "data").ok());
  disk.FailFrom(2, Fault::kNoSpace);
  EXPECT_TRUE(MarkLostData(disk, "data", "why").ok());
  disk.LosePower(/*seed=*/1);
  disk.Heal();
  EXPECT_EQ(disk.Read("data/DATA_LOST", 100).value(), "");
  EXPECT_EQ(ReasonOf(CheckNoLostData(disk, "data")), kDataLost);
}

TEST(LostData, ADiskErrorIsNoLoss) {
  // The operating system's disk says this after any error but a missing file.
  struct Doubting : SimulatedDisk {
    bool Exists(const std::string& /*path*/) const override { return true; }
    absl::StatusOr<std::vector<std::string>> List(const std::string& /*path*/) const override {
      return names;
    }
    absl::StatusOr<std::vector<std::string>> names = std::vector<std::string>{"MARK"};
  } disk;
  EXPECT_TRUE(CheckNoLostData(disk, "data").ok());
  disk.names = absl::InternalError("Input/output error");
  EXPECT_EQ(CheckNoLostData(disk, "data"), disk.names.status());
}

}  // namespace
}  // namespace symbolon::storage
