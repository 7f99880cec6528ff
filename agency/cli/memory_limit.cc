#include "cli/memory_limit.h"

#include <malloc.h>
#include <pthread.h>
#include <sys/resource.h>

#include <cstddef>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <new>

#include "client/exit_codes.h"

namespace symbolon::cli {
namespace {

// Each library has its own exception for a thread that does not start, so this tries to start one.
bool LacksMemoryOrThreads() {
  try {
    if (const std::exception_ptr uncaught = std::current_exception()) std::rethrow_exception(uncaught);
    return false;
  } catch (const std::bad_alloc&) {
    return true;
  } catch (...) {
    pthread_t thread{};
    return pthread_create(
               &thread, nullptr, [](void*) -> void* { return nullptr; }, nullptr) != 0;
  }
}

// With the usual 8 MiB each, the stacks of the service's threads would leave it no room to work in 2 GiB.
void ShortenStacksOfThreads() {
  constexpr size_t kStackBytes = 4 << 20;
  pthread_attr_t defaults;
  if (pthread_getattr_default_np(&defaults) != 0) return;
  if (size_t bytes = 0; pthread_attr_getstacksize(&defaults, &bytes) == 0 && bytes > kStackBytes) {
    pthread_attr_setstacksize(&defaults, kStackBytes);
    pthread_setattr_default_np(&defaults);
  }
  pthread_attr_destroy(&defaults);
}

}  // namespace

void PrepareForMemoryLimit() {
  // glibc reserves 64 MiB of addresses for each thread's heap. They cost no memory, but count against this limit.
  constexpr int kHeapsUnderLimit = 2;
  if (rlimit limit{}; getrlimit(RLIMIT_AS, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY) {
    mallopt(M_ARENA_MAX, kHeapsUnderLimit);
    ShortenStacksOfThreads();
  }
  static const std::terminate_handler usual = std::get_terminate();
  std::set_terminate([] {
    if (!LacksMemoryOrThreads()) usual();
    std::fputs(
        "error: the program has run out of memory or threads. Raise its limit (ulimit -v, ulimit -u, or "
        "TasksMax "
        "under systemd)\n",
        stderr);
    std::_Exit(kNotChecked);
  });
}

}  // namespace symbolon::cli
