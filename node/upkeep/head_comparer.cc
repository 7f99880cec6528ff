#include "node/upkeep/head_comparer.h"

#include <absl/base/thread_annotations.h>

#include <algorithm>
#include <mutex>
#include <span>
#include <utility>
#include <vector>

#include "base/status_macros.h"

namespace symbolon::node {
namespace {

bool HasMajority(const ledger::Registry& registry, const std::set<uint64_t>& nodes) {
  const auto voters = registry.voters();
  const auto among = std::count_if(voters.begin(), voters.end(), [&](const ledger::Registry::NodeRef& ref) {
    return nodes.contains(ref.node->number);
  });
  return static_cast<size_t>(among) > voters.size() / 2;
}

}  // namespace

struct HeadComparer::Answers {
  std::mutex mutex;
  std::vector<std::pair<uint64_t, absl::StatusOr<api::NewestHead>>> by_node ABSL_GUARDED_BY(mutex);
};

std::shared_ptr<HeadComparer::Answers> HeadComparer::MakeAnswers() {
  return std::make_shared<Answers>();
}

void HeadComparer::Turn(const ledger::Registry& registry, uint64_t size) {
  TakeAnswers(registry);
  Compare(registry, size);
  AskNext(registry);
}

bool HeadComparer::IsOutvoted(const ledger::Registry& registry) const {
  return HasMajority(registry, signed_others_);
}

void HeadComparer::TakeAnswers(const ledger::Registry& registry) {
  std::vector<std::pair<uint64_t, absl::StatusOr<api::NewestHead>>> answers;
  {
    const std::lock_guard lock(answers_->mutex);
    answers.swap(answers_->by_node);
  }
  for (auto& [number, newest] : answers) {
    asked_.erase(number);
    const auto from = registry.FindNode(number);
    if (absl::IsUnavailable(newest.status())) callbacks_.shown(number, 0, false);
    if (!newest.ok() || !from) continue;  // it may have nothing to show yet
    callbacks_.reported(number, newest->report);
    if (!newest->evidence.empty()) callbacks_.evidence(*from->node, newest->evidence);
    auto read = Check(registry, std::move(newest->head));
    if (read.ok()) {
      callbacks_.shown(number, read->head.head.size, HasMajority(registry, read->signers));
      waiting_.try_emplace(number, *std::move(read));
    } else if (!absl::IsUnavailable(read.status())) {
      callbacks_.refused(*from->node, read.status());
    }
  }
}

absl::StatusOr<HeadComparer::Shown> HeadComparer::Check(const ledger::Registry& registry, Bytes bytes) const {
  Shown shown;
  ASSIGN_OR_RETURN(shown.head, ledger::DecodeSignedHead(bytes, network_));
  const Bytes head = ledger::EncodeHead(network_, shown.head.head);
  for (const ledger::HeadSignature& signature : shown.head.signatures) {
    const auto signer = registry.FindNode(signature.node);
    if (!signer) continue;
    if (!ledger::VerifyHeadSignature(head, signature, signer->node->log_key)) {
      return absl::InvalidArgumentError("a signature of " + signer->node->name + " does not verify");
    }
    shown.signers.insert(signature.node);
  }
  if (shown.head.signatures.empty()) return absl::InvalidArgumentError("nobody has signed it");
  // All voters may have become members after what this node has applied.
  if (shown.signers.empty()) return absl::UnavailableError("its signers are not known here yet");
  shown.bytes = std::move(bytes);
  return shown;
}

void HeadComparer::Compare(const ledger::Registry& registry, uint64_t size) {
  for (auto it = waiting_.begin(); it != waiting_.end();) {
    const uint64_t number = it->first;
    const ledger::Head& theirs = it->second.head.head;
    if (theirs.size > size) {
      ++it;
      continue;
    }
    // A tree that cannot be read says nothing; that is found and told elsewhere.
    const auto own_root = callbacks_.root_at(theirs.size);
    if (own_root.ok() && *own_root == theirs.ledger_root) {
      uint64_t& agreed = agreed_[number];
      agreed = std::max(agreed, theirs.size);
    } else if (own_root.ok() && differing_.insert(number).second) {
      const auto name_of = [&](uint64_t node) {
        const auto found = registry.FindNode(node);
        return found ? found->node->name : "";
      };
      std::vector<std::string> signers;
      for (const uint64_t signer : it->second.signers) {
        signed_others_.insert(signer);
        signers.push_back(name_of(signer));
      }
      callbacks_.differs({number, name_of(number), std::move(signers), theirs.size, *own_root,
                          theirs.ledger_root, agreed_[number], std::move(it->second.bytes)});
    }
    it = waiting_.erase(it);
  }
}

void HeadComparer::AskNext(const ledger::Registry& registry) {
  std::set<uint64_t> others;
  for (const auto& ref : registry.members()) {
    const uint64_t number = ref.node->number;
    const bool busy = asked_.contains(number) || differing_.contains(number);
    if (number != self_ && !busy) others.insert(number);
  }
  if (others.empty()) return;
  auto next = others.upper_bound(last_asked_);
  if (next == others.end()) next = others.begin();
  last_asked_ = *next;
  const bool asked =
      callbacks_.fetch(*next, [answers = answers_, number = *next](absl::StatusOr<api::NewestHead> head) {
        const std::lock_guard lock(answers->mutex);
        answers->by_node.emplace_back(number, std::move(head));
      });
  if (asked) asked_.insert(last_asked_);
}

}  // namespace symbolon::node
