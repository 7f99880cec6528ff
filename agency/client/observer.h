#pragma once
// The library prints nothing. A caller who wants remarks and progress supplies these callbacks.

#include <cstdint>
#include <functional>
#include <string>

namespace symbolon {

// Takes a remark for a person, such as that another node is asked. It may hold untrusted text (client/visible.h), and may
// come on any thread.
using Note = std::function<void(const std::string& text)>;
inline void NoNote(const std::string& /*text*/) {}

// Receives the remarks and the progress of a long operation.
struct Observer {
  Note note = NoNote;
  std::function<void(uint64_t done, uint64_t total)> progress = [](uint64_t, uint64_t) {};
};

}  // namespace symbolon
