#include "client/audit/forks.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <future>
#include <span>

#include "base/status_macros.h"
#include "client/nodes/connect.h"
#include "client/nodes/head_memory.h"
#include "ledger/merkle/proof_builder.h"

namespace symbolon {
namespace {

using FollowSource = std::function<absl::Status(ledger::Trust&)>;

// One node can sign anything, so both heads need a majority. The two sides may have decided on different members.
std::optional<Fork> ProveFork(Fork fork, const ledger::Trust& own, const FollowSource& follow) {
  if (absl::IsInvalidArgument(CheckEvidence(fork.evidence, own.network(), own.registry()).status()))
    return std::nullopt;
  auto theirs = ledger::Trust::FromGenesis(ledger::EncodeGenesis(own.genesis()).value_or(""));
  if (!theirs.ok()) return std::nullopt;
  follow(*theirs).IgnoreError();
  for (const ledger::SignedHead* const one : {&fork.evidence.first, &fork.evidence.second}) {
    const Bytes bytes = ledger::EncodeHead(own.network(), one->head);
    const auto has_majority = [&](const ledger::Trust& by) {
      return by.VerifySignatures(one->head.voters_index, bytes, one->signatures).ok();
    };
    if (!has_majority(own) && !has_majority(*theirs)) return std::nullopt;
  }
  const ledger::Trust& wider = theirs->followed().size() > own.followed().size() ? *theirs : own;
  auto facts = CheckEvidence(fork.evidence, own.network(), wider.registry());
  if (!facts.ok()) return std::nullopt;
  fork.facts = *std::move(facts);
  return fork;
}

bool MayContradict(const ledger::Head& earlier, const ledger::Head& later) {
  return earlier.size != 0 && earlier.size <= later.size && earlier != later;
}

std::optional<Fork> FindForkAtNode(const ClientProfile& profile, const ledger::Trust& trust, SeenHead& shown,
                                   std::span<const SeenHead> others) {
  constexpr int kProofWithinMs = 30'000;
  const auto node = ConnectTo(profile, shown.source, kProofWithinMs);
  if (!node.ok()) return std::nullopt;
  const auto follow = [&](ledger::Trust& theirs) { return FollowMembers(**node, theirs).status(); };
  std::vector<ledger::Head> done;
  for (const SeenHead& other : others) {
    const ledger::Head &earlier = other.head.head, &later = shown.head.head;
    if (!MayContradict(earlier, later) || std::ranges::count(done, earlier) > 0) continue;
    if (earlier.size < later.size) {
      const auto path = (*node)->ConsistencyProof(earlier.size, later.size);
      shown.lacks_proof |= !path.ok();
      if (!path.ok()) break;
      if (ledger::VerifyConsistency(earlier.size, later.size, earlier.ledger_root, later.ledger_root, *path)
              .ok()) {
        done.push_back(earlier);
        continue;
      }
    }
    const auto evidence = MakeEvidence(**node, other.head, shown.head);
    shown.lacks_proof |= !evidence.ok() || !CheckEvidence(*evidence, trust.network(), trust.registry()).ok();
    if (!evidence.ok()) continue;
    if (auto fork = ProveFork({other.source, shown.source, *evidence, {}}, trust, follow)) return fork;
  }
  for (const Bytes& bytes : shown.evidence) {
    const std::string source = "the evidence of " + shown.source;
    const auto evidence = ledger::DecodeEvidence(bytes, trust.network());
    if (!evidence.ok()) continue;
    if (auto fork = ProveFork({source, source, *evidence, {}}, trust, follow)) return fork;
  }
  return std::nullopt;
}

std::string DescribeSide(const ledger::SignedHead& head, const std::string& source,
                         const std::vector<ledger::EvidenceFacts::Signer>& signers) {
  std::vector<std::string> names(signers.size());
  std::ranges::transform(signers, names.begin(), &ledger::EvidenceFacts::Signer::node);
  return fmt::format("has {} entries, comes from {}, and is signed by {}", head.head.size, source,
                     fmt::join(names, ", "));
}

}  // namespace

std::optional<Fork> FindFork(const ClientProfile& profile, const ledger::Trust& trust,
                             std::vector<SeenHead>& heads, size_t compared) {
  std::vector<std::future<std::optional<Fork>>> asked;
  for (size_t i = 0; i < heads.size(); ++i) {
    if (!heads[i].is_of_node) continue;
    asked.push_back(std::async(std::launch::async, [&, i] {
      return FindForkAtNode(profile, trust, heads[i], std::span(heads).subspan(i < compared ? compared : 0));
    }));
  }
  for (auto& one : asked) {
    if (std::optional<Fork> fork = one.get()) return fork;
  }
  return std::nullopt;
}

// A damaged tile gives no path to the signed root, and so no evidence. The replay names that file.
std::optional<Fork> FindFork(const ExportReader& reader, const ledger::Trust& trust,
                             const std::vector<SeenHead>& heads) {
  const auto end = ledger::DecodeSignedHead(reader.head().head, trust.network());
  if (!end.ok()) return std::nullopt;
  const ExportedTree tree(reader, end->head.size);
  for (const SeenHead& other : heads) {
    if (!MayContradict(other.head.head, end->head)) continue;
    ledger::Evidence evidence{other.head, *end, {}, {}};
    if (const uint64_t size = other.head.head.size; size < end->head.size) {
      evidence.next_leaf = tree.Node(0, size).value_or(Digest());
      evidence.path = ledger::BuildInclusion(size, end->head.size, tree).value_or(ledger::Proof());
    }
    const auto follow = [&](ledger::Trust& theirs) { return reader.FollowMembers(theirs); };
    if (auto fork = ProveFork({other.source, "the export", evidence, {}}, trust, follow)) return fork;
  }
  return std::nullopt;
}

std::string Describe(const Fork& fork) {
  return fmt::format(
      "The ledger has forked: majorities of the voters have signed two heads that contradict each other. One "
      "{}. The other {}. "
      "{} signed both. {}. Follow Disputes in the manual (docs/operating/disputes.md).",
      DescribeSide(fork.evidence.first, fork.first_source, fork.facts.first),
      DescribeSide(fork.evidence.second, fork.second_source, fork.facts.second),
      fork.facts.liars.empty() ? "Nobody" : fmt::to_string(fmt::join(fork.facts.liars, ", ")),
      fork.file.empty() ? "No file could be written, but --json prints the evidence"
                        : "The evidence is in " + fork.file);
}

}  // namespace symbolon
