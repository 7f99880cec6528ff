#pragma once
// A ledger in memory that has taken one batch of birth records, for tests of credentials and presentations.
// Entry 1 is a no-op, entry 2 the batch of THA-DOPA. After each entry three voters sign a head over it.

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/ed25519.h"
#include "identity/commit.h"
#include "identity/credential.h"
#include "identity/record_tree.h"
#include "ledger/entries/batch.h"
#include "ledger/merkle/memory_tree.h"
#include "ledger/proofs/attestation_proof.h"
#include "ledger/proofs/receipt.h"
#include "ledger/proofs/statement.h"
#include "ledger/proofs/trust.h"
#include "ledger/state/state.h"

namespace symbolon::identity::testing {

inline constexpr uint64_t kFirstTimeMs = 1'700'000'000'000;

inline SigningKey KeyOf(uint8_t number) {
  std::array<uint8_t, 32> seed;
  seed.fill(number);
  return SigningKey::FromSeed(Secret<32>(seed));
}

inline Record BirthOf(const std::string& number) {
  Record record(*FindRecordType("birth"));
  record.values[0] = "ใจดี";
  record.values[1] = "สมชาย";
  record.values[2] = "JAIDEE";
  record.values[3] = "SOMCHAI";
  record.values[4] = "2024-01-12";
  record.values[5] = "M";
  record.values[11] = "2024";
  record.values[12] = number;
  record.values[13] = "2024-01-15";
  return record;
}

// What a forger changes in the batch before it is signed.
using ChangeBatch = std::function<void(ledger::BatchHeader&)>;

class Issued {
 public:
  static constexpr size_t kRecords = 5;
  static constexpr size_t kVoters = 3;

  // Networks of different numbers have different keys and ids. With an `authority`, THA-DOPA also issues travel documents.
  explicit Issued(uint8_t network_number = 1, const ChangeBatch& change = nullptr,
                  const Bytes& authority = "");

  const ledger::Trust& trust() const { return *trust_; }
  const Digest& network() const { return trust_->network(); }
  const SigningKey& batch_key() const { return batch_key_; }
  uint64_t size() const { return headers_.size(); }
  uint64_t TimeOfEntry(uint64_t index) const { return kFirstTimeMs + 1000 * index; }

  // Of the record at this place in the order of publishing. Receipts, proofs and statements have the newest state.
  Credential CredentialOf(size_t record) const;
  ledger::SignedStatement StatementOf(size_t record) const;
  uint64_t NumberOf(size_t record) const { return positions_[record]; }
  ledger::AttestationProof ProofOf(size_t record) const;
  ledger::Receipt ReceiptOf(uint64_t entry_index) const;
  const ledger::SignedHead& head() const { return head_; }

  void Append(ledger::Kind kind, const Bytes& payload, const Bytes& body = "", uint32_t count = 0);
  void AppendNoOp() { Append(ledger::Kind::kNoOp, ""); }
  // By a transaction of the issuer.
  void SetStatus(size_t record, ledger::Status status);
  // These voters, and no others, sign the newest head again, each at its time.
  void Sign(const std::vector<std::pair<size_t, uint64_t>>& voters_and_times);
  void SignAt(uint64_t time_ms) { Sign({{0, time_ms}, {1, time_ms}, {2, time_ms}}); }

 private:
  ledger::Genesis MakeGenesis(const Bytes& authority) const;
  ledger::BatchHeader HeaderOf(const std::vector<Digest>& commitments, uint16_t type) const;

  const uint8_t network_number_;
  const SigningKey batch_key_;
  std::optional<ledger::Trust> trust_;
  std::vector<Record> records_;
  std::vector<RecordSecret> secrets_;
  std::vector<uint32_t> positions_;
  std::vector<Digest> commitments_;  // by position
  ledger::MemoryTree batch_tree_;
  std::vector<Bytes> headers_;
  std::optional<ledger::State> state_;
  ledger::MemoryAttestations attestations_;
  ledger::MemoryTree tree_;
  ledger::SignedHead head_;
};

}  // namespace symbolon::identity::testing
