#include "cli/backup.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sodium.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <filesystem>
#include <fstream>
#include <map>
#include <thread>

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/passphrase_key.h"
#include "files/atomic_file.h"
#include "office/vault/recovery/backup_file.h"
#include "office/vault/recovery/erasures_copy.h"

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

  void Link(const std::string& name, const fs::path& target) { fs::create_symlink(target, folder_ / name); }
  // Returns "saved", or why it is left out, for each path below AGENCY.
  std::map<std::string, std::string> Selected() const {
    const BackupSelection selection = SelectForBackup({folder_ / "AGENCY"}, "").value();
    const auto below = [&](const fs::path& path) {
      return path.lexically_relative(folder_ / "AGENCY").string();
    };
    std::map<std::string, std::string> found;
    for (const auto& file : selection.files) found[below(file.path)] = "saved";
    for (const auto& [path, why] : selection.left_out) found[below(path)] = why.reason;
    return found;
  }

  fs::path folder_;
};

TEST_F(BackupTest, KeysAndConfigurationComeBackAndNothingElse) {
  const fs::path backup = folder_ / "backup", there = folder_ / "there";
  ASSERT_TRUE(WriteBackup({folder_ / "AGENCY"}, backup, kPassphrase).ok());
  EXPECT_THAT(*files::ReadWholeFile(backup, 1 << 20), testing::Not(testing::HasSubstr("secret")));

  EXPECT_EQ(ReasonOf(RestoreBackup(backup, there, "a wrong passphrase").status()), "wrong_passphrase");
  const auto restored = RestoreBackup(backup, there, kPassphrase);
  ASSERT_TRUE(restored.ok()) << restored.status();
  const fs::path node = there / folder_.relative_path() / "AGENCY" / "node", key = node / "log.key";
  EXPECT_THAT(*restored, testing::ElementsAre(key, node / "node.toml"));
  EXPECT_EQ(*files::ReadWholeFile(key, 100), "secret");
  EXPECT_EQ(fs::status(key).permissions(), fs::perms(0600));

  // Beside a file with other content, not even the missing ones come back.
  fs::remove(key);
  Write(node / "node.toml", "node = 2\n", 0644);
  EXPECT_TRUE(absl::IsAlreadyExists(RestoreBackup(backup, there, kPassphrase).status()));
  EXPECT_FALSE(files::FileExists(key));
  EXPECT_EQ(*files::ReadWholeFile(node / "node.toml", 100), "node = 2\n");
}

TEST_F(BackupTest, AKilledRestoreIsFinishedByItsRepetition) {
  Write("AGENCY/node/log.key.tmp.7", "saved under this name", 0600);
  Write("AGENCY/node/large", Bytes(200'000, 'a') + "b", 0600);
  const fs::path backup = folder_ / "backup", there = folder_ / "there",
                 node = there / folder_.relative_path() / "AGENCY/node";
  ASSERT_TRUE(WriteBackup({folder_ / "AGENCY"}, backup, kPassphrase).ok());
  const std::vector<std::string> all = RestoreBackup(backup, there, kPassphrase).value();
  fs::rename(node / "node.toml", node / "node.toml.tmp.123");
  Write(node / "other.tmp.123", "not of this restore", 0600);
  EXPECT_EQ(RestoreBackup(backup, there, kPassphrase).value(), all);
  std::vector<std::string> names;
  for (const auto& file : fs::directory_iterator(node)) names.push_back(file.path().filename());
  EXPECT_THAT(names, testing::UnorderedElementsAre("large", "log.key", "log.key.tmp.7", "node.toml",
                                                   "other.tmp.123"));
  EXPECT_EQ(*files::ReadWholeFile(node / "node.toml", 100), "node = 1\n");
}

TEST_F(BackupTest, AKeyWithoutItsVaultGetsAWarning) {
  for (const char* const name : {"own/records.vault", "own/records.vault.key", "shared/records.vault.key"})
    Write(name, "secret", 0600);
  std::vector<std::string> warned;
  const BackupSelection selection = SelectForBackup({folder_ / "own", folder_ / "shared"}, "").value();
  for (const auto& [path, why] : selection.left_out) {
    if (!why.is_usual) warned.push_back(path);
  }
  EXPECT_THAT(warned, testing::ElementsAre(folder_ / "shared/records.vault.key"));
}

TEST_F(BackupTest, OnlyAFileOfErasuresPassesAsItsCopy) {
  const auto read = [&](const std::string& content) {
    Write("erasures", content, 0600);
    return office::ReadErasuresCopy(folder_ / "erasures");
  };
  for (const std::string note :
       {"432b3b04f4d4355d", "4321567890123456", "66db22218b88d42f 2514265170217807074 1 0509",
        "restricted 3fcc6115676ecd78", "restricted_number:3fcc6115676ecd78:tagged", "revoke:3fcc6115676ecd78",
        "suspend:3fcc6115676ecd78", "fraud:revoke:38197f083f05f54f:000000000027:on",
        "protected 66db22218b88d42f 3934974654", "removed:2514265170217807074:1799104461000",
        "replaced:3fcc6115676ecd78"}) {
    for (size_t size = 0; size <= note.size(); ++size)
      EXPECT_TRUE(read(note.substr(0, size)).ok()) << note << size;
    EXPECT_THAT(read("\uFEFF" + note + "\r\n").value(), testing::ElementsAre(note));
  }
  EXPECT_TRUE(read("later_kind:3fcc6115676ecd78:v2\n").ok());
  EXPECT_TRUE(read("432b3b04f4d4355d\na row,that an earlier release has merged\n").ok());
  for (const char* const other : {"PGDMP\1\16\n", "number,name\n432b3b04f4d4355d,Ada\n", "only for training",
                                  "number\n4321567890123456\n",
                                  "COPY public.settings FROM stdin;\nprotected 66db22218b88d42f 39\t\\x\n",
                                  "0-5 4321567890123456 .\n1-\n"})
    EXPECT_EQ(ReasonOf(read(other).status()), "no_erasures_file") << other;
}

TEST_F(BackupTest, ADataFolderIsRefused) {
  EXPECT_FALSE(WriteBackup({folder_ / "AGENCY/node/data"}, folder_ / "backup", kPassphrase).ok());
}

TEST_F(BackupTest, WhatIsBehindLinksIsSavedOrNamed) {
  for (const char* const name : {"disk/batch.key", "disk/records.vault", "disk/records.vault.key",
                                 "other/data/MARK", "other/data/log/1.sst"})
    Write(name, "secret", 0600);
  fs::create_directory(folder_ / "AGENCY/mount");
  ASSERT_EQ(mkfifo((folder_ / "AGENCY/pipe").c_str(), 0600), 0);
  ASSERT_EQ(mknod((folder_ / "AGENCY/socket").c_str(), S_IFSOCK | 0600, 0), 0);
  Write("disk/image", "", 0600);
  fs::resize_file(folder_ / "disk/image", kMaxSavedFileBytes + 1);
  Link("disk/back", "../AGENCY");
  for (const auto& [name, target] : std::map<std::string, fs::path>{{"registrar", folder_ / "disk"},
                                                                    {"alias", "registrar"},
                                                                    {"key", "../disk/batch.key"},
                                                                    {"copy", "../disk/records.vault"},
                                                                    {"data", "../other/data"},
                                                                    {"entries", "../other/data/log"},
                                                                    {"table", "../other/data/log/1.sst"},
                                                                    {"gone", "nowhere"},
                                                                    {"self", "self"},
                                                                    {"here", "."},
                                                                    {"root", "/"},
                                                                    {"device", "/dev/null"}})
    Link("AGENCY/" + name, target);
  std::map<std::string, std::string> expected = {
      {"node/node.toml", "saved"},  {"node/log.key", "saved"},  {"node/symbolond.log", "log"},
      {"node/data", "data_folder"}, {"key", "saved"},           {"copy", "vault"},
      {"data", "data_folder"},      {"entries", "data_folder"}, {"table", "data_folder"},
      {"gone", "broken_link"},      {"self", "link_loop"},      {"here", "link_loop"},
      {"root", "link_loop"},        {"device", "special_file"}, {"pipe", "special_file"},
      {"socket", "special_file"},   {"mount", "empty_folder"}};
  for (const std::string link : {"registrar/", "alias/"}) {
    expected.insert({{link + "batch.key", "saved"},
                     {link + "records.vault", "vault"},
                     {link + "records.vault.key", "vault"},
                     {link + "back", "link_loop"},
                     {link + "image", "too_large"}});
  }
  EXPECT_EQ(Selected(), expected);
}

TEST_F(BackupTest, FoldersThatAllLinkToEachOtherComeToAnEnd) {
  constexpr int kFolders = 12;
  for (int i = 0; i < kFolders; ++i) {
    const std::string name = "AGENCY/" + std::to_string(i) + "/";
    Write(name + "key", "secret", 0600);
    for (int other = 0; other < kFolders; ++other)
      Link(name + std::to_string(other), "../" + std::to_string(other));
  }
  auto selected = Selected();
  for (int i = 0; i < kFolders; ++i) EXPECT_EQ(selected[std::to_string(i) + "/key"], "saved");
  EXPECT_THAT(selected, testing::Contains(testing::Pair(testing::_, "repeated")));
}

TEST_F(BackupTest, AnUnreadableFileFailsItUnlessOnlyALinkedFolderHasIt) {
  Write("disk/batch.key", "secret", 0);
  Write("AGENCY/node/tls.key", "secret", 0);
  fs::create_directory(folder_ / "disk/lost+found");
  fs::permissions(folder_ / "disk/lost+found", fs::perms::none);
  Link("AGENCY/registrar", "../disk");
  fs::permissions(folder_, fs::perms::all);
  constexpr uid_t kNobody = 65534;
  const uid_t user = geteuid();
  ASSERT_EQ(seteuid(user == 0 ? kNobody : user), 0);  // Root reads everything.
  auto selected = Selected();
  const absl::Status written =
      WriteBackup({folder_ / "AGENCY/node/tls.key"}, folder_ / "backup", kPassphrase).status();
  ASSERT_EQ(seteuid(user), 0);
  fs::remove(folder_ / "disk/lost+found");
  EXPECT_EQ(selected["registrar/batch.key"], "unreadable");
  EXPECT_EQ(selected["registrar/lost+found"], "unreadable");
  EXPECT_EQ(selected["node/tls.key"], "saved");
  EXPECT_TRUE(absl::IsPermissionDenied(written)) << written;
  EXPECT_FALSE(fs::exists(folder_ / "backup") || fs::exists(folder_ / "backup.unfinished"));
}

TEST_F(BackupTest, NoEmptyOneIsWritten) {
  fs::create_directory(folder_ / "mount");
  const absl::Status status =
      WriteBackup({folder_ / "mount"}, folder_ / "mount/backup", kPassphrase).status();
  EXPECT_EQ(ReasonOf(status), "empty_backup");
  EXPECT_THAT(std::string(status.message()), testing::HasSubstr("mount: an empty folder"));
  EXPECT_TRUE(fs::is_empty(folder_ / "mount"));
}

TEST_F(BackupTest, LinkedKeysComeBackAsFilesAndTheBackupDoesNotHoldItself) {
  Bytes large(700'001, '\0');
  randombytes_buf(large.data(), large.size());
  Write("disk/large", large, 0640);
  Write("keys/backup.unfinished", "of a killed backup", 0600);
  Link("keys/registrar", "../disk");
  const fs::path keys = folder_ / "keys", backup = keys / "backup", there = folder_ / "there";
  ASSERT_EQ(WriteBackup({keys, keys / "registrar"}, backup, "\uFEFFa long passphrase ").status(),
            absl::OkStatus());
  const fs::path restored = there / keys.relative_path() / "registrar/large";
  EXPECT_THAT(RestoreBackup(backup, there, kPassphrase).value(), testing::ElementsAre(restored));
  EXPECT_TRUE(*files::ReadWholeFile(restored, 1 << 20) == large);

  const Bytes whole = *files::ReadWholeFile(backup, 1 << 20);
  for (const Bytes& damaged : {whole.substr(0, 30), whole.substr(0, whole.size() - 1), whole + "x",
                               Bytes(whole).replace(500'000, 8, "damaged!")}) {
    Write("damaged", damaged, 0600);
    const absl::Status status = RestoreBackup(folder_ / "damaged", folder_ / "new", kPassphrase).status();
    EXPECT_TRUE(absl::IsInvalidArgument(status)) << status;
    EXPECT_THAT(std::string(status.message()), testing::HasSubstr("is cut off or damaged"));
    EXPECT_FALSE(fs::exists(folder_ / "new"));
  }
}

// The backup waits at the pipe, after it has written the other files.
TEST_F(BackupTest, OneThatDoesNotReadBackIsNotMade) {
  const fs::path pipe = folder_ / "pipe", backup = folder_ / "backup",
                 unfinished = folder_ / "backup.unfinished";
  ASSERT_EQ(mkfifo(pipe.c_str(), 0600), 0);
  const std::jthread bad_disk([&] {
    std::ofstream piped(pipe);
    std::fstream(unfinished).seekp(-8, std::ios::end) << "damaged!";
    piped << "secret";
  });
  const absl::Status status = WriteBackup({folder_ / "AGENCY", pipe}, backup, kPassphrase).status();
  EXPECT_TRUE(absl::IsDataLoss(status)) << status;
  EXPECT_FALSE(fs::exists(backup) || fs::exists(unfinished));
}

// Returns a backup of one file, as release 0.7.0 makes it.
Bytes OldKeyBackup(ByteView name, ByteView content, ByteView passphrase) {
  const Bytes salt(kPassphraseSaltBytes, 's'), plain = Writer().Vec16(name).U16(0600).Vec32(content).Take();
  const std::array<unsigned char, crypto_secretbox_NONCEBYTES> nonce{};
  Bytes box(plain.size() + crypto_secretbox_MACBYTES, '\0');
  crypto_secretbox_easy(reinterpret_cast<unsigned char*>(box.data()), Data(plain), plain.size(), nonce.data(),
                        KeyFromPassphrase(passphrase, salt).value().data());
  return Writer().Label("symbolon/backup/v1").Raw(salt).Raw(box).Take();
}

TEST_F(BackupTest, AnOldOneRestoresAlsoAfterAWrongFormOfItsPassphrase) {
  Bytes large(200'001, '\0');
  randombytes_buf(large.data(), large.size());
  Write("old", OldKeyBackup("node/large", large, kPassphrase), 0600);
  ASSERT_EQ(RestoreBackup(folder_ / "old", folder_ / "there", "a long passphrase ").status(),
            absl::OkStatus());
  EXPECT_TRUE(files::ReadWholeFile(folder_ / "there/node/large", 1 << 20).value() == large);
}

TEST_F(BackupTest, AnOldOneThatIsCutOrLeadsOutOfTheFolderLeavesNothing) {
  const Bytes whole = OldKeyBackup("key", "secret", kPassphrase);
  for (const auto& [bad, why] : std::map<Bytes, std::string>{
           {whole.substr(0, 40), "only its beginning"},
           {whole.substr(0, whole.size() - 1), "the original file of its passphrase"},
           {OldKeyBackup("../key", "secret", kPassphrase), "not allowed"}}) {
    Write("old", bad, 0600);
    EXPECT_THAT(std::string(RestoreBackup(folder_ / "old", folder_ / "new", kPassphrase).status().message()),
                testing::HasSubstr(why));
    EXPECT_FALSE(fs::exists(folder_ / "new") || fs::exists(folder_ / "key"));
  }
}

TEST_F(BackupTest, ARestoreOfTheOtherKindNamesTheRightCommand) {
  ASSERT_TRUE(WriteBackup({folder_ / "AGENCY"}, folder_ / "keys", kPassphrase).ok());
  Write("old keys", "symbolon/backup/v1", 0600);
  for (const char* const name : {"keys", "old keys"}) {
    const absl::Status status = office::UnpackBackupFile(folder_ / name, nullptr, folder_ / "new").status();
    EXPECT_THAT(std::string(status.message()), testing::HasSubstr("use `symbolon node restore`"));
  }
  for (const char* const label : {"symbolon/vaultbackup/v1", "SQLite format 3"}) {
    Write("vault", label, 0600);
    EXPECT_THAT(
        std::string(RestoreBackup(folder_ / "vault", folder_ / "new", kPassphrase).status().message()),
        testing::HasSubstr("use `symbolon records restore`"));
  }
  EXPECT_FALSE(fs::exists(folder_ / "new"));
}

}  // namespace
}  // namespace symbolon::cli
