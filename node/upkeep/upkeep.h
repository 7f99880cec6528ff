#pragma once
// What must happen now and then and may take its time: connections, certificates, free space, the search for rot, client
// lists, and the comparison with other nodes. Nothing of it holds up consensus, apply or a client.

#include <atomic>
#include <cstdint>
#include <memory>

#include "node/applying/applying.h"
#include "node/certificates.h"
#include "node/clients/lists_from_peers.h"
#include "node/context.h"
#include "node/others.h"
#include "node/rate_limit.h"
#include "node/upkeep/catch_up_watch.h"
#include "node/upkeep/evidence_keeper.h"
#include "node/upkeep/first_decision.h"
#include "node/upkeep/head_comparer.h"
#include "node/upkeep/peer_memory.h"
#include "storage/recovery/background_check.h"
#include "storage/store.h"

namespace symbolon::node {

class Upkeep {
 public:
  // All must outlive it.
  Upkeep(Context* context, storage::Store* store, Applying* applying, Proposing* proposing, Others* others,
         NamedClients* clients);

  void Start() { worker_->Start(); }
  void Stop() { worker_->Stop(); }
  // There is something to do now.
  void Wake() { worker_->Wake(); }

 private:
  void Turn();
  void CheckDisk();
  void LookForRot(MonotonicTime now);
  void WarmCaches(MonotonicTime now);
  void ConvertTagIndex(MonotonicTime now);
  void CompareHeads(MonotonicTime now);
  void WatchCatchingUp(MonotonicTime now);
  void RememberPeers(MonotonicTime now);
  void RetryFiles(MonotonicTime now);
  void OnReport(uint64_t node, const api::NodeReport& report);
  void OnOtherHistory(const HeadComparer::Difference& difference);

  Context* const context_;
  storage::Store* const store_;
  Applying* const applying_;
  Others* const others_;
  NamedClients* const clients_;
  ListsFromPeers client_lists_;
  CertificateCare certificates_;
  EvidenceKeeper evidence_;
  FirstDecision first_decision_;
  HeadComparer comparer_;
  RateLimit refused_heads_;
  CatchUpWatch catch_up_;
  storage::BackgroundCheck check_;
  PeerMemory peers_;
  MonotonicTime next_saving_ = kAtOnce;
  MonotonicTime next_file_retry_ = kAtOnce;
  uint64_t next_warmed_ = 0;  // attestation number
  MonotonicTime next_warming_ = kAtOnce;
  MonotonicTime next_conversion_ = kAtOnce;
  MonotonicTime next_conversion_line_ = kAtOnce;
  MonotonicTime next_progress_ = kAtOnce;
  MonotonicTime next_scrub_ = kAtOnce;
  MonotonicTime next_comparison_ = kAtOnce;
  std::unique_ptr<Worker> worker_;  // last: its turns use all of the above
};

}  // namespace symbolon::node
