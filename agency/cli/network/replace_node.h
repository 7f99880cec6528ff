#pragma once
// Replaces a node, as far as that can be done now. DIR/AGENCY/replacement.json says where a later call goes on.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "cli/console.h"
#include "cli/network/add_node.h"

namespace symbolon::cli {

struct Replacing {
  Path network;
  NewNode wanted;
  std::string old_node = {};             // its name or number; empty: the agency's voter, or its only node
  Path old_folder = {}, old_data = {};   // if they are not where the network's folder and node.toml say
  Path seed = {};                        // likewise
  std::vector<std::string> copies = {};  // of the proposal, which other stewards have signed
  int timeout_s = 120;
};

// Says each step on the console. The result is for --json; its field `done` is false while it waits for somebody.
absl::StatusOr<Json> ReplaceNode(const Console& console, const Replacing& options);

}  // namespace symbolon::cli
