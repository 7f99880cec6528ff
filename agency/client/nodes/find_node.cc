#include "client/nodes/find_node.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <charconv>
#include <vector>

namespace symbolon {

absl::StatusOr<ledger::Registry::NodeRef> FindNode(const ledger::Registry& registry,
                                                   const std::string& which) {
  uint64_t number = 0;
  const auto [end, error] = std::from_chars(which.data(), which.data() + which.size(), number);
  const bool is_number = error == std::errc() && end == which.data() + which.size();
  const auto found = is_number ? registry.FindNode(number) : registry.FindNodeByName(which);
  if (found) return *found;
  std::vector<std::string> of_agency;
  for (const auto& member : registry.members()) {
    if (member.agency->id == which) of_agency.push_back(member.node->name);
  }
  const std::string hint = of_agency.empty() ? "`symbolon member list` shows the nodes"
                                             : fmt::format("that is an agency, so name its node: {}",
                                                           fmt::join(of_agency, " or "));
  return absl::NotFoundError(fmt::format("no node has the number or name {}: {}", which, hint));
}

}  // namespace symbolon
