#include "client/nodes/head_memory.h"

#include <fmt/format.h>

#include "api/refusal.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "client/nodes/patience.h"
#include "client/trust/head_order.h"
#include "files/atomic_file.h"
#include "ledger/entries/entry_header.h"
#include "ledger/merkle/proof.h"
#include "ledger/proofs/evidence.h"

namespace symbolon {
namespace {

// Judges why a node has shown no head to a client that knows none. A network that has just begun has none yet. But a node that is
// away must not pass. It would be asked once more, which takes seconds in which the other known nodes may leave.
absl::Status CheckLackOfFirstHead(const absl::Status& why) {
  if (!IsAway(why) || api::HasNoHeadYet(why)) return absl::OkStatus();
  constexpr char kAdvice[] =
      ". If the nodes that this client knows have left the network, put a fresh trust.json beside its "
      "genesis";
  return WithReason({why.code(), std::string(why.message()) + kAdvice}, ReasonOf(why));
}

}  // namespace

absl::StatusOr<ledger::Evidence> MakeEvidence(api::Client& node, const ledger::SignedHead& known,
                                              const ledger::SignedHead& shown) {
  ledger::Evidence evidence{known, shown, {}, {}};
  const uint64_t next = known.head.size + 1;
  if (shown.head.size < next) return evidence;
  RETURN_IF_ERROR(node.ReadEntries(next, next, [&](const api::LedgerEntry& entry) {
    evidence.next_leaf = ledger::EntryLeafHash(entry.header);
    return absl::OkStatus();
  }));
  ASSIGN_OR_RETURN(evidence.path, node.InclusionProof(next, shown.head.size));
  return evidence;
}

absl::Status HeadMemory::Check(api::Client& node) {
  shown_.reset();
  const auto newest = node.Head();
  if (!newest.ok()) return trust_.date() ? newest.status() : CheckLackOfFirstHead(newest.status());
  ASSIGN_OR_RETURN(const ledger::SignedHead head, ledger::DecodeSignedHead(newest->head, trust_.network()));
  RETURN_IF_ERROR(Compare(node, head));
  ledger::Trust trust = trust_;
  if (const auto facts = trust.VerifyHead(head); !facts.ok() || facts->newer_registry) {
    RETURN_IF_ERROR(FollowMembers(node, trust).status());
  }
  RETURN_IF_ERROR(SetDate(newest->head, node.NodeName(), trust));
  shown_ = {head, trust.VerifyHead(head)->time_ms};
  // The stewards' signatures do not say in which entry a decision stands: one node could make that up, and this client would
  // refuse the truth from then on. So a majority must have signed a head over these members.
  const auto& history = trust.membership().history;
  if (!history.empty() && history.back() > head.head.size) return absl::OkStatus();
  const bool is_new =
      !trust_.date() || trust_.date()->head.head != trust.date()->head.head || CorrectsDate(trust, trust_);
  trust_ = std::move(trust);
  // Who may not write here learns it again each time.
  if (is_new) RenewTrustFile(members_file_, trust_).IgnoreError();
  return absl::OkStatus();
}

// A smaller ledger is that of a node that lags behind. It cannot be compared before it has grown.
absl::Status HeadMemory::Compare(api::Client& node, const ledger::SignedHead& head) const {
  if (!trust_.date()) return absl::OkStatus();
  const ledger::SignedHead& known = trust_.date()->head;
  if (head.head.size < known.head.size || head.head == known.head) return absl::OkStatus();
  if (head.head.size == known.head.size) return Accuse(node, head);
  ASSIGN_OR_RETURN(const std::vector<Digest> path, node.ConsistencyProof(known.head.size, head.head.size));
  const bool goes_on = ledger::VerifyConsistency(known.head.size, head.head.size, known.head.ledger_root,
                                                 head.head.ledger_root, path)
                           .ok();
  return goes_on ? absl::OkStatus() : Accuse(node, head);
}

absl::Status HeadMemory::Accuse(api::Client& node, const ledger::SignedHead& head) const {
  const ledger::SignedHead& known = trust_.date()->head;
  std::string what = fmt::format(
      "{} shows another ledger than the one that a majority had signed at {} ({} entries), so its answers "
      "are "
      "not trusted",
      node.NodeName(), TimeText(trust_.date()->time_ms), known.head.size);
  ledger::Trust trust = trust_;
  FollowMembers(node, trust).status().IgnoreError();  // later ones may have signed
  const auto evidence = MakeEvidence(node, known, head);
  if (!evidence.ok() || !CheckEvidence(*evidence, trust.network(), trust.registry()).ok()) {
    return absl::DataLossError(what + ". It has no signatures for it: ask another node");
  }
  const std::string file = fmt::format("{}-{}", evidence_file_, head.head.size);
  RETURN_IF_ERROR(files::WriteFileAtomically(file, EncodeEvidence(trust.network(), *evidence)));
  return absl::DataLossError(fmt::format(
      "{}. The evidence is in {}: give it to the operator of your node (docs/operating/disputes.md)", what,
      file));
}

}  // namespace symbolon
