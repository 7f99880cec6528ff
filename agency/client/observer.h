#pragma once
// Callbacks for messages and progress. The library itself prints nothing.

#include <cstdint>
#include <functional>
#include <string>

namespace symbolon {

// Receives a message for the user, for example that the client is trying another node. The message may contain
// untrusted text (client/visible.h). The callback may run on any thread.
using Note = std::function<void(const std::string& text)>;
inline void NoNote(const std::string& /*text*/) {}

// Receives the messages and the progress of a long operation.
struct Observer {
  Note note = NoNote;
  std::function<void(uint64_t done, uint64_t total)> progress = [](uint64_t, uint64_t) {};
};

}  // namespace symbolon
