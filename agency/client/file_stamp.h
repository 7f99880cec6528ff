// Tells whether a file has changed, without reading it.
#pragma once

#include <fmt/format.h>
#include <sys/stat.h>

#include <string>

namespace symbolon {

// Returns a string of file metadata that changes when the file is written, replaced or removed. It does not detect disk
// corruption.
inline std::string StampOfFile(const std::string& file) {
  struct stat facts {};
  if (::stat(file.c_str(), &facts) != 0) return "none;";
  return fmt::format("{} {} {} {}.{};", facts.st_dev, facts.st_ino, facts.st_size, facts.st_ctim.tv_sec,
                     facts.st_ctim.tv_nsec);
}

}  // namespace symbolon
