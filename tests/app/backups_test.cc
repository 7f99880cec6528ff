// A restore takes a whole backup or changes nothing. tests/office/backup_test.cc tests the file itself.

#include "office/vault/base/vault_storage.h"
#include "tests/app/small_office.h"

namespace symbolon::app::walk {
namespace {

using Restoring = SmallOffice;

TEST_F(Restoring, ADamagedBackupReplacesNothingAndLeavesNoCopy) {
  UseNewVault();
  const Paper paper = Add(Born("Okafor, Ada"));
  Do(RekeyVault{true});
  const std::string backup = BackUp(), whole = Contents(backup);
  vault_->UseProfile(vault_->profile());
  std::filesystem::remove(Folder() / "records.vault");
  const auto files = [&] {
    std::map<std::string, std::string> found;
    for (const auto& file : std::filesystem::directory_iterator(Folder())) {
      if (file.is_regular_file()) found[file.path()] = Contents(file.path());
    }
    return found;
  };
  const auto before = files();
  for (const std::string& damaged : {std::string(), whole.substr(0, whole.size() - 1), whole + "x"}) {
    EXPECT_THAT(Complaint(PlaceBackup{vault_->Write("damaged", damaged), Passphrase}),
                HasSubstr("is cut off or damaged"));
    EXPECT_TRUE(files() == before) << damaged.size();
  }
  EXPECT_EQ(Outcome(PlaceBackup{backup, [] { return "another passphrase"; }}), "wrong_passphrase");
  EXPECT_TRUE(files() == before);
  Restore(backup);
  EXPECT_EQ(Statuses(Papers{paper}), "v");
}

TEST_F(Restoring, DoctorNamesAPassphraseThatARestoreByRelease080HasDropped) {
  UseNewVault();
  Add(Born("Okafor, Ada"));
  ASSERT_TRUE(office::Settings(vault_->Open()->storage().database()).Set("passphrase lost", 1).ok());
  const auto remarks = [&] {
    return std::ranges::count(Do(RunCheckup()).warnings, "passphrase_lost", &RunCheckup::Finding::reason);
  };
  EXPECT_EQ(remarks(), 1);
  Do(SetVaultPassphrase{.remove = true});
  EXPECT_EQ(remarks(), 0);
}

TEST_F(Restoring, AVaultGetsAPassphraseAgainUnlessItIsToldToDropIt) {
  UseNewVault();
  Add(Born("Okafor, Ada"));
  const auto restore = [&](const std::string& backup, const AskPassphrase& new_passphrase,
                           bool drops = false) {
    vault_->UseProfile(vault_->profile());
    for (const char* const ending : {"", "-wal", "-shm"})
      std::filesystem::remove(Folder() / fmt::format("records.vault{}", ending));
    return Outcome(PlaceBackup{.backup = backup,
                               .backup_passphrase = Passphrase,
                               .new_passphrase = new_passphrase,
                               .remove_passphrase = drops});
  };
  const std::string unlocked = BackUp();
  Do(SetVaultPassphrase{.new_passphrase = Passphrase});
  const std::string locked = BackUp();

  EXPECT_EQ(restore(locked, nullptr), "passphrase_needed");
  EXPECT_FALSE(std::filesystem::exists(Folder() / "records.vault"));
  EXPECT_EQ(restore(locked, nullptr, /*drops=*/true), "done");
  EXPECT_EQ(Outcome(FinishRestore()), "done");

  EXPECT_EQ(restore(locked, [] { return "some other words "; }), "done");
  EXPECT_FALSE(std::filesystem::exists(Folder() / "records.vault.key"));
  EXPECT_EQ(Outcome(FinishRestore()), "passphrase_needed");
  ASSERT_EQ(vault_->command().Unlock([] { return "some other words"; }), absl::OkStatus());
  Do(FinishRestore());
  EXPECT_EQ(restore(unlocked, Passphrase), "done");
  EXPECT_EQ(Outcome(FinishRestore()), "done");
}

TEST(NewPassphrase, OneThatWasAcceptedGetsAWarningAtMost) {
  const auto check = [](const std::string& passphrase) {
    std::string said;
    const absl::Status status =
        CheckNewPassphrase(passphrase, [&](const std::string& text) { said += text; });
    return status.ok() ? said : ReasonOf(status);
  };
  EXPECT_EQ(check("twelve signs"), "");
  EXPECT_EQ(check("eleven sign"), "short_passphrase");
  for (const char* const few : {"กขคง", "eleven sign ", "\uFEFFnine sign", "            "})
    EXPECT_THAT(check(few), HasSubstr("warning: the passphrase has fewer than 12 characters")) << few;
  EXPECT_THAT(check("caf\xE9 au lait, twice"), HasSubstr("neither UTF-8 nor UTF-16"));
}

}  // namespace
}  // namespace symbolon::app::walk
