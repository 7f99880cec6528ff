#include "node/metrics.h"

namespace symbolon::node {
namespace {

prometheus::Counter& Acknowledged(prometheus::Registry& registry, const char* kind) {
  return prometheus::BuildCounter()
      .Name("symbolon_submissions_total")
      .Help("Submissions that clients got a receipt for.")
      .Register(registry)
      .Add({{"kind", kind}});
}

prometheus::Counter& LookupsThatWere(prometheus::Registry& registry, const char* outcome) {
  return prometheus::BuildCounter()
      .Name("symbolon_lookups_total")
      .Help("Questions for look-ups that agencies have asked, by what became of them.")
      .Register(registry)
      .Add({{"outcome", outcome}});
}

}  // namespace

Metrics::Metrics()
    : log_sync_seconds(
          prometheus::BuildHistogram()
              .Name("symbolon_log_sync_seconds")
              .Help("How long it took to write and sync the log.")
              .Register(*registry)
              .Add({}, prometheus::Histogram::BucketBoundaries{0.0005, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05,
                                                               0.1, 0.2, 0.5, 1, 2, 5})),
      log_write_entries(
          prometheus::BuildHistogram()
              .Name("symbolon_log_write_entries")
              .Help("Entries that became durable with one sync.")
              .Register(*registry)
              .Add({}, prometheus::Histogram::BucketBoundaries{1, 2, 4, 8, 16, 32, 64, 128, 256})),
      batches(Acknowledged(*registry, "batch")),
      status_changes(Acknowledged(*registry, "status")),
      tags(Acknowledged(*registry, "tags")),
      decisions(Acknowledged(*registry, "governance")),
      verifications(prometheus::BuildCounter()
                        .Name("symbolon_verifications_total")
                        .Help("Verifications that were answered.")
                        .Register(*registry)
                        .Add({})),
      lookups(LookupsThatWere(*registry, "evaluated")),
      refused_lookups(LookupsThatWere(*registry, "refused")),
      leader_lies(prometheus::BuildCounter()
                      .Name("symbolon_leader_lies_total")
                      .Help("How often a leader has sent this node other entries than the other voters.")
                      .Register(*registry)
                      .Add({})),
      peer_messages(prometheus::BuildCounter()
                        .Name("symbolon_peer_messages_total")
                        .Help("Messages of the consensus protocol that other nodes have sent to this one.")
                        .Register(*registry)
                        .Add({})) {}

}  // namespace symbolon::node
