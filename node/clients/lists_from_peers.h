#pragma once
// Asks every other node, every few seconds, for client lists that this one lacks.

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

// Only one thread may use it. Answers may arrive on any thread, even after it is destroyed.
class ListsFromPeers {
 public:
  // All arguments must outlive it.
  ListsFromPeers(Context* context, const Applying* applying, Others* others, NamedClients* clients)
      : context_(context), applying_(applying), others_(others), clients_(clients) {}

  // Sends the requests that are due, and handles the answers. It does not wait for a peer.
  void Turn(MonotonicTime now);

 private:
  struct Mailbox {
    std::mutex mutex;
    std::optional<absl::StatusOr<Bytes>> answer ABSL_GUARDED_BY(mutex);
  };
  struct Link {
    explicit Link(NamedClients* clients) : copier(clients) {}
    ListCopier copier;
    std::shared_ptr<Mailbox> asked;  // null: no question is open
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
