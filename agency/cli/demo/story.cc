#include "cli/demo/story.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/status_macros.h"
#include "cli/demo/samples.h"
#include "cli/demo/stage.h"
#include "client/files.h"
#include "files/atomic_file.h"
#include "provision/init.h"
#include "provision/plan.h"
#include "provision/process.h"
#include "provision/up.h"

namespace symbolon::cli {
namespace {

absl::Status TellAll(Stage& stage, uint64_t records) {
  RETURN_IF_ERROR(TellSetUp(stage));
  RETURN_IF_ERROR(TellPublishing(stage));
  RETURN_IF_ERROR(TellPrivacy(stage));
  RETURN_IF_ERROR(TellVerification(stage));
  RETURN_IF_ERROR(TellLookup(stage));
  RETURN_IF_ERROR(TellCertificate(stage));
  RETURN_IF_ERROR(TellTampering(stage));
  RETURN_IF_ERROR(TellRevocation(stage));
  RETURN_IF_ERROR(TellFailover(stage, records));
  RETURN_IF_ERROR(TellOfflinePost(stage));
  RETURN_IF_ERROR(TellDeathAbroad(stage));
  RETURN_IF_ERROR(TellVisa(stage));
  RETURN_IF_ERROR(TellAudit(stage));
  return TellDamage(stage);
}

}  // namespace

absl::Status TellSetUp(Stage& stage) {
  stage.tell.Chapter("Five agencies set up a network, each with a node of its own");
  const std::string plan_text = TrainingPlan();
  ASSIGN_OR_RETURN(NetworkPlan plan, ParseNetworkPlan(plan_text, "the training plan"));
  plan.tolerance = 1;
  RETURN_IF_ERROR(InitNetwork(plan, plan_text, stage.network, NowMs()));
  ASSIGN_OR_RETURN(stage.agencies, AgenciesOf(stage.network));
  stage.tell.Step("network_init", stage.agencies.size() == 5,
                  fmt::format("{}: keys, certificates, genesis", fmt::join(stage.agencies, ", ")),
                  {{"agencies", stage.agencies}});
  RETURN_IF_ERROR(NetworkUp(stage.network).status());
  ASSIGN_OR_RETURN(std::string leader, WaitForLeader(stage.network, stage.agencies, 30000));
  stage.tell.Step("network_up", true,
                  fmt::format("five nodes run, and tolerate one that lies; Raft has elected {}", leader),
                  {{"leader", leader}});
  return absl::OkStatus();
}

absl::StatusOr<bool> TellStory(const Console& console, const DemoOptions& options) {
  Teller teller(console);
  Stage stage{console, teller, options.folder / "network", options.folder / "work", {}, {}, {}};
  stage.run_command = options.run_command;
  stage.certificate = options.certificate.empty() ? stage.work / "certificate.pdf" : options.certificate;
  stage.keeps_certificate = options.keep_running || !options.certificate.empty();
  stage.samples = stage.work / "samples";
  RETURN_IF_ERROR(files::CreateDirectories(stage.samples.string(), 0750));
  for (const SampleFile& file : SampleFiles()) {
    RETURN_IF_ERROR(files::WriteFileAtomically(stage.samples / file.name, file.content, 0640));
  }
  const absl::Status told = TellAll(stage, options.records);
  if (files::FileExists(GenesisFile(stage.network).string()) && !options.keep_running) {
    RETURN_IF_ERROR(NetworkDown(stage.network));
  }
  RETURN_IF_ERROR(told);
  return teller.all_ok();
}

}  // namespace symbolon::cli
