#pragma once
// Requests as the server takes them: no longer, and of no more fields, than their method needs.
//
// The bounds are checked before Protocol Buffers parses a request. Many tiny fields, also unknown ones, take
// more than thirty times their length in memory.

#include <absl/status/status.h>
#include <google/protobuf/message.h>
#include <grpcpp/impl/codegen/proto_utils.h>
#include <grpcpp/support/byte_buffer.h>
#include <grpcpp/support/status.h>

#include <cstddef>

#include "api/internal/consensus_conversion.h"
#include "api/internal/conversion.h"
#include "api/renewals.h"
#include "ledger/members/client_list.h"
#include "proto/clients.pb.h"
#include "proto/renewals.pb.h"

namespace symbolon::api::internal {

struct Bounds {
  size_t bytes = 0;
  int fields = 0;  // at all depths
};

// The largest request of any method.
inline constexpr size_t kMaxRequestBytes = 16 << 20;

// For each type of request; a few numbers and a short text need no entry. There is room for fields of later
// versions.
template <typename Request>
inline constexpr Bounds kBounds = {256, 16};
template <>
inline constexpr Bounds kBounds<v1::SubmitBatchRequest> = {kMaxSignedBytes + kMaxBodyBytes + 256, 16};
template <>
inline constexpr Bounds kBounds<v1::SubmitTagsRequest> = {kMaxSignedBytes + kMaxBodyBytes + 256, 16};
template <>
inline constexpr Bounds kBounds<v1::SubmitStatusRequest> = {kMaxSignedBytes + 256, 16};
template <>
inline constexpr Bounds kBounds<v1::SubmitDecisionRequest> = {kMaxSignedBytes + 256, 16};
template <>
inline constexpr Bounds kBounds<v1::GetStatusRequest> = {11 * kMaxStatusNumbers + 256,
                                                         kMaxStatusNumbers + 16};
template <>
inline constexpr Bounds kBounds<v1::SignStatementsRequest> = {11 * kMaxStatements + 256, kMaxStatements + 16};
template <>
inline constexpr Bounds kBounds<v1::EvaluateRequest> = {34 * kMaxLookups + 256, kMaxLookups + 16};
template <>
inline constexpr Bounds kBounds<v1::FindTagsRequest> = {40 * kMaxLookups + 256, 3 * kMaxLookups + 16};
template <>
inline constexpr Bounds kBounds<v1::PutStatusListRequest> = {kMaxStatusListBytes + 256, 16};
template <>
inline constexpr Bounds kBounds<v1::PutClientListRequest> = {ledger::kMaxClientListBytes + 256, 16};
template <>
inline constexpr Bounds kBounds<v1::Renewal> = {2 * kMaxRenewalBytes + 256, 16};
template <>
inline constexpr Bounds kBounds<v1::PutCertificateRequest> = {kMaxRenewalBytes + 256, 16};
template <>
inline constexpr Bounds kBounds<v1::ForwardRequest> = {kMaxSignedBytes + kMaxBodyBytes + 256, 16};
template <>
inline constexpr Bounds kBounds<v1::IntroduceRequest> = {kMaxIntroductionBytes, 1 << 14};
template <>
inline constexpr Bounds kBounds<v1::ConsensusMessage> = {kMaxRequestBytes, 6 * kMaxEntriesPerMessage};

template <typename Request>
struct Bounded {
  Request message;
  // RESOURCE_EXHAUSTED: past the bounds. INVALID_ARGUMENT: no message of this type. Then `message` is empty.
  absl::Status status;
};

// Empties `bytes`.
absl::Status ParseWithin(const Bounds& bounds, grpc::ByteBuffer* bytes, google::protobuf::Message* message);

}  // namespace symbolon::api::internal

// How gRPC reads a request of this type.
template <typename Request>
class grpc::SerializationTraits<symbolon::api::internal::Bounded<Request>, void> {
 public:
  // Always OK, so that the handler can answer with the reason.
  static Status Deserialize(ByteBuffer* bytes, symbolon::api::internal::Bounded<Request>* request) {
    using symbolon::api::internal::kBounds;
    request->status = ParseWithin(kBounds<Request>, bytes, &request->message);
    return Status::OK;
  }
};
