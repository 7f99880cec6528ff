#include "office/vault/cases/run_memories.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <set>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/cases/cases.h"
#include "office/vault/cases/run_memory_encoding.h"

namespace symbolon::office {
namespace {

std::string StartOfRunMemories(const identity::RecordType& type) {
  return fmt::format("runs of {}", type.name);
}

absl::StatusOr<RunMemory> ReadRunMemory(VaultWithSearch& vault, const std::string& setting) {
  ASSIGN_OR_RETURN(const Bytes stored, vault.storage().SealedSetting(setting, VaultKey::Sealed::kMappings));
  return stored.empty() ? RunMemory() : DecodeRunMemory(stored);
}

std::set<uint64_t> ExamplesIn(const RunMemory& memory) {
  std::set<uint64_t> ids;
  for (const RowChange& one : memory.held) {
    if (one.example != 0) ids.insert(one.example);
  }
  for (const OpenDoubt& doubt : memory.doubts) ids.insert(doubt.examples.begin(), doubt.examples.end());
  return ids;
}

// Of equal rows, the first stays. Only the tables of held rows are kept.
void TidyHeldRows(RunMemory& memory) {
  std::ranges::stable_sort(memory.held, {}, &RowChange::Key);
  const auto repeated = std::ranges::unique(memory.held, {}, &RowChange::Key);
  memory.held.erase(repeated.begin(), repeated.end());
  std::map<uint32_t, uint32_t> places;
  for (const RowChange& one : memory.held) places[one.table];
  std::vector<DatedTable> tables;
  for (auto& [former, place] : places) {
    place = static_cast<uint32_t>(tables.size());
    tables.push_back(memory.held_tables.at(former));
  }
  memory.held_tables = std::move(tables);
  for (RowChange& one : memory.held) {
    one.table = places.at(one.table);
    if (one.state != RowChange::kWaiting) one.example = 0;
  }
  memory.is_overdue &= !memory.held.empty();
}

// A clerk may have answered while a table was being read.
void TidyDoubts(RunMemory& memory) {
  for (OpenDoubt& doubt : memory.doubts) {
    std::erase_if(doubt.rows, [&](const OpenDoubt::Row& row) {
      return memory.doubt_answers.contains(row.of_real) || memory.doubt_answers.contains(row.of_text);
    });
    std::ranges::sort(doubt.rows);
    doubt.rows.erase(std::ranges::unique(doubt.rows).begin(), doubt.rows.end());
    std::erase_if(doubt.tables, [&](const auto& one) {
      return std::ranges::count(doubt.rows, one.first, &OpenDoubt::Row::table) == 0;
    });
  }
  std::erase_if(memory.doubts, [](const OpenDoubt& doubt) { return doubt.rows.empty(); });
}

// Other rows make it another case, so that no late answer covers what its case has not counted.
Case CaseOfDoubt(VaultWithSearch& vault, const identity::RecordType& type, const std::string& source,
                 const OpenDoubt& doubt) {
  Writer rows;
  for (const OpenDoubt::Row& row : doubt.rows) rows.U64(row.number).U64(row.of_real).U64(row.of_text);
  return {.reason = kCaseDoubt,
          .evidence = fmt::format("{} {:016x}", type.name, vault.key().first().NumberHash(rows.bytes())),
          .origin = doubt.table.name,
          .source = source};
}

Bytes RowsInQuestion(const RunMemory& memory) {
  Writer out;
  for (const RowChange* const one : memory.InQuestion())
    out.U64(one->number).U8(one->kind).U64(one->values).U8(one->state);
  return out.Take();
}

Bytes ReplacedDocuments(const RunMemory& memory) {
  return IdRanges::Of({memory.replaced.begin(), memory.replaced.end()}).Text();
}

void AddRunMemory(RunMemory more, RunMemory& memory) {
  if (memory.InQuestion().empty()) memory.reason = more.reason;
  for (RowChange& one : more.held) {
    one.example = 0;
    one.table += memory.held_tables.size();
    memory.held.push_back(std::move(one));
  }
  memory.held_tables.insert(memory.held_tables.end(), more.held_tables.begin(), more.held_tables.end());
  memory.is_overdue |= more.is_overdue;
  memory.counted.insert(memory.counted.end(), more.counted.begin(), more.counted.end());
  memory.tables.insert(memory.tables.end(), more.tables.begin(), more.tables.end());
  std::ranges::stable_sort(memory.tables, {}, &RunMemory::Table::time_ms);
  memory.last_table_ms = std::max(memory.last_table_ms, more.last_table_ms);
  if (more.shared_until_ms > memory.shared_until_ms)
    std::tie(memory.shared_until_ms, memory.shared_days) = std::tie(more.shared_until_ms, more.shared_days);
  memory.parts_days = std::max(memory.parts_days, more.parts_days);
  memory.misfits.merge(more.misfits);
  memory.kept_values.merge(more.kept_values);
  memory.last_listed_ms.merge(more.last_listed_ms);
  memory.replaced.merge(more.replaced);
  memory.doubt_answers.merge(more.doubt_answers);
  for (OpenDoubt& doubt : more.doubts) {
    OpenDoubt& same = memory.DoubtLike(doubt);
    same.rows.insert(same.rows.end(), doubt.rows.begin(), doubt.rows.end());
    same.tables.merge(doubt.tables);
  }
}

absl::Status AddToSource(RunMemories memories, const std::string& source, const RunMemory& more) {
  const auto add = [&](RunMemory& memory) {
    AddRunMemory(more, memory);
    return absl::OkStatus();
  };
  return memories.Change(source, add).status();
}

absl::Status ForgetSource(RunMemories memories, const std::string& source) {
  const auto forget = [](RunMemory& memory) {
    memory = {memory.source};
    return absl::OkStatus();
  };
  return memories.Change(source, forget).status();
}

}  // namespace

std::string RunMemories::SettingOf(const std::string& source) const {
  return fmt::format("{} {} {}", StartOfRunMemories(type_), office_, HashOfName(source));
}

absl::StatusOr<RunMemory> RunMemories::Of(const std::string& source) {
  ASSIGN_OR_RETURN(RunMemory memory, ReadRunMemory(vault_, SettingOf(source)));
  memory.source = source;
  return memory;
}

absl::Status RunMemories::Supersede(uint64_t id) {
  RETURN_IF_ERROR(Cases(vault_).Remove(id));
  return vault_.log().Append({Act::kSettle, {}, fmt::format("case {}: superseded", id)}).status();
}

absl::Status RunMemories::UpdateCasesOfDoubts(const RunMemory& before, const RunMemory& now) {
  if (before.doubts == now.doubts) return absl::OkStatus();
  std::set<std::string> open;
  for (const OpenDoubt& doubt : now.doubts) {
    const Case question = CaseOfDoubt(vault_, type_, now.source, doubt);
    open.insert(question.evidence);
    RETURN_IF_ERROR(Cases(vault_).Open(question));
  }
  for (const OpenDoubt& doubt : before.doubts) {
    ASSIGN_OR_RETURN(const std::optional<Case> former,
                     Cases(vault_).FindEqual(CaseOfDoubt(vault_, type_, before.source, doubt)));
    if (former && !open.contains(former->evidence)) RETURN_IF_ERROR(Supersede(former->id));
  }
  return absl::OkStatus();
}

absl::StatusOr<uint64_t> RunMemories::UpdateCase(Case question, const Bytes& before, const Bytes& now) {
  Cases cases(vault_);
  ASSIGN_OR_RETURN(const uint64_t open,
                   before.empty() ? 0 : cases.QuestionOfSource(question, type_, office_));
  if (open != 0 && now == before) return open;
  if (open != 0) RETURN_IF_ERROR(Supersede(open));
  if (now.empty()) return 0;
  question.evidence = fmt::format("{} {:016x}", type_.name, vault_.key().first().NumberHash(now));
  RETURN_IF_ERROR(cases.Withdraw(question));  // An earlier release may have dismissed it.
  RETURN_IF_ERROR(cases.Open(question));
  return cases.QuestionOfSource(question, type_, office_);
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
  TidyHeldRows(memory);
  TidyDoubts(memory);
  const std::set<uint64_t> examples = ExamplesIn(memory);
  for (const uint64_t id : ExamplesIn(before)) {
    if (!examples.contains(id)) RETURN_IF_ERROR(Cases(vault_).Remove(id));
  }
  if (memory != before)
    RETURN_IF_ERROR(vault_.storage().SetSealedSetting(SettingOf(source), VaultKey::Sealed::kMappings,
                                                      EncodeRunMemory(memory)));
  const std::string origin = memory.held_tables.empty() ? "" : memory.held_tables.back().name;
  ASSIGN_OR_RETURN(const uint64_t id,
                   UpdateCase({.reason = kCasePastLimit, .origin = origin, .source = source},
                              RowsInQuestion(before), RowsInQuestion(memory)));
  RETURN_IF_ERROR(UpdateCase({.reason = kCaseReplacedDocuments, .origin = source, .source = source},
                             ReplacedDocuments(before), ReplacedDocuments(memory))
                      .status());
  RETURN_IF_ERROR(UpdateCasesOfDoubts(before, memory));
  RETURN_IF_ERROR(transaction.Commit());
  return id;
}

absl::Status RunMemories::Gather(const Source& source) {
  for (const std::string& name : source.joined) {
    ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
    ASSIGN_OR_RETURN(const RunMemory more, Of(name));
    if (more == RunMemory{name}) continue;
    RETURN_IF_ERROR(AddToSource(*this, source.name, more));
    RETURN_IF_ERROR(ForgetSource(*this, name));
    RETURN_IF_ERROR(transaction.Commit());
  }
  return absl::OkStatus();
}

absl::StatusOr<RunMemory> MemoryOfQuestion(VaultWithSearch& vault, const Case& question) {
  ASSIGN_OR_RETURN(const identity::RecordType* const type, TypeOfQuestion(question));
  return RunMemories(vault, *type, question.office).Of(question.source);
}

absl::StatusOr<const identity::RecordType*> TypeOfQuestion(const Case& question) {
  const identity::RecordType* const type =
      identity::FindRecordType(question.evidence.substr(0, question.evidence.find(' ')));
  if (type == nullptr) return NoOpenCase(question.id);
  return type;
}

absl::StatusOr<const OpenDoubt*> DoubtOfQuestion(VaultWithSearch& vault, const RunMemory& memory,
                                                 const Case& question) {
  ASSIGN_OR_RETURN(const identity::RecordType* const type, TypeOfQuestion(question));
  for (const OpenDoubt& doubt : memory.doubts) {
    if (CaseOfDoubt(vault, *type, memory.source, doubt).evidence == question.evidence) return &doubt;
  }
  return NoOpenCase(question.id);
}

absl::Status ForEachRunMemory(
    VaultWithSearch& vault,
    const std::function<absl::Status(const identity::RecordType&, OfficeId, RunMemory)>& take) {
  for (const identity::RecordType* const type : identity::AllIssuedTypes()) {
    const std::string start = StartOfRunMemories(*type);
    ASSIGN_OR_RETURN(const std::vector<std::string> names, Settings(vault.storage().database()).Names(start));
    for (const std::string& name : names) {
      ASSIGN_OR_RETURN(RunMemory memory, ReadRunMemory(vault, fmt::format("{} {}", start, name)));
      RETURN_IF_ERROR(take(*type, OfficeId(std::strtoull(name.c_str(), nullptr, 10)), std::move(memory)));
    }
  }
  return absl::OkStatus();
}

absl::Status WithdrawConfirmations(VaultWithSearch& vault) {
  const auto withdraw = [](RunMemory& memory) {
    for (RowChange& one : memory.held) {
      if (one.state == RowChange::kConfirmed) one.state = RowChange::kWaiting;
    }
    return absl::OkStatus();
  };
  return ForEachRunMemory(vault,
                          [&](const identity::RecordType& type, OfficeId office, const RunMemory& memory) {
                            return RunMemories(vault, type, office).Change(memory.source, withdraw).status();
                          });
}

absl::Status HandOverRunMemories(VaultWithSearch& vault, OfficeId from, OfficeId to) {
  return ForEachRunMemory(vault,
                          [&](const identity::RecordType& type, OfficeId office, const RunMemory& more) {
                            if (office != from) return absl::OkStatus();
                            RETURN_IF_ERROR(AddToSource({vault, type, to}, more.source, more));
                            return ForgetSource({vault, type, from}, more.source);
                          });
}

absl::Status TakeOverRunMemories(VaultWithSearch& vault, VaultWithSearch& source, const MergedVault& merged) {
  return ForEachRunMemory(source, [&](const identity::RecordType& type, OfficeId office, RunMemory more) {
    if (office != kWholeAgency) return absl::OkStatus();
    for (RowChange& one : more.held) {
      if (one.record != kNoRecord) one.record += merged.offset;
    }
    for (const RecordId id : std::exchange(more.replaced, {})) more.replaced.insert(id + merged.offset);
    for (RunMemory::Table& table : more.tables) {
      if (table.publication != 0) table.publication += merged.number << kMergedShift;
    }
    return AddToSource({vault, type, merged.office}, more.source, more);
  });
}

}  // namespace symbolon::office
