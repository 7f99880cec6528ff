#include "node/answering/metrics_text.h"

#include <prometheus/gauge.h>
#include <prometheus/text_serializer.h>

#include <iterator>
#include <utility>
#include <vector>

#include "node/answering/process.h"
#include "node/certificates.h"

namespace symbolon::node {
namespace {

// What holds at this moment. A new one each time, so that nothing is said of a node that is gone.
class Snapshot {
 public:
  template <typename T>
  void Gauge(const char* name, const char* help, T value, const prometheus::Labels& labels = {}) {
    prometheus::BuildGauge().Name(name).Help(help).Register(registry_).Add(labels).Set(
        static_cast<double>(value));
  }
  template <typename T>
  void Counter(const char* name, const char* help, T value, const prometheus::Labels& labels = {}) {
    prometheus::BuildCounter().Name(name).Help(help).Register(registry_).Add(labels).Increment(
        static_cast<double>(value));
  }
  std::vector<prometheus::MetricFamily> Collect() const { return registry_.Collect(); }

 private:
  prometheus::Registry registry_;
};

void AddState(const api::NodeState& state, Snapshot& out) {
  out.Gauge("symbolon_build_info", "The version of the program.", 1, {{"version", state.version}});
  out.Gauge("symbolon_leader", "1 while this node leads.", state.role == "leader");
  out.Gauge("symbolon_leader_known", "1 while this node knows a leader.", !state.leader_name.empty());
  out.Gauge("symbolon_term", "The term of Raft.", state.term);
  out.Gauge("symbolon_log_entries", "Entries in the log.", state.last_index);
  out.Gauge("symbolon_committed_entries", "Entries that a majority has.", state.commit_index);
  out.Gauge("symbolon_applied_entries", "Entries that this node shows.", state.applied_index);
  out.Gauge("symbolon_attestations", "Attestations in the ledger.", state.attestation_count);
  out.Gauge("symbolon_head_entries", "Entries under the newest final head.", state.head_size);
  out.Gauge("symbolon_head_timestamp_seconds", "Until when the newest final head proves the state.",
            static_cast<double>(state.head_time_ms) / 1000);
  out.Gauge("symbolon_voters", "Voters of the network.", state.voters);
  out.Gauge("symbolon_voters_reachable", "Voters that this node reaches, itself included.",
            state.voters_reachable);
  out.Gauge("symbolon_failures_tolerable",
            "How many more voters may fail before the network stops. Below 0: it has stopped.",
            state.failures_tolerable);
  out.Gauge("symbolon_liars_tolerable", "How many voters may lie while the others keep one history.",
            state.liars_tolerable);
  out.Gauge("symbolon_recovering", "1 while the node gets back what its disk has lost.",
            state.standing == "recovering");
  out.Gauge("symbolon_removed", "1 after the members have removed the node.", state.kind == "removed");
  for (const api::Warning& warning : state.WarningsAndAdvice()) {
    out.Gauge("symbolon_warning", "1 for each warning of the node's status.", 1,
              {{"reason", warning.reason}, {"urgent", warning.urgent ? "true" : "false"}});
  }
}

void AddPeers(const api::NodeState& state, Snapshot& out) {
  for (const api::PeerState& peer : state.peers) {
    const prometheus::Labels labels = {{"peer", peer.name}};
    out.Gauge("symbolon_peer_reachable", "1 while this node reaches the other one.", peer.reachable, labels);
    if (state.role != "leader") continue;
    out.Gauge("symbolon_peer_lag_entries", "Entries of the leader that the other node has not acknowledged.",
              state.last_index - std::min(state.last_index, peer.match_index), labels);
  }
}

void AddMachine(const Context& context, Snapshot& out) {
  for (const CertificateExpiry& certificate : CertificateExpiries(context)) {
    out.Gauge("symbolon_certificate_expiry_timestamp_seconds", "When the certificate expires.",
              certificate.expiry_s, {{"certificate", std::string(certificate.name)}});
  }
  out.Gauge("symbolon_disk_free_bytes", "Free space for the data folder.", context.free_disk_bytes.load());
  out.Gauge("symbolon_disk_low", "1 while the disk is too full for new entries.", context.disk_low.load());
  out.Gauge("symbolon_catching_up", "1 while this node lacks entries that have been final for some time.",
            context.catching_up.Get()->contains(context.self.value()));
  out.Gauge("symbolon_final_entries", "Entries under the newest final head that any node has shown.",
            context.final_entries.load());
  out.Gauge("symbolon_check_progress_ratio",
            "How far the background check of the data has come in its round.", context.check_progress.load());
  out.Gauge("symbolon_clock_differs", "1 while a majority of the voters has another time.",
            context.clock_differs.load());
  out.Gauge("symbolon_signing_stopped", "1 when this node signs no heads any more.",
            context.signing_stopped.load());
  out.Gauge("symbolon_evidence", "Files of evidence against nodes that have lied.",
            context.evidence.All().size());
  const ProcessUsage usage = UsageOfProcess();
  out.Gauge("process_resident_memory_bytes", "Memory that the process takes.", usage.resident_bytes);
  out.Counter("process_cpu_seconds_total", "Processor time that the process has taken.", usage.cpu_seconds);
  out.Gauge("process_start_time_seconds", "When the process started.", usage.start_time_s);
}

void AddCalls(const api::InFlight& in_flight, Snapshot& out) {
  const std::pair<const char*, int> queues[] = {{"calls", in_flight.calls},
                                                {"submissions", in_flight.submissions},
                                                {"waits", in_flight.fresh_waits},
                                                {"ledger_streams", in_flight.ledger_streams},
                                                {"verify_streams", in_flight.verify_streams}};
  for (const auto& [queue, length] : queues) {
    out.Gauge("symbolon_queue", "What is under way, by kind.", length, {{"queue", queue}});
  }
  for (const api::Refusals& refusals : api::RefusedCalls()) {
    out.Counter("symbolon_refusals_total", "Calls that were answered with an error, by gRPC's status code.",
                refusals.number, {{"reason", refusals.reason}});
  }
}

}  // namespace

std::string MetricsText(const Context& context, const api::NodeState& state, const api::InFlight& in_flight) {
  Snapshot now;
  AddState(state, now);
  AddPeers(state, now);
  AddMachine(context, now);
  AddCalls(in_flight, now);
  std::vector<prometheus::MetricFamily> families = now.Collect();
  std::vector<prometheus::MetricFamily> counted = context.metrics.registry->Collect();
  families.insert(families.end(), std::make_move_iterator(counted.begin()),
                  std::make_move_iterator(counted.end()));
  return prometheus::TextSerializer().Serialize(families);
}

}  // namespace symbolon::node
