// An interrupted audit as bytes, and back.

#include <algorithm>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "ledger/auditor.h"
#include "ledger/index.h"

namespace symbolon::ledger {
namespace {

constexpr uint8_t kAuditorVersion = 1;

// What an audit has counted, and can no longer count.
void WriteCounts(const AuditReport& report, Writer& out) {
  out.U64(report.first_time_ms).U64(report.entries).U64(report.accepted);
  out.U16(static_cast<uint16_t>(report.rejected.size()));
  for (const auto& [verdict, count] : report.rejected) out.U16(static_cast<uint16_t>(verdict)).U64(count);
  out.U32(static_cast<uint32_t>(report.by_issuer.size()));
  for (const auto& [issuer, count] : report.by_issuer) out.Vec8(issuer).U64(count);
}

void ReadCounts(Reader& in, AuditReport& report) {
  report.first_time_ms = in.U64("time of the first entry");
  report.entries = in.U64("entries");
  report.accepted = in.U64("accepted entries");
  const uint16_t verdicts = in.U16("verdicts");
  for (uint16_t i = 0; i < verdicts && in.ok(); ++i) {
    const auto verdict = static_cast<Verdict>(in.U16("verdict"));
    report.rejected[verdict] = in.U64("rejected entries");
  }
  const uint32_t issuers = in.U32("issuers");
  for (uint32_t i = 0; i < issuers && in.ok(); ++i) {
    const std::string issuer(in.Vec8("issuer"));
    report.by_issuer[issuer] = in.U64("attestations of an issuer");
  }
}

void WriteState(const StateSnapshot& state, Writer& out) {
  out.Vec16(EncodeStateMeta(state.meta)).Vec32(state.membership);
  out.U32(static_cast<uint32_t>(state.sequences.size()));
  for (const KeySequence& row : state.sequences) out.Vec8(row.issuer).U32(row.key_id).U64(row.sequence);
  out.U64(state.status_chunks.size()).Raw(state.status_chunks);
}

absl::StatusOr<StateSnapshot> ReadState(Reader& in) {
  StateSnapshot state;
  const ByteView meta = in.Vec16("state record");
  state.membership = in.Vec32("membership", 0, in.remaining());
  const uint32_t sequences = in.U32("sequences");
  for (uint32_t i = 0; i < sequences && in.ok(); ++i) {
    const std::string issuer(in.Vec8("issuer"));
    const uint32_t key_id = in.U32("key");
    state.sequences.push_back({issuer, key_id, in.U64("sequence")});
  }
  const uint64_t chunks = in.U64("size of the status register");
  if (in.CanHold(chunks, 1, "status register")) state.status_chunks = in.Raw(chunks, "status register");
  RETURN_IF_ERROR(in.status());
  ASSIGN_OR_RETURN(state.meta, DecodeStateMeta(meta));
  return state;
}

}  // namespace

Bytes Auditor::Save() {
  Writer out;
  out.U8(kAuditorVersion);
  WriteCounts(report_, out);
  const Bytes issuers = issuers_.Encode();
  out.U64(issuers.size()).Raw(issuers);
  WriteState(state_.Snapshot(), out);
  if (batches_ == nullptr) return out.Take();
  // Without the register of issuers, these cannot be counted again.
  for (const auto& [issuer, issued] : report_.by_issuer)
    out.U64(report_.revoked_by_issuer[issuer]).U64(report_.suspended_by_issuer[issuer]);
  return out.Take();
}

absl::StatusOr<Auditor> Auditor::Resume(const Genesis& genesis, std::vector<Waypoint> waypoints,
                                        ByteView saved, const AttestationSource* batches) {
  Reader in(saved, "interrupted audit");
  if (in.U8("version") != kAuditorVersion) in.Fail("version", "was written by another version: start anew");
  AuditReport report;
  ReadCounts(in, report);
  const uint64_t size = in.U64("size of the register of issuers");
  const ByteView issuers = in.CanHold(size, 1, "issuers") ? in.Raw(size, "issuers") : ByteView();
  const absl::StatusOr<StateSnapshot> snapshot = ReadState(in);
  if (!snapshot.ok()) return absl::DataLossError(snapshot.status().message());
  if (batches != nullptr) {
    for (const auto& [issuer, issued] : report.by_issuer) {
      report.revoked_by_issuer[issuer] = in.U64("revoked attestations");
      report.suspended_by_issuer[issuer] = in.U64("suspended attestations");
    }
  }
  if (const absl::Status end = in.ExpectEnd(); !end.ok()) return absl::DataLossError(end.message());
  ASSIGN_OR_RETURN(State state, State::Restore(genesis, *snapshot));
  Auditor auditor(std::move(state), std::move(waypoints), batches);
  ASSIGN_OR_RETURN(auditor.issuers_, IssuerRegister::Decode(issuers));
  if (auditor.issuers_.count() != (batches == nullptr ? auditor.state_.attestation_count() : 0) ||
      report.entries != auditor.state_.applied_index()) {
    return absl::DataLossError("interrupted audit: its parts are of different sizes: start anew");
  }
  report.attestations = auditor.state_.attestation_count();
  auditor.report_ = std::move(report);
  if (batches == nullptr) auditor.CountStatuses();
  // Those that it has passed agreed.
  const auto& all = auditor.waypoints_;
  auditor.next_waypoint_ = static_cast<size_t>(std::ranges::count_if(all, [&](const Waypoint& waypoint) {
    return waypoint.head.size <= TreeSizeAfter(auditor.state_.applied_index());
  }));
  return auditor;
}

}  // namespace symbolon::ledger
