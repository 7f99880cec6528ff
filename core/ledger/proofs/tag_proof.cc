#include "ledger/proofs/tag_proof.h"

#include <algorithm>

#include "base/labels.h"
#include "base/status_macros.h"
#include "ledger/entries/decoded_entry.h"
#include "ledger/proofs/path.h"

namespace symbolon::ledger {
namespace {

constexpr char kTagPath[] = "path from the tags to the tag root";

}  // namespace

Bytes EncodeTagProof(const TagProof& proof) {
  Writer out;
  out.Label(labels::kTagProof);
  WriteTags(proof.tags, out);
  WritePath(proof.tag_path, out);
  WriteReceipt(proof.receipt, out);
  return out.Take();
}

absl::StatusOr<TagProof> DecodeTagProof(ByteView bytes) {
  Reader in(bytes, "tag proof");
  in.Label(labels::kTagProof);
  TagProof proof;
  ReadTags(in, proof.tags);
  proof.tag_path = ReadPath(in, "path from the tags");
  proof.receipt = ReadReceipt(in);
  RETURN_IF_ERROR(in.ExpectEnd());
  return proof;
}

Checked<HeadFacts> VerifyTag(const TagProof& proof, const LookupTag& tag, const AttestationFacts& attestation,
                             const Trust& trust, const HeadPolicy& policy) {
  TAKE_OR_REFUSE(ReceiptFacts proved, VerifyReceipt(proof.receipt, trust, policy));
  const std::optional<TaggedRun> run = TaggedRunOf(proved.entry);
  if (!run) return Refusal{Verdict::kWrongKind, "entry of the tags"};
  const uint64_t number = attestation.attestation_number;
  if (number < run->first_number || number - run->first_number >= run->count) {
    return Refusal{Verdict::kNotInBatch, "attestation number"};
  }
  const auto position = static_cast<uint32_t>(number - run->first_number);
  TAKE_OR_REFUSE(const Digest root, RootOfPath(TagLeafHash(position, proof.tags), position, run->count,
                                               proof.tag_path, Verdict::kNotInBatch, kTagPath));
  const bool says_so = root == run->tag_root && run->issuer == attestation.batch.issuer &&
                       std::ranges::find(proof.tags, tag) != proof.tags.end();
  if (!says_so) return Refusal{Verdict::kNotThisTag, kTagPath};
  return std::move(proved.head);
}

}  // namespace symbolon::ledger
