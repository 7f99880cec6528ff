// With LD_PRELOAD, this fails a program's file operations and remote calls on demand (io_faults.py).
//
// The file that SYMBOLON_TEST_IO_FAULTS names holds a `struct Plan`, which the test changes while the program runs.
// Operations are numbered from 1, across all threads and programs that share the plan.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <grpc/grpc.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

// A full disk still takes an empty file and a new name. So only operations that need space count as kNeedsSpace.
enum Kind { kOnDisk = 1, kNeedsSpace = 2, kRemote = 4 };

struct Plan {
  _Atomic int64_t count;
  int64_t first, last;  // These operations fail.
  int64_t kinds;        // Only operations of these kinds count.
  int64_t web_port;     // A connection to this port counts as a remote call.
  char folder[256];     // Only files below it count.
  char spared[256];     // A pattern for the rest of the paths that do not count.
};

static struct Plan* plan;

#define NEXT(name) ((__typeof__(&(name)))dlsym(RTLD_NEXT, #name))

__attribute__((constructor)) static void MapPlan(void) {
  const char* const file = getenv("SYMBOLON_TEST_IO_FAULTS");
  const int fd = file == nullptr ? -1 : NEXT(open)(file, O_RDWR | O_CLOEXEC);
  if (fd < 0) return;
  void* const mapped = mmap(nullptr, sizeof *plan, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  if (mapped != MAP_FAILED) plan = mapped;
  close(fd);
}

static bool Counts(enum Kind kind) {
  return plan != nullptr && (plan->kinds & kind) != 0;
}

static bool Fails(enum Kind kind) {
  if (!Counts(kind)) return false;
  const int64_t number = ++plan->count;
  if (number < plan->first || number > plan->last) return false;
  errno = kind == kOnDisk ? EIO : kind == kNeedsSpace ? ENOSPC : ECONNREFUSED;
  return true;
}

static bool FailsAt(enum Kind kind, const char* path) {
  if (!Counts(kind) || strncmp(path, plan->folder, strlen(plan->folder)) != 0) return false;
  return fnmatch(plan->spared, path + strlen(plan->folder), FNM_EXTMATCH) != 0 && Fails(kind);
}

static bool FailsOn(enum Kind kind, int fd) {
  char link[32], path[512] = {0};
  // NOLINTNEXTLINE(clang-analyzer-security.insecureAPI.DeprecatedOrUnsafeBufferHandling): glibc has no snprintf_s.
  if (!Counts(kind) || snprintf(link, sizeof link, "/proc/self/fd/%d", fd) < 0) return false;
  return readlink(link, path, sizeof path - 1) > 0 && FailsAt(kind, path);
}

// NOLINTBEGIN(clang-analyzer-security.VAList): the analyzer does not know the va_start of C23.
int open(const char* path, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  const mode_t mode = (flags & O_CREAT) != 0 ? va_arg(rest, mode_t) : 0;
  va_end(rest);
  return FailsAt(kOnDisk, path) ? -1 : NEXT(open)(path, flags, mode);
}

int openat(int folder, const char* path, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  const mode_t mode = (flags & O_CREAT) != 0 ? va_arg(rest, mode_t) : 0;
  va_end(rest);
  return FailsAt(kOnDisk, path) ? -1 : NEXT(openat)(folder, path, flags, mode);
}
// NOLINTEND(clang-analyzer-security.VAList)

FILE* fopen64(const char* path, const char* mode) {
  return FailsAt(kOnDisk, path) ? nullptr : NEXT(fopen64)(path, mode);
}

int stat(const char* path, struct stat* facts) {
  return FailsAt(kOnDisk, path) ? -1 : NEXT(stat)(path, facts);
}

// Only the first read of a file counts, because its caller treats all alike.
ssize_t read(int fd, void* bytes, size_t size) {
  return Counts(kOnDisk) && lseek(fd, 0, SEEK_CUR) == 0 && FailsOn(kOnDisk, fd) ? -1
                                                                                : NEXT(read)(fd, bytes, size);
}

ssize_t write(int fd, const void* bytes, size_t size) {
  return FailsOn(kNeedsSpace, fd) ? -1 : NEXT(write)(fd, bytes, size);
}

ssize_t pwrite(int fd, const void* bytes, size_t size, off_t offset) {
  return FailsOn(kNeedsSpace, fd) ? -1 : NEXT(pwrite)(fd, bytes, size, offset);
}

DIR* opendir(const char* path) {
  return FailsAt(kOnDisk, path) ? nullptr : NEXT(opendir)(path);
}

int fsync(int fd) {
  return FailsOn(kOnDisk, fd) ? -1 : NEXT(fsync)(fd);
}

int rename(const char* from, const char* to) {
  return FailsAt(kOnDisk, to) ? -1 : NEXT(rename)(from, to);
}

int mkdir(const char* path, mode_t mode) {
  return access(path, F_OK) != 0 && FailsAt(kNeedsSpace, path) ? -1 : NEXT(mkdir)(path, mode);
}

int unlink(const char* path) {
  return FailsAt(kOnDisk, path) ? -1 : NEXT(unlink)(path);
}

int connect(int fd, __CONST_SOCKADDR_ARG address, socklen_t size) {
  const struct sockaddr_in* const inet = address.__sockaddr_in__;
  const bool is_web =
      Counts(kRemote) && inet->sin_family == AF_INET && ntohs(inet->sin_port) == plan->web_port;
  return is_web && Fails(kRemote) ? -1 : NEXT(connect)(fd, address, size);
}

grpc_call* grpc_channel_create_registered_call(grpc_channel* channel, grpc_call* parent, uint32_t mask,
                                               grpc_completion_queue* queue, void* method,
                                               gpr_timespec deadline, void* reserved) {
  grpc_call* const call =
      NEXT(grpc_channel_create_registered_call)(channel, parent, mask, queue, method, deadline, reserved);
  if (Fails(kRemote))
    NEXT(grpc_call_cancel_with_status)(call, GRPC_STATUS_UNAVAILABLE, "a planted fault", nullptr);
  return call;
}
