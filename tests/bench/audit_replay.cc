#include "tests/bench/audit_replay.h"

#include <chrono>

#include "base/status_macros.h"
#include "client/audit/audit.h"
#include "client/nodes/connect.h"
#include "ledger/auditor.h"
#include "ledger/entries/decoded_entry.h"
#include "tests/bench/audit_floor.h"
#include "tests/bench/process_stats.h"

namespace symbolon::bench {

absl::StatusOr<double> AuditFromNode(const SymbolonNetwork& network, const std::string& agency) {
  ASSIGN_OR_RETURN(const auto profile,
                   LoadProfile(cli::Profile(network.folder(), agency, "auditor").string()));
  const auto start = std::chrono::steady_clock::now();
  ASSIGN_OR_RETURN(const Audited audited, AuditNode({}, profile, ""));
  if (audited.report.finding) return absl::DataLossError(audited.report.finding->detail);
  return std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
}

absl::StatusOr<AuditReplay> MeasureAudit(const SymbolonNetwork& network) {
  const std::string& agency = network.agencies().front();
  ASSIGN_OR_RETURN(const auto profile,
                   LoadProfile(cli::Profile(network.folder(), agency, "auditor").string()));
  ASSIGN_OR_RETURN(const auto client, Connect(profile));
  ASSIGN_OR_RETURN(const api::NewestHead newest, client->Head());
  ASSIGN_OR_RETURN(const ledger::SignedHead signed_head,
                   ledger::DecodeSignedHead(newest.head, network.trust().network()));
  const ledger::Head& head = signed_head.head;
  std::vector<api::LedgerEntry> entries;
  RETURN_IF_ERROR(client->ReadEntries(1, head.size, [&](api::LedgerEntry entry) {
    entries.push_back(std::move(entry));
    return absl::OkStatus();
  }));

  AuditReplay out;
  double start = ThreadCpuSeconds();
  ASSIGN_OR_RETURN(ledger::Auditor auditor,
                   ledger::Auditor::Start(network.trust().genesis(), {{head, "the newest head"}}));
  for (const api::LedgerEntry& entry : entries) auditor.Add(entry.header, entry.body);
  const ledger::AuditReport report = auditor.Finish();
  out.replay_s = ThreadCpuSeconds() - start;
  if (report.finding) return absl::DataLossError(report.finding->detail);
  out.entries = report.entries;
  out.attestations = report.attestations;

  AuditFloor floor;
  for (const api::LedgerEntry& entry : entries)
    floor.Count(ledger::DecodeEntry(entry.header, entry.body), entry.header.size(),
                network.trust().registry());
  out.floor_s = floor.Run();
  out.hashes = floor.hashes();
  out.signatures = floor.signatures();
  if (!floor.all_valid()) return absl::DataLossError("a signature of the ledger does not verify");
  ASSIGN_OR_RETURN(out.from_node_s, AuditFromNode(network, agency));
  return out;
}

}  // namespace symbolon::bench
