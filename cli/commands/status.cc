#include <fmt/format.h>

#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "client/connect.h"
#include "client/files.h"
#include "client/status_change.h"

namespace symbolon::cli {
namespace {

struct StatusOptions {
  std::vector<uint64_t> attestations;
  std::string profile = "client.toml";
  bool linearizable = false;
};

absl::StatusOr<ExitCode> Get(const Console& console, const StatusOptions& o) {
  ASSIGN_OR_RETURN(ClientProfile profile, LoadProfile(o.profile, Remark));
  ASSIGN_OR_RETURN(std::unique_ptr<api::Client> client, Connect(profile));
  api::Freshness freshness;
  if (o.linearizable) freshness.mode = api::Freshness::Mode::kLinearizable;
  api::AsOf as_of;
  ASSIGN_OR_RETURN(std::vector<api::AttestationStatus> statuses,
                   client->GetStatus(o.attestations, freshness, &as_of));
  Json list = Json::array();
  for (size_t i = 0; i < statuses.size(); ++i) {
    console.Line(fmt::format("{:>12}  {}", o.attestations[i], StatusName(statuses[i])));
    list.push_back({{"attestation_number", o.attestations[i]}, {"status", StatusName(statuses[i])}});
  }
  console.Line(fmt::format("as of entry {}, {}; the node says so, and `symbolon verify` would prove it",
                           as_of.applied_index, TimeText(as_of.applied_time_ms)));
  console.Object({{"ok", true},
                  {"statuses", list},
                  {"as_of_index", as_of.applied_index},
                  {"as_of", TimeText(as_of.applied_time_ms)}});
  return kOk;
}

}  // namespace

void AddStatus(CLI::App& app, Context& context) {
  auto o = std::make_shared<StatusOptions>();
  CLI::App* status = app.add_subcommand("status", "Query the revocation status of attestations");
  status->add_option("NUMBER", o->attestations, "Attestation numbers")->required();
  status->add_option("--profile", o->profile, "Client profile")->capture_default_str();
  status->add_flag("--linearizable", o->linearizable,
                   "Linearizable read: include every change acknowledged so far");
  OnRun(status, context, [=](const Console& console) { return Get(console, *o); });
}

}  // namespace symbolon::cli
