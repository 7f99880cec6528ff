#pragma once
// Reports what the vault says about attestations, and prints their certificates. Concurrent calls share one connection
// to the vault, one status request to the ledger's voting nodes, and one commit of the office log.

#include <absl/status/statusor.h>

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/gatherer.h"
#include "base/in_order.h"
#include "client/nodes/statements.h"
#include "office/certificate/printer.h"
#include "office/executor/write_queue.h"
#include "office/model/given_record.h"

namespace symbolon::office {

// Thread-safe. Each call fails if the acting user's log-in or token is no longer valid.
class RecordReporter {
 public:
  RecordReporter(std::string profile_file, WriteQueue::OpenVault open_vault, Note note);

  // Returns one report for each attestation. With `printer`, the records that are not revoked get certificates.
  absl::StatusOr<std::vector<RecordReport>> Report(const Actor& actor,
                                                   const std::vector<AttestationNumber>& attestations,
                                                   std::optional<PrinterOptions> printer);
  // Returns a copy of `actor` that acts on behalf of the office with this code.
  absl::StatusOr<Actor> ActFor(const Actor& actor, const std::string& office_code);
  // Later calls use a newly opened vault.
  void Reopen() { is_stale_ = true; }

 private:
  struct Job {
    Actor actor;
    std::string office_code{};
    std::vector<RecordReport> reports{};
    std::optional<PrinterOptions> options{};
    std::vector<RecordReport*> to_print{};
    std::vector<RecordId> ids{};  // the versions of `to_print`
    std::optional<CertificatePrinter> printer{};
    absl::Status status{};
  };

  // Run queues a job and waits for it. Serve processes a batch of queued jobs.
  absl::Status Run(Job& job);
  void Serve(const Gatherer<Job>::Take& take);
  // These prefetch the database rows that the jobs will read.
  void ExpectReports(const std::vector<Job*>& jobs);
  void ExpectVersions(const std::vector<Job*>& jobs);
  absl::Status Read(Job& job);
  // Print fetches the signed statuses and opens each job's printer. Draw then renders a job's QR codes and PDFs.
  absl::Status Print(const std::vector<Job*>& jobs);
  static absl::Status Draw(Job& job);

  const std::string profile_file_;
  const WriteQueue::OpenVault open_vault_;
  const Note note_;
  // Only the thread that serves the jobs uses the connections below.
  std::atomic<bool> is_stale_ = false;
  std::unique_ptr<Vault> vault_;
  std::optional<StatementSource> voters_;
  std::chrono::steady_clock::time_point connected_;
  // Pango keeps megabytes of fonts for each thread that has drawn, so the callers' many threads leave that to these few.
  std::optional<InOrder<absl::Status>> drawing_threads_;
  Gatherer<Job> gatherer_;
};

}  // namespace symbolon::office
