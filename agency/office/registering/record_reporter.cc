#include "office/registering/record_reporter.h"

#include <algorithm>
#include <utility>

#include "base/status_macros.h"
#include "office/registering/given_records.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/log/office_log.h"
#include "office/vault/offices/offices.h"
#include "office/vault/records/read_ahead.h"
#include "office/vault/staff/staff.h"

namespace symbolon::office {

RecordReporter::RecordReporter(std::string profile_file, WriteQueue::OpenVault open_vault,
                               symbolon::Note note)
    : profile_file_(std::move(profile_file)),
      open_vault_(std::move(open_vault)),
      note_(std::move(note)),
      gatherer_(std::bind_front(&RecordReporter::Serve, this), absl::FromChrono(kMutationBeginsWithin)) {}

void RecordReporter::Serve(const Gatherer<Job>::Take& take) {
  const std::vector<Job*> jobs = take();
  if (is_stale_.exchange(false)) vault_.reset();
  std::optional<ReadScope> reads;
  if (vault_) {
    reads.emplace(vault_->CacheReads());
    ExpectReports(jobs);
  }
  // The file from before a restore would still have records that were erased or restricted since.
  if (vault_ && !IsStillUsable(*vault_)) {
    reads.reset();
    vault_.reset();
  }
  if (vault_ && vault_->is_on_server()) ExpectVersions(jobs);
  std::vector<Job*> to_print;
  for (Job* const job : jobs) {
    job->status = CatchingExceptions([&] { return Read(*job); });
    if (job->status.ok() && job->options && !job->ids.empty()) to_print.push_back(job);
  }
  if (to_print.empty()) return;
  const absl::Status printed = CatchingExceptions([&] { return Print(to_print); });
  for (Job* const job : to_print) {
    job->status.Update(printed);
    if (!job->status.ok()) continue;
    const auto draw = [job] { return CatchingExceptions([job] { return Draw(*job); }); };
    if (job->options->form == "code") {
      job->status = draw();
      continue;
    }
    if (!drawing_threads_) drawing_threads_.emplace();
    drawing_threads_->Add(draw);
    job->status = drawing_threads_->Take();
  }
}

absl::Status RecordReporter::Run(Job& job) {
  return gatherer_.Run(job)
             ? job.status
             : absl::UnavailableError("earlier calls to the office are still at work: try again");
}

absl::StatusOr<std::vector<RecordReport>> RecordReporter::Report(
    const Actor& actor, const std::vector<AttestationNumber>& attestations,
    std::optional<PrinterOptions> printer) {
  Job job{.actor = actor, .options = std::move(printer)};
  for (const AttestationNumber attestation : attestations) job.reports.push_back({attestation});
  RETURN_IF_ERROR(Run(job));
  return std::move(job.reports);
}

absl::StatusOr<Actor> RecordReporter::ActFor(const Actor& actor, const std::string& office_code) {
  Job job{actor, office_code};
  RETURN_IF_ERROR(Run(job));
  return job.actor;
}

void RecordReporter::ExpectReports(const std::vector<Job*>& jobs) {
  for (const Job* const job : jobs) {
    Staff(*vault_).ExpectLogIn(job->actor);
    for (const RecordReport& report : job->reports) ReadAhead(*vault_).Attestation(report.attestation);
    if (job->office_code.empty()) continue;
    ReadAhead(*vault_).OfficeWith(job->office_code);
    ReadAhead(*vault_).VaultState();
  }
}

void RecordReporter::ExpectVersions(const std::vector<Job*>& jobs) {
  for (const Job* const job : jobs) {
    for (const RecordReport& report : job->reports) {
      const auto id = vault_->records().ByAttestation(report.attestation);
      if (!id.ok()) return;  // Read reports the error.
      if (*id) ReadAhead(*vault_).Report(**id);
    }
  }
}

absl::Status RecordReporter::Read(Job& job) {
  if (!vault_) {
    ASSIGN_OR_RETURN(vault_, open_vault_());
  }
  RETURN_IF_ERROR(Staff(*vault_).CheckLogIn(job.actor));
  ASSIGN_OR_RETURN(job.actor, Offices(*vault_).ActFor(job.actor, job.office_code));
  if (!job.office_code.empty()) RETURN_IF_ERROR(vault_->Reload());
  const OfficeLog::As acting(vault_->log(), {job.actor});
  for (RecordReport& report : job.reports) {
    ASSIGN_OR_RETURN(const Version version, VersionOf(*vault_, report.attestation));
    report.revision = version.revision;
    ASSIGN_OR_RETURN(report.status, StatusInVault(*vault_, version));
    ASSIGN_OR_RETURN(report.receipt, vault_->records().Receipt(version.id));
    if (report.status == ledger::Status::kRevoked) {
      ASSIGN_OR_RETURN(const std::optional<Version> successor, SuccessorOf(*vault_, version));
      ASSIGN_OR_RETURN(const RecordId newest,
                       successor ? NewestVersionForActor(*vault_, version.id) : version.id);
      if (newest != version.id) report.replaced_by = successor->attestation;
      continue;
    }
    job.ids.push_back(version.id);
    job.to_print.push_back(&report);
  }
  return absl::OkStatus();
}

absl::Status RecordReporter::Print(const std::vector<Job*>& jobs) {
  if (const auto now = std::chrono::steady_clock::now();
      !voters_ || now >= connected_ + kConnectionLifetime) {
    ASSIGN_OR_RETURN(ClientProfile profile, LoadProfile(profile_file_, note_));
    if (!voters_) voters_.emplace(profile);
    voters_->Reload(std::move(profile));
    connected_ = now;
  }
  std::vector<uint64_t> numbers;
  for (const Job* const job : jobs) {
    for (const RecordReport* const report : job->to_print) numbers.push_back(report->attestation.value());
  }
  const auto statements = voters_->Get(numbers);
  const ReadScope reads = vault_->CacheReads();
  ReadAhead ahead(*vault_);
  ahead.LogHead();
  ExpectReports(jobs);
  for (const Job* const job : jobs) {
    ExpectPermission(*vault_, job->actor);
    ahead.Certificates(job->ids);
  }
  return vault_->InOneCommit([&] {
    ptrdiff_t first = 0;
    for (Job* const job : jobs) {
      job->options->statements =
          [&](const std::vector<uint64_t>& own) -> absl::StatusOr<std::vector<ledger::SignedStatement>> {
        RETURN_IF_ERROR(statements.status());
        return std::vector(statements->begin() + first, statements->begin() + first + std::ssize(own));
      };
      const OfficeLog::As acting(vault_->log(), {job->actor});
      absl::StatusOr<CertificatePrinter> printer =
          CertificatePrinter::Open(voters_->profile(), *vault_, job->ids, *job->options);
      job->status = printer.status();
      if (printer.ok()) job->printer.emplace(*std::move(printer));
      first += std::ssize(job->ids);
    }
  });
}

absl::Status RecordReporter::Draw(Job& job) {
  for (size_t i = 0; i < job.to_print.size(); ++i) {
    job.to_print[i]->code_needs_network = !job.printer->signed_status().ok();
    ASSIGN_OR_RETURN(job.to_print[i]->code, job.printer->Code(i));
  }
  if (job.options->form == "code") return absl::OkStatus();
  ASSIGN_OR_RETURN(std::vector<Bytes> pdfs, job.printer->Pdfs());
  for (size_t i = 0; i < job.to_print.size(); ++i) job.to_print[i]->pdf = std::move(pdfs[i]);
  return absl::OkStatus();
}

}  // namespace symbolon::office
