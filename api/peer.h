#pragma once
// How a node reaches one other node. Never blocks the caller.

#include <absl/status/statusor.h>

#include <functional>
#include <memory>
#include <vector>

#include "api/client.h"
#include "consensus/message.h"

namespace symbolon::api {

struct PeerOptions {
  ClientOptions connection;  // address, server name, the peer's key, this node's identity
  Digest network{};
  size_t max_queued_bytes = 64 << 20;  // past it messages are dropped, as on a bad link
  int forward_timeout_ms = 10000;
  // The entries by which this node became a member (Backend::Introduce), for a node that lags behind and does
  // not let it in. Called from any thread; must be short. None: it waits until the other one knows it.
  std::function<std::vector<Bytes>()> introduction;
};

// Thread-safe. Must not be destroyed from within one of its own callbacks.
class Peer {
 public:
  static absl::StatusOr<std::unique_ptr<Peer>> Create(PeerOptions options);
  virtual ~Peer() = default;  // stops and waits for running calls; their Done gets UNAVAILABLE

  // Queues a message; drops it when the queue is full or the link is down. Reconnects by itself with back-off
  // (from 50 ms to 1 s, jittered). A peer that answers too slowly gets longer timeouts.
  virtual void Send(const consensus::Message& message) = 0;
  // The other node has let this one in, and the link has not broken since.
  virtual bool Reachable() const = 0;
  // When it was last so, in milliseconds since 1970; 0: never, as far as this object knows.
  virtual uint64_t LastContactMs() const { return 0; }
  // Why not, in words for an operator; OK when reachable, UNAVAILABLE before the first try has ended.
  virtual absl::Status LinkStatus() const = 0;
  // `done` is called once, from another thread or before this returns. UNAVAILABLE also when the answer got
  // lost: the transaction may or may not be in the ledger, and sending it again is safe. Other errors are the
  // leader's own.
  virtual void Forward(const Transaction& transaction, Done<Forwarded> done) = 0;
  // The newest final head that the other node has, and its evidence. All is to be checked. `done` as above.
  virtual void FetchHead(Done<NewestHead> done) = 0;
  // Its decisions and configurations behind this entry, as Client::Membership. All is to be checked. `done` as above.
  virtual void FetchMembers(uint64_t /*after_index*/, const Done<MembershipState>& done) {
    done(absl::UnimplementedError("this link carries no such question"));
  }
  // As api/client_lists.h says. `done` as above.
  virtual void ReadClientList(const Bytes& /*digest*/, const Done<Bytes>& done) {
    done(absl::UnimplementedError(""));
  }
  // As Send, where the caller sends `next` at once afterwards. The two may then share a packet.
  virtual void SendBefore(const consensus::Message& message, const consensus::Message& /*next*/) {
    Send(message);
  }
  // Sends the forwarded transactions that wait for another message to travel with.
  virtual void FlushForwards() {}
};

}  // namespace symbolon::api
