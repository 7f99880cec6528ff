#pragma once
// An attestation proof: everything that a node knows about one attestation number, in a form that needs no trust in the
// node (docs/specification/formats.md section 10).

#include <absl/status/statusor.h>

#include <cstdint>
#include <vector>

#include "base/bytes.h"
#include "ledger/entries/batch.h"
#include "ledger/entries/entry_header.h"
#include "ledger/entries/status_change.h"
#include "ledger/proofs/checked.h"
#include "ledger/proofs/head.h"
#include "ledger/proofs/trust.h"
#include "ledger/state/status_register.h"

namespace symbolon::ledger {

struct AttestationProof {
  uint64_t attestation_number = 0;
  Bytes entry_header;                   // of its batch
  std::vector<Digest> commitment_path;  // from the commitment to the commitment root
  std::vector<Digest> ledger_path;      // from the batch's entry to the ledger root
  StatusProof status;                   // of the number's chunk
  SignedHead head;                      // in its short form
};

// Paths must have at most 255 hashes.
Bytes EncodeAttestationProof(const AttestationProof& proof);
absl::StatusOr<AttestationProof> DecodeAttestationProof(ByteView bytes);

// The same without the label, for use inside a presentation.
void WriteAttestationProof(const AttestationProof& proof, Writer& out);
AttestationProof ReadAttestationProof(Reader& in);

// What a verified proof says.
struct AttestationFacts {
  uint64_t attestation_number = 0;
  EntryHeader entry;
  BatchHeader batch;
  Status status = Status::kValid;  // as of the head; never kVoid
  HeadFacts head;
};

// Verifies every part, and that the proof is about the record with this commitment: the caller has it from the record
// itself, or from whoever gave the proof.
Checked<AttestationFacts> VerifyAttestation(const AttestationProof& proof, const Digest& commitment,
                                            const Trust& trust, const HeadPolicy& policy = {});

}  // namespace symbolon::ledger
