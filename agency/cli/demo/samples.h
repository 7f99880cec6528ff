#pragma once
// The tables and mappings of samples/, which the build puts into the program.

#include <span>
#include <string_view>

namespace symbolon::cli {

struct SampleFile {
  std::string_view name;
  std::string_view content;
};

std::span<const SampleFile> SampleFiles();

}  // namespace symbolon::cli
