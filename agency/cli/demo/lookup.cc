// Chapter: a child without papers is found by what he says.

#include "cli/lookup.h"

#include <fmt/format.h>

#include "app/publishing/whole_vault.h"
#include "base/status_macros.h"
#include "cli/demo/stage.h"
#include "client/governance/lookup_keys.h"
#include "client/holders/described_person.h"
#include "client/online/lookup.h"

namespace symbolon::cli {
namespace {

constexpr char kIssuer[] = "BGD-ORG";
constexpr char kAsker[] = "UNHCR-REG";

absl::StatusOr<Found> LookUpChild(const Stage& stage, const std::string& name) {
  LookupWish wish;
  wish.issuers = {kIssuer};
  wish.type = identity::FindRecordType("birth");
  wish.profiles = {identity::FindLookupProfile("strict")};
  wish.purpose = "registration";
  wish.linearizable = true;
  ASSIGN_OR_RETURN(wish.people.emplace_back(*wish.type),
                   DescribePerson(*wish.type, {"given_name=" + name, "birth_date=2018-02-09", "sex=M",
                                               "birth_subdivision=BD-11"}));
  ASSIGN_OR_RETURN(const ClientProfile desk, stage.ProfileOf(kAsker, "verifier"));
  ASSIGN_OR_RETURN(const auto findings, LookUp(desk, wish));
  return SumUp(findings[0]);
}

}  // namespace

absl::StatusOr<uint64_t> Stage::PermitLookups(const std::string& agency, const std::string& budget) const {
  const Path profile = Profile(network, agency, "registrar"),
             steward = StewardDir(network, agency) / "steward.toml";
  RETURN_IF_ERROR(ChangeLookups(profile, steward, {.budgets = {budget}}, Remark).status());
  ASSIGN_OR_RETURN(const auto tagged, Call(agency, app::TagRecords{}));
  return tagged.tagged;
}

absl::Status TellLookup(Stage& stage) {
  stage.tell.Chapter("A child has no papers. The office with his record does not learn who is sought");
  ASSIGN_OR_RETURN(const uint64_t tagged,
                   stage.PermitLookups(kIssuer, "UNHCR-REG:birth:strict:registration:200"));
  stage.tell.Step("lookup_permitted", tagged > 0,
                  fmt::format("{} permits {} to look for births: {} can be found", kIssuer, kAsker, tagged),
                  {{"tagged", tagged}});
  ASSIGN_OR_RETURN(const Found found, LookUpChild(stage, "Mohammed Alam"));
  stage.tell.Step("lookup", found == Found::kOne,
                  fmt::format("{} finds his birth record: {}", kAsker, FoundName(found)),
                  {{"found", FoundName(found)}});
  ASSIGN_OR_RETURN(const Found other, LookUpChild(stage, "Mohammed Alan"));
  stage.tell.Step("lookup_other", other == Found::kNobody,
                  fmt::format("with another letter in his name: {}", FoundName(other)),
                  {{"found", FoundName(other)}});
  return absl::OkStatus();
}

}  // namespace symbolon::cli
