#include "ledger/proofs/receipt.h"

#include "base/labels.h"
#include "base/status_macros.h"
#include "ledger/entries/decoded_entry.h"
#include "ledger/index.h"
#include "ledger/proofs/path.h"
#include "ledger/proofs/verified_signatures.h"
#include "ledger/state/rules.h"

namespace symbolon::ledger {
namespace {

// The batch in the entry, if it is one; or how the entry breaks the rules that need no state.
Checked<std::optional<SignedBatch>> JudgeProvedEntry(const EntryHeader& entry, const Trust& trust,
                                                     const HeadFacts& head) {
  constexpr char kPart[] = "signed transaction";
  const DecodedPayload payload = DecodePayload(entry, {});
  if (payload.fault != Verdict::kAccepted) return Refusal{Verdict::kMalformedEntry, "payload of the entry"};
  const std::optional<SignedPart> part = SignedPartOf(payload);
  if (!part) return std::optional<SignedBatch>();
  Verdict verdict = JudgeSigned(trust.registry(), trust.network(), *part, entry.index, &VerifiedSignatures());
  const SignedBatch* batch = payload.batch();
  if (verdict == Verdict::kAccepted && batch != nullptr) {
    verdict = JudgeBatch(trust.RightsAt(entry.index), batch->header, entry.attestation_count, entry.time_ms);
  }
  const bool needs_newer_key = verdict == Verdict::kUnknownIssuer || verdict == Verdict::kUnknownKey ||
                               verdict == Verdict::kKeyNotValid || verdict == Verdict::kRecordTypeNotAllowed;
  if (needs_newer_key && head.newer_registry) return Refusal{Verdict::kTrustOutdated, kPart};
  if (verdict != Verdict::kAccepted) return Refusal{verdict, kPart};
  return batch == nullptr ? std::optional<SignedBatch>() : std::optional(*batch);
}

}  // namespace

void WriteReceipt(const Receipt& receipt, Writer& out) {
  out.Vec16(receipt.entry_header);
  WritePath(receipt.ledger_path, out);
  out.Fixed(receipt.status_root);
  WriteShortHead(receipt.head, out);
}

Receipt ReadReceipt(Reader& in) {
  Receipt receipt;
  receipt.entry_header = in.Vec16("entry header", 1);
  receipt.ledger_path = ReadPath(in, "path from the entry");
  receipt.status_root = in.Fixed32("status root");
  receipt.head = ReadShortHead(in);
  return receipt;
}

Bytes EncodeReceipt(const Receipt& receipt) {
  Writer out;
  WriteReceipt(receipt, out.Label(labels::kReceipt));
  return out.Take();
}

absl::StatusOr<Receipt> DecodeReceipt(ByteView bytes) {
  Reader in(bytes, "receipt");
  in.Label(labels::kReceipt);
  Receipt receipt = ReadReceipt(in);
  RETURN_IF_ERROR(in.ExpectEnd());
  return receipt;
}

std::optional<Refusal> CheckCommitment(const BatchHeader& batch, uint32_t position, const Digest& commitment,
                                       const std::vector<Digest>& path) {
  constexpr char kPart[] = "path from the commitment to the commitment root";
  TAKE_OR_REFUSE(const Digest root, RootOfPath(CommitmentLeafHash(position, commitment), position,
                                               batch.count, path, Verdict::kNotInBatch, kPart));
  if (root != batch.commitment_root) return Refusal{Verdict::kNotThisRecord, kPart};
  return std::nullopt;
}

Checked<EntryHeader> ReadProvedEntry(ByteView entry_header) {
  absl::StatusOr<EntryHeader> entry = DecodeEntryHeader(entry_header);
  if (entry.ok()) return *std::move(entry);
  const bool too_new = absl::IsUnimplemented(entry.status());
  return Refusal{too_new ? Verdict::kRulesUnknown : Verdict::kMalformedEntry, "entry header"};
}

Checked<ReceiptFacts> VerifyReceipt(const Receipt& receipt, const Trust& trust, const HeadPolicy& policy) {
  TAKE_OR_REFUSE(EntryHeader entry, ReadProvedEntry(receipt.entry_header));
  if (entry.index == kGenesisIndex) return Refusal{Verdict::kMalformedEntry, "entry header"};
  SignedHead head = receipt.head;
  TAKE_OR_REFUSE(
      head.head.ledger_root,
      RootOfPath(EntryLeafHash(receipt.entry_header), LeafOfEntry(entry.index), head.head.size,
                 receipt.ledger_path, Verdict::kNotInHead, "path from the entry to the ledger root"));
  head.head.status_root = receipt.status_root;
  ReceiptFacts facts;
  TAKE_OR_REFUSE(facts.head, trust.VerifyHead(std::move(head), policy));
  TAKE_OR_REFUSE(facts.batch, JudgeProvedEntry(entry, trust, facts.head));
  facts.entry = std::move(entry);
  return facts;
}

}  // namespace symbolon::ledger
