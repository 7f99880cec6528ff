#include "office/publish/table_source.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/json.h"
#include "files/atomic_file.h"
#include "office/older_mappings/source_hints.h"
#include "office/publish/file_source.h"
#include "office/publish/publish_options.h"
#include "office/publish/remembered.h"
#include "office/vault/cases/cases.h"
#include "office/vault/sources/mapping_store.h"
#include "office/vault/sources/publications.h"
#include "office/vault/sources/row_memory.h"
#include "office/vault/sources/row_sources.h"
#include "tables/importer.h"

namespace symbolon::office {
namespace {

// A pipe can be read only once, and the survey says what is wrong with a file that cannot be read.
std::vector<std::string> HeadingsOfTable(const std::string& file, const Mapping& mapping) {
  if (std::error_code ignored; std::filesystem::is_other(file, ignored)) return mapping.Columns();
  const auto source = FileSource::Open(file);
  if (!source.ok()) return {};
  const auto table = OpenTableFor(mapping, (*source)->AsTable());
  return table.ok() ? (*table)->header().fields : std::vector<std::string>();
}

absl::StatusOr<Source> GuessSource(Vault& vault, const PublishOptions& options, const Mapping& mapping,
                                   const std::vector<std::string>& headings, KnownSources& known) {
  ASSIGN_OR_RETURN(const StoredMappings stored, MappingStore(vault).Of(vault.log().office()));
  const std::vector<Remembered> all = AllRemembered(stored);
  std::vector<MappingOfLayout> remembered;
  remembered.reserve(all.size());
  for (const Remembered& one : all) remembered.push_back({one.mapping, one.layout});
  const std::optional<Remembered> last = RememberedMapping(stored, headings).value_or(std::nullopt);
  const MappingOfLayout own{mapping, NameOfAnsweredMapping(headings)};
  SourceHints hints = CompareWithRemembered(
      mapping, remembered, last ? std::optional(MappingOfLayout{last->mapping, own.layout}) : std::nullopt,
      known);
  hints.corrects = options.correct;
  // A pipe has nothing left for a second reading.
  if (std::error_code ignored; std::filesystem::is_regular_file(options.mapping_file, ignored)) {
    ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(options.mapping_file, kMaxMappingBytes));
    hints.is_as_proposed = IsAsProposed(mapping, text);
  } else {
    hints.is_as_proposed = mapping.lists_columns;
  }
  if (MayHaveLostColumn(mapping, known, hints)) {
    ASSIGN_OR_RETURN(const auto publications, Publications(vault).List(0, kPublicationsForSenders));
    hints.senders = SendersOfTable(NameOfTable(options), publications);
  }
  return IdentifySource(own.Described(), known, hints);
}

absl::StatusOr<std::vector<OfficeSource>> ListKnownSources(Vault& vault, const identity::RecordType& type,
                                                           const KnownSources& known) {
  std::vector<OfficeSource> all;
  const auto add = [&](const std::string& name, const Publication& last = {}) {
    if (name.empty() || std::ranges::count(all, name, &OfficeSource::name) > 0) return;
    const Source source = SourceNamed(name, known);
    const auto named = std::ranges::find_if_not(source.joined, IsUnnamed);
    const std::string& own = IsUnnamed(source.name) && named != source.joined.end() ? *named : source.name;
    if (std::ranges::count(all, own, &OfficeSource::name) == 0)
      all.push_back({own, known.declared.contains(own), last.name, last.time_ms});
  };
  ASSIGN_OR_RETURN(const std::vector<Publication> publications, Publications(vault).List(0, SIZE_MAX));
  for (const Publication& one : publications) {
    if (one.type->name == type.name && one.office == vault.log().office()) add(one.source_name, one);
  }
  for (const auto& [name, declared] : known.declared) add(name);
  for (const KnownMapping& one : known.mappings) add(NameForCauses(one, known));
  return all;
}

// Release 0.5.0 has left only the id of a source whose tables have changed nothing.
bool HasRunUnder(const std::string& name, const KnownSources& known) {
  return name == LineageOf(name) && known.have_run.contains(IdOfSource(name));
}

absl::Status CheckMayTakeOver(Vault& vault, const Mapping& mapping, const std::string& former,
                              const KnownSources& known) {
  const Source source = SourceNamed(former, known);
  if (source.HasName(mapping.source)) return absl::OkStatus();
  const auto named = std::ranges::find_if_not(source.joined, IsUnnamed);
  if (source.is_declared || named != source.joined.end())
    return WithReason(absl::InvalidArgumentError(fmt::format(
                          "former_source \"{}\" already has the name \"{}\". State that name as `source`, or "
                          "remove this former_source",
                          former, source.is_declared ? source.name : *named)),
                      "unknown_source");
  ASSIGN_OR_RETURN(const std::vector<OfficeSource> all, ListKnownSources(vault, *mapping.type, known));
  if (std::ranges::count(all, former, &OfficeSource::name) > 0 || HasRunUnder(former, known))
    return absl::OkStatus();
  std::vector<std::string> unnamed;
  for (const OfficeSource& one : all) {
    if (IsUnnamed(one.name))
      unnamed.push_back(
          fmt::format("\"{}\"{}", one.name, one.last_table.empty() ? "" : " (" + one.last_table + ")"));
  }
  return WithReason(
      absl::InvalidArgumentError(fmt::format(
          "this office does not know the former_source \"{}\". {}", former,
          unnamed.empty() ? fmt::format("It has no unnamed source of the type {}", mapping.type->name)
                          : fmt::format("Its unnamed sources of the type {} are {}", mapping.type->name,
                                        fmt::join(unnamed, ", ")))),
      "unknown_source");
}

// Adds what a mapping of version 4 says of its source to `known`.
absl::StatusOr<Source> DeclareSource(Vault& vault, const Mapping& mapping, KnownSources& known) {
  for (const std::string& former : mapping.former_sources) {
    RETURN_IF_ERROR(CheckMayTakeOver(vault, mapping, former, known));
    known.declared[mapping.source].former_names.insert(former);
  }
  known.declared[mapping.source].slots |= SlotsOf(mapping);
  Source source = SourceNamed(mapping.source, known);
  source.unmapped = ~SlotsOf(mapping);
  return source;
}

}  // namespace

std::string NameOfTable(const PublishOptions& options) {
  return options.name.empty() ? std::filesystem::path(options.file).filename().string() : options.name;
}

absl::StatusOr<std::vector<OfficeSource>> SourcesOfOffice(Vault& vault, const identity::RecordType& type) {
  ASSIGN_OR_RETURN(const KnownSources known, KnownSourcesOf(vault, type));
  return ListKnownSources(vault, type, known);
}

std::string Version4Lines::Text() const {
  // A name has no control characters, so JSON quotes it as TOML does.
  const auto quoted = [](const Json& value) {
    return value.dump(-1, ' ', false, Json::error_handler_t::replace);
  };
  std::string text = fmt::format("version = 4\nsource = {}\n", quoted(source));
  if (former_sources.empty()) return text;
  return fmt::format("{}former_source = {}\n", text,
                     quoted(former_sources.size() == 1 ? Json(former_sources[0]) : Json(former_sources)));
}

absl::StatusOr<Version4Lines> LinesForVersion4(Vault& vault, const Mapping& older,
                                               const std::string& new_name) {
  ASSIGN_OR_RETURN(KnownSources known, KnownSourcesOf(vault, *older.type));
  ASSIGN_OR_RETURN(const std::vector<OfficeSource> all, ListKnownSources(vault, *older.type, known));
  const std::string name = NameOfMapping(older);
  const auto last = std::find_if(known.mappings.rbegin(), known.mappings.rend(),
                                 [&](const KnownMapping& one) { return one.name == name; });
  const Source source = last == known.mappings.rend()
                            ? SourceNamed(name, known)
                            : IdentifySource(*last, known, {.is_continued = IsUnnamed(older.source)});
  if (!IsUnnamed(source.name)) return Version4Lines{source.name};
  const auto named = std::ranges::find_if_not(source.joined, IsUnnamed);
  if (named != source.joined.end()) return Version4Lines{*named};
  Version4Lines lines{new_name, {source.name}};
  lines.former_sources.insert(lines.former_sources.end(), source.joined.begin(), source.joined.end());
  std::erase_if(lines.former_sources, [&](const std::string& former) {
    return std::ranges::count(all, former, &OfficeSource::name) == 0 && !HasRunUnder(former, known);
  });
  return lines;
}

absl::StatusOr<TableSource> TableSource::Find(Vault& vault, const PublishOptions& options,
                                              const Mapping& mapping) {
  TableSource found(vault, *mapping.type);
  found.headings_ = HeadingsOfTable(options.file, mapping);
  ASSIGN_OR_RETURN(found.known_, KnownSourcesOf(vault, *mapping.type));
  ASSIGN_OR_RETURN(found.source_, mapping.HasLimit()
                                      ? DeclareSource(vault, mapping, found.known_)
                                      : GuessSource(vault, options, mapping, found.headings_, found.known_));
  if (const auto own = found.known_.declared.find(found.source_.name); own != found.known_.declared.end())
    own->second.has_lost_limit = !mapping.HasLimit();
  const bool has_run_unlisted = std::ranges::any_of(
      found.known_.have_run_unlisted, [&](SourceId id) { return found.source_.MayHaveHadId(id); });
  ASSIGN_OR_RETURN(Listings listings,
                   RowMemory(vault, *mapping.type).ListingsOf(found.source_, has_run_unlisted));
  found.source_.listings = std::make_shared<const Listings>(std::move(listings));
  return found;
}

absl::Status TableSource::WarnOfUnnamedSources(const Mapping& mapping,
                                               std::vector<ReasonSum>& warnings) const {
  if (!mapping.HasLimit() || mapping.only_statuses || !mapping.former_sources.empty() ||
      known_.have_run.contains(IdOfSource(mapping.source)))
    return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::vector<OfficeSource> all, SourcesOfOffice(vault_, type_));
  if (std::ranges::any_of(all, IsUnnamed, &OfficeSource::name))
    warnings.push_back(
        {"", "former_source",
         "This source is new, but its records are published, and the office has a source without a name. If "
         "both are one "
         "register, add the line former_source that `symbolon doctor` prints. Otherwise this source cannot "
         "lift the earlier suspensions."});
  return absl::OkStatus();
}

absl::Status TableSource::Note() const {
  return RowSources(vault_).Note(type_, source_, known_);
}

absl::Status TableSource::NoteDisagreement(const std::string& other, RecordId id) {
  const auto is_answer = [&](const SourceAnswer& answer) {
    return (answer.one == other && source_.HasName(answer.other)) ||
           (answer.other == other && source_.HasName(answer.one));
  };
  if (source_.is_declared || BelongsToDeclared(other, known_)) return absl::OkStatus();
  if (source_.HasName(other) || (!IsUnnamed(other) && !IsUnnamed(source_.name)) ||
      std::ranges::any_of(known_.answers, is_answer) || !tables_.emplace(other, other).second)
    return absl::OkStatus();
  ASSIGN_OR_RETURN(const RecordHistory history, Publications(vault_).HistoryOf(id));
  const auto event = std::ranges::find(history, other, &RecordEvent::source_name);
  if (event == history.end()) return absl::OkStatus();
  // It may be another office's.
  if (const auto publication = Publications(vault_).Get(event->publication); publication.ok())
    tables_[other] = publication->name;
  return absl::OkStatus();
}

std::vector<Case> TableSource::Questions(const std::string& table) const {
  std::vector<Case> all;
  all.reserve(tables_.size());
  for (const auto& [other, name] : tables_)
    all.emplace_back(QuestionAboutSources(source_.name, other)).origin = fmt::format("{}, {}", table, name);
  return all;
}

}  // namespace symbolon::office
