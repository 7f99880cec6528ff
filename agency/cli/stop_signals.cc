#include "cli/stop_signals.h"

#include <fcntl.h>

#include <iostream>

#include "files/file_descriptor.h"
#include "files/systemd.h"

namespace symbolon::cli {

sigset_t BlockStopSignals() {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGINT);
  sigaddset(&signals, SIGTERM);
  if (files::FileDescriptor(open("/dev/tty", O_RDONLY | O_CLOEXEC)).valid()) {
    sigaddset(&signals, SIGHUP);
  } else {
    std::signal(SIGHUP, SIG_IGN);
  }
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
  return signals;
}

void ServeUntil(const sigset_t& signals) {
  std::cout.flush();
  files::NotifySystemd("READY=1");
  int received = 0;
  sigwait(&signals, &received);
}

}  // namespace symbolon::cli
