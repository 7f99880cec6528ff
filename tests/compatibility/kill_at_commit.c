// With LD_PRELOAD, this kills the program at the commit whose number is in SYMBOLON_TEST_KILL_AT: when SQLite syncs a file, or
// before PostgreSQL gets a COMMIT.
#define _GNU_SOURCE
#include <signal.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

static void CountCommit(void) {
  static atomic_long count;
  const char* const fatal = getenv("SYMBOLON_TEST_KILL_AT");
  if (fatal != nullptr && ++count == strtol(fatal, nullptr, 10)) raise(SIGKILL);
}

int fsync(int file) {
  CountCommit();
  return (int)syscall(SYS_fsync, file);
}

int fdatasync(int file) {
  return fsync(file);
}

ssize_t send(int connection, const void* bytes, size_t size, int flags) {
  if (memmem(bytes, size, "COMMIT", sizeof "COMMIT") != nullptr) CountCommit();
  return sendto(connection, bytes, size, flags, nullptr, 0);
}
