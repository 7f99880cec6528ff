#pragma once
// Starting and ending symbolond processes on this machine.

#include <absl/status/statusor.h>
#include <sys/types.h>

#include <string>
#include <vector>

#include "provision/layout.h"

namespace symbolon::cli {

// Whether the process is there and not just a zombie.
bool IsRunningProcess(pid_t pid);

// A program beside this one or else on the PATH, e.g. Sibling("symbolond").
absl::StatusOr<Path> Sibling(const std::string& program);

// Starts a process in a session of its own, with no standard input and both outputs appended to `log`.
// If it is a node, NodeProcesses finds it as soon as this returns.
absl::StatusOr<pid_t> SpawnDetached(const std::vector<std::string>& arguments, const Path& log);

// The processes that run the node with this configuration file, whoever started them and by whatever path.
// There is more than one only until the second finds the store locked.
std::vector<pid_t> NodeProcesses(const Path& config);

// The process that holds a lock (fcntl) on the file; 0 when nobody does. 1 when it cannot be seen from here.
pid_t LockHolder(const Path& file);

// Sends SIGTERM and waits; after `grace_ms` SIGKILL. OK also when it was gone already.
absl::Status EndProcess(pid_t pid, int grace_ms);

// Sends SIGKILL and waits until the process is gone.
absl::Status KillProcess(pid_t pid);

}  // namespace symbolon::cli
