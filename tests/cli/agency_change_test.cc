#include "client/governance/agency_change.h"

#include <gmock/gmock.h>

#include <filesystem>

#include "base/text_encoding.h"
#include "client/governance/renew_key.h"
#include "client/profile/profile.h"
#include "files/atomic_file.h"
#include "provision/agency_folder.h"
#include "tests/ledger/membership_fixture.h"

namespace symbolon::cli {
namespace {

using ledger::fixtures::TestNetwork;
using testing::HasSubstr;

class AgencyChangeTest : public ledger::fixtures::MembershipFixture {
 protected:
  AgencyChangeTest() {
    std::string path = (std::filesystem::temp_directory_path() / "symbolon-test-XXXXXX").string();
    EXPECT_NE(mkdtemp(path.data()), nullptr);
    folder_ = path;
    EXPECT_TRUE(
        files::WriteFileAtomically(GenesisFile(folder_).string(), ledger_.network().genesis_bytes()).ok());
  }
  ~AgencyChangeTest() override {
    std::error_code ignored;
    std::filesystem::remove_all(folder_, ignored);
  }
  ledger::Action Change(const AgencyChange& change) { return *MakeAgencyChange(change, *now().registry); }

  Path folder_;
};

TEST_F(AgencyChangeTest, ANewAgencyIsAdmittedByItsRequestAndLaterHasASteward) {
  const AgencyPlan plan{
      "KEN-CRS", "Civil Registration Services", {"death", "birth"}, "", {"registrar", "verifier"}};
  ASSERT_TRUE(AddAgencyFolder(folder_, plan, 1'700'000'000).ok());
  EXPECT_TRUE(absl::IsAlreadyExists(AddAgencyFolder(folder_, plan, 1'700'000'000).status()));
  const std::string request = AgencyRequestFile(folder_, "KEN-CRS").string();
  Accept(Change({.id = "KEN-CRS", .request = request}));
  EXPECT_TRUE(now().registry->MayIssue("KEN-CRS", 2));
  EXPECT_TRUE(absl::IsAlreadyExists(
      MakeAgencyChange({.id = "KEN-CRS", .request = request}, *now().registry).status()));

  const Path second = *AddStewardFolder(folder_, "KEN-CRS");
  const std::string stewards[] = {StewardDir(folder_, "KEN-CRS") / "steward.json", second / "steward.json"};
  Accept(*MakePolicyChange(
      {.threshold = 2, .add_stewards = {stewards[0], stewards[1]}, .remove_stewards = {"CCC-REG/1"}},
      *now().registry));
  EXPECT_NE(now().registry->FindSteward("KEN-CRS", 1), nullptr);
  EXPECT_NE(now().registry->FindSteward("KEN-CRS", 2), nullptr);
  EXPECT_EQ(now().registry->FindSteward("CCC-REG", 1), nullptr);

  // The registrar's TLS key was stolen: another one takes over the vault and the batch key.
  const Path registrar = *AddClientFolder(folder_, "KEN-CRS", "registrar", 1'700'000'000);
  const ClientProfile first = *LoadProfile(Profile(folder_, "KEN-CRS", "registrar"));
  const ClientProfile next = *LoadProfile(registrar / "client.toml");
  EXPECT_EQ(next.vault_file, first.vault_file);
  EXPECT_EQ(next.batch_key_file, first.batch_key_file);
  const ledger::Agency& agency = *now().registry->FindAgency("KEN-CRS");
  Accept(Change({.id = "KEN-CRS",
                 .add_clients = {"registrar=" + next.certificate_file},
                 .remove_clients = {ToHex(agency.clients[0].spki)}}));
  EXPECT_EQ(now().registry->FindAgency("KEN-CRS")->clients.size(), 2u);
}

TEST_F(AgencyChangeTest, WhatIsNotNamedStaysAsItIs) {
  const ledger::Agency before = TermsOf(*now().registry->FindAgency("AAA-REG"));
  Accept(Change({.id = "AAA-REG", .suspend = true}));
  Accept(Change({.id = "AAA-REG", .reinstate = true, .name = "Civil Registry"}));
  ledger::Agency after = TermsOf(*now().registry->FindAgency("AAA-REG"));
  EXPECT_EQ(after.display_name, "Civil Registry");
  after.display_name = before.display_name;
  EXPECT_EQ(after, before);

  const std::string verifier = ToHex(TestNetwork::ClientKey(0, ledger::Role::kVerifier)).substr(0, 16);
  Accept(Change({.id = "AAA-REG", .remove_clients = {verifier}}));
  EXPECT_EQ(now().registry->FindAgency("AAA-REG")->clients.size(), 3u);
  EXPECT_FALSE(MakeAgencyChange({.id = "AAA-REG", .remove_clients = {verifier}}, *now().registry).ok());
  EXPECT_FALSE(MakeAgencyChange({.id = "ZZZ-REG", .suspend = true}, *now().registry).ok());
}

TEST(ProfileTest, OnlyTheBatchKeyChanges) {
  const std::string profile =
      "agency = \"A\" # mine\n\n[batch_key] # old\n  id=1\nfile = \"batch.key\"\n# kept\n[tls]\nfile = 3\n";
  EXPECT_EQ(*WithBatchKey(profile, 2, "batch-2.key"),
            "agency = \"A\" # mine\n\n[batch_key] # old\nid = 2\nfile = \"batch-2.key\"\n# kept\n[tls]\nfile "
            "= 3\n");
  const auto other = WithBatchKey("batch_key = { id = 1, file = \"batch.key\" }\n", 2, "batch-2.key");
  EXPECT_THAT(std::string(other.status().message()), HasSubstr("Write it yourself: [batch_key], id = 2"));
}

}  // namespace
}  // namespace symbolon::cli
