#include "cli/backup.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "files/atomic_file.h"

namespace symbolon::cli {
namespace {

namespace fs = std::filesystem;

constexpr char kPassphrase[] = "a long passphrase";

class BackupTest : public testing::Test {
 protected:
  BackupTest() {
    char path[] = "/tmp/symbolon-backup-XXXXXX";
    EXPECT_NE(mkdtemp(path), nullptr);
    folder_ = path;
    Write("AGENCY/node/node.toml", "node = 1\n", 0644);
    Write("AGENCY/node/log.key", "secret", 0600);
    Write("AGENCY/node/symbolond.log", "{}", 0644);
    Write("AGENCY/node/data/MARK", "promises", 0600);
    Write("AGENCY/node/data/log/000004.sst", "entries", 0600);
  }
  ~BackupTest() override {
    std::error_code ignored;
    fs::remove_all(folder_, ignored);
  }

  void Write(const std::string& name, const std::string& content, mode_t mode) {
    ASSERT_TRUE(files::CreateDirectories((folder_ / name).parent_path()).ok());
    ASSERT_TRUE(files::WriteFileAtomically(folder_ / name, content, mode).ok());
  }

  fs::path folder_;
};

TEST_F(BackupTest, KeysAndConfigurationComeBackAndNothingElse) {
  const fs::path backup = folder_ / "backup", there = folder_ / "there";
  ASSERT_TRUE(WriteBackup({folder_ / "AGENCY"}, backup, kPassphrase).ok());
  EXPECT_THAT(*files::ReadWholeFile(backup, 1 << 20), testing::Not(testing::HasSubstr("secret")));

  EXPECT_THAT(std::string(RestoreBackup(backup, there, "a wrong passphrase").status().message()),
              testing::HasSubstr("the passphrase is wrong"));
  const auto restored = RestoreBackup(backup, there, kPassphrase);
  ASSERT_TRUE(restored.ok()) << restored.status();
  const fs::path node = there / folder_.relative_path() / "AGENCY" / "node", key = node / "log.key";
  EXPECT_THAT(*restored, testing::ElementsAre(key, node / "node.toml"));
  EXPECT_EQ(*files::ReadWholeFile(key, 100), "secret");
  EXPECT_EQ(fs::status(key).permissions(), fs::perms(0600));

  // Not over what is there, not even the files that are missing.
  fs::remove(key);
  EXPECT_TRUE(absl::IsAlreadyExists(RestoreBackup(backup, there, kPassphrase).status()));
  EXPECT_FALSE(files::FileExists(key));
}

TEST_F(BackupTest, ADataFolderIsRefused) {
  EXPECT_FALSE(WriteBackup({folder_ / "AGENCY/node/data"}, folder_ / "backup", kPassphrase).ok());
}

}  // namespace
}  // namespace symbolon::cli
