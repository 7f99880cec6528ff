#include "client/nodes/receipt_check.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "client/profile/profile.h"
#include "ledger/entries/governance.h"
#include "ledger/proofs/receipt.h"

namespace symbolon {
namespace {

// Whether a newer list of members may give another answer: voters or keys have changed since the genesis that
// is pinned, or while this runs.
bool DependsOnNewerMembers(const ledger::Checked<ledger::ReceiptFacts>& facts) {
  if (facts.ok()) return facts->head.newer_registry;
  return facts.reason() == ledger::Verdict::kVotersUnknown ||
         facts.reason() == ledger::Verdict::kTrustOutdated;
}

bool IsOf(const ledger::EntryHeader& entry, ByteView sent) {
  if (entry.kind != ledger::Kind::kGovernance) return entry.payload == sent;
  const auto there = ledger::DecodeDecision(entry.payload);
  const auto decision = ledger::DecodeDecision(sent);
  return there.ok() && decision.ok() && there->proposal_bytes == decision->proposal_bytes;
}

// An honest node gives a receipt only under a head that a quorum has signed. With a bare majority, one liar could later
// get an older state signed by the remaining voters, and show it as new.
bool LacksQuorum(const ledger::HeadFacts& head, const ledger::Trust& trust) {
  const ledger::Membership& members = trust.membership();
  const bool has_present_members = members.history.empty() || members.history.back() <= head.size;
  return has_present_members && 2 * head.signers.size() <= trust.VotersNow().size() + members.in_force.liars;
}

}  // namespace

absl::StatusOr<ledger::EntryHeader> CheckReceipt(const api::Submitted& answer, ByteView sent,
                                                 api::Client& client, ledger::Trust& trust) {
  const auto refuse = [&](const std::string& why) {
    return absl::DataLossError(
        fmt::format("nothing is proved to have happened: the receipt that node {} gave {}. Do not believe "
                    "this node, or the leader that it asked. Put the name of another node into client.toml "
                    "(node = \"NAME\") and run the same command again: what was sent counts once, however "
                    "often it is sent",
                    client.NodeName(), why));
  };
  const auto receipt = ledger::DecodeReceipt(answer.receipt);
  if (!receipt.ok()) return refuse("cannot be read");
  RETURN_IF_ERROR(ledger::CheckRules(receipt->entry_header));
  auto facts = ledger::VerifyReceipt(*receipt, trust);
  if (DependsOnNewerMembers(facts)) {
    // A client that has just given up its own key is answered no more. Then the receipt itself says who the members are.
    const absl::Status followed = FollowMembers(client, trust).status();
    if (!absl::IsPermissionDenied(followed) || !trust.Follow(receipt->entry_header).ok())
      RETURN_IF_ERROR(followed);
    facts = ledger::VerifyReceipt(*receipt, trust);
  }
  if (!facts.ok()) return refuse("does not verify: " + facts.message());
  if (LacksQuorum(facts->head, trust)) return refuse("is not signed by a quorum of the voters");
  if (!IsOf(facts->entry, sent)) return refuse("is of another entry");
  const std::vector<uint64_t>& decided = trust.membership().history;
  if (facts->entry.kind == ledger::Kind::kGovernance &&
      !std::ranges::binary_search(decided, facts->entry.index)) {
    return refuse("is of a decision that the ledger has rejected");
  }
  return facts->entry;
}

}  // namespace symbolon
