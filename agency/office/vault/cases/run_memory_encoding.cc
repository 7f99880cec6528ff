#include "office/vault/cases/run_memory_encoding.h"

#include "base/encoding.h"
#include "base/status_macros.h"
#include "office/vault/cases/former_run_memory.h"

namespace symbolon::office {
namespace {

// Release 0.8.0 began with the length of the source's name, whose first byte is 0.
constexpr uint8_t kRunMemoryFormat = 1;

template <typename List>
void WriteEach(Writer& out, const List& list, const auto& write) {
  out.U64(list.size());
  for (const auto& one : list) write(one);
}

void ReadEach(Reader& in, const auto& read) {
  for (uint64_t left = in.U64("count"); left > 0 && in.ok(); --left) read();
}

void WriteHeldRow(Writer& out, const RowChange& one) {
  out.U64(one.number).U8(one.kind).U64(one.values).U64(one.record.value());
  out.U8(one.state).U8(one.meanwhile).U8(one.needs_table ? 1 : 0).U32(one.table).U64(one.example);
  WriteEach(out, one.attributes, [&](const RowChange::Attribute& value) {
    out.U8(value.slot).U8(value.is_removed ? 1 : 0).U64(value.mark);
  });
}

RowChange ReadHeldRow(Reader& in) {
  RowChange one{.number = in.U64("number"),
                .kind = static_cast<RowChange::Kind>(in.U8("kind")),
                .values = in.U64("values"),
                .record = RecordId(in.U64("record")),
                .state = static_cast<RowChange::State>(in.U8("state")),
                .meanwhile = static_cast<RowChange::Meanwhile>(in.U8("meanwhile")),
                .needs_table = in.U8("flag") != 0,
                .table = in.U32("table"),
                .example = in.U64("example")};
  ReadEach(in, [&] { one.attributes.push_back({in.U8("slot"), in.U8("flag") != 0, in.U64("mark")}); });
  return one;
}

void WriteOpenDoubt(Writer& out, const OpenDoubt& doubt) {
  out.Vec32(doubt.column).Vec32(identity::ReasonName(doubt.reason)).U8(doubt.may_be_none ? 1 : 0);
  out.Vec32(doubt.table.name).U64(doubt.table.time_ms);
  WriteEach(out, doubt.rows, [&](const OpenDoubt::Row& row) {
    out.U64(row.number).U64(row.of_real).U64(row.of_text).U32(row.table);
  });
  WriteEach(out, doubt.tables,
            [&](const auto& one) { out.U32(one.first).Vec32(one.second.name).U64(one.second.time_ms); });
  WriteEach(out, doubt.examples, [&](uint64_t id) { out.U64(id); });
}

OpenDoubt ReadOpenDoubt(Reader& in) {
  const auto read_text = [&] { return std::string(in.Vec32("text", 0, in.remaining())); };
  OpenDoubt doubt{.column = read_text(),
                  .reason = identity::ReasonNamed(read_text()).value_or(identity::RejectCode::kMarkedRow),
                  .may_be_none = in.U8("flag") != 0,
                  .table = {read_text(), in.U64("time")}};
  ReadEach(in, [&] {
    doubt.rows.push_back({in.U64("number"), in.U64("mark"), in.U64("mark"), in.U32("table")});
  });
  ReadEach(in, [&] {
    doubt.tables.insert(std::pair{in.U32("table"), DatedTable{read_text(), in.U64("time")}});
  });
  ReadEach(in, [&] { doubt.examples.push_back(in.U64("example")); });
  return doubt;
}

}  // namespace

Bytes EncodeRunMemory(const RunMemory& memory) {
  Writer out;
  const auto write_mark = [&](uint64_t mark) { out.U64(mark); };
  const auto write_table = [&](const DatedTable& table) { out.Vec32(table.name).U64(table.time_ms); };
  out.U8(kRunMemoryFormat).Vec32(memory.source);
  WriteEach(out, memory.tables, [&](const RunMemory::Table& one) {
    out.U32(one.checksum).U64(one.time_ms).U64(one.publication);
  });
  out.U64(memory.last_table_ms).U64(memory.shared_until_ms).U64(memory.shared_days);
  WriteEach(out, memory.counted,
            [&](const RunMemory::Counted& one) { out.U8(one.kind).U64(one.mark).U64(one.until_ms); });
  WriteEach(out, memory.misfits, write_mark);
  WriteEach(out, memory.kept_values, write_mark);
  WriteEach(out, memory.held, [&](const RowChange& one) { WriteHeldRow(out, one); });
  WriteEach(out, memory.held_tables, write_table);
  out.U64(memory.reason.records).U64(memory.reason.limit).U64(memory.reason.earlier_ms);
  write_table(memory.reason.later);
  out.U8(memory.is_overdue ? 1 : 0).U64(memory.parts_days);
  WriteEach(out, memory.last_listed_ms, [&](const auto& one) { out.U64(one.first).U64(one.second); });
  WriteEach(out, memory.replaced, [&](RecordId id) { out.U64(id.value()); });
  WriteEach(out, memory.doubts, [&](const OpenDoubt& one) { WriteOpenDoubt(out, one); });
  WriteEach(out, memory.doubt_answers,
            [&](const auto& one) { out.U64(one.first).U8(static_cast<uint8_t>(one.second)); });
  return out.Take();
}

absl::StatusOr<RunMemory> DecodeRunMemory(ByteView stored) {
  Reader in(stored, "runs of a source");
  if (in.U8("format") != kRunMemoryFormat) return DecodeFormerRunMemory(stored);
  const auto read_text = [&] { return std::string(in.Vec32("text", 0, stored.size())); };
  const auto read_table = [&] { return DatedTable{read_text(), in.U64("time")}; };
  RunMemory memory{.source = read_text()};
  ReadEach(in, [&] { memory.tables.push_back({in.U32("checksum"), in.U64("time"), in.U64("publication")}); });
  for (uint64_t* const value : {&memory.last_table_ms, &memory.shared_until_ms, &memory.shared_days})
    *value = in.U64("allowance");
  ReadEach(in, [&] {
    memory.counted.push_back({static_cast<RowChange::Kind>(in.U8("kind")), in.U64("mark"), in.U64("until")});
  });
  ReadEach(in, [&] { memory.misfits.insert(in.U64("mark")); });
  ReadEach(in, [&] { memory.kept_values.insert(in.U64("mark")); });
  ReadEach(in, [&] { memory.held.push_back(ReadHeldRow(in)); });
  ReadEach(in, [&] { memory.held_tables.push_back(read_table()); });
  memory.reason = {in.U64("records"), in.U64("limit"), in.U64("earlier"), read_table()};
  memory.is_overdue = in.U8("flag") != 0;
  memory.parts_days = in.U64("days");
  ReadEach(in, [&] { memory.last_listed_ms.insert(std::pair{in.U64("number"), in.U64("time")}); });
  ReadEach(in, [&] { memory.replaced.insert(RecordId(in.U64("record"))); });
  ReadEach(in, [&] { memory.doubts.push_back(ReadOpenDoubt(in)); });
  ReadEach(in, [&] {
    memory.doubt_answers.insert(memory.doubt_answers.end(),
                                std::pair{in.U64("mark"), static_cast<DoubtAnswer>(in.U8("answer"))});
  });
  RETURN_IF_ERROR(in.ExpectEnd());
  return memory;
}

}  // namespace symbolon::office
