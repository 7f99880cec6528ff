#pragma once
// How a server tells systemd that it listens, and learns that it must stop.

#include <csignal>

namespace symbolon::cli {

// Blocks and returns the signals that stop a server. Call it before other threads start, so that only this one receives
// them. SIGHUP is among them only at a terminal. Elsewhere it comes from a hook that has renewed a certificate, and is
// ignored.
sigset_t BlockStopSignals();

// Reports that the server is ready, and waits for one of the signals.
void ServeUntil(const sigset_t& signals);

}  // namespace symbolon::cli
