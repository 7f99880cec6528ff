#include "files/key_file.h"

#include <gtest/gtest.h>
#include <sys/stat.h>

#include <filesystem>

#include "files/atomic_file.h"

namespace symbolon::storage {
namespace {

class KeyFileTest : public ::testing::Test {
 protected:
  void TearDown() override { std::filesystem::remove(path_); }
  std::string path_ = ::testing::TempDir() + "key_file_test.key";
};

TEST_F(KeyFileTest, KeyComesBack) {
  SigningKey key = SigningKey::Generate();
  ASSERT_TRUE(files::WriteKeyFile(path_, key).ok());
  EXPECT_EQ(files::ReadKeyFile(path_)->public_key(), key.public_key());
}

TEST_F(KeyFileTest, KeyThatOthersMayReadIsRefused) {
  ASSERT_TRUE(files::WriteKeyFile(path_, SigningKey::Generate()).ok());
  ASSERT_EQ(chmod(path_.c_str(), 0640), 0);
  EXPECT_EQ(files::ReadKeyFile(path_).status().code(), absl::StatusCode::kFailedPrecondition);
}

TEST_F(KeyFileTest, ModeOfAWindowsDriveGetsAdviceThatWorksThere) {
  ASSERT_TRUE(files::WriteKeyFile(path_, SigningKey::Generate()).ok());
  ASSERT_EQ(chmod(path_.c_str(), 0777), 0);
  EXPECT_NE(files::ReadKeyFile(path_).status().message().find("your Linux home"), std::string::npos);
}

TEST_F(KeyFileTest, AnythingElseIsRefusedWithoutShowingIt) {
  ASSERT_TRUE(files::WriteFileAtomically(path_, "0123456789-not-a-key\n", 0600).ok());
  const absl::Status status = files::ReadKeyFile(path_).status();
  EXPECT_EQ(status.code(), absl::StatusCode::kInvalidArgument);
  EXPECT_EQ(std::string(status.message()).find("not-a-key"), std::string::npos);
}

}  // namespace
}  // namespace symbolon::storage
