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

// Belongs to one thread. Answers may come on any thread, also when it is no more.
class ListsFromPeers {
 public:
  // All must outlive it.
  ListsFromPeers(Context* context, const Applying* applying, Others* others, NamedClients* clients)
      : context_(context), applying_(applying), others_(others), clients_(clients) {}

  // Waits for nobody.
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
    bool compared = false;  // once since the start
  };
  void Advance(uint64_t node, Link& link, MonotonicTime now);

  Context* const context_;
  const Applying* const applying_;
  Others* const others_;
  NamedClients* const clients_;
  std::map<uint64_t, Link> links_;
};

}  // namespace symbolon::node
