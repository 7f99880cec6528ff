// Choices that gRPC and Protocol Buffers make once for a process. They are made before main() in each program that links
// this file. The partners' library does not.

#include <absl/synchronization/mutex.h>
#include <google/protobuf/stubs/logging.h>
#include <grpc/support/log.h>
#include <grpcpp/health_check_service_interface.h>

#include <cstdlib>

namespace {

[[gnu::constructor]] void SetUpProcess() {
  // Debian builds Abseil with the checks of a debug build. By default each lock of gRPC would go into a graph that all
  // threads share.
  absl::SetMutexDeadlockDetectionMode(absl::OnDeadlockCycle::kIgnore);
  grpc::EnableDefaultHealthCheckService(true);
  // Both would write a line to standard error for whatever a stranger sends. Callers get the errors.
  google::protobuf::SetLogHandler(nullptr);
  // Who sets gRPC's own variables wants to see everything, as gRPC prints it.
  if (std::getenv("GRPC_VERBOSITY") == nullptr && std::getenv("GRPC_TRACE") == nullptr) {
    gpr_set_log_function([](gpr_log_func_args*) {});
  }
}

}  // namespace
