#pragma once
// What a node counts while it works, beside what can be asked at any moment (node/answering/metrics_text.h).

#include <prometheus/counter.h>
#include <prometheus/histogram.h>
#include <prometheus/registry.h>

#include <memory>

namespace symbolon::node {

// Thread-safe.
struct Metrics {
  Metrics();

  std::shared_ptr<prometheus::Registry> registry = std::make_shared<prometheus::Registry>();
  prometheus::Histogram& log_sync_seconds;
  prometheus::Histogram& log_write_entries;
  prometheus::Counter& batches;
  prometheus::Counter& status_changes;
  prometheus::Counter& tags;
  prometheus::Counter& decisions;
  prometheus::Counter& verifications;
  prometheus::Counter& lookups;
  prometheus::Counter& refused_lookups;
  prometheus::Counter& leader_lies;
  prometheus::Counter& peer_messages;
};

}  // namespace symbolon::node
