#pragma once
// The error message for data in format 0, the obsolete format of commit 305b418. Later versions recognise such data,
// and leave it unchanged.

#include <string>
#include <string_view>

namespace symbolon {

// `what` names the data with its article, such as "a data folder". `way_forward` tells the user what to do.
inline std::string Format0Message(std::string_view what, std::string_view way_forward) {
  return "this is " + std::string(what) +
         " of format 0 (Symbolon at commit 305b418), and was left as it is: " + std::string(way_forward) +
         ". See docs/upgrading.md#format-0";
}

}  // namespace symbolon
