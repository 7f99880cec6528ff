#include "client/nodes/moved_node.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "client/nodes/background.h"
#include "client/nodes/connect.h"
#include "client/nodes/head_memory.h"

namespace symbolon {

bool LearnsOfMove(const ClientProfile& profile, const std::string& name) {
  constexpr int kOthersWithinMs = 2000;
  const auto trust = LoadTrust(profile);
  const auto before = trust.ok() ? trust->registry().FindNodeByName(name) : std::nullopt;
  if (!before) return false;
  const auto knows_more = [&](const std::string& voter) {
    const auto other = ConnectTo(profile, voter, kOthersWithinMs);
    HeadMemory memory(profile, *trust);
    return other.ok() && memory.Check(**other).ok() &&
           *memory.trust().registry().FindNodeByName(name)->node != *before->node;
  };
  std::vector<Background<bool>> asked;
  for (const std::string& voter : trust->VotersNow()) {
    if (voter != name) asked.push_back(Background<bool>::Start([=] { return knows_more(voter); }));
  }
  return std::ranges::any_of(asked, &Background<bool>::Take);
}

}  // namespace symbolon
