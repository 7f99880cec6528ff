#pragma once
// The exchange with one outside witness (C2SP tlog-witness), and what its answers mean for the node's status.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/backend.h"
#include "http/client.h"
#include "ledger/checkpoint/signed_note.h"
#include "ledger/merkle/proof.h"

namespace symbolon::node {

// Not thread-safe.
class AskedWitness {
 public:
  // So many failures in a row give a warning. They take a minute.
  static constexpr int kLastingFailures = 6;

  // Sends the body of an add-checkpoint request to the witness.
  using Post = std::function<absl::StatusOr<http::Answer>(Bytes body)>;
  // Returns the consistency proof between two sizes of this node's ledger.
  using Prove = std::function<absl::StatusOr<ledger::Proof>(uint64_t first_size, uint64_t second_size)>;

  AskedWitness(ledger::VerifierKey key, Post post, Prove prove)
      : key_(std::move(key)), post_(std::move(post)), prove_(std::move(prove)) {}

  // Returns the witness's cosignatures of `note`, which is a checkpoint of `size` entries. Fails with FailedPrecondition if
  // the witness has cosigned a ledger that contradicts it.
  absl::StatusOr<std::vector<ledger::NoteSignature>> Ask(const ledger::SignedNote& note, uint64_t size);

  const std::string& name() const { return key_.name(); }
  // Returns the newest checkpoint that the witness has cosigned, as a signed note. It is empty before the first one.
  const Bytes& cosigned() const { return cosigned_; }
  // Returns an urgent warning from a contradiction until the next cosignature, and otherwise a non-urgent one for a lasting failure.
  std::optional<api::Warning> Warning() const;

 private:
  absl::StatusOr<std::vector<ledger::NoteSignature>> Exchange(const ledger::SignedNote& note, uint64_t size);

  ledger::VerifierKey key_;
  Post post_;
  Prove prove_;
  uint64_t known_size_ = 0;  // of the checkpoint that the witness has cosigned last, for any node
  Bytes cosigned_;
  // These describe the attempts since the last cosignature.
  int failures_ = 0;
  std::string last_failure_;
  bool contradicts_ = false;
};

}  // namespace symbolon::node
