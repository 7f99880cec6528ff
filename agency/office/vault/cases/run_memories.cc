#include "office/vault/cases/run_memories.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <set>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/cases/cases.h"

namespace symbolon::office {
namespace {

std::string StartOfRunMemories(const identity::RecordType& type) {
  return fmt::format("runs of {}", type.name);
}

std::string StartOfRunMemories(const identity::RecordType& type, OfficeId office) {
  return fmt::format("{} {}", StartOfRunMemories(type), office);
}

Bytes EncodeRunMemory(const RunMemory& memory) {
  Writer out;
  out.Vec32(memory.source).Vec32(memory.origin).U64(memory.records).U64(memory.limit);
  out.U8(memory.is_earlier_table ? 1 : 0).U64(memory.tallies.size());
  for (const auto& [act, until_ms, count] : memory.tallies)
    out.U8(static_cast<uint8_t>(act)).U64(until_ms).U64(count);
  out.U64(memory.tables.size());
  for (const auto& [checksum, time_ms, publication] : memory.tables)
    out.U32(checksum).U64(time_ms).U64(publication);
  for (const WithheldChange& one : memory.withheld) {
    out.U64(one.number).U8(static_cast<uint8_t>(one.act)).U64(one.values);
    out.U32(static_cast<uint32_t>(one.changed.to_ulong())).U32(static_cast<uint32_t>(one.removed.to_ulong()));
    out.U8(one.state).U8(one.has_suspended ? 1 : 0).U64(one.example).U64(one.version);
  }
  return out.Take();
}

absl::StatusOr<RunMemory> ReadRunMemory(VaultWithSearch& vault, const std::string& setting) {
  ASSIGN_OR_RETURN(const Bytes stored, vault.storage().SealedSetting(setting, VaultKey::Sealed::kMappings));
  RunMemory memory;
  if (stored.empty()) return memory;
  Reader in(stored, "runs of a source");
  memory.source = in.Vec32("source", 0, stored.size());
  memory.origin = in.Vec32("origin", 0, stored.size());
  memory.records = in.U64("records");
  memory.limit = in.U64("limit");
  memory.is_earlier_table = in.U8("flag") != 0;
  for (uint64_t left = in.U64("tallies"); left > 0 && in.ok(); --left)
    memory.tallies.push_back({static_cast<Act>(in.U8("act")), in.U64("until"), in.U64("count")});
  for (uint64_t left = in.U64("tables"); left > 0 && in.ok(); --left)
    memory.tables.push_back({in.U32("checksum"), in.U64("time"), in.U64("publication")});
  while (in.ok() && in.remaining() > 0)
    memory.withheld.push_back({in.U64("number"), static_cast<Act>(in.U8("act")), in.U64("values"),
                               in.U32("changed"), in.U32("removed"),
                               static_cast<WithheldChange::State>(in.U8("state")), in.U8("flag") != 0,
                               in.U64("example"), in.U64("version")});
  RETURN_IF_ERROR(in.ExpectEnd());
  return memory;
}

bool HasWaitingChanges(const RunMemory& memory) {
  return std::ranges::count(memory.withheld, WithheldChange::kWaiting, &WithheldChange::state) > 0;
}

std::set<uint64_t> ExamplesIn(const RunMemory& memory) {
  std::set<uint64_t> ids;
  for (const WithheldChange& one : memory.withheld) {
    if (one.example != 0) ids.insert(one.example);
  }
  return ids;
}

void AddRunMemory(RunMemory more, RunMemory& memory) {
  if (!HasWaitingChanges(memory))
    std::tie(memory.origin, memory.records, memory.limit, memory.is_earlier_table) =
        std::tie(more.origin, more.records, more.limit, more.is_earlier_table);
  for (WithheldChange& one : more.withheld) one.example = 0;
  memory.tallies.insert(memory.tallies.end(), more.tallies.begin(), more.tallies.end());
  memory.tables.insert(memory.tables.end(), more.tables.begin(), more.tables.end());
  std::ranges::stable_sort(memory.tables, {}, &RunMemory::Table::time_ms);
  memory.withheld.insert(memory.withheld.end(), more.withheld.begin(), more.withheld.end());
}

absl::Status AddToOffice(VaultWithSearch& vault, const identity::RecordType& type, OfficeId office,
                         const RunMemory& more) {
  const auto add = [&](RunMemory& memory) {
    AddRunMemory(more, memory);
    return absl::OkStatus();
  };
  return RunMemories(vault, type, office).Change(more.source, add).status();
}

absl::Status ForEachRunMemory(
    VaultWithSearch& vault, OfficeId office,
    const std::function<absl::Status(const identity::RecordType&, RunMemory)>& take) {
  for (const identity::RecordType* const type : identity::AllIssuedTypes()) {
    const std::string start = StartOfRunMemories(*type, office);
    ASSIGN_OR_RETURN(const std::vector<std::string> names, Settings(vault.storage().database()).Names(start));
    for (const std::string& name : names) {
      ASSIGN_OR_RETURN(RunMemory memory, ReadRunMemory(vault, fmt::format("{} {}", start, name)));
      RETURN_IF_ERROR(take(*type, std::move(memory)));
    }
  }
  return absl::OkStatus();
}

}  // namespace

std::string RunMemories::SettingOf(const std::string& source) const {
  return fmt::format("{} {}", StartOfRunMemories(type_, office_), HashOfName(source));
}

// The evidence has the record type, and a checksum of the waiting changes.
Case RunMemories::QuestionOf(const RunMemory& memory) const {
  Writer waiting;
  for (const WithheldChange& one : memory.withheld) {
    if (one.state == WithheldChange::kWaiting)
      waiting.U64(one.number).U8(static_cast<uint8_t>(one.act)).U64(one.values);
  }
  return {.reason = kCasePastLimit,
          .evidence = fmt::format("{} {:016x}", type_.name, vault_.key().NumberHash(waiting.bytes())),
          .origin = memory.origin,
          .source = memory.source};
}

absl::StatusOr<RunMemory> RunMemories::Of(const std::string& source) {
  ASSIGN_OR_RETURN(RunMemory memory, ReadRunMemory(vault_, SettingOf(source)));
  memory.source = source;
  return memory;
}

absl::StatusOr<uint64_t> RunMemories::CaseOf(const RunMemory& memory) {
  if (!HasWaitingChanges(memory)) return 0;
  return Cases(vault_).QuestionOfSource(memory.source, type_, office_);
}

absl::StatusOr<uint64_t> RunMemories::Change(const std::string& source,
                                             const std::function<absl::Status(RunMemory&)>& edit) {
  Author author = vault_.log().author();
  author.actor.office = office_;
  const OfficeLog::As as(vault_.log(), std::move(author));
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  ASSIGN_OR_RETURN(const RunMemory before, Of(source));
  RunMemory memory = before;
  RETURN_IF_ERROR(edit(memory));
  std::ranges::stable_sort(memory.withheld, {}, &WithheldChange::Key);
  const auto repeated = std::ranges::unique(memory.withheld, {}, &WithheldChange::Key);
  memory.withheld.erase(repeated.begin(), repeated.end());
  for (WithheldChange& one : memory.withheld) {
    if (one.state != WithheldChange::kWaiting) one.example = 0;
  }
  Cases cases(vault_);
  const std::set<uint64_t> examples = ExamplesIn(memory);
  for (const uint64_t id : ExamplesIn(before)) {
    if (!examples.contains(id)) RETURN_IF_ERROR(cases.Remove(id));
  }
  if (memory != before)
    RETURN_IF_ERROR(vault_.storage().SetSealedSetting(SettingOf(source), VaultKey::Sealed::kMappings,
                                                      EncodeRunMemory(memory)));
  ASSIGN_OR_RETURN(uint64_t id, CaseOf(before));
  const Case question = QuestionOf(memory);
  if (id != 0 && question.evidence != QuestionOf(before).evidence) {
    RETURN_IF_ERROR(cases.Remove(id));
    RETURN_IF_ERROR(vault_.log().Append({Act::kSettle, {}, fmt::format("case {}: superseded", id)}).status());
    id = 0;
  }
  if (id == 0 && HasWaitingChanges(memory)) {
    RETURN_IF_ERROR(cases.Withdraw(question));  // An earlier release may have dismissed it.
    RETURN_IF_ERROR(cases.Open(question));
    ASSIGN_OR_RETURN(id, CaseOf(memory));
  }
  RETURN_IF_ERROR(transaction.Commit());
  return id;
}

absl::StatusOr<const identity::RecordType*> TypeOfQuestion(const Case& question) {
  const identity::RecordType* const type =
      identity::FindRecordType(question.evidence.substr(0, question.evidence.find(' ')));
  if (type == nullptr) return NoOpenCase(question.id);
  return type;
}

absl::Status WithdrawConfirmations(VaultWithSearch& vault) {
  const auto withdraw = [](RunMemory& memory) {
    for (WithheldChange& one : memory.withheld) {
      if (one.state == WithheldChange::kConfirmed) one.state = WithheldChange::kWaiting;
    }
    return absl::OkStatus();
  };
  for (const identity::RecordType* const type : identity::AllIssuedTypes()) {
    const std::string start = StartOfRunMemories(*type);
    ASSIGN_OR_RETURN(const std::vector<std::string> names, Settings(vault.storage().database()).Names(start));
    for (const std::string& name : names) {
      ASSIGN_OR_RETURN(const RunMemory memory, ReadRunMemory(vault, fmt::format("{} {}", start, name)));
      const OfficeId office(std::strtoull(name.c_str(), nullptr, 10));
      RETURN_IF_ERROR(RunMemories(vault, *type, office).Change(memory.source, withdraw).status());
    }
  }
  return absl::OkStatus();
}

absl::Status HandOverRunMemories(VaultWithSearch& vault, OfficeId from, OfficeId to) {
  return ForEachRunMemory(vault, from, [&](const identity::RecordType& type, const RunMemory& more) {
    RETURN_IF_ERROR(AddToOffice(vault, type, to, more));
    const auto forget = [](RunMemory& memory) {
      memory = {memory.source};
      return absl::OkStatus();
    };
    return RunMemories(vault, type, from).Change(more.source, forget).status();
  });
}

absl::Status TakeOverRunMemories(VaultWithSearch& vault, VaultWithSearch& source, const MergedVault& merged) {
  return ForEachRunMemory(source, kWholeAgency, [&](const identity::RecordType& type, RunMemory more) {
    for (WithheldChange& one : more.withheld) {
      if (one.version != 0) one.version += merged.offset;
    }
    for (RunMemory::Table& table : more.tables) {
      if (table.publication != 0) table.publication += merged.number << kMergedShift;
    }
    return AddToOffice(vault, type, merged.office, more);
  });
}

}  // namespace symbolon::office
