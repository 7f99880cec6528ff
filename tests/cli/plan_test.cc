#include "provision/plan.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include "cli/named_agencies.h"
#include "client/files.h"
#include "provision/init.h"

namespace symbolon::cli {
namespace {

std::string ErrorOf(const std::string& toml) {
  return std::string(ParseNetworkPlan(toml, "network.toml").status().message());
}

TEST(Plan, TrainingPlanHasTheFiveAgencies) {
  const NetworkPlan plan = *ParseNetworkPlan(TrainingPlan(), "plan");
  std::vector<std::string> ids;
  for (const AgencyPlan& agency : plan.agencies) ids.push_back(agency.id);
  EXPECT_EQ(ids, (std::vector<std::string>{"THA-DOPA", "BGD-ORG", "PHL-PSA", "VNM-XNC", "UNHCR-REG"}));
}

TEST(Plan, ErrorsNameFileLineAndField) {
  EXPECT_EQ(ErrorOf("origin = \"o\"\ncolour = 1\n"), "network.toml, line 2, field colour: is not known here");
  EXPECT_EQ(ErrorOf("origin = \"o\"\n[[agency]]\nid = \"THA-DOPA\"\nname = \"n\"\nissues = [\"tax\"]\n"),
            "network.toml, line 5, field agency[1].issues: there is no record type \"tax\". Choose from: "
            "birth, death, marriage, identity_document, travel_document, protection_status. Passports and "
            "visas count as travel_document");
  EXPECT_EQ(
      ErrorOf("origin = \"o\"\n[[agency]]\nid = \"THA-DOPA\"\nname = \"n\"\nclients = [\"king\"]\n"),
      "network.toml, line 5, field agency[1].clients: roles are registrar, verifier, auditor and operator");
}

TEST(Plan, AnIdIsAllThatAnAgencyNeeds) {
  const NetworkPlan plan = ParseNetworkPlan("[[agency]]\nid = \"KEN-CRS\"\n", "plan").value();
  EXPECT_EQ(plan.origin, "training.symbolon.example");
  EXPECT_EQ(plan.agencies[0].clients.size(), 4u);
  EXPECT_NE(ErrorOf("[[agency]]\nid = \"KE-CRS\"\n").find("line 2, field agency[1].id: must be"),
            std::string::npos);
}

TEST(Plan, AnAddressIsOneThatOthersCanReach) {
  const auto error = [](const std::string& address) {
    return ErrorOf("[[agency]]\nid = \"KEN-CRS\"\naddress = \"" + address + "\"\n");
  };
  for (const char* const address : {"0.0.0.0:4100", "0.0.0.0:0", "https://127.0.0.1:4100", "::1:4100"})
    EXPECT_NE(error(address).find("field agency[1].address: must be"), std::string::npos) << address;
  for (const char* const address : {"127.0.0.1:0", "[::1]:4100", "node.example:4100"})
    EXPECT_EQ(error(address), "");
}

TEST(Plan, AgenciesAreNamedByStateOrId) {
  const auto named =
      AgenciesNamed({"Kenya", "gh", "Guinea-Bissau", "ke-crs", "URY-DGREC=Registro \"Civil\""});
  std::vector<std::string> found;
  const NetworkPlan plan = ParseNetworkPlan(TrainingPlan(named.value()), "plan").value();
  for (const AgencyPlan& agency : plan.agencies) found.push_back(agency.id + " " + agency.name);
  EXPECT_EQ(found, (std::vector<std::string>{"KEN-REG Civil Registry", "GHA-REG Civil Registry",
                                             "GNB-REG Civil Registry", "KEN-CRS KEN-CRS",
                                             "URY-DGREC Registro \"Civil\""}));
  EXPECT_NE(AgenciesNamed({"Korea"}).status().message().find("KOR"), std::string::npos);
  EXPECT_NE(AgenciesNamed({"Atlantis"}).status().message().find("neither a state"), std::string::npos);
  EXPECT_NE(AgenciesNamed({"Kenya", "KEN"}).status().message().find("named twice"), std::string::npos);
}

TEST(Plan, APlanThatFailsLeavesNothingBehind) {
  const std::string text = "[[agency]]\nid = \"KEN-CRS\"\nname = \"\"\n";
  const Path folder = ::testing::TempDir() + "plan_" + std::to_string(getpid());
  EXPECT_FALSE(InitNetwork(ParseNetworkPlan(text, "plan").value(), text, folder, NowMs()).ok());
  EXPECT_FALSE(std::filesystem::exists(folder));
}

TEST(Plan, AgencyNamedTwiceIsRefused) {
  const std::string agency = "[[agency]]\nid = \"THA-DOPA\"\nname = \"n\"\n";
  EXPECT_NE(ErrorOf("origin = \"o\"\n" + agency + agency).find("given to two agencies"), std::string::npos);
}

}  // namespace
}  // namespace symbolon::cli
