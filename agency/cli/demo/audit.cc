// Chapters: the auditor replays everything. Then one bit on a disk is turned; it is found, and the other
// nodes give the right one.

#include "client/audit/audit.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "cli/demo/stage.h"
#include "cli/export_from_data.h"
#include "client/audit/export.h"
#include "client/files.h"
#include "files/atomic_file.h"
#include "provision/process.h"
#include "provision/up.h"
#include "storage/store_files.h"

namespace symbolon::cli {
namespace {

constexpr char kVictim[] = "VNM-XNC";
constexpr int kRepairMs = 30000;
constexpr size_t kMaxTableBytes = size_t{1} << 30;

// The first file under `folder` that holds `bytes`, with one bit of them turned.
absl::StatusOr<Path> FlipByte(const Path& folder, ByteView bytes) {
  for (const auto& item : std::filesystem::recursive_directory_iterator(folder)) {
    if (!item.is_regular_file()) continue;
    ASSIGN_OR_RETURN(Bytes content, files::ReadWholeFile(item.path().string(), kMaxTableBytes));
    const size_t at = content.find(bytes);
    if (at == std::string::npos) continue;
    const char changed = static_cast<char>(content[at] ^ 1);
    const int fd = open(item.path().c_str(), O_WRONLY | O_CLOEXEC);
    const bool ok = fd >= 0 && pwrite(fd, &changed, 1, static_cast<off_t>(at)) == 1;
    if (fd >= 0) close(fd);
    if (!ok) return absl::InternalError(fmt::format("cannot write {}", item.path().string()));
    return item.path();
  }
  return absl::NotFoundError("the bytes are in no file of the node's data");
}

}  // namespace

absl::Status TellAudit(Stage& stage) {
  stage.tell.Chapter("An auditor replays all of history");
  ASSIGN_OR_RETURN(ClientProfile profile, stage.ProfileOf("PHL-PSA", "auditor"));
  ASSIGN_OR_RETURN(const Audited audit, AuditNode(stage.console.Watch("auditing"), profile, ""));
  const ledger::AuditReport& report = audit.report;
  stage.tell.Step(
      "audit", !report.finding,
      fmt::format("{} entries, {} attestations: they agree with what the voters have signed", report.entries,
                  report.attestations),
      {{"entries", report.entries}, {"attestations", report.attestations}, {"root", ToHex(report.root)}});
  return absl::OkStatus();
}

absl::Status TellDamage(Stage& stage) {
  stage.tell.Chapter("One bit is flipped in one node's RocksDB files");
  const uint64_t index = stage.entry_of_sample[kVictim];
  ASSIGN_OR_RETURN(std::unique_ptr<api::Client> client, stage.ClientOf(kVictim, "auditor"));
  Bytes commitment;
  RETURN_IF_ERROR(client->ReadEntries(index, index, [&](api::LedgerEntry entry) {
    commitment = entry.body.substr(0, sizeof(Digest));
    return absl::OkStatus();
  }));
  ASSIGN_OR_RETURN(std::unique_ptr<api::Client> operator_client, stage.ClientOf(kVictim, "operator"));
  ASSIGN_OR_RETURN(const api::NodeState before, operator_client->State());
  RETURN_IF_ERROR(StopNode(stage.network, kVictim));
  ASSIGN_OR_RETURN(Path damaged, FlipByte(NodeData(stage.network, kVictim), commitment));
  stage.tell.Step("flip", true, fmt::format("a bit of entry {} in {}", index, damaged.filename().string()),
                  {{"entry_index", index}});

  const Path out = stage.work / "export";
  RETURN_IF_ERROR(ExportFromData(stage.console.Watch("exporting"),
                                 NodeConfig(stage.network, kVictim).string(), out.string())
                      .status());
  ASSIGN_OR_RETURN(const Audited bundle, AuditBundle(stage.console.Watch("auditing"), out.string(),
                                                     TrustFile(stage.network).string(), ""));
  const ledger::AuditReport& report = bundle.report;
  stage.tell.Step("audit_finds_damage", report.finding && report.finding->entry_index == index,
                  report.finding ? fmt::format("the audit of its export finds the damage in entry {}, of {}",
                                               report.finding->entry_index, report.finding->agency)
                                 : "the audit of its export found nothing",
                  {{"entry_index", report.finding ? report.finding->entry_index : 0},
                   {"check", report.finding ? ledger::AuditCheckName(report.finding->check) : ""}});

  RETURN_IF_ERROR(StartNode(stage.network, kVictim));
  RETURN_IF_ERROR(WaitForApplied(stage.network, kVictim, before.applied_index, kRepairMs));
  storage::Options data;
  data.dir = NodeData(stage.network, kVictim).string();
  const bool kept = files::FileExists(storage::DamagedLogPath(data));
  ASSIGN_OR_RETURN(ClientProfile profile, stage.ProfileOf(kVictim, "auditor"));
  ASSIGN_OR_RETURN(const Audited audit, AuditNode(stage.console.Watch("auditing"), profile, ""));
  const ledger::AuditReport& whole = audit.report;
  stage.tell.Step("repair", kept && !whole.finding && whole.entries >= before.applied_index,
                  fmt::format("the node of {} starts, and repairs itself from the leader: {} entries",
                              kVictim, whole.entries),
                  {{"entries", whole.entries}});
  return absl::OkStatus();
}

}  // namespace symbolon::cli
