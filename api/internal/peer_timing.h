#pragma once
// The periods and timeouts of a link to a peer.

#include <chrono>

namespace symbolon::api::internal {

inline constexpr int kPeerMinBackoffMs = 50;
inline constexpr int kPeerMaxBackoffMs = 1000;
inline constexpr int kConnectTimeoutMs = 3000;
// Never shorten gRPC's keepalive. In gRPC 1.51 each ping reuses the callback of the last ping's timeout, also while that
// still waits for its thread (see start_keepalive_ping_locked). So a process crashes if an answer is late,
// and one thread then stands still until the next ping. The timeout is long, because a ping may wait behind megabytes.
inline constexpr int kPeerKeepaliveTimeMs = 20'000;
inline constexpr int kPeerKeepaliveTimeoutMs = 60'000;
// Pings on the stream notice a half-dead link (cable pulled, machine frozen) instead. One is sent after a period of
// silence, and the link is given up after three. Counting periods makes a pause of this process count as one.
inline constexpr int kPingPeriodMs = 1000;
inline constexpr int kMostSilentPeriods = 3;
// The longest that a forwarded transaction waits for a message to travel with.
inline constexpr std::chrono::milliseconds kForwardPause(20);

}  // namespace symbolon::api::internal
