#pragma once
// The sample tables and column mappings from samples/, which the build embeds in the program.

#include <span>
#include <string_view>

namespace symbolon::cli {

struct SampleFile {
  std::string_view name;
  std::string_view content;
};

std::span<const SampleFile> SampleFiles();

}  // namespace symbolon::cli
