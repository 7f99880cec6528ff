#include "ledger/snapshot/parts.h"

#include "base/labels.h"
#include "base/status_macros.h"

namespace symbolon::ledger {

Bytes EncodeSegment(const SnapshotSegment& segment) {
  Writer out;
  out.Label(labels::kSnapshotSegment).U64(segment.number).U64(segment.size).U64(segment.status_count);
  return out.Vec32(segment.runs).Take();
}

absl::StatusOr<SnapshotSegment> DecodeSegment(ByteView bytes) {
  Reader in(bytes, "snapshot segment");
  in.Label(labels::kSnapshotSegment);
  SnapshotSegment segment;
  segment.number = in.U64("number");
  segment.size = in.U64("size");
  segment.status_count = in.U64("status count");
  if (segment.status_count > kMaxSnapshotNumbers) in.Fail("status count", "is above 2^34");
  segment.runs = Bytes(in.Vec32("runs", 1, kMaxSnapshotPartBytes));
  RETURN_IF_ERROR(in.ExpectEnd());
  return segment;
}

absl::StatusOr<SignedHead> ReadSnapshotHead(Reader& in, const Digest& network) {
  const ByteView bytes = in.Vec16("head", 1);
  RETURN_IF_ERROR(in.status());
  ASSIGN_OR_RETURN(SignedHead head, DecodeSignedHead(bytes, network));
  if (head.head.status_count > kMaxSnapshotNumbers) in.Fail("status count", "is above 2^34");
  RETURN_IF_ERROR(in.status());
  return head;
}

Bytes EncodeUpdate(const Digest& network, const SnapshotUpdate& update) {
  Writer out;
  out.Label(labels::kSnapshotUpdate).Vec16(EncodeSignedHead(network, update.head)).U64(update.since);
  WriteRuns(update.runs, out);
  return out.Take();
}

absl::StatusOr<SnapshotUpdate> DecodeUpdate(ByteView bytes, const Digest& network) {
  Reader in(bytes, "snapshot update");
  in.Label(labels::kSnapshotUpdate);
  SnapshotUpdate update;
  ASSIGN_OR_RETURN(update.head, ReadSnapshotHead(in, network));
  update.since = in.U64("since");
  if (update.since > update.head.head.size) in.Fail("since", "is above the head's size");
  update.runs = ReadRuns(in, update.head.head.status_count);
  RETURN_IF_ERROR(in.ExpectEnd());
  return update;
}

bool ChangesStatuses(const EntryHeader& header, Verdict verdict) {
  return verdict == Verdict::kAccepted ? header.kind == Kind::kStatus : header.attestation_count > 0;
}

// No transaction changes a void number, so the runs never overlap.
absl::Status UpdateBuilder::Add(const EntryHeader& header, Verdict verdict) {
  if (!ChangesStatuses(header, verdict)) return absl::OkStatus();
  if (verdict != Verdict::kAccepted) {
    const uint64_t first = header.first_attestation_number;
    runs_[first] = {first, header.attestation_count, Status::kVoid};
    return absl::OkStatus();
  }
  ASSIGN_OR_RETURN(const SignedStatusTransaction status, DecodeSignedStatusTransaction(header.payload));
  for (const StatusChange& change : status.transaction.changes) {
    runs_[change.attestation_number] = {change.attestation_number, 1, change.status};
  }
  return absl::OkStatus();
}

StatusRuns UpdateBuilder::Runs() const {
  StatusRuns runs;
  for (const auto& [first, run] : runs_) AppendRun(runs, run);
  return runs;
}

}  // namespace symbolon::ledger
