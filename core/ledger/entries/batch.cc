#include "ledger/entries/batch.h"

#include "base/encoding.h"
#include "base/labels.h"
#include "base/status_macros.h"
#include "ledger/entries/signed_payload.h"

namespace symbolon::ledger {

Bytes EncodeBatchHeader(const BatchHeader& header) {
  Writer out;
  WriteSigner(out.Label(labels::kBatch), header)
      .U16(header.record_type)
      .U8(header.version)
      .U32(header.count)
      .Fixed(header.commitment_root)
      .Fixed(header.tag_root)
      .U64(header.issue_time_s);
  return out.Take();
}

Bytes SignBatch(const BatchHeader& header, const SigningKey& key) {
  return WithSignature(EncodeBatchHeader(header), key);
}

absl::StatusOr<SignedBatch> DecodeSignedBatch(ByteView payload) {
  Reader in(payload, "batch");
  SignedBatch result;
  BatchHeader& header = result.header;
  in.Label(labels::kBatch);
  ReadSigner(in, header);
  header.record_type = in.U16("record type");
  header.version = in.U8("version");
  header.count = in.U32("count");
  if (in.ok() && (header.count == 0 || header.count > kMaxBatchCount)) in.Fail("count", "out of range");
  header.commitment_root = in.Fixed32("commitment root");
  header.tag_root = in.Fixed32("tag root");
  header.issue_time_s = in.U64("issue time");
  RETURN_IF_ERROR(ReadSignature(in, payload, result));
  return result;
}

}  // namespace symbolon::ledger
