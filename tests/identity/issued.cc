#include "tests/identity/issued.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <random>

#include "base/sha256.h"
#include "ledger/entries/status_change.h"
#include "ledger/index.h"

namespace symbolon::identity::testing {
namespace {

constexpr char kIssuer[] = "THA-DOPA";
constexpr uint64_t kIssueTimeS = 1'699'920'000;  // a whole day

SigningKey LogKey(uint8_t network_number, size_t voter) {
  return KeyOf(static_cast<uint8_t>(network_number + 50 * (voter + 1)));
}

}  // namespace

Issued::Issued(uint8_t network_number, const ChangeBatch& change, const Bytes& authority)
    : network_number_(network_number), batch_key_(KeyOf(network_number)) {
  const ledger::Genesis genesis = MakeGenesis(authority);
  const absl::StatusOr<Bytes> bytes = ledger::EncodeGenesis(genesis);
  EXPECT_TRUE(bytes.ok()) << bytes.status();
  trust_ = *ledger::Trust::FromGenesis(*bytes);
  state_ = *ledger::State::AtGenesis(genesis);
  for (size_t i = 0; i < kRecords; ++i) {
    records_.push_back(BirthOf("91025670000" + std::to_string(i)));
    secrets_.push_back(
        RecordSecret(Sha256({"secret", View(std::array<uint8_t, 2>{network_number, uint8_t(i)})})));
  }
  positions_ = RandomPermutation(kRecords, [random = std::mt19937(7)]() mutable { return random(); });
  commitments_.resize(kRecords);
  for (size_t i = 0; i < kRecords; ++i)
    commitments_[positions_[i]] = RecordTree::Build(records_[i], secrets_[i])->commitment();
  for (uint32_t i = 0; i < kRecords; ++i) batch_tree_.Append(ledger::CommitmentLeafHash(i, commitments_[i]));
  AppendNoOp();
  ledger::BatchHeader header = HeaderOf(commitments_, records_[0].type->type);
  if (change) change(header);
  Append(ledger::Kind::kBatch, ledger::SignBatch(header, batch_key_),
         ledger::EncodeBatchBody(ledger::BatchBody(commitments_)), kRecords);
}

ledger::Genesis Issued::MakeGenesis(const Bytes& authority) const {
  ledger::Genesis genesis;
  genesis.origin = "test.example/ledger";
  genesis.created_ms = kFirstTimeMs;
  for (size_t voter = 0; voter < kVoters; ++voter) {
    ledger::Agency agency;
    agency.id = voter == 0 ? kIssuer : fmt::format("OTHER-{}", voter);
    agency.display_name = voter == 0 ? "Department of Provincial Administration" : "Another agency";
    agency.ca_certificate = "certificate";
    ledger::Node node;
    node.number = voter + 1;
    node.name = fmt::format("NODE-{}", node.number);
    node.address = "node.example:7400";
    node.tls_spki = Sha256(node.name);
    node.log_key = LogKey(network_number_, voter).public_key();
    node.cosigning_key = KeyOf(static_cast<uint8_t>(network_number_ + 200 + voter)).public_key();
    agency.nodes = {node};
    if (voter == 0) {
      agency.record_types = {1, 2};
      if (!authority.empty()) {
        agency.ca_certificate = authority;
        agency.record_types.push_back(FindRecordType("travel_document")->type);
      }
      agency.batch_keys = {{1, batch_key_.public_key(), 0, 100}};
    }
    genesis.registry.agencies.push_back(std::move(agency));
  }
  ledger::SortRegistry(genesis.registry);
  return genesis;
}

ledger::BatchHeader Issued::HeaderOf(const std::vector<Digest>& commitments, uint16_t type) const {
  ledger::BatchHeader header;
  header.network = network();
  header.issuer = kIssuer;
  header.key_id = 1;
  header.sequence = state_->ExpectedSequence(kIssuer, 1);
  header.record_type = type;
  header.version = 1;
  header.count = static_cast<uint32_t>(commitments.size());
  header.commitment_root = ledger::CommitmentRoot(ledger::BatchBody(commitments));
  header.issue_time_s = kIssueTimeS;
  return header;
}

void Issued::Append(ledger::Kind kind, const Bytes& payload, const Bytes& body, uint32_t count) {
  const uint64_t time_ms = TimeOfEntry(size() + 1);
  headers_.push_back(
      ledger::EncodeEntryHeader(ledger::NextHeader(state_->place(), 1, time_ms, kind, count, payload)));
  const auto outcome = state_->Apply(ledger::DecodeEntry(headers_.back(), body), attestations_);
  ASSERT_TRUE(outcome.ok()) << outcome.status();
  if (outcome->attested) attestations_.Add(*outcome->attested);
  tree_.Append(outcome->leaf_hash);
  head_.head = state_->MakeHead();
  SignAt(time_ms);
}

void Issued::SetStatus(size_t record, ledger::Status status) {
  const uint64_t sequence = state_->ExpectedSequence(kIssuer, 1);
  const ledger::StatusTransaction change{
      network(), kIssuer, 1, sequence, {{NumberOf(record), status, std::nullopt}}};
  Append(ledger::Kind::kStatus, ledger::SignStatusTransaction(change, batch_key_));
}

void Issued::Sign(const std::vector<std::pair<size_t, uint64_t>>& voters_and_times) {
  const Bytes bytes = ledger::EncodeHead(network(), head_.head);
  head_.signatures.clear();
  for (const auto& [voter, time_ms] : voters_and_times) {
    head_.signatures.push_back(ledger::SignHead(bytes, voter + 1, time_ms, LogKey(network_number_, voter)));
  }
}

Credential Issued::CredentialOf(size_t record) const {
  Credential credential(*records_[record].type);
  credential.network = network();
  credential.record = records_[record];
  credential.secret = secrets_[record].Clone();
  credential.statement = StatementOf(record);
  return credential;
}

ledger::SignedStatement Issued::StatementOf(size_t record) const {
  const RecordType& type = *records_[record].type;
  ledger::SignedStatement said;
  said.statement = {NumberOf(record), commitments_[NumberOf(record)],      kIssuer, type.type, type.version,
                    TimeOfEntry(2),   *state_->StatusOf(NumberOf(record)), 0};
  const Bytes bytes = ledger::EncodeStatement(network(), said.statement);
  for (const ledger::HeadSignature& of_head : head_.signatures) {
    const SigningKey key = LogKey(network_number_, of_head.node - 1);
    said.signatures.push_back(ledger::SignHead(bytes, of_head.node, of_head.time_ms, key));
  }
  return said;
}

ledger::Receipt Issued::ReceiptOf(uint64_t entry_index) const {
  const uint64_t leaf = ledger::LeafOfEntry(entry_index);
  return {headers_[leaf], tree_.Inclusion(leaf), head_.head.status_root, head_};
}

ledger::AttestationProof Issued::ProofOf(size_t record) const {
  return {NumberOf(record),
          headers_[1],
          batch_tree_.Inclusion(NumberOf(record)),
          tree_.Inclusion(1),
          state_->ProveStatus(NumberOf(record)),
          head_};
}

}  // namespace symbolon::identity::testing
