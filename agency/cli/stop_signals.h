#pragma once
// Lets a server notify systemd that it is ready, and wait for a signal to stop.

#include <csignal>

namespace symbolon::cli {

// Blocks and returns the signals that stop a server. Call it before other threads start, so that only the calling
// thread receives them. SIGHUP stops the server only at a terminal. Otherwise SIGHUP is ignored, because certificate
// renewal hooks send it.
sigset_t BlockStopSignals();

// Reports that the server is ready, and waits for one of the signals.
void ServeUntil(const sigset_t& signals);

}  // namespace symbolon::cli
