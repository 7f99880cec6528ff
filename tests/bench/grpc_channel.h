#pragma once
// A gRPC connection with mutual TLS to a server on this machine, set up like this project's own clients'.

#include <grpcpp/grpcpp.h>

#include <chrono>
#include <memory>
#include <string>

#include "absl/status/status.h"
#include "tests/bench/tls_files.h"

namespace symbolon::bench {

// Every channel is a TCP connection of its own. Dial anew after a refused connection. Calls on that channel fail without
// waiting, and gRPC 1.51 then polls its socket only every five seconds, so that the next handshake hardly ends in time.
std::shared_ptr<grpc::Channel> Dial(int port, const TlsFiles& tls, const std::string& host = "127.0.0.1");

// Sets the deadline that every call gets.
void SetDeadline(grpc::ClientContext& context);
absl::Status FromGrpc(const grpc::Status& status, const char* what);

}  // namespace symbolon::bench
