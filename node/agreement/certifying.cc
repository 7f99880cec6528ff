#include "node/agreement/certifying.h"

#include <map>
#include <memory>

#include "base/labels.h"
#include "base/status_macros.h"
#include "ledger/merkle/proof_builder.h"

namespace symbolon::node {
namespace {

Bytes BytesOfClaim(const Digest& network, const consensus::Claim& claim) {
  Writer out;
  Write(claim, out.Label(labels::kClaim).Fixed(network));
  return out.Take();
}

// The ledger's tree over the whole log: the applied entries from the store, and the others from the tail.
class TreeOfLog final : public ledger::NodeSource {
 public:
  TreeOfLog(const LogTail* tail, const storage::LedgerStore* store) : tail_(tail), store_(store) {}

  absl::StatusOr<Digest> Node(uint8_t level, uint64_t index) const override {  // NOLINT(misc-no-recursion)
    const uint64_t last_entry = (index + 1) << level;
    if (last_entry <= tail_->applied_index()) return store_->SubtreeHash(level, index);
    if (level == 0) {
      const std::optional<Digest> leaf = tail_->LeafAt(consensus::Index(last_entry));
      if (!leaf) return absl::OutOfRangeError("the log ends before this entry");
      return *leaf;
    }
    ASSIGN_OR_RETURN(const Digest left, Node(level - 1, 2 * index));
    ASSIGN_OR_RETURN(const Digest right, Node(level - 1, 2 * index + 1));
    return ledger::NodeHash(left, right);
  }

 private:
  const LogTail* tail_;
  const storage::LedgerStore* store_;
};

template <typename T>
std::optional<T> IfReadable(absl::StatusOr<T> read) {
  return read.ok() ? std::optional<T>(*std::move(read)) : std::nullopt;
}

}  // namespace

Signature SignClaim(const Digest& network, const consensus::Claim& claim, const SigningKey& log_key) {
  return log_key.Sign(BytesOfClaim(network, claim));
}

consensus::Certifying MakeCertifying(const Digest& network, const SigningKey* log_key,
                                     const std::function<KnownMembers()>& known, const LogTail* tail,
                                     const storage::LedgerStore* store) {
  consensus::Certifying out;
  // This node's newest ACK and LOCK come back in certificates, and need no check there.
  const auto own =
      std::make_shared<std::map<consensus::Claim::Kind, std::pair<consensus::Claim, Signature>>>();
  out.sign = [network, log_key, own](const consensus::Claim& claim) {
    const Signature signature = SignClaim(network, claim, *log_key);
    if (log_key->Failure().ok()) (*own)[claim.kind] = {claim, signature};
    return signature;
  };
  out.check = [network, log_key, known, own](consensus::NodeId voter, const consensus::Claim& claim,
                                             const Signature& signature) {
    const KnownMembers members = known();
    const auto signer = members.newest().registry->FindNode(voter.value());
    const auto made = own->find(claim.kind);
    const bool is_own = signer && signer->node->log_key == log_key->public_key() && made != own->end() &&
                        made->second == std::pair(claim, signature);
    return is_own ? consensus::Signing::Check::kGood
                  : members.Check(voter, BytesOfClaim(network, claim), signature);
  };
  out.configurations_ahead = [known] { return known().Ahead(); };
  out.root = [tail, store](consensus::Index last, std::span<const consensus::Entry> more) {
    if (last.value() >= tail->applied_index()) return tail->RootAt(last, more);
    return more.empty() ? IfReadable(store->RootAt(last.value())) : std::nullopt;
  };
  out.path = [tail, store](consensus::Index from, consensus::Index to) {
    return IfReadable(ledger::BuildConsistency(from.value(), to.value(), TreeOfLog(tail, store)));
  };
  out.is_path = [](const consensus::Position& from, const consensus::Position& to,
                   std::span<const Digest> path) {
    return ledger::VerifyConsistency(from.index.value(), to.index.value(), from.root, to.root, path).ok();
  };
  return out;
}

}  // namespace symbolon::node
