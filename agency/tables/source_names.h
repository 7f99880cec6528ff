#pragma once
// The office gives these names to sources itself, so a mapping of version 4 cannot have them.

#include <string_view>

namespace symbolon::office {

// A source without a name is called by this prefix, and by a hash of what its mapping reads.
inline constexpr std::string_view kUnnamedSource = "unnamed mapping ";
inline constexpr char kOpenCrvsSource[] = "OpenCRVS";

inline bool IsUnnamed(std::string_view name) {
  return name.starts_with(kUnnamedSource);
}

}  // namespace symbolon::office
