#pragma once
// The library prints nothing. A caller who wants to hear of its work gives these functions.

#include <cstdint>
#include <functional>
#include <string>

namespace symbolon {

// Takes a remark for a person, such as that another node is asked. It may hold text of others (client/visible.h), and may
// come on any thread.
using Note = std::function<void(const std::string& text)>;
inline void NoNote(const std::string& /*text*/) {}

// Of long work.
struct Observer {
  Note note = NoNote;
  std::function<void(uint64_t done, uint64_t total)> progress = [](uint64_t, uint64_t) {};
};

}  // namespace symbolon
