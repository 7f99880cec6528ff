#include "office/vault/sources/row_sources.h"

#include <sstream>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "client/json.h"
#include "office/model/by_hand.h"
#include "office/rules/undo.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/sources/guessed_sources.h"
#include "office/vault/sources/publications.h"
#include "office/vault/sources/row_memory.h"

namespace symbolon::office {
namespace {

// Each source has a setting with this prefix, its id twice, and its slots. The value is the day of its last run times
// kSourceDay, plus the time of that day's first run. Release 0.5.0 had a hash of the table's layout for the second id, and a record's id in the lower bits.
constexpr uint64_t kSourceDay = uint64_t{1} << 40, kMsOfDay = 86'400'000;
std::string PrefixOfSources(const identity::RecordType& type, OfficeId office) {
  return fmt::format("rows of {} {}", type.name, office);
}

std::string MappingsOfSources(const identity::RecordType& type, OfficeId office) {
  return fmt::format("mappings of sources {} {}", type.name, office);
}

absl::Status CopyGuessedSources(VaultWithRecords& source, const std::string& from, VaultWithRecords& vault,
                                const std::string& to) {
  ASSIGN_OR_RETURN(const Bytes more, source.storage().SealedSetting(from, VaultKey::Sealed::kMappings));
  if (more.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(const Bytes own, vault.storage().SealedSetting(to, VaultKey::Sealed::kMappings));
  return vault.storage().SetSealedSetting(to, VaultKey::Sealed::kMappings, JoinGuessedSources(own, more));
}

std::string SettingOfDeclared(const identity::RecordType& type, OfficeId office) {
  return fmt::format("declared sources {} {}", type.name, office);
}

absl::StatusOr<DeclaredSources> ReadDeclared(VaultWithRecords& vault, const std::string& setting) {
  ASSIGN_OR_RETURN(const Bytes text, vault.storage().SealedSetting(setting, VaultKey::Sealed::kMappings));
  DeclaredSources all;
  for (const Json& one : text.empty() ? Json::array() : ParseJson(text))
    all[TextField(one, "name")] = one.value("former_names", std::set<std::string>());
  return all;
}

absl::Status AddDeclared(VaultWithRecords& vault, const std::string& setting, const DeclaredSources& more) {
  if (more.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, vault.Begin());
  ASSIGN_OR_RETURN(const DeclaredSources before, ReadDeclared(vault, setting));
  DeclaredSources all = before;
  for (const auto& [name, former_names] : more) all[name].insert(former_names.begin(), former_names.end());
  if (all == before) return transaction.Commit();
  Json json = Json::array();
  for (const auto& [name, former_names] : all)
    json.push_back({{"name", name}, {"former_names", former_names}});
  RETURN_IF_ERROR(vault.storage().SetSealedSetting(
      setting, VaultKey::Sealed::kMappings, json.dump(-1, ' ', false, Json::error_handler_t::replace)));
  return transaction.Commit();
}

}  // namespace

absl::StatusOr<KnownSources> RowSources::Known(const identity::RecordType& type, SourceLinks same) {
  const OfficeId office = vault_.log().office();
  KnownSources known{.continues = std::move(same)};
  ASSIGN_OR_RETURN(known.declared, ReadDeclared(vault_, SettingOfDeclared(type, office)));
  ASSIGN_OR_RETURN(const std::vector<Run> runs, RunsAt(type, office));
  for (const Run& run : runs) {
    known.slots[run.id] |= run.slots;
    if (run.is_of_0_5_0) known.have_run_unlisted.insert(run.id);
  }
  ASSIGN_OR_RETURN(const Bytes guesses, vault_.storage().SealedSetting(MappingsOfSources(type, office),
                                                                       VaultKey::Sealed::kMappings));
  AddGuessedSources(guesses, known);
  return known;
}

absl::Status RowSources::Declare(const identity::RecordType& type, const std::string& name,
                                 const std::set<std::string>& former_names) {
  return AddDeclared(vault_, SettingOfDeclared(type, vault_.log().office()), {{name, former_names}});
}

absl::Status RowSources::Note(const identity::RecordType& type, const Source& source) {
  const OfficeId office = vault_.log().office();
  Settings settings(vault_.storage().database());
  const std::string name = fmt::format("{0} {1} {1} {2}", PrefixOfSources(type, office),
                                       IdOfSource(source.name), (~source.unmapped).to_ullong());
  const uint64_t now = NowMs(), today = now / kMsOfDay;
  ASSIGN_OR_RETURN(const std::optional<uint64_t> last, settings.Number(name));
  return last && *last / kSourceDay == today ? absl::OkStatus()
                                             : settings.Set(name, today * kSourceDay + now % kMsOfDay);
}

absl::StatusOr<std::vector<RowSources::Run>> RowSources::RunsAt(const identity::RecordType& type,
                                                                OfficeId office) {
  const std::string prefix = PrefixOfSources(type, office);
  if (read_.contains(prefix)) return read_[prefix];
  ASSIGN_OR_RETURN(auto noted, Settings(vault_.storage().database()).Numbers(prefix));
  std::ranges::sort(noted, std::greater(), [](const auto& one) { return one.second; });
  std::vector<Run>& all = read_[prefix];
  for (const auto& [name, day] : noted) {
    uint64_t id = 0, layout = 0, slots = 0;
    std::istringstream(name) >> id >> layout >> slots;
    all.push_back({id, slots, layout != id});
  }
  return all;
}

absl::StatusOr<std::vector<RowSources::Run>> RowSources::RunsFor(const HeldRecord& held, OfficeId acting) {
  constexpr ptrdiff_t kMostSources = 16;
  std::vector<Run> all;
  for (const OfficeId office : std::set{*held.office, acting, kWholeAgency}) {
    ASSIGN_OR_RETURN(const std::vector<Run> some, RunsAt(*held.record.type, office));
    all.insert(all.end(), some.begin(), some.begin() + std::min(std::ssize(some), kMostSources));
  }
  return all;
}

absl::Status RowSources::AddTableChanges(RecordId id, HeldRecord& held) {
  Publications publications(vault_);
  ASSIGN_OR_RETURN(const RecordHistory history, publications.HistoryOf(id));
  held.tables = {.is_undone = EndingBy(history) == Ending::kUndone};
  for (const RecordEvent& event : history) {
    if (event.kind == RecordEvent::kAdded) {
      ASSIGN_OR_RETURN(held.tables.added_by, publications.SourceOf(event.publication));
    }
    const bool returns_after_undo = event.kind == RecordEvent::kReturned &&
                                    EndingBy(RecordHistory(history.data(), &event)) == Ending::kUndone;
    if (event.is_undone || event.source_name.empty()) continue;
    const SourceId by = IdOfSource(event.source_name);
    for (const auto& [slot, value] : event.values) {
      ASSIGN_OR_RETURN(auto runs,
                       value.after == Sha256("") ? RunsFor(held, vault_.log().office()) : std::vector<Run>());
      std::erase_if(runs, [&](const Run& run) { return run.id != by; });
      // A Latin name that goes with its original is decided by the original's column.
      const bool follows_original = held.record.type->slots[slot].type == identity::ValueType::kLatinName &&
                                    event.values.contains(slot - 2);
      const auto lacks_slot = [&, at = slot](const Run& run) {
        return !run.slots[at] && !(follows_original && run.slots[at - 2]);
      };
      // A table without the column has removed the value without deciding about it. That happens after an undo, and
      // happened under release 0.5.0. Otherwise the removal counts if any mapping of the source has had the column,
      // because a needless question does less harm than an old value that returns.
      const bool no_run_had_slot = std::ranges::all_of(runs, lacks_slot);
      const auto has_not_decided = [&](const Run& run) {
        return lacks_slot(run) && (returns_after_undo || run.is_of_0_5_0 || no_run_had_slot);
      };
      if (std::ranges::any_of(runs, has_not_decided)) continue;
      const uint64_t before = MarkOfValue(value.before);
      held.tables.changes.push_back({slot, before, MarkOfValue(value.after), by, event.source_name});
    }
  }
  return absl::OkStatus();
}

absl::Status RowSources::KeepLastRows(HeldRecord& next) {
  // An accepted row has no publication that would name its source.
  if (!next.replaces && next.author && next.author->source.IsJob() && next.author->publication == 0 &&
      !next.overrides.empty())
    NoteFirstValues(IdOfSource(next.author->source.name), next);
  if (!next.replaces || !next.author)
    return absl::OkStatus();  // A pending batch that is signed anew has them already.
  const absl::StatusOr<HeldRecord> old = vault_.records().Record(*next.replaces);
  if (!old.ok()) return absl::IsNotFound(old.status()) ? absl::OkStatus() : old.status();
  const Source& source = next.author->source;
  const SourceId own = IdOfSource(source.name);
  const bool is_only_by_table =
      next.author->publication != 0 && !HasObjection(next.overrides, Objection::kConflict);
  NoteValueChanges(*old, is_only_by_table ? std::nullopt : std::optional(own), next);
  if (!source.IsJob()) next.behind = old->behind;
  const bool is_undoing = next.author->publication == Author::kUndoing && !old->behind.empty();
  ASSIGN_OR_RETURN(const std::vector<Run> runs, source.IsJob() || is_undoing
                                                    ? RunsFor(*old, next.author->actor.office)
                                                    : std::vector<Run>());
  std::set<SourceId> others;
  for (const Run& run : runs) {
    if (source.IsJob()) {
      if (run.id != own) others.insert(run.id);
    } else if (auto former = next.behind.extract(BeforeConflict(run.id))) {
      next.behind[run.id].merge(former.mapped());
    }
  }
  // A narrower list that publishes a record after an undo drops the wrong table's values, and decides nothing about them.
  LeaveBehind(*old, old->standing == Standing::kEnded ? source.unmapped : SlotSet(), others, next);
  return absl::OkStatus();
}

absl::Status RowSources::TakeOver(VaultWithRecords& source, OfficeId from, OfficeId to, uint64_t offset) {
  for (const identity::RecordType* const type : identity::AllIssuedTypes()) {
    RETURN_IF_ERROR(RowMemory(vault_, *type).TakeOver(source, from, to, offset));
    ASSIGN_OR_RETURN(const auto noted,
                     Settings(source.storage().database()).Numbers(PrefixOfSources(*type, from)));
    for (const auto& [name, value] : noted)
      RETURN_IF_ERROR(
          Settings(vault_.storage().database()).Set(PrefixOfSources(*type, to) + " " + name, value));
    RETURN_IF_ERROR(
        CopyGuessedSources(source, MappingsOfSources(*type, from), vault_, MappingsOfSources(*type, to)));
    ASSIGN_OR_RETURN(const DeclaredSources declared, ReadDeclared(source, SettingOfDeclared(*type, from)));
    RETURN_IF_ERROR(AddDeclared(vault_, SettingOfDeclared(*type, to), declared));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
