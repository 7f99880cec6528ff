#include "ledger/proofs/attestation_proof.h"

#include <cstring>

#include "base/labels.h"
#include "base/status_macros.h"
#include "ledger/index.h"
#include "ledger/proofs/path.h"
#include "ledger/proofs/receipt.h"

namespace symbolon::ledger {

void WriteAttestationProof(const AttestationProof& proof, Writer& out) {
  out.U64(proof.attestation_number).Vec16(proof.entry_header);
  WritePath(proof.commitment_path, out);
  WritePath(proof.ledger_path, out);
  out.Raw(View(proof.status.chunk));
  WritePath(proof.status.path, out);
  WriteShortHead(proof.head, out);
}

AttestationProof ReadAttestationProof(Reader& in) {
  AttestationProof proof;
  proof.attestation_number = in.U64("attestation number");
  proof.entry_header = in.Vec16("entry header", 1);
  proof.commitment_path = ReadPath(in, "path from the commitment");
  proof.ledger_path = ReadPath(in, "path from the entry");
  const ByteView chunk = in.Raw(kStatusChunkSize, "chunk");
  if (in.ok()) std::memcpy(proof.status.chunk.data(), chunk.data(), chunk.size());
  proof.status.path = ReadPath(in, "path from the chunk");
  proof.head = ReadShortHead(in);
  return proof;
}

Bytes EncodeAttestationProof(const AttestationProof& proof) {
  Writer out;
  WriteAttestationProof(proof, out.Label(labels::kProof));
  return out.Take();
}

absl::StatusOr<AttestationProof> DecodeAttestationProof(ByteView bytes) {
  Reader in(bytes, "attestation proof");
  in.Label(labels::kProof);
  AttestationProof proof = ReadAttestationProof(in);
  RETURN_IF_ERROR(in.ExpectEnd());
  return proof;
}

Checked<AttestationFacts> VerifyAttestation(const AttestationProof& proof, const Digest& commitment,
                                            const Trust& trust, const HeadPolicy& policy) {
  constexpr char kStatusPath[] = "path from the chunk to the status root";
  // A receipt for the batch, and the status root that goes with it.
  Receipt receipt{proof.entry_header, proof.ledger_path, {}, proof.head};
  const uint64_t number = proof.attestation_number;
  const uint64_t status_count = proof.head.head.status_count;
  if (number >= status_count) return Refusal{Verdict::kNotInHead, kStatusPath};
  const uint64_t chunk = StatusChunkOf(number);
  TAKE_OR_REFUSE(receipt.status_root,
                 RootOfPath(StatusLeafHash(chunk, proof.status.chunk), chunk, StatusChunkCount(status_count),
                            proof.status.path, Verdict::kNotInHead, kStatusPath));
  TAKE_OR_REFUSE(ReceiptFacts proved, VerifyReceipt(receipt, trust, policy));
  if (!proved.batch) return Refusal{Verdict::kWrongKind, "entry of the batch"};

  const uint64_t first = proved.entry.first_attestation_number;
  const BatchHeader& batch = proved.batch->header;
  if (number < first || number - first >= batch.count)
    return Refusal{Verdict::kNotInBatch, "attestation number"};
  const auto position = static_cast<uint32_t>(number - first);
  if (auto refusal = CheckCommitment(batch, position, commitment, proof.commitment_path)) return *refusal;
  const Status status = StatusInChunk(proof.status.chunk, number);
  if (status == Status::kVoid) return Refusal{Verdict::kAttestationVoid, "status"};
  return AttestationFacts{number, std::move(proved.entry), batch, status, std::move(proved.head)};
}

}  // namespace symbolon::ledger
