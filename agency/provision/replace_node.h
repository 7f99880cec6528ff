#pragma once
// Replaces a node, as far as that can be done now. DIR/AGENCY/replacement.json says where a later call resumes.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/json.h"
#include "client/observer.h"
#include "provision/add_node.h"

namespace symbolon::cli {

struct Replacing {
  Path network;
  NewNode wanted;
  std::string old_node = {};             // its name or number; empty: the agency's voter, or its only node
  Path old_folder = {}, old_data = {};   // if they are not where the network's folder and node.toml say
  Path seed = {};                        // the look-up seed, if it is not in its usual place
  std::vector<std::string> copies = {};  // copies of the proposal that other stewards have signed
  int timeout_s = 120;
};

// Receives the steps of a replacement, as text for the operator.
struct ReplacementObserver {
  Note done, warning, failure;
  Note detail;                                // more about the last step, such as the command to run next
  Note waits_for;                             // what holds up a decision
  Note note;                                  // remarks of the client library
  std::function<void(const Json&)> proposal;  // what the stewards must sign, from DescribeAdmission
};

// Returns a summary for scripts. Its field `done` is false while it waits for somebody.
absl::StatusOr<Json> ReplaceNode(const ReplacementObserver& observer, const Replacing& options);

}  // namespace symbolon::cli
