// Tells ThreadSanitizer how the system's gRPC hands work from one thread to another. That library is not instrumented, so each
// callback would seem to race with the code that has asked for it. The preset tsan links this file into its programs.

#include <absl/synchronization/mutex.h>
#include <dlfcn.h>
#include <grpc/grpc.h>
#include <grpc/support/sync.h>
#include <sanitizer/tsan_interface.h>

#include <string>
#include <typeinfo>

// Declares `original`, the library's own version of a function.
#define FIND_ORIGINAL(function) \
  static const auto original = reinterpret_cast<decltype(&(function))>(dlsym(RTLD_NEXT, #function))

// An operation starts before the event with its tag arrives.
grpc_call_error grpc_call_start_batch(grpc_call* call, const grpc_op* ops, size_t nops, void* tag,
                                      void* reserved) {
  FIND_ORIGINAL(grpc_call_start_batch);
  __tsan_release(tag);
  return original(call, ops, nops, tag, reserved);
}

grpc_event grpc_completion_queue_next(grpc_completion_queue* cq, gpr_timespec deadline, void* reserved) {
  FIND_ORIGINAL(grpc_completion_queue_next);
  const grpc_event event = original(cq, deadline, reserved);
  if (event.type == GRPC_OP_COMPLETE) __tsan_acquire(event.tag);
  return event;
}

// Each distribution gives Abseil its own inner namespace, which is part of a method's symbol.
static auto OriginalOfMutex(const std::string& method) {
  std::string scope = typeid(absl::Mutex).name();
  scope.pop_back();
  const std::string symbol = "_Z" + scope + std::to_string(method.size()) + method + "Ev";
  return reinterpret_cast<void (*)(absl::Mutex*)>(dlsym(RTLD_NEXT, symbol.c_str()));
}

// All of gRPC's locks are Abseil's, also a gpr_mu.
void absl::Mutex::Lock() {
  static const auto original = OriginalOfMutex("Lock");
  original(this);
  __tsan_acquire(this);
}

void absl::Mutex::Unlock() {
  static const auto original = OriginalOfMutex("Unlock");
  __tsan_release(this);
  original(this);
}

int gpr_cv_wait(gpr_cv* cv, gpr_mu* mu, gpr_timespec abs_deadline) {
  FIND_ORIGINAL(gpr_cv_wait);
  __tsan_release(mu);
  const int has_timed_out = original(cv, mu, abs_deadline);
  __tsan_acquire(mu);
  return has_timed_out;
}
