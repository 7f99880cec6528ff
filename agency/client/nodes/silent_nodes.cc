#include "client/nodes/silent_nodes.h"

#include <vector>

#include "client/nodes/patience.h"

namespace symbolon {

// The probes need the lock to end.
SilentNodes::~SilentNodes() {
  std::vector<Background<void>> probes;
  const absl::MutexLock lock(&mutex_);
  probes.reserve(suspects_.size());
  for (auto& [node, suspect] : suspects_) probes.push_back(std::move(suspect.probing));
}

bool SilentNodes::HasWaitedInVain(Time began, const absl::Status& result) const {
  const bool has_given_up = !result.ok() && api::CancelScope::token().stop_requested();
  return (IsAway(result) || has_given_up) && std::chrono::steady_clock::now() - began >= long_wait_;
}

void SilentNodes::Observe(const std::string& node, Time began, const absl::Status& result) {
  if (HasWaitedInVain(began, result)) StartProbe(node);
}

void SilentNodes::StartProbe(const std::string& node) {
  const absl::MutexLock lock(&mutex_);
  Suspect& suspect = suspects_[node];
  suspect.wanted = std::chrono::steady_clock::now();
  if (std::exchange(suspect.is_probed, true)) return;
  suspect.probing = Background<void>::Start([this, node] { ProbeWhileSilent(node); });
}

void SilentNodes::ProbeWhileSilent(const std::string& node) {
  constexpr std::chrono::minutes kUnwanted{5};
  for (bool is_silent = true; is_silent;) {
    const Time began = std::chrono::steady_clock::now();
    is_silent = HasWaitedInVain(began, probe_(node)) && !api::CancelScope::token().stop_requested();
    const absl::MutexLock lock(&mutex_);
    Suspect& suspect = suspects_.at(node);
    is_silent = is_silent && began < suspect.wanted + kUnwanted;
    if (is_silent && !suspect.is_silent) ++count_;
    suspect.is_silent = suspect.is_probed = is_silent;
  }
}

absl::Status SilentNodes::Check(const std::string& node) {
  const absl::MutexLock lock(&mutex_);
  const auto found = suspects_.find(node);
  if (found == suspects_.end() || !found->second.is_silent) return absl::OkStatus();
  found->second.wanted = std::chrono::steady_clock::now();
  return absl::UnavailableError(node + " has stopped answering, and is asked again as soon as it returns");
}

bool SilentNodes::IsSuspected(const std::string& node) {
  const absl::MutexLock lock(&mutex_);
  const auto found = suspects_.find(node);
  return found != suspects_.end() && found->second.is_probed;
}

uint64_t SilentNodes::count() {
  const absl::MutexLock lock(&mutex_);
  return count_;
}

}  // namespace symbolon
