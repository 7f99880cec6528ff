#pragma once
// The settings that the node's gRPC server shares with that of `symbolon serve`.

#include <grpc/compression.h>
#include <grpc/grpc.h>
#include <grpcpp/server_builder.h>

namespace symbolon::api::internal {

// gRPC would unpack a message before anybody looks at its size, and a megabyte may stand for a gigabyte.
inline void RefuseCompression(grpc::ServerBuilder& builder) {
  builder.SetCompressionAlgorithmSupportStatus(GRPC_COMPRESS_DEFLATE, false);
  builder.SetCompressionAlgorithmSupportStatus(GRPC_COMPRESS_GZIP, false);
  builder.AddChannelArgument(GRPC_ARG_ENABLE_PER_MESSAGE_DECOMPRESSION, 0);
}

// Lets a client ping an idle connection twice a second. Nodes ping each other every second.
inline void AllowKeepalivePings(grpc::ServerBuilder& builder) {
  constexpr int kMinPingIntervalMs = 500;
  builder.AddChannelArgument(GRPC_ARG_KEEPALIVE_PERMIT_WITHOUT_CALLS, 1);
  builder.AddChannelArgument(GRPC_ARG_HTTP2_MIN_RECV_PING_INTERVAL_WITHOUT_DATA_MS, kMinPingIntervalMs);
}

}  // namespace symbolon::api::internal
