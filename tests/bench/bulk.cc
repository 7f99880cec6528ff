#include "tests/bench/bulk.h"

#include <fmt/format.h>

#include <bit>

#include "base/status_macros.h"
#include "tests/bench/bulk_etcd.h"
#include "tests/bench/bulk_symbolon.h"
#include "tests/bench/etcd_client.h"
#include "tests/bench/proof_size.h"
#include "tests/bench/turns.h"

namespace symbolon::bench {
namespace {

constexpr double kMiB = 1024.0 * 1024.0;
constexpr double kMustBeKept = 64;  // commitment and tag

void AddBatches(const BulkSymbolon& ours, const BulkEtcd& etcd, Report& report) {
  report.Add({.what = "attestations in signed batches",
              .against = "items in etcd transactions of 128 puts",
              .unit = "/s",
              .value = static_cast<double>(ours.attestations) / ours.fill.seconds,
              .reference = static_cast<double>(etcd.keys) / etcd.fill.seconds,
              .at_least = 18,
              .aim = 25,
              .note = fmt::format("batches of 4096; {} bytes an item", ours.bytes_per_attestation)});
  report.Add("batches: median time of one batch of 4096", ours.fill.p50_ms, "ms");
  report.Add("batches: processor time of all nodes per attestation", ours.fill_cpu_us, "us");
  report.Add("batches that were sent again", static_cast<double>(ours.sent_again), "");
  report.Add("batches: elections meanwhile", static_cast<double>(ours.elections), "");
  report.Add("etcd writes that timed out and were sent again", static_cast<double>(EtcdClient::Retries()),
             "");
  report.Add("etcd transactions: median time of one of 128 puts", etcd.fill.p50_ms, "ms");
  report.Add("etcd transactions: processor time of all members per item", etcd.fill_cpu_us, "us");
}

void AddVerify(const BulkSymbolon& ours, const BulkEtcd& etcd, Report& report) {
  report.Add({.what = "verify, one node",
              .against = "etcd linearizable get",
              .unit = "/s",
              .value = ours.verify.per_second(),
              .reference = etcd.get.per_second(),
              .at_least = 3,
              .aim = 6,
              .note = "gets at the leader, etcd restarted after filling"});
  report.Add({.what = "verify, one node, while ten web clients read the ledger",
              .against = "the same without them",
              .unit = "/s",
              .value = ours.verify_with_web_readers.per_second(),
              .reference = ours.verify.per_second(),
              .at_least = 0.9,
              .aim = 0.95,
              .note = "the readers' own work makes way"});
  report.Add("verify: median", ours.verify.p50_ms, "ms");
  report.Add("verify: 99th percentile", ours.verify.p99_ms, "ms");
  report.Add("verify: processor time of the node per request", ours.verify_cpu_us, "us");
  report.Add("verify, linearizable, at a follower", ours.verify_linearizable.per_second(), "/s");
  report.Add("verify, linearizable: median", ours.verify_linearizable.p50_ms, "ms");
  report.Add("VerifyMany, four streams", ours.stream_per_second, "/s");
  report.Add("VerifyMany: processor time of the node per answer", ours.stream_cpu_us, "us");
  report.Add("etcd linearizable get, before it was restarted", etcd.get_before_restart.per_second(), "/s");
  report.Add("etcd linearizable get: median", etcd.get.p50_ms, "ms");
  report.Add("etcd linearizable get: processor time of the members per request", etcd.get_cpu_us, "us");
  report.Add("etcd serializable get", etcd.get_serializable.per_second(), "/s");
}

void AddMemory(const BulkSymbolon& ours, const BulkEtcd& etcd, Report& report) {
  report.Add({.what = fmt::format("memory of a node after {} attestations", ours.attestations),
              .against = fmt::format("etcd after {} keys", etcd.keys),
              .unit = "MiB",
              .value = static_cast<double>(ours.memory.resident) / kMiB,
              .reference = static_cast<double>(etcd.memory.resident) / kMiB,
              .lower_is_better = true,
              .at_least = 0.15,
              .aim = 0.1,
              .note = "VmRSS of the largest process, right after filling"});
  report.Add("memory: peak while filling", static_cast<double>(ours.memory.peak) / kMiB, "MiB");
  report.Add("memory: of it no page of a file", static_cast<double>(ours.memory.anonymous) / kMiB, "MiB");
  report.Add("memory: after the reads of this benchmark",
             static_cast<double>(ours.memory_after_reading.resident) / kMiB, "MiB");
  report.Add("etcd memory: of it no page of a file", static_cast<double>(etcd.memory.anonymous) / kMiB,
             "MiB");
  report.Add("etcd memory: peak while filling", static_cast<double>(etcd.memory.peak) / kMiB, "MiB");
}

void AddDisk(const BulkSymbolon& ours, const BulkEtcd& etcd, Report& report) {
  report.Add({.what = "disk per attestation with one tag",
              .against = "the 64 bytes that must be kept",
              .unit = "bytes",
              .value = ours.disk_bytes_per_attestation,
              .reference = kMustBeKept,
              .lower_is_better = true,
              .at_least = 3,
              .aim = 2,
              .note = "blocks of the data folder after a clean stop, indexes included"});
  report.Add("etcd disk per key of as many bytes", etcd.disk_bytes_per_key, "bytes");
}

void AddAudit(const BulkSymbolon& ours, Report& report) {
  const AuditReplay& audit = ours.audit;
  const double n = static_cast<double>(audit.attestations);
  report.Add({.what = "audit replay, per core",
              .against = "the SHA-256 and Ed25519 work it cannot avoid",
              .unit = "/s",
              .value = n / audit.replay_s,
              .reference = n / audit.floor_s,
              .at_least = 0.5,
              .aim = 0.8,
              .note = fmt::format("{} entries in memory; {} hashes, {} signatures", audit.entries,
                                  audit.hashes, audit.signatures)});
  report.Add("audit of the whole ledger from a node", audit.from_node_s, "s");
  report.Add("audit from a node, attestations", n / audit.from_node_s, "/s");
}

absl::Status AddProofSizes(const BulkSymbolon& ours, Report& report) {
  ASSIGN_OR_RETURN(const ledger::AttestationProof proof, ledger::DecodeAttestationProof(ours.proof));
  const LedgerSize large;
  const ProofSizes sizes = SizesWith(InLedgerOf(large, proof));
  // The hashes of one path in a binary tree of so many leaves.
  const auto logarithm = static_cast<double>(std::bit_width(large.attestations - 1) * sizeof(Digest));
  const auto add = [&](const std::string& what, size_t bytes) {
    report.Add({.what = what + ", 100 M attestations",
                .against = "log2(n) hashes",
                .unit = "bytes",
                .value = static_cast<double>(bytes),
                .reference = logarithm,
                .lower_is_better = true,
                .at_least = 1024,
                .aim = 600,
                .as_excess = true,
                .note = "a real one, its paths lengthened"});
  };
  add("attestation proof", sizes.proof);
  add("receipt", sizes.receipt);
  report.Add("presentation of 1 attribute, 100 M attestations", static_cast<double>(sizes.one_attribute),
             "bytes");
  report.Add("presentation of 3 attributes", static_cast<double>(sizes.three_attributes), "bytes");
  report.Add("presentation of 8 attributes", static_cast<double>(sizes.eight_attributes), "bytes");
  report.Add("attestation proof, as answered in this run", static_cast<double>(ours.proof.size()), "bytes");
  return absl::OkStatus();
}

absl::Status MeasureBesideEtcd(const Options& options, const std::string& folder, Report& report) {
  ASSIGN_OR_RETURN(const BulkSymbolon ours, MeasureBulkSymbolon(options, folder + "/symbolon"));
  ASSIGN_OR_RETURN(const BulkEtcd etcd,
                   MeasureBulkEtcd(options, folder + "/etcd", ours.bytes_per_attestation));
  AddBatches(ours, etcd, report);
  AddVerify(ours, etcd, report);
  AddMemory(ours, etcd, report);
  AddDisk(ours, etcd, report);
  AddAudit(ours, report);
  return AddProofSizes(ours, report);
}

}  // namespace

absl::Status MeasureBulk(const Options& options, const std::string& folder, Report& report) {
  RunPart(options, "bulk.echo", report, [&] { return MeasureBesideEcho(options, folder + "/echo", report); });
  RunPart(options, "bulk.etcd", report, [&] { return MeasureBesideEtcd(options, folder + "/etcd", report); });
  return absl::OkStatus();
}

}  // namespace symbolon::bench
