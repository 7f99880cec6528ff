#pragma once
// A small network with deterministic keys, transactions signed with them, and a ledger in memory that is
// written as a node would write it. Header-only, for the tests of every room above ledger/ too.

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <string>
#include <utility>
#include <vector>

#include "base/ed25519.h"
#include "base/sha256.h"
#include "ledger/entries/batch.h"
#include "ledger/entries/status_change.h"
#include "ledger/index.h"
#include "ledger/members/genesis.h"
#include "ledger/merkle/memory_tree.h"
#include "ledger/proofs/attestation_proof.h"
#include "ledger/proofs/receipt.h"
#include "ledger/proofs/tag_proof.h"
#include "ledger/state/state.h"
#include "tests/ledger/bodies.h"

namespace symbolon::ledger::fixtures {

inline constexpr uint64_t kDay = 86400;
inline constexpr uint64_t kStartTime = 20000 * kDay;  // seconds; on the grid of a day

// The value, or the end of the test program with the error.
template <typename T>
T Get(absl::StatusOr<T> value) {
  if (!value.ok()) {
    std::cerr << "fixture: " << value.status() << std::endl;
    std::abort();
  }
  return *std::move(value);
}

inline Digest DigestOf(const std::string& text) {
  return Sha256(text);
}

// The same key for the same name, always.
inline SigningKey KeyNamed(const std::string& name) {
  return SigningKey::FromSeed(Secret<32>(DigestOf(name)));
}

// The keys of a node follow from its name.
inline SigningKey LogKeyOf(const std::string& node_name) {
  return KeyNamed("log key of " + node_name);
}
inline Node MakeNode(uint64_t number, NodeKind kind, const std::string& name) {
  return {number,
          name,
          kind,
          fmt::format("node{}.example:7400", number),
          DigestOf("tls key of " + name),
          LogKeyOf(name).public_key(),
          KeyNamed("cosigning key of " + name).public_key()};
}

// Agencies AAA-REG, BBB-REG, ...; agency i has batch keys 1 (open) and 2 (valid at entries 100 to 199), one
// node, a voter with number i + 1, and one client certificate of each role. The first three have a steward
// each, two of whom decide.
class TestNetwork {
 public:
  explicit TestNetwork(size_t agencies = 3, uint32_t granularity_s = kDay, bool issue_all = false) {
    genesis_.origin = "ledger.example/test";
    genesis_.created_ms = kStartTime * 1000;
    genesis_.registry.issue_time_granularity_s = granularity_s;
    for (size_t i = 0; i < agencies; ++i) genesis_.registry.agencies.push_back(MakeAgency(i));
    for (Agency& agency : genesis_.registry.agencies) {
      if (issue_all) agency.record_types = {1, 2, 3, 4, 5, 6};
    }
    const size_t stewards = std::min<size_t>(agencies, 3);
    for (size_t i = 0; i < stewards; ++i) genesis_.registry.stewards.push_back(StewardOf(i));
    genesis_.registry.steward_threshold = static_cast<uint8_t>(std::min<size_t>(stewards, 2));
    SortRegistry(genesis_.registry);
    genesis_bytes_ = Get(EncodeGenesis(genesis_));
    id_ = NetworkId(genesis_bytes_);
  }

  explicit TestNetwork(Genesis genesis)
      : genesis_(std::move(genesis)),
        genesis_bytes_(Get(EncodeGenesis(genesis_))),
        id_(NetworkId(genesis_bytes_)) {}

  static std::string AgencyId(size_t i) { return std::string(3, static_cast<char>('A' + i)) + "-REG"; }
  static std::string NodeName(size_t i) { return AgencyId(i) + "-1"; }
  static SigningKey BatchKeyOf(size_t i, uint32_t key_id = 1) {
    return KeyNamed(fmt::format("batch key {} of agency {}", key_id, i));
  }
  static SigningKey LogKey(size_t i) { return LogKeyOf(NodeName(i)); }
  static Node NodeOf(size_t i) { return MakeNode(i + 1, NodeKind::kVoter, NodeName(i)); }
  static SigningKey StewardKey(size_t i) { return KeyNamed(fmt::format("steward of agency {}", i)); }
  static Steward StewardOf(size_t i) { return {AgencyId(i), 1, StewardKey(i).public_key()}; }
  static Digest TlsKey(size_t i) { return NodeOf(i).tls_spki; }
  static Digest ClientKey(size_t i, Role role) {
    return DigestOf(fmt::format("client {} of agency {}", static_cast<int>(role), i));
  }

  const Genesis& genesis() const { return genesis_; }
  const Bytes& genesis_bytes() const { return genesis_bytes_; }
  const Digest& id() const { return id_; }
  size_t size() const { return genesis_.registry.agencies.size(); }

 private:
  // BBB-REG may issue deaths and marriages only, the others births and documents.
  static Agency MakeAgency(size_t i) {
    Agency agency;
    agency.id = AgencyId(i);
    agency.display_name = "Registration office " + std::to_string(i);
    agency.ca_certificate = "certificate of " + agency.id;
    agency.record_types = i == 1 ? std::vector<uint16_t>{2, 3} : std::vector<uint16_t>{1, 4, 5};
    agency.batch_keys = {{1, BatchKeyOf(i, 1).public_key(), 0, kOpenEnd},
                         {2, BatchKeyOf(i, 2).public_key(), 100, 200}};
    for (Role role : {Role::kRegistrar, Role::kVerifier, Role::kAuditor, Role::kOperator}) {
      agency.clients.push_back({role, ClientKey(i, role)});
    }
    agency.nodes = {NodeOf(i)};
    return agency;
  }

  Genesis genesis_;
  Bytes genesis_bytes_;
  Digest id_{};
};

// A signed transaction on its way into the ledger.
struct TestTransaction {
  Kind kind = Kind::kBatch;
  Bytes payload;
  Bytes body;
  uint32_t count = 0;
};

// What may be chosen of a batch; the rest follows.
struct BatchOptions {
  size_t agency = 0;
  uint32_t key_id = 1;
  uint64_t sequence = 1;
  uint32_t count = 1;
  bool tags = false;
  uint16_t record_type = 1;
  uint8_t version = 1;
  uint64_t issue_time_s = kStartTime;
  std::string salt;  // makes other commitments
};

inline BatchBody MakeBody(const BatchOptions& options) {
  std::vector<Digest> commitments;
  std::vector<std::vector<LookupTag>> tags;
  for (uint32_t i = 0; i < options.count; ++i) {
    const std::string name = fmt::format("{}/{}/{}/{}", options.salt, options.agency,
                                         options.key_id * 1000000 + options.sequence, i);
    commitments.push_back(DigestOf("commitment " + name));
    // 0, 1 or 2 tags
    std::vector<LookupTag> list;
    for (uint32_t t = 0; t < i % 3; ++t) {
      list.push_back({static_cast<uint16_t>(1 + t), DigestOf(fmt::format("tag {} {}", name, t))});
    }
    tags.push_back(std::move(list));
  }
  if (!options.tags) return BatchBody(std::move(commitments));
  return Get(BatchBody::WithTags(std::move(commitments), std::move(tags)));
}

inline BatchHeader MakeBatchHeader(const TestNetwork& network, const BatchOptions& options,
                                   const BatchBody& body) {
  BatchHeader header;
  header.network = network.id();
  header.issuer = TestNetwork::AgencyId(options.agency);
  header.key_id = options.key_id;
  header.sequence = options.sequence;
  header.record_type = options.record_type;
  header.version = options.version;
  header.count = options.count;
  header.commitment_root = CommitmentRoot(body);
  header.tag_root = TagRoot(body);
  header.issue_time_s = options.issue_time_s;
  return header;
}

inline TestTransaction MakeBatch(const TestNetwork& network, const BatchOptions& options) {
  const BatchBody body = MakeBody(options);
  const BatchHeader header = MakeBatchHeader(network, options, body);
  return {Kind::kBatch, SignBatch(header, TestNetwork::BatchKeyOf(options.agency, options.key_id)),
          EncodeBatchBody(body), options.count};
}

inline TestTransaction MakeStatus(const TestNetwork& network, size_t agency, uint64_t sequence,
                                  std::vector<StatusChange> changes, uint32_t key_id = 1) {
  StatusTransaction transaction{network.id(), TestNetwork::AgencyId(agency), key_id, sequence,
                                std::move(changes)};
  return {Kind::kStatus, SignStatusTransaction(transaction, TestNetwork::BatchKeyOf(agency, key_id)), "", 0};
}

// One list for each attestation, from number `first` on.
inline TestTransaction MakeTags(const TestNetwork& network, size_t agency, uint64_t sequence, uint64_t first,
                                std::vector<std::vector<LookupTag>> tags) {
  const TagLists lists = Get(TagLists::Make(std::move(tags)));
  const TagTransaction transaction{
      network.id(), TestNetwork::AgencyId(agency), 1, sequence, first, lists.size(), TagRoot(lists)};
  Writer body;
  lists.Write(body);
  return {Kind::kTags, SignTagTransaction(transaction, TestNetwork::BatchKeyOf(agency)), body.Take(), 0};
}

inline TestTransaction MakeDecision(const Digest& network, uint64_t version, Action action,
                                    const std::vector<size_t>& stewards = {0, 1}) {
  const Bytes proposal = EncodeProposal({network, version, std::move(action)});
  std::vector<StewardSignature> signatures;
  for (size_t i : stewards) {
    signatures.push_back(SignProposal(proposal, TestNetwork::StewardOf(i), TestNetwork::StewardKey(i)));
  }
  return {Kind::kGovernance, EncodeDecision(proposal, std::move(signatures)), "", 0};
}

// A ledger in memory: a leader's headers, one node's state, the tree, and proofs from them.
class TestLedger {
 public:
  struct Entry {
    Bytes header;
    Bytes body;
    Outcome outcome;
  };

  explicit TestLedger(size_t agencies = 3, bool issue_all = false)
      : network_(agencies, kDay, issue_all), state_(Get(State::AtGenesis(network_.genesis()))) {}

  explicit TestLedger(const Genesis& genesis)
      : network_(genesis), state_(Get(State::AtGenesis(genesis))), now_ms_(genesis.created_ms + 5000) {}

  const MemoryTree& tree() const { return tree_; }
  const TestNetwork& network() const { return network_; }
  State& state() { return state_; }
  const std::vector<Entry>& entries() const { return entries_; }
  const MemoryAttestations& attestations() const { return attestations_; }
  uint64_t now_ms() const { return now_ms_; }
  void Wait(uint64_t ms) { now_ms_ += ms; }

  // The header that the leader would make next.
  EntryHeader Next(const TestTransaction& transaction) const {
    EntryHeader header =
        NextHeader(state_.place(), 1, now_ms_, transaction.kind, transaction.count, transaction.payload);
    header.rules = std::max({header.rules, kLastRulesThatBeginByThemselves,
                             DecodePayload(header.kind, header.payload, {}).rules});
    return header;
  }

  Outcome AppendBytes(const Bytes& header, const Bytes& body) {
    const Outcome outcome = Get(state_.Apply(DecodeEntry(header, body), attestations_));
    if (outcome.attested.has_value()) attestations_.Add(*outcome.attested);
    state_.SourceKnows(state_.attestation_count());
    tree_.Append(outcome.leaf_hash);
    entries_.push_back({header, body, outcome});
    now_ms_ += 1000;
    return outcome;
  }
  Outcome Append(const TestTransaction& transaction) {
    return AppendBytes(EncodeEntryHeader(Next(transaction)), transaction.body);
  }

  Outcome AppendNoOp() { return Append({Kind::kNoOp, "", "", 0}); }
  // The next sequence of the agency's key 1.
  Outcome AppendBatch(size_t agency, uint32_t count, bool tags = false) {
    BatchOptions options;
    options.agency = agency;
    options.sequence = state_.ExpectedSequence(TestNetwork::AgencyId(agency), 1);
    options.count = count;
    options.tags = tags;
    options.record_type = agency == 1 ? 2 : 1;
    return Append(MakeBatch(network_, options));
  }
  // Decodable and signed for, but of a type that agency 0 may not issue.
  Outcome AppendRejectedBatch(uint32_t count) {
    BatchOptions options;
    options.sequence = state_.ExpectedSequence(TestNetwork::AgencyId(0), 1);
    options.count = count;
    options.record_type = 2;
    return Append(MakeBatch(network_, options));
  }
  Outcome AppendStatus(size_t agency, std::vector<StatusChange> changes) {
    const uint64_t sequence = state_.ExpectedSequence(TestNetwork::AgencyId(agency), 1);
    return Append(MakeStatus(network_, agency, sequence, std::move(changes)));
  }

  Outcome AppendTags(size_t agency, uint64_t first, std::vector<std::vector<LookupTag>> tags) {
    const uint64_t sequence = state_.ExpectedSequence(TestNetwork::AgencyId(agency), 1);
    return Append(MakeTags(network_, agency, sequence, first, std::move(tags)));
  }

  // Signed by the stewards for the present version of the registry.
  TestTransaction Decision(Action action, const std::vector<size_t>& stewards = {0, 1}) const {
    return MakeDecision(network_.id(), state_.membership().version, std::move(action), stewards);
  }
  Outcome AppendDecision(Action action, const std::vector<size_t>& stewards = {0, 1}) {
    return Append(Decision(std::move(action), stewards));
  }
  Outcome AppendConfiguration(const Configuration& configuration) {
    return Append({Kind::kConfiguration, EncodeConfiguration(configuration), "", 0});
  }
  // Every configuration that a leader would write, all nodes being reachable and up to date; how many.
  int CarryOut() {
    const auto well = [](uint64_t) { return NodeProgress{true, true}; };
    int steps = 0;
    while (const auto next = NextConfiguration(state_.membership(), well).configuration) {
      if (AppendConfiguration(*next).verdict != Verdict::kAccepted) std::abort();
      ++steps;
    }
    return steps;
  }

  // Numbers of the voters in force.
  std::vector<uint64_t> Voters() const {
    std::vector<uint64_t> voters;
    for (const Member& member : state_.membership().in_force.members) {
      if (member.kind == NodeKind::kVoter) voters.push_back(member.number);
    }
    return voters;
  }
  // What this node signs about a head when its clock shows this time.
  HeadSignature Sign(const Head& head, uint64_t node, uint64_t time_ms) const {
    const std::string& name = state_.registry().FindNode(node)->node->name;
    return SignHead(EncodeHead(network_.id(), head), node, time_ms, LogKeyOf(name));
  }
  SignedHead SignedBy(const std::vector<uint64_t>& nodes, const Head& head, uint64_t time_ms) const {
    SignedHead signed_head{head, {}};
    for (uint64_t node : nodes) signed_head.signatures.push_back(Sign(head, node, time_ms));
    return signed_head;
  }
  // The present head.
  SignedHead SignedNow(const std::vector<uint64_t>& nodes) {
    return SignedBy(nodes, state_.MakeHead(), now_ms_);
  }
  SignedHead SignedNow() { return SignedNow(Voters()); }

  std::vector<Digest> LedgerPath(uint64_t index) const { return tree_.Inclusion(LeafOfEntry(index)); }

  // As a client gets it from a node.
  Receipt MakeReceipt(uint64_t index) {
    const SignedHead head = SignedNow();
    const Receipt receipt{entries_[index - 1].header, LedgerPath(index), head.head.status_root, head};
    return Get(DecodeReceipt(EncodeReceipt(receipt)));
  }
  // As a client gets it from a node, for a number that a batch consumed.
  AttestationProof MakeProof(uint64_t number) {
    const BatchRef batch = *Get(attestations_.BatchOf(number));
    AttestationProof proof;
    proof.attestation_number = number;
    proof.entry_header = entries_[batch.entry_index - 1].header;
    proof.commitment_path =
        MemoryTree(CommitmentLeafHashes(BodyOf(batch))).Inclusion(PositionOf(number, batch));
    proof.ledger_path = LedgerPath(batch.entry_index);
    proof.head = SignedNow();
    proof.status = state_.ProveStatus(number);
    return Get(DecodeAttestationProof(EncodeAttestationProof(proof)));
  }
  // Of the tags that this entry gives the attestation.
  TagProof MakeTagProof(uint64_t index, uint64_t number) {
    const DecodedEntry entry = DecodeEntry(entries_[index - 1].header, entries_[index - 1].body);
    const TagLists& lists = *entry.payload.tag_lists();
    const auto position = static_cast<uint32_t>(number - TaggedRunOf(entry.header)->first_number);
    TagProof proof{{lists.at(position).begin(), lists.at(position).end()}, {}, MakeReceipt(index)};
    MemoryTree tree;
    for (uint32_t i = 0; i < lists.size(); ++i) tree.Append(TagLeafHash(i, lists.at(i)));
    proof.tag_path = tree.Inclusion(position);
    return Get(DecodeTagProof(EncodeTagProof(proof)));
  }
  Digest CommitmentOf(uint64_t number) const {
    const BatchRef batch = *Get(attestations_.BatchOf(number));
    return BodyOf(batch).commitments()[PositionOf(number, batch)];
  }

 private:
  static uint32_t PositionOf(uint64_t number, const BatchRef& batch) {
    return static_cast<uint32_t>(number - batch.first_number);
  }
  BatchBody BodyOf(const BatchRef& batch) const {
    const Entry& entry = entries_[batch.entry_index - 1];
    return *DecodeEntry(entry.header, entry.body).payload.body;
  }

  TestNetwork network_;
  State state_;
  MemoryAttestations attestations_;
  MemoryTree tree_;
  uint64_t now_ms_ = kStartTime * 1000 + 5000;
  std::vector<Entry> entries_;
};

}  // namespace symbolon::ledger::fixtures
