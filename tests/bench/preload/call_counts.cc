#include "call_counts.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <sodium.h>
#include <sys/mman.h>
#include <unistd.h>

#include <atomic>
#include <cstdlib>

namespace {

using symbolon::bench::CallCounts;

CallCounts* MapCounts() {
  const char* const path = std::getenv(symbolon::bench::kCallCountsVariable);
  const int file = path == nullptr ? -1 : open(path, O_RDWR | O_CLOEXEC);
  void* const mapped = mmap(nullptr, sizeof(CallCounts), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (mapped == MAP_FAILED) std::abort();
  close(file);
  return static_cast<CallCounts*>(mapped);
}

void Count(uint64_t CallCounts::*counter) {
  static CallCounts* const counts = MapCounts();
  std::atomic_ref(counts->*counter).fetch_add(1, std::memory_order_relaxed);
}

}  // namespace

#define COUNT_AND_CALL(counter, function, ...)                                                   \
  static const auto real = reinterpret_cast<decltype(&(function))>(dlsym(RTLD_NEXT, #function)); \
  Count(&CallCounts::counter);                                                                   \
  return real(__VA_ARGS__)

extern "C" {

int fsync(int fd) {
  COUNT_AND_CALL(syncs, fsync, fd);
}

int fdatasync(int fildes) {
  COUNT_AND_CALL(syncs, fdatasync, fildes);
}

ssize_t pwrite(int fd, const void* buf, size_t n, off_t offset) {
  static const auto real = reinterpret_cast<decltype(&pwrite)>(dlsym(RTLD_NEXT, "pwrite"));
  if ((fcntl(fd, F_GETFL) & O_DSYNC) != 0) Count(&CallCounts::syncs);
  return real(fd, buf, n, offset);
}

int crypto_sign_verify_detached(const unsigned char* sig, const unsigned char* m, unsigned long long mlen,
                                const unsigned char* pk) {
  COUNT_AND_CALL(signature_checks, crypto_sign_verify_detached, sig, m, mlen, pk);
}
}
