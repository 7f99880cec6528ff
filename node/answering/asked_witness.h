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

  // The head that a checkpoint stands for.
  struct Head {
    uint64_t size = 0;
    uint64_t signed_ms = 0;  // A majority has signed it at this time or later.
  };

  // Returns the witness's cosignatures of `note`, which is the checkpoint of `head`. Fails with FailedPrecondition if
  // the witness has cosigned a ledger that contradicts it.
  absl::StatusOr<std::vector<ledger::NoteSignature>> Ask(const ledger::SignedNote& note, const Head& head,
                                                         uint64_t now_ms);

  const std::string& name() const { return key_.name(); }
  // Returns the newest checkpoint that the witness has cosigned, as a signed note. It is empty before the first one.
  const Bytes& cosigned() const { return cosigned_; }
  // Returns an urgent warning from a contradiction until the next cosignature, and otherwise a non-urgent one for a lasting failure.
  std::optional<api::Warning> Warning() const;

 private:
  absl::StatusOr<std::vector<ledger::NoteSignature>> Exchange(const ledger::SignedNote& note,
                                                              const Head& head, uint64_t now_ms);
  absl::Status WitnessIsAhead(const Head& head, uint64_t now_ms);

  ledger::VerifierKey key_;
  Post post_;
  Prove prove_;
  uint64_t known_size_ = 0;  // of the checkpoint that the witness has cosigned last, for any node
  // The first size of the witness that this node has not reached yet, and when the node has learned of it.
  uint64_t unreached_size_ = 0, unreached_since_ms_ = 0;
  Bytes cosigned_;
  // These describe the attempts since the last cosignature.
  int failures_ = 0;
  std::string last_failure_;
  bool contradicts_ = false;
};

}  // namespace symbolon::node
