#pragma once
// Tells the kinds of Raft messages apart, for the queues of a link to a peer.

#include <variant>

#include "consensus/message.h"

namespace symbolon::api::internal {

inline size_t Weight(const consensus::Message& message) {
  size_t bytes = 64;
  if (const auto* append = std::get_if<consensus::AppendRequest>(&message.body)) {
    for (const consensus::Entry& entry : append->entries) bytes += entry.bytes();
  }
  return bytes;
}

// On a slow line a leader sends an append again that still waits.
inline bool IsSameAppend(const consensus::Message& a, const consensus::Message& b) {
  const auto* x = std::get_if<consensus::AppendRequest>(&a.body);
  const auto* y = std::get_if<consensus::AppendRequest>(&b.body);
  return x != nullptr && y != nullptr && a.term == b.term && !x->entries.empty() && x->prev == y->prev &&
         x->entries.size() == y->entries.size();
}

inline bool IsAppend(const consensus::Message& message) {
  return std::holds_alternative<consensus::AppendRequest>(message.body);
}

// A follower applies nothing before its leader names a size. So this can wait for that message, or else for a heartbeat.
inline bool IsOnlyProof(const consensus::Message& message) {
  const auto* request = std::get_if<consensus::SignRequest>(&message.body);
  return request != nullptr && !request->again && request->certificate == nullptr && request->named.empty();
}

// Whether it asks for nothing but an ACK of the few entries in `next`, which nobody can give before those arrive.
inline bool AsksOnlyAbout(const consensus::Message& message, const consensus::Message& next) {
  constexpr size_t kFewBytes = 64 << 10;
  const auto* request = std::get_if<consensus::SignRequest>(&message.body);
  const auto* append = std::get_if<consensus::AppendRequest>(&next.body);
  return request != nullptr && append != nullptr && !request->again && request->certificate == nullptr &&
         request->named.index == append->prev.index + append->entries.size() && Weight(next) < kFewBytes;
}

}  // namespace symbolon::api::internal
