#include "provision/plan.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "api/roles.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "base/toml_table.h"
#include "client/governance/founder.h"
#include "client/governance/requests.h"
#include "client/json.h"
#include "ledger/members/registry.h"

namespace symbolon::cli {
namespace {

constexpr char kTrainingPlanOrigin[] = "training.symbolon.example";
constexpr const char* kRoles[] = {"registrar", "verifier", "auditor", "operator"};

absl::StatusOr<AgencyPlan> ParseAgency(const TomlTable& table) {
  AgencyPlan agency;
  RETURN_IF_ERROR(table.OnlyThese({"id", "name", "issues", "address", "clients", "votes"}));
  ASSIGN_OR_RETURN(agency.id, table.String("id"));
  ASSIGN_OR_RETURN(agency.name, table.StringOr("name", agency.id));
  if (!ledger::IsAgencyId(agency.id))
    return table.Error("id", "must be a state's three letters and a name, in capitals, such as KEN-CRS");
  ASSIGN_OR_RETURN(agency.address, table.StringOr("address", "127.0.0.1:0"));
  ASSIGN_OR_RETURN(agency.votes, table.BooleanOr("votes", true));
  ASSIGN_OR_RETURN(agency.issues, table.Strings("issues"));
  agency.clients.assign(std::begin(kRoles), std::end(kRoles));
  if (table.Has("clients")) {
    ASSIGN_OR_RETURN(agency.clients, table.Strings("clients"));
  }
  if (const auto types = RecordTypesNamed(agency.issues); !types.ok()) {
    return table.Error("issues", std::string(types.status().message()));
  }
  for (const std::string& role : agency.clients) {
    if (std::find(std::begin(kRoles), std::end(kRoles), role) == std::end(kRoles)) {
      return table.Error("clients", "roles are registrar, verifier, auditor and operator");
    }
  }
  // The port 0 is replaced by a free one.
  const bool takes_any_port = agency.address.ends_with(":0");
  const std::string address =
      takes_any_port ? agency.address.substr(0, agency.address.size() - 1) + "1" : agency.address;
  if (!CheckNodeAddress(address).ok())
    return table.Error("address",
                       "must be the host:port at which the others reach the node, such as 127.0.0.1:4100");
  return agency;
}

}  // namespace

size_t NetworkPlan::voters() const {
  return static_cast<size_t>(std::ranges::count_if(agencies, &AgencyPlan::votes));
}

absl::StatusOr<NetworkPlan> ParseNetworkPlan(const std::string& toml, const std::string& file_name) {
  ASSIGN_OR_RETURN(TomlTable table, TomlTable::Parse(toml, file_name));
  RETURN_IF_ERROR(table.OnlyThese({"origin", "agreement", "issue_time_granularity_seconds",
                                   "certificate_days", "steward_threshold", "tolerance", "agency"}));
  NetworkPlan plan;
  ASSIGN_OR_RETURN(plan.origin, table.StringOr("origin", kTrainingPlanOrigin));
  const auto may_be_in_origin = [](char c) { return absl::ascii_isgraph(c) && c != '+'; };
  if (plan.origin.empty() || plan.origin.size() > 64 || !std::ranges::all_of(plan.origin, may_be_in_origin))
    return table.Error("origin",
                       "must be 1 to 64 visible ASCII characters without '+', such as ledger.example/v1");
  if (table.Has("agreement")) {
    ASSIGN_OR_RETURN(const std::string hex, table.String("agreement"));
    const auto digest = DigestFromHex(hex);
    if (!digest.ok()) return table.Error("agreement", "must be what sha256sum prints: 64 hexadecimal digits");
    plan.agreement = *digest;
  }
  ASSIGN_OR_RETURN(int64_t granularity, table.IntegerOr("issue_time_granularity_seconds", 1, 86400, 3600));
  plan.issue_time_granularity = static_cast<uint32_t>(granularity);
  ASSIGN_OR_RETURN(int64_t days, table.IntegerOr("certificate_days", 1, 3650, 825));
  plan.certificate_days = static_cast<int>(days);
  ASSIGN_OR_RETURN(std::vector<TomlTable> agencies, table.Tables("agency"));
  if (agencies.empty()) return table.Error("agency", "a network needs at least one [[agency]]");
  std::set<std::string> ids;
  for (const TomlTable& t : agencies) {
    ASSIGN_OR_RETURN(AgencyPlan agency, ParseAgency(t));
    if (!ids.insert(agency.id).second) return t.Error("id", "is given to two agencies");
    plan.agencies.push_back(std::move(agency));
  }
  if (plan.voters() == 0) return table.Error("agency", "at least one of them must vote");
  const auto stewards = static_cast<int64_t>(plan.agencies.size());
  if (stewards > 255) return table.Error("agency", "at most 255: each has a steward");
  ASSIGN_OR_RETURN(int64_t threshold, table.IntegerOr("steward_threshold", 1, stewards, stewards / 2 + 1));
  plan.steward_threshold = static_cast<int>(threshold);
  ASSIGN_OR_RETURN(const int64_t tolerance, table.IntegerOr("tolerance", 0, 255, plan.voters() >= 4 ? 1 : 0));
  plan.tolerance = static_cast<int>(tolerance);
  return plan;
}

std::string TrainingPlan(const std::vector<AgencyPlan>& agencies) {
  std::string out = fmt::format(
      "# A network for training and tests: every node on this machine.\n"
      "origin = \"{}\"\n"
      "issue_time_granularity_seconds = 3600\n",
      kTrainingPlanOrigin);
  for (const AgencyPlan& a : agencies) {
    // TOML escapes a string as JSON does.
    out += fmt::format(
        "\n[[agency]]\nid = \"{}\"\nname = {}\nissues = [\"{}\"]\naddress = \"127.0.0.1:0\"\nclients = "
        "[\"{}\"]\n",
        a.id, Json(a.name).dump(), fmt::join(a.issues, "\", \""), fmt::join(kRoles, "\", \""));
  }
  return out;
}

std::string TrainingPlan() {
  const auto agency = [](const char* id, const char* name, std::vector<std::string> issues) {
    return AgencyPlan{id, name, std::move(issues), "", {}};
  };
  return TrainingPlan(
      {agency("THA-DOPA", "Department of Provincial Administration", {"birth", "death", "marriage"}),
       agency("BGD-ORG", "Office of the Registrar General, Birth and Death Registration", {"birth", "death"}),
       agency("PHL-PSA", "Philippine Statistics Authority",
              {"birth", "death", "marriage", "identity_document"}),
       agency("VNM-XNC", "Immigration Department", {"travel_document"}),
       agency("UNHCR-REG", "UNHCR Registration", {"protection_status", "death"})});
}

}  // namespace symbolon::cli
