#pragma once
// Runs another program for a stage.

#include <absl/status/status.h>

#include <filesystem>
#include <string>
#include <vector>

namespace symbolon::bench {

// Afterwards `log` has its outputs, and nothing else. Unless it exits with 0, the error has their end.
absl::Status RunToItsEnd(const std::vector<std::string>& arguments, const std::filesystem::path& log);

}  // namespace symbolon::bench
