#pragma once

#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <functional>
#include <string>
#include <vector>

#include "consensus/entry.h"
#include "consensus/types.h"

namespace symbolon::consensus {

// The members of the cluster at one moment. Voters elect and commit; learners receive everything and decide
// nothing (thesis 4.2.1).
class Configuration {
 public:
  Configuration() = default;
  Configuration(std::vector<NodeId> voters, std::vector<NodeId> learners, size_t liars = 0);

  // Sorted.
  const std::vector<NodeId>& voters() const { return voters_; }
  const std::vector<NodeId>& learners() const { return learners_; }

  // How many voters may lie: f. From 1 on, entries commit by certificates and locks.
  size_t liars() const { return liars_; }
  Configuration WithoutLearners() const { return {voters_, {}, liars_}; }

  bool IsVoter(NodeId node) const;
  bool IsLearner(NodeId node) const;
  bool IsMember(NodeId node) const { return IsVoter(node) || IsLearner(node); }

  // How many nodes vote in one of the two and not in the other, plus the difference of their f.
  static size_t VoterDifference(const Configuration& a, const Configuration& b);

  // Whether `next` may follow: it differs by at most one, and does not bring f back to 0.
  bool IsStepTo(const Configuration& next) const {
    return VoterDifference(*this, next) <= 1 && (liars_ == 0 || next.liars_ > 0);
  }

  // The quorum: any two sets of so many voters share an honest one. With f = 0 it is more than half of them.
  size_t Majority() const { return (voters_.size() + liars_) / 2 + 1; }

  // OK if there are more than 3f voters, no node is listed twice, and no node has the number 0.
  absl::Status Validate() const;

  friend bool operator==(const Configuration&, const Configuration&) = default;
  // "voters 1 2 3, learners 4"
  std::string ToString() const;

 private:
  friend class Fingerprint;

  std::vector<NodeId> voters_;
  std::vector<NodeId> learners_;
  size_t liars_ = 0;
};

// Reads a configuration entry, which names all members and not only the change. Pure.
using ConfigurationReader = std::function<absl::StatusOr<Configuration>(const EntryData&)>;

}  // namespace symbolon::consensus
