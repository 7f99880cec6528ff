#pragma once
// The limits of the service. docs/reference/service.md states them.

#include <chrono>
#include <cstddef>
#include <cstdint>

namespace symbolon::serve::internal {

inline constexpr size_t kMaxRequestBytes = 4 << 20;
inline constexpr int kMaxJsonDepth = 8;
inline constexpr int kMaxItems = 1000;  // papers or records of one request
inline constexpr int kMaxPdfs =
    50;  // so that a reply stays below the 4 MiB that gRPC clients take by default
inline constexpr int kMaxNames = 64;  // attributes, answers, files, issuers or profiles of one request

inline constexpr std::chrono::seconds kMessageWithin{
    10};  // for a caller to send a request, or to take a reply
inline constexpr std::chrono::minutes kStreamIdle{10};
inline constexpr std::chrono::seconds kTurnWithin{30};
inline constexpr std::chrono::seconds kNamedTokensReadEvery{2};

inline constexpr int kMaxGrpcCalls = 512;
inline constexpr int kMaxGrpcCallsOfCaller = 128;
// Calls that wait for the office hold at most 128 of these threads, those for other states 20, and those for wallets 16. So
// threads always remain for checking codes.
inline constexpr int kHttpThreads = 192;
inline constexpr int kMaxOfficeCalls = 128;
inline constexpr int kMaxSlowWaiting = 16;
inline constexpr int kFindsAtOnce = 8;  // Each has a connection to the vault.
inline constexpr int kAskingAtOnce = 4;
inline constexpr int kWalletCallsAtOnce = 8;

}  // namespace symbolon::serve::internal
