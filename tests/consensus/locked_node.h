#pragma once
// Node 1 of a network in which one voter may lie. A test can write anybody's signature.

#include <span>

#include "base/sha256.h"
#include "ledger/merkle/hash.h"
#include "ledger/merkle/memory_tree.h"
#include "tests/consensus/test_node.h"

namespace symbolon::consensus {

inline Configuration OneMayLie(uint64_t voters) {
  return {Ids(1, voters), {}, 1};
}

inline ledger::MemoryTree TreeOf(std::span<const Entry> entries, std::span<const Entry> more = {}) {
  ledger::MemoryTree tree;
  for (const std::span<const Entry> part : {entries, more}) {
    for (const Entry& entry : part) tree.Append(ledger::LeafHash(entry.data->header));
  }
  return tree;
}

// Of a whole log; with `index`, of its beginning.
inline Position EndOf(const std::vector<Entry>& log, size_t index = SIZE_MAX) {
  const std::span<const Entry> entries(log.data(), std::min(index, log.size()));
  return entries.empty() ? Position()
                         : Position{entries.back().index, entries.back().term, TreeOf(entries).Root()};
}

inline Signature SignatureOf(NodeId voter, const Claim& claim) {
  Writer out;
  Write(claim, out.U64(voter.value()));
  Signature signature{};
  std::ranges::copy(Sha256(out.bytes()), signature.begin());
  return signature;
}

inline CertificatePtr SignedBy(const std::vector<NodeId>& signers, const Claim& claim) {
  Certificate certificate{claim, {}};
  for (const NodeId voter : signers) certificate.signatures.push_back({voter, SignatureOf(voter, claim)});
  return std::make_shared<const Certificate>(certificate);
}
inline CertificatePtr CertificateOf(const Position& position) {
  return SignedBy(Ids(2, 4), {Claim::Kind::kAck, position, OneMayLie(4)});
}
inline CertificatePtr ProofOf(const Position& position) {
  return SignedBy(Ids(2, 4), {Claim::Kind::kLock, position, OneMayLie(4)});
}

class LockedNode {
 public:
  static constexpr size_t kWindow = 1000;

  // In every configuration entry one voter may lie.
  explicit LockedNode(const Configuration& genesis = OneMayLie(4), TraceSink trace = nullptr)
      : node({.configuration = genesis,
              .tune = [this](Options& options) { Tune(options); },
              .trace = std::move(trace)}) {
    node.complete = [this](const Effects& effects) {
      handed_.Write(effects.append);
      if (effects.locks) stored = *effects.locks;
    };
  }

  Raft& raft() { return node.raft(); }
  Position end() { return EndOf(node.disk().entries()); }

  // Node 2 leads that term, and sends its `log` after the first `known` entries, up to `last`.
  absl::Status Append(uint64_t term, const std::vector<Entry>& log, size_t known = 0,
                      size_t last = SIZE_MAX) {
    const Position prev = EndOf(log, known);
    const auto entries = std::span(log).first(std::min(last, log.size())).subspan(known);
    return node.Step(Msg(2, 1, term,
                         AppendRequest{.prev = prev.in_log(),
                                       .entries = {entries.begin(), entries.end()},
                                       .commit = Index(log.size()),
                                       .match = Index(),
                                       .root = prev.root}));
  }
  absl::Status Ask(uint64_t term, SignRequest request) {
    return node.Step(Msg(2, 1, term, std::move(request)));
  }

  // What it has signed since it was last asked.
  SignReply Signed() {
    const std::vector<SignReply> replies = Bodies<SignReply>(node.Sent());
    return replies.empty() ? SignReply() : replies.back();
  }

  // Its log is cut back, but the mark stays.
  void LoseAllBut(size_t entries) {
    node.disk().mutable_entries().resize(entries);
    handed_.mutable_entries().resize(entries);
    stored.certificate = nullptr;
    node.Restart();
  }

 private:
  void Tune(Options& options) {
    options.locks = stored;
    if (lost != LogPosition()) options.standing = Standing::kRecovering;
    options.promised = lost;
    options.window_bytes = kWindow;
    if (inflight_bytes != 0) options.max_append_bytes = options.max_inflight_bytes = inflight_bytes;
    options.announces_commit = false;
    options.read_configuration = [](const EntryData& data) -> absl::StatusOr<Configuration> {
      return Configuration(ReadConfigurationData(data).value().voters(), {}, 1);
    };
    options.certifying = {
        .sign = [](const Claim& claim) { return SignatureOf(N(1), claim); },
        .check =
            [](NodeId voter, const Claim& claim, const Signature& signature) {
              return signature == SignatureOf(voter, claim) ? Signing::Check::kGood : Signing::Check::kWrong;
            },
        .configurations_ahead = [] { return std::vector<Configuration>(); },
        .root =
            [this](Index last, std::span<const Entry> more) {
              const std::span<const Entry> handed(handed_.entries());
              return TreeOf(handed.first(std::min<size_t>(last.value(), handed.size())), more).Root();
            },
        .path = [this](Index from,
                       Index to) { return TreeOf(handed_.entries()).Consistency(from.value(), to.value()); },
        .is_path =
            [](const Position& from, const Position& to, std::span<const Digest> path) {
              return ledger::VerifyConsistency(from.index.value(), to.index.value(), from.root, to.root, path)
                  .ok();
            }};
  }

  MemoryLog handed_;

 public:
  Locks stored;               // as the Effects have left them
  LogPosition lost;           // if set, it starts as recovering up to there
  size_t inflight_bytes = 0;  // if set, it sends no more to a follower that does not answer
  TestNode node;
};

}  // namespace symbolon::consensus
