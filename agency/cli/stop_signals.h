#pragma once
// Lets a server notify systemd that it is ready, and wait for a signal to stop.

#include <csignal>

namespace symbolon::cli {

// Adds the signals that stop a server to this thread's signal mask, and returns them. Call it before other threads
// start, so that the threads inherit the mask and only ServeUntil receives the signals. SIGHUP stops the server only at
// a terminal. Otherwise SIGHUP is ignored, because certificate renewal hooks send it.
sigset_t BlockStopSignals();

// Reports that the server is ready, and waits for one of the signals.
void ServeUntil(const sigset_t& signals);

}  // namespace symbolon::cli
