// Chapter: the leader is killed while twenty thousand records are being published.

#include <fmt/format.h>

#include <functional>
#include <set>
#include <thread>

#include "app/publishing/tables.h"
#include "base/status_macros.h"
#include "cli/demo/stage.h"
#include "cli/demo/synthetic_births.h"
#include "client/audit/audit.h"
#include "files/atomic_file.h"
#include "provision/up.h"

namespace symbolon::cli {
namespace {

constexpr uint32_t kBatchSize = 500;
constexpr int kWaitMs = 60000;

// Attestations of one issuer in the whole ledger, as an auditor finds them.
absl::StatusOr<uint64_t> AttestationsOf(const Stage& stage, const std::string& agency) {
  ASSIGN_OR_RETURN(ClientProfile profile, stage.ProfileOf(agency, "auditor"));
  ASSIGN_OR_RETURN(const Audited audit, AuditNode(stage.console.Watch("auditing"), profile, ""));
  const ledger::AuditReport& report = audit.report;
  if (report.finding) return absl::DataLossError(report.finding->detail);
  const auto found = report.by_issuer.find(agency);
  return found == report.by_issuer.end() ? 0 : found->second;
}

// Publishes in a thread of its own, and kills the leader when a quarter of the rows is through.
absl::StatusOr<app::TableReport> PublishWhileLeaderDies(const Stage& stage, const std::string& publisher,
                                                        const std::string& leader, uint64_t records) {
  app::PublishTable request;
  request.file = (stage.work / "synthetic_births.csv").string();
  request.mapping = (stage.work / "synthetic_births.mapping.toml").string();
  request.batch_size = kBatchSize;
  RETURN_IF_ERROR(WriteSyntheticBirths(request.file, records, 1));
  RETURN_IF_ERROR(files::WriteFileAtomically(request.mapping, SyntheticBirthsMapping()));

  absl::Status killed = absl::NotFoundError("the publication was over before the leader was killed");
  Progress progress(stage.console, "publishing", records);
  app::CallOptions options{.note = std::bind_front(&Console::Note, &stage.console), .warn = Remark};
  std::thread killer;
  options.progress = [&](std::string_view /*stage*/, uint64_t done, uint64_t /*total*/) {
    progress.Set(done);
    // In another thread, so that the publication goes on meanwhile.
    if (done >= records / 4 && !killer.joinable()) {
      killer = std::thread([&] { killed = KillNode(stage.network, leader); });
    }
  };
  app::Application application({Profile(stage.network, publisher, "registrar"), Remark});
  auto summary = application.Call(app::Principal::SystemUser(app::Channel::kTerminal), request, options);
  if (killer.joinable()) killer.join();
  RETURN_IF_ERROR(killed);
  return summary;
}

}  // namespace

absl::Status TellFailover(Stage& stage, uint64_t records) {
  stage.tell.Chapter(
      fmt::format("{} records are published; in the middle Raft's leader is killed (SIGKILL)", records));
  ASSIGN_OR_RETURN(const std::string leader, WaitForLeader(stage.network, stage.agencies, kWaitMs));
  const std::string publisher = "THA-DOPA";
  ASSIGN_OR_RETURN(const uint64_t before, AttestationsOf(stage, publisher));
  ASSIGN_OR_RETURN(const app::TableReport s, PublishWhileLeaderDies(stage, publisher, leader, records));
  stage.tell.Step(
      "leader_killed", !NodeRuns(stage.network, leader),
      fmt::format("the leader, the node of {}, was killed; {} kept publishing", leader, publisher),
      {{"leader", leader}, {"publisher", publisher}});

  std::set<uint64_t> numbers;
  uint64_t last_entry = 0;
  for (const office::PublishedBatch& b : s.batches) {
    for (uint32_t i = 0; i < b.count; ++i) numbers.insert(b.first_attestation.value() + i);
    last_entry = std::max(last_entry, b.entry_index);
  }
  ASSIGN_OR_RETURN(const uint64_t after, AttestationsOf(stage, publisher));
  stage.tell.Step(
      "none_lost_none_twice", s.attested == records && numbers.size() == records && after - before == records,
      fmt::format("{} acknowledged, {} in the ledger: none lost, none twice", numbers.size(), after - before),
      {{"acknowledged", numbers.size()}, {"in_ledger", after - before}});

  RETURN_IF_ERROR(StartNode(stage.network, leader));
  RETURN_IF_ERROR(WaitForApplied(stage.network, leader, last_entry, kWaitMs));
  ASSIGN_OR_RETURN(const uint64_t caught_up, AttestationsOf(stage, publisher));
  stage.tell.Step("catch_up", caught_up == after,
                  fmt::format("the node of {} is back and has caught up", leader),
                  {{"agency", leader}, {"applied_at_least", last_entry}});
  return absl::OkStatus();
}

}  // namespace symbolon::cli
