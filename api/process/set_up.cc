// Choices that gRPC and Protocol Buffers make once for a process. They are made before main() in each program that links
// this file. The partners' library does not.

#include <absl/synchronization/mutex.h>
#include <google/protobuf/stubs/common.h>
#include <grpc/support/log.h>
#include <grpcpp/health_check_service_interface.h>
#include <grpcpp/version_info.h>
// Later versions of both libraries log through Abseil.
#if GOOGLE_PROTOBUF_VERSION < 4022000
#include <google/protobuf/stubs/logging.h>
#else
#include <absl/log/globals.h>
#endif

#include <cstdlib>

namespace {

[[gnu::constructor]] void SetUpProcess() {
  // Debian builds Abseil with the checks of a debug build. By default each lock of gRPC would go into a graph that all
  // threads share.
  absl::SetMutexDeadlockDetectionMode(absl::OnDeadlockCycle::kIgnore);
  grpc::EnableDefaultHealthCheckService(true);
  // Both would write a line to standard error for whatever a stranger sends. Callers get the errors.
#if GOOGLE_PROTOBUF_VERSION < 4022000
  google::protobuf::SetLogHandler(nullptr);
#endif
  // Who sets gRPC's own variables wants to see everything, as gRPC prints it.
  if (std::getenv("GRPC_VERBOSITY") == nullptr && std::getenv("GRPC_TRACE") == nullptr) {
#if GRPC_CPP_VERSION_MINOR < 65
    gpr_set_log_function([](gpr_log_func_args*) {});
#endif
#if GOOGLE_PROTOBUF_VERSION >= 4022000
    absl::SetMinLogLevel(absl::LogSeverityAtLeast::kFatal);
#endif
  }
}

}  // namespace
