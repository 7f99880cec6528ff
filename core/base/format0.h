#pragma once
// Format 0 is what the programs of commit 305b418 wrote. Later programs recognise it, and leave it unchanged.

#include <string>
#include <string_view>

namespace symbolon {

// Returns "this is a data folder of format 0 ...", with what to do. `what` has its article.
inline std::string Format0Message(std::string_view what, std::string_view way_forward) {
  return "this is " + std::string(what) +
         " of format 0 (Symbolon at commit 305b418), and was left as it is: " + std::string(way_forward) +
         ". See docs/upgrading.md#format-0";
}

}  // namespace symbolon
