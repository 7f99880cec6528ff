#pragma once
// Reports a service's state to systemd.

namespace symbolon::files {

// `state` is such as "READY=1". It does nothing outside a unit, or in a program that was built without libsystemd.
void NotifySystemd(const char* state);

}  // namespace symbolon::files
