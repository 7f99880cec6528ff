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

}  // namespace
}  // namespace symbolon::storage
