// A vault's backup is encrypted whole, and only a whole one opens.

#include <gmock/gmock.h>
#include <sys/resource.h>

#include <csignal>
#include <filesystem>
#include <fstream>

#include "base/error_reason.h"
#include "files/atomic_file.h"
#include "office/encrypted_stream.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/sqlite.h"
#include "office/vault/maintenance/unpack_backup.h"
#include "office/vault/recovery/backup_file.h"
#include "office/vault/vault.h"

namespace symbolon::office {
namespace {

constexpr char kBackupWords[] = "nobody will guess this";
// These are in docs/specification/formats.md section 13.1.
constexpr size_t kBackupLabelBytes = 24, kBackupHeadBytes = 81, kBackupChunkBytes = 65'553;

class VaultBackup : public testing::Test {
 protected:
  VaultBackup() {
    EXPECT_NE(mkdtemp(folder_.data()), nullptr);
    std::filesystem::create_directory(folder_ + "/out");
    vault_ = *Vault::Open(folder_ + "/vault", {folder_ + "/key", {}}, true, SystemUser());
    database_ = *vault_->storage().Connect();
  }
  void TearDown() override { std::filesystem::remove_all(folder_); }

  std::string File() const { return folder_ + "/out/backup"; }
  static Bytes Content(const std::string& file) { return files::ReadWholeFile(file, 1 << 30).value(); }
  Bytes BackUp() {
    std::filesystem::remove(File());
    EXPECT_EQ(vault_->backups().BackUp(File(), kBackupWords), absl::OkStatus());
    return Content(File());
  }
  absl::StatusOr<std::unique_ptr<Vault>> Unpack(ByteView content, const char* passphrase = kBackupWords) {
    EXPECT_EQ(files::WriteFileAtomically(File(), content), absl::OkStatus());
    std::filesystem::remove(folder_ + "/restored");
    auto unpacked = UnpackBackup(File(), {"", [=] { return passphrase; }}, folder_ + "/restored");
    if (!unpacked.ok()) return unpacked.status();
    had_passphrase_ = unpacked->had_passphrase;
    return std::move(unpacked->vault);
  }
  Bytes BackUpAsReleased() {
    const std::string copy = folder_ + "/copy";
    std::filesystem::remove(copy);
    EXPECT_EQ(database_->Execute("VACUUM INTO '" + copy + "'"), absl::OkStatus());
    EXPECT_EQ(Settings(**OpenSqlite(copy, false)).Set("key", *vault_->key().LockWithPassphrase(kBackupWords)),
              absl::OkStatus());
    return Content(copy);
  }

  std::string folder_ = testing::TempDir() + "symbolon-backup-XXXXXX";
  std::unique_ptr<Vault> vault_;
  std::unique_ptr<Database> database_;
  bool had_passphrase_ = false;
};

TEST_F(VaultBackup, ShowsOnlyItsFormatAndSize) {
  ASSERT_EQ(Settings(*database_).Set("marker", "an adoption"), absl::OkStatus());
  const Bytes one = BackUp(), other = BackUp();
  EXPECT_TRUE(one.starts_with("symbolon/vaultbackup/v1"));
  for (const char* const word : {"an adoption", "unlinked", "causes", "protected_versions"})
    EXPECT_EQ(one.find(word), Bytes::npos) << word;
  // Whatever is not encrypted, or is so under the same key, repeats in a second backup.
  for (size_t at = kBackupLabelBytes; at + 8 <= std::min(one.size(), other.size()); ++at)
    ASSERT_NE(one.compare(at, 8, other, at, 8), 0) << at;
  EXPECT_EQ(Settings(*Unpack(one).value()->storage().Connect().value()).Get("marker").value(), "an adoption");
}

TEST_F(VaultBackup, ACutOrAlteredOneIsRefused) {
  const Bytes whole = BackUp(), other = BackUp();
  const size_t second = kBackupHeadBytes + kBackupChunkBytes, third = second + kBackupChunkBytes;
  const size_t last = whole.size() - (whole.size() - kBackupHeadBytes) % kBackupChunkBytes;
  ASSERT_GT(last, third);
  const auto flipped = [&](size_t at) {
    return Bytes(whole).replace(at, 1, 1, static_cast<char>(whole[at] ^ 1));
  };
  for (const size_t size :
       {size_t{0}, size_t{1}, kBackupHeadBytes - 1, kBackupHeadBytes, second, last, whole.size() - 1})
    EXPECT_TRUE(absl::IsDataLoss(Unpack(whole.substr(0, size)).status())) << "cut to " << size;
  for (const size_t at : {size_t{0}, kBackupLabelBytes - 1, kBackupHeadBytes, third, whole.size() - 1})
    EXPECT_TRUE(absl::IsDataLoss(Unpack(flipped(at)).status())) << "altered at " << at;
  for (const Bytes& spliced :
       {whole + "x", whole + whole, whole.substr(0, second) + whole.substr(third),
        whole.substr(0, third) + whole.substr(second), whole.substr(0, last) + other.substr(last)})
    EXPECT_TRUE(absl::IsDataLoss(Unpack(spliced).status())) << spliced.size();
  EXPECT_EQ(ReasonOf(Unpack(flipped(kBackupLabelBytes)).status()), "wrong_passphrase");
  EXPECT_EQ(ReasonOf(Unpack(whole, "another passphrase").status()), "wrong_passphrase");
  EXPECT_EQ(Unpack(whole).status(), absl::OkStatus());
}

TEST_F(VaultBackup, ARestoredVaultKnowsThatItsBackupSucceeded) {
  ASSERT_EQ(vault_->backups().SetBackupFailure("the disk was full"), absl::OkStatus());
  const auto restored = Unpack(BackUp()).value();
  EXPECT_EQ(restored->backups().LastBackupMs().value(), vault_->backups().LastBackupMs().value());
  EXPECT_EQ(restored->backups().BackupFailure().value(), "");
}

TEST_F(VaultBackup, OneInTheReleasedFormOpens) {
  const Bytes released = BackUpAsReleased();
  EXPECT_EQ(ReasonOf(Unpack(released, "another passphrase").status()), "wrong_passphrase");
  EXPECT_TRUE(Unpack(released).value()->key().IsSameAs(vault_->key()));
}

TEST_F(VaultBackup, BothFormsTellWhetherTheVaultHadAPassphrase) {
  const OfficeLog::As as(vault_->log(), {SystemUser()});
  const auto expect = [&](bool had_passphrase) {
    for (const Bytes& backup : {BackUp(), BackUpAsReleased()}) {
      ASSERT_EQ(Unpack(backup).status(), absl::OkStatus());
      EXPECT_EQ(had_passphrase_, had_passphrase);
    }
  };
  expect(false);
  ASSERT_EQ(vault_->backups().ChangeLock("the vault's own words", folder_ + "/key"), absl::OkStatus());
  ASSERT_EQ(vault_->log().Note({Act::kChangeLock, {}, "new key"}), absl::OkStatus());
  expect(true);
  ASSERT_EQ(vault_->backups().ChangeLock("", folder_ + "/key"), absl::OkStatus());
  expect(false);
}

TEST_F(VaultBackup, OneThatDoesNotReadBackIsNotMade) {
  for (const size_t at : {kBackupLabelBytes, kBackupHeadBytes + kBackupChunkBytes, 3 * kBackupChunkBytes}) {
    {
      EncryptedWriter out(File());
      ASSERT_EQ(out.Begin("symbolon/vaultbackup/v1", kBackupWords), absl::OkStatus());
      ASSERT_EQ(out.Append(Bytes(150'000, 'a')), absl::OkStatus());
      std::fstream(File() + ".unfinished").seekp(static_cast<std::streamoff>(at)) << "a bad sector";
      EXPECT_TRUE(absl::IsDataLoss(out.Finish())) << at;
    }
    EXPECT_TRUE(std::filesystem::is_empty(folder_ + "/out"));
  }
}

// With so small a cache, SQLite reads pages of the copy again and rewrites them, as it does in a large vault.
TEST_F(VaultBackup, ACopyThatOutgrowsTheCacheIsWhole) {
  ASSERT_EQ(database_->Execute(R"(CREATE TABLE filler (id INTEGER PRIMARY KEY, value BLOB UNIQUE);
      WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 3000)
      INSERT INTO filler SELECT i, randomblob(100 + i % 50 * 30) FROM n; PRAGMA cache_size = 1)"),
            absl::OkStatus());
  ASSERT_EQ(WriteBackupFile(*database_, vault_->key(), 1, File(), kBackupWords, absl::OkStatus),
            absl::OkStatus());
  const Bytes content = Content(File());
  ASSERT_EQ(Unpack(content).status(), absl::OkStatus());
  EXPECT_GT(content.size(), std::filesystem::file_size(folder_ + "/restored") * 1.01)
      << "no page was rewritten";
  EXPECT_EQ(CheckSqlitePages(folder_ + "/restored"), absl::OkStatus());
  ASSERT_EQ(database_->Execute("ATTACH '" + folder_ + "/restored' AS restored"), absl::OkStatus());
  EXPECT_EQ(
      database_->Integer("SELECT count(*) FROM filler JOIN restored.filler AS b USING (id, value)").value(),
      3000U);
}

TEST_F(VaultBackup, AFullDiskIsNamedAndLeavesNoFile) {
  rlimit before{};
  getrlimit(RLIMIT_FSIZE, &before);
  const rlimit small{2 * kBackupChunkBytes, before.rlim_max};
  const auto handler = std::signal(SIGXFSZ, SIG_IGN);
  setrlimit(RLIMIT_FSIZE, &small);
  const absl::Status status =
      WriteBackupFile(*database_, vault_->key(), 1, File(), kBackupWords, absl::OkStatus);
  setrlimit(RLIMIT_FSIZE, &before);
  std::signal(SIGXFSZ, handler);
  EXPECT_TRUE(absl::IsResourceExhausted(status)) << status;
  EXPECT_THAT(std::string(status.message()), testing::HasSubstr(File()));
  EXPECT_TRUE(std::filesystem::is_empty(folder_ + "/out"));
  EXPECT_EQ(WriteBackupFile(*database_, vault_->key(), 1, File(), kBackupWords, absl::OkStatus),
            absl::OkStatus());
}

TEST_F(VaultBackup, NoneIsMadeWithAKeyThatIsReplacedMeanwhile) {
  const auto replace_key = [&] {
    return Settings(**OpenSqlite(vault_->file(), false)).Set(kKeyMark, uint64_t{7});
  };
  EXPECT_EQ(ReasonOf(WriteBackupFile(*database_, vault_->key(), 1, File(), kBackupWords, replace_key)),
            "rekeying");
  EXPECT_TRUE(std::filesystem::is_empty(folder_ + "/out"));
}

TEST_F(VaultBackup, AStreamMayEndWithAChunkAndHasOneWriter) {
  ASSERT_EQ(files::WriteFileAtomically(File() + ".unfinished", Bytes(200'000, 'x')), absl::OkStatus());
  const Bytes content(65'536, 'a');
  EncryptedWriter out(File());
  ASSERT_EQ(out.Begin("label", kBackupWords), absl::OkStatus());
  EXPECT_TRUE(absl::IsUnavailable(EncryptedWriter(File()).Begin("label", kBackupWords)));
  ASSERT_EQ(out.Append(content), absl::OkStatus());
  ASSERT_EQ(out.Finish(), absl::OkStatus());
  EncryptedReader in(File());
  ASSERT_EQ(in.Begin("label", kBackupWords), absl::OkStatus());
  EXPECT_EQ(in.Read(content.size()).value(), content);
  EXPECT_TRUE(in.IsAtEnd().value());
}

}  // namespace
}  // namespace symbolon::office
