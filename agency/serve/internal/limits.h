#pragma once
// The limits of the service. docs/reference/service.md states them.

#include <chrono>
#include <cstddef>
#include <cstdint>

namespace symbolon::serve::internal {

inline constexpr size_t kMaxRequestBytes = 4 << 20;
inline constexpr size_t kMaxJsonDepth = 8;
inline constexpr int kMaxItems = 1000;  // documents or records in one request
// With an emblem, so many PDF files exceed the 4 MiB that gRPC clients accept by default.
inline constexpr int kMaxPdfs = 50;
inline constexpr int kMaxNames = 64;  // attributes, answers, files, issuers or profiles of one request

// With --accept-files, a request has room for the largest file in base64.
inline constexpr size_t kMaxRequestBytesWithFiles = 16 << 20;
inline constexpr size_t kMaxFileBytes = 10 << 20;
inline constexpr size_t kMaxFilePages = 20;
inline constexpr size_t kMaxFileCodes = 100;

// How long a caller may take to send a request or to read a reply.
inline constexpr std::chrono::seconds kMessageTimeout{10};
inline constexpr std::chrono::minutes kStreamIdle{10};  // how long a stream or connection may be idle
// How long a call may wait under a concurrency limit.
inline constexpr std::chrono::seconds kQueueTimeout{30};
inline constexpr std::chrono::seconds kNamedTokensReadEvery{2};

inline constexpr int kMaxGrpcCalls = 512;
inline constexpr int kMaxGrpcCallsOfCaller = 128;
// Of the HTTP threads, at most 128 wait for the office's vault, 20 for other states, 18 for files, and 16 for wallets.
// Some threads therefore always remain for verifying QR codes.
inline constexpr int kHttpThreads = 192;
inline constexpr int kMaxOfficeCalls = 128;
inline constexpr int kMaxSlowWaiting = 16;     // queued calls for each kind of slow work
inline constexpr int kFindsAtOnce = 8;         // concurrent searches by number, each with a vault connection
inline constexpr int kStateQueriesAtOnce = 4;  // concurrent queries to other states
inline constexpr int kWalletCallsAtOnce = 8;
inline constexpr int kFilesAtOnce = 2;

}  // namespace symbolon::serve::internal
