#pragma once
// How a log asks a witness for a cosignature (C2SP tlog-witness v1.0.0), as the two texts that go between them. A witness remembers
// the last checkpoint that it has cosigned of each log, and cosigns only what goes on from there. So a log with witnesses cannot
// show two histories.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "ledger/checkpoint/checkpoint.h"
#include "ledger/checkpoint/signed_note.h"
#include "ledger/checkpoint/verifier_key.h"
#include "ledger/merkle/proof.h"

namespace symbolon::ledger {

// The body of POST add-checkpoint.
struct AddCheckpoint {
  uint64_t old_size = 0;  // of the checkpoint that the witness has cosigned last; 0: none
  Proof proof;            // consistency, from there to the new one; at most 63 hashes
  SignedNote note;        // the new checkpoint
};

absl::StatusOr<Bytes> FormatAddCheckpoint(const AddCheckpoint& request);
absl::StatusOr<AddCheckpoint> ParseAddCheckpoint(ByteView body);

// What a witness knows of one log.
struct WitnessedLog {
  std::vector<VerifierKey> keys;  // any of them speaks for the log
  uint64_t size = 0;              // of the checkpoint that was cosigned last
  Digest root{};                  // likewise; that of the empty tree if there was none
};

// The checkpoint that the witness may cosign now. Its text may have extension lines: the cosignature covers them (CosignText),
// but says nothing about them. Otherwise, with the protocol's status codes:
//   InvalidArgument     400: it makes no sense
//   PermissionDenied    403: the log has not signed it
//   Aborted             409: the witness knows another size, or another ledger of this size
//   FailedPrecondition  422: the ledger does not go on from the one that the witness knows
absl::StatusOr<Checkpoint> JudgeAddCheckpoint(const AddCheckpoint& request, const WitnessedLog& log);

// The answer to a good request, and what the log takes from it: the good cosignatures of this key. NotFound when there is none.
Bytes FormatCosignatures(const Checkpoint& checkpoint, const std::vector<NoteSignature>& cosignatures);
absl::StatusOr<std::vector<NoteSignature>> ParseCosignatures(const Bytes& checkpoint_text, ByteView answer,
                                                             const VerifierKey& witness);

}  // namespace symbolon::ledger
