// A restore takes a whole backup or changes nothing. tests/office/backup_test.cc tests the file itself.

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

}  // namespace
}  // namespace symbolon::app::walk
