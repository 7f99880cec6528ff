#pragma once
// Polls every other node, every few seconds, for the client lists (signed lists of admitted and revoked client keys)
// that this node lacks.

#include <absl/base/thread_annotations.h>

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>

#include "node/applying/applying.h"
#include "node/clients/list_copier.h"
#include "node/context.h"
#include "node/others.h"

namespace symbolon::node {

// Only one thread may use this object. Answers may arrive on any thread, even after the object is destroyed.
class ListsFromPeers {
 public:
  // All arguments must outlive this object.
  ListsFromPeers(Context* context, const Applying* applying, Others* others, NamedClients* clients)
      : context_(context), applying_(applying), others_(others), clients_(clients) {}

  // Sends the requests scheduled up to `now`, and handles the answers that have arrived. Never waits for a peer.
  void Turn(MonotonicTime now);

 private:
  struct Mailbox {
    std::mutex mutex;
    std::optional<absl::StatusOr<Bytes>> answer ABSL_GUARDED_BY(mutex);
  };
  struct Link {
    explicit Link(NamedClients* clients) : copier(clients) {}
    ListCopier copier;
    std::shared_ptr<Mailbox> asked;  // receives the pending request's answer; null if none is pending
    MonotonicTime next = kAtOnce;
    bool compared = false;  // the lists were compared at least once since the start
  };
  void Advance(uint64_t node, Link& link, MonotonicTime now);

  Context* const context_;
  const Applying* const applying_;
  Others* const others_;
  NamedClients* const clients_;
  std::map<uint64_t, Link> links_;
};

}  // namespace symbolon::node
