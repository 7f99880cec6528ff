#include "client/audit/run_audit.h"

#include <absl/cleanup/cleanup.h>
#include <fmt/format.h>

#include <cstdlib>
#include <filesystem>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/audit/audit_report.h"
#include "client/audit/cosigned_checkpoints.h"
#include "client/audit/export.h"
#include "client/audit/witness_check.h"
#include "client/nodes/connect.h"
#include "client/profile/profile.h"
#include "files/atomic_file.h"
#include "ledger/merkle/proof_builder.h"

namespace symbolon {
namespace {

std::string WhyUnsound(const Audited& audit) {
  if (audit.fork) return Describe(*audit.fork);
  return audit.report.finding ? Describe(*audit.report.finding) : Describe(audit.wrong_files.front());
}

absl::Status CheckWitnesses(const std::vector<ledger::VerifierKey>& witnesses,
                            const std::vector<ledger::SignedNote>& notes, const ProveConsistency& prove,
                            Audited& audit) {
  for (const ledger::VerifierKey& witness : witnesses) {
    if (audit.Agrees()) RETURN_IF_ERROR(CheckWitness(witness, notes, prove, audit));
  }
  return absl::OkStatus();
}

absl::StatusOr<Audited> AuditRequestedExport(const Observer& observer, const AuditRequest& request,
                                             const std::vector<ledger::VerifierKey>& witnesses,
                                             Chronicle* chronicle, AuditState* state) {
  ASSIGN_OR_RETURN(Audited audit, AuditBundle(observer, request.bundle, request.trust, request.since,
                                              chronicle, request.resume, nullptr, state));
  if (witnesses.empty()) return audit;
  ASSIGN_OR_RETURN(const std::vector<ledger::SignedNote> notes, ReadCosigned(request.bundle));
  ASSIGN_OR_RETURN(const ExportReader reader, ExportReader::Open(request.bundle));
  const auto prove = [&](uint64_t first, uint64_t second) {
    return ledger::BuildConsistency(first, second, ExportedTree(reader, second));
  };
  RETURN_IF_ERROR(CheckWitnesses(witnesses, notes, prove, audit));
  return audit;
}

absl::StatusOr<Audited> AuditRequestedNode(const Observer& observer, const AuditRequest& request,
                                           const std::vector<ledger::VerifierKey>& witnesses,
                                           Chronicle* chronicle, AuditState* state) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(request.profile, request.remark));
  if (witnesses.empty()) return AuditNode(observer, profile, request.since, chronicle, request.resume, state);
  ASSIGN_OR_RETURN(const std::vector<ledger::SignedNote> notes, CollectCosigned(profile));
  ASSIGN_OR_RETURN(Audited audit,
                   AuditNode(observer, profile, request.since, chronicle, request.resume, state));
  ASSIGN_OR_RETURN(const std::unique_ptr<api::Client> client, Connect(profile));
  const auto prove = [&](uint64_t first, uint64_t second) { return client->ConsistencyProof(first, second); };
  RETURN_IF_ERROR(CheckWitnesses(witnesses, notes, prove, audit));
  return audit;
}

}  // namespace

absl::StatusOr<Audited> RunAudit(const Observer& observer, const AuditRequest& request, Chronicle& chronicle,
                                 const AuditState::Ask& ask) {
  std::vector<ledger::VerifierKey> witnesses;
  for (const std::string& text : request.witnesses) {
    ASSIGN_OR_RETURN(ledger::VerifierKey key, ParseWitnessKey(text));
    witnesses.push_back(std::move(key));
  }
  const auto run = [&](Chronicle* told, AuditState* state) {
    return request.bundle.empty() ? AuditRequestedNode(observer, request, witnesses, told, state)
                                  : AuditRequestedExport(observer, request, witnesses, told, state);
  };
  if (!request.state.empty())
    return AuditState::Audit(observer, request.state, request.full, chronicle, run, ask);
  if (!ask) return run(&chronicle, nullptr);
  std::error_code ignored;  // Without a folder for temporary files, the current one serves.
  std::string folder = std::filesystem::temp_directory_path(ignored) / "symbolon-audit-XXXXXX";
  if (mkdtemp(folder.data()) == nullptr) return files::ErrnoStatus(errno, "creating", folder);
  const absl::Cleanup remove = [&] { std::filesystem::remove_all(folder, ignored); };
  return AuditState::Audit(observer, folder, /*full=*/true, chronicle, run, ask);
}

absl::Status ReadAuditedLedger(const Observer& observer, const AuditRequest& request, bool prefers_last_audit,
                               const std::function<absl::Status(const AuditedLedger&)>& read) {
  if (!request.has_source()) return AuditState::ReadLast(request.state, read);
  if (prefers_last_audit && !request.state.empty()) {
    absl::Status status = AuditState::ReadLast(request.state, read);
    // No audit mends a mistyped filter, but a newer ledger may have an agency or a key that this one lacks.
    const bool is_final = absl::IsInvalidArgument(status) && !ReasonOf(status).starts_with("no_such_");
    if (status.ok() || is_final) return status;
  }
  Chronicle chronicle({});
  const auto ask = [&](const Audited&, const AuditIndex&, const AuditedLedger& ledger) {
    return read(ledger);
  };
  ASSIGN_OR_RETURN(const Audited audit, RunAudit(observer, request, chronicle, ask));
  if (audit.Agrees()) return absl::OkStatus();
  return WithReason(
      absl::DataLossError(
          fmt::format("no entry is shown, because the audit has failed. Run symbolon audit for a report. {}",
                      WhyUnsound(audit))),
      "not_sound");
}

absl::StatusOr<Bytes> FetchBody(const AuditRequest& request, uint64_t index) {
  if (!request.bundle.empty()) {
    ASSIGN_OR_RETURN(const ExportReader reader, ExportReader::Open(request.bundle));
    return reader.ReadBody(index);
  }
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(request.profile));
  ASSIGN_OR_RETURN(const std::unique_ptr<api::Client> client, Connect(profile));
  Bytes body;
  RETURN_IF_ERROR(client->ReadEntries(index, index, [&](api::LedgerEntry entry) {
    body = std::move(entry.body);
    return absl::OkStatus();
  }));
  return body;
}

}  // namespace symbolon
