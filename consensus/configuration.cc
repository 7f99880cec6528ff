#include "consensus/configuration.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <utility>

namespace symbolon::consensus {
namespace {

bool Contains(const std::vector<NodeId>& sorted, NodeId node) {
  return std::binary_search(sorted.begin(), sorted.end(), node);
}

}  // namespace

Configuration::Configuration(std::vector<NodeId> voters, std::vector<NodeId> learners, size_t liars)
    : voters_(std::move(voters)), learners_(std::move(learners)), liars_(liars) {
  std::sort(voters_.begin(), voters_.end());
  std::sort(learners_.begin(), learners_.end());
}

bool Configuration::IsVoter(NodeId node) const {
  return Contains(voters_, node);
}

bool Configuration::IsLearner(NodeId node) const {
  return Contains(learners_, node);
}

absl::Status Configuration::Validate() const {
  if (voters_.empty()) return absl::InvalidArgumentError("a configuration needs at least one voter");
  if (voters_.size() <= 3 * liars_)
    return absl::InvalidArgumentError(
        fmt::format("{} voters cannot withstand {} that lie", voters_.size(), liars_));
  std::vector<NodeId> all = voters_;
  all.insert(all.end(), learners_.begin(), learners_.end());
  std::sort(all.begin(), all.end());
  if (all.front() == NodeId(0))
    return absl::InvalidArgumentError("node number 0 is reserved; number nodes from 1");
  if (auto twice = std::adjacent_find(all.begin(), all.end()); twice != all.end()) {
    return absl::InvalidArgumentError(fmt::format("node {} is listed twice in one configuration", *twice));
  }
  return absl::OkStatus();
}

size_t Configuration::VoterDifference(const Configuration& a, const Configuration& b) {
  std::vector<NodeId> difference;
  std::set_symmetric_difference(a.voters_.begin(), a.voters_.end(), b.voters_.begin(), b.voters_.end(),
                                std::back_inserter(difference));
  return difference.size() + std::max(a.liars_, b.liars_) - std::min(a.liars_, b.liars_);
}

std::string Configuration::ToString() const {
  std::string out = fmt::format("voters {}", fmt::join(voters_, " "));
  if (!learners_.empty()) out += fmt::format(", learners {}", fmt::join(learners_, " "));
  if (liars_ > 0) out += fmt::format(", {} may lie", liars_);
  return out;
}

}  // namespace symbolon::consensus
