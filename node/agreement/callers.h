#pragma once
// Who holds a certificate's key: by the registry as applied, and, for nodes of which this one has not heard
// yet as it lags behind, by the decisions that they show.

#include <absl/base/thread_annotations.h>
#include <absl/status/status.h>

#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "api/roles.h"
#include "base/bytes.h"
#include "node/applying/membership_view.h"
#include "node/runtime.h"

namespace symbolon::node {

// Thread-safe.
class Callers {
 public:
  // A removed node is let in as a node: it must be able to hear that it is removed. Raft counts it for
  // nothing, and NodeParts::Deliver lets it say nothing that a leader says.
  std::optional<api::Caller> Find(const MembershipView& view, const Digest& spki) const;

  // `headers`: all decisions and configurations since the genesis, by which the holder of the key claims to
  // be a node. Those that this node has applied itself are skipped; the others are judged as it would judge
  // them when it applies them (ledger::Follow). PERMISSION_DENIED unless they make it a member.
  absl::Status Introduce(const MembershipView& view, const Digest& spki, const std::vector<Bytes>& headers);

  // Where a node is that has introduced itself, to answer it.
  std::optional<ledger::Member> FindIntroduced(uint64_t number) const;

  // The newest members that somebody has shown, and the configurations on the way there by their entries.
  struct ShownMembers {
    ledger::Membership membership;
    std::map<uint64_t, ledger::Configuration> configurations;
  };
  // Null when they are no newer than those of `view`.
  std::shared_ptr<const ShownMembers> Shown(const MembershipView& view) const;
  // The configurations that any node has shown beyond `view`. A liar can show the steps of a decision in another order.
  std::vector<ledger::Configuration> ConfigurationsAhead(const MembershipView& view) const;
  // That node shows what nobody can check who knows only the members known here: it is not let in until it has introduced
  // itself again. Does nothing a moment after it was asked before.
  void AskForIntroduction(uint64_t number, MonotonicTime now);

  // Forgets whom the registry knows by now.
  void OnMembership(const MembershipView& view);

 private:
  struct Introduced {
    ledger::Member member;
    uint64_t version = 0;  // of the registry that knows it
  };
  // Not by the entries' indexes: whoever shows a header can make those up.
  static bool IsNewer(const ledger::Membership& a, const ledger::Membership& b) {
    return std::pair(a.version, a.history.size()) > std::pair(b.version, b.history.size());
  }
  std::shared_ptr<const ShownMembers> ShownLocked(const MembershipView& view) const
      ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  bool IsAsked(uint64_t number) const ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_) {
    return asked_.contains(number);
  }

  mutable std::mutex mutex_;
  std::map<Digest, Introduced> introduced_ ABSL_GUARDED_BY(mutex_);  // at most as many as a network has nodes
  std::shared_ptr<const ShownMembers> shown_ ABSL_GUARDED_BY(mutex_);  // by an introduction
  std::map<uint64_t, std::shared_ptr<const ShownMembers>> shown_by_
      ABSL_GUARDED_BY(mutex_);                        // each node's last
  std::set<uint64_t> asked_ ABSL_GUARDED_BY(mutex_);  // to introduce themselves
  std::map<uint64_t, MonotonicTime> asked_at_ ABSL_GUARDED_BY(mutex_);
};

// What a node shows to introduce itself: the headers of `view`, and those of `later` (by index) that come after them.
std::vector<Bytes> IntroductionOf(const MembershipView& view, const std::map<uint64_t, Bytes>& later);

}  // namespace symbolon::node
