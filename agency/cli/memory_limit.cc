#include "cli/memory_limit.h"

#include <malloc.h>
#include <pthread.h>
#include <sys/resource.h>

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

}  // namespace

void PrepareForMemoryLimit() {
  // glibc reserves 64 MiB of addresses for each thread's heap. They cost no memory, but count against this limit.
  constexpr int kHeapsUnderLimit = 2;
  if (rlimit limit{}; getrlimit(RLIMIT_AS, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY)
    mallopt(M_ARENA_MAX, kHeapsUnderLimit);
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
