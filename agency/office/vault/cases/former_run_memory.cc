#include "office/vault/cases/former_run_memory.h"

#include <algorithm>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "office/model/source.h"

namespace symbolon::office {
namespace {

RowChange::Kind ReadFormerKind(Reader& in) {
  const auto act = static_cast<Act>(in.U8("act"));
  return act == Act::kCorrect  ? RowChange::kCorrection
         : act == Act::kRevoke ? RowChange::kRevocation
                               : RowChange::kLifting;
}

// Returns nothing for a change whose question was discarded.
std::optional<RowChange> ReadFormerChange(Reader& in) {
  RowChange change{.number = in.U64("number"), .kind = ReadFormerKind(in), .values = in.U64("values")};
  for (const bool is_removed : {false, true}) {
    const SlotSet slots = in.U32("attributes");
    for (size_t slot = 0; slot < slots.size(); ++slot) {
      if (slots[slot]) change.attributes.push_back({static_cast<uint8_t>(slot), is_removed});
    }
  }
  const uint8_t state = in.U8("state");
  in.U8("has suspended");
  change.example = in.U64("example");
  change.record = RecordId(in.U64("version"));
  if (state > RowChange::kConfirmed) return std::nullopt;
  change.state = static_cast<RowChange::State>(state);
  if (change.EndsRecord()) change.meanwhile = RowChange::kSuspendedBefore;
  return change;
}

}  // namespace

absl::StatusOr<RunMemory> DecodeFormerRunMemory(ByteView stored) {
  Reader in(stored, "runs of a source");
  RunMemory memory{.source = std::string(in.Vec32("source", 0, stored.size()))};
  const std::string origin(in.Vec32("origin", 0, stored.size()));
  memory.reason.records = in.U64("records");
  memory.reason.limit = in.U64("limit");
  const bool is_earlier_table = in.U8("flag") != 0;
  for (uint64_t tallies = in.U64("tallies"); tallies > 0 && in.ok(); --tallies) {
    const RowChange::Kind kind = ReadFormerKind(in);
    const uint64_t until_ms = in.U64("until") - (24 * kMsOfHour - kAllowanceSharedMs);
    for (uint64_t left = in.U64("count"); left > 0 && in.ok(); --left)
      memory.counted.push_back({kind, memory.counted.size(), until_ms});
  }
  for (uint64_t left = in.U64("tables"); left > 0 && in.ok(); --left) {
    memory.tables.push_back({in.U32("checksum"), in.U64("time"), in.U64("publication")});
    memory.last_table_ms = std::max(memory.last_table_ms, memory.tables.back().time_ms);
  }
  // That release did not note the times of a question's runs. These are the nearest that it has.
  memory.held_tables = {{origin, memory.last_table_ms}};
  if (is_earlier_table && !memory.tables.empty()) {
    memory.reason.earlier_ms = memory.tables.front().time_ms;
    memory.reason.later = {"a later table", memory.last_table_ms};
  }
  while (in.ok() && in.remaining() > 0) {
    if (std::optional<RowChange> change = ReadFormerChange(in)) memory.held.push_back(*std::move(change));
  }
  RETURN_IF_ERROR(in.ExpectEnd());
  std::ranges::sort(memory.held, {}, &RowChange::Key);
  return memory;
}

}  // namespace symbolon::office
