#include "office/publish/table_source.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/vault/cases/cases.h"
#include "office/vault/sources/publications.h"
#include "office/vault/sources/row_memory.h"
#include "office/vault/sources/row_sources.h"
#include "tables/mapping_meaning.h"
#include "tables/source_names.h"

namespace symbolon::office {
namespace {

// A clerk may have called an unnamed source the same as a named one.
const std::string& BestNameOf(const Source& source) {
  const auto named = std::ranges::find_if_not(source.joined, IsUnnamed);
  return IsUnnamed(source.name) && named != source.joined.end() ? *named : source.name;
}

absl::StatusOr<std::vector<OfficeSource>> ListKnownSources(Vault& vault, const identity::RecordType& type,
                                                           const KnownSources& known) {
  std::vector<OfficeSource> all;
  std::set<std::string> seen = {""};
  const auto add = [&](const std::string& name, const std::string& table = "") {
    if (!seen.insert(name).second) return;
    const std::string best = BestNameOf(SourceNamed(name, known));
    if (std::ranges::count(all, best, &OfficeSource::name) == 0) all.push_back({best, table});
  };
  ASSIGN_OR_RETURN(const std::vector<Publication> publications, Publications(vault).List(0, SIZE_MAX));
  for (const Publication& one : publications) {
    if (one.type->name == type.name && one.office == vault.log().office()) add(one.source_name, one.name);
  }
  for (const auto& [name, former_names] : known.declared) add(name);
  for (const auto& [mapping, name] : known.source_of_mapping) add(name);
  return all;
}

// Release 0.5.0 has left only the id of a source whose tables have changed nothing.
bool HasRunUnder(const std::string& name, const std::vector<OfficeSource>& all, const KnownSources& known) {
  return std::ranges::count(all, name, &OfficeSource::name) > 0 ||
         (name == LineageOf(name) && known.slots.contains(IdOfSource(name)));
}

// Returns a text such as `"unnamed mapping 1a2b3c4d" (births.csv)`, which is empty if all sources have names.
std::string UnnamedSourcesText(const std::vector<OfficeSource>& all) {
  std::vector<std::string> unnamed;
  for (const OfficeSource& one : all) {
    if (IsUnnamed(one.name))
      unnamed.push_back(
          fmt::format("\"{}\"{}", one.name, one.last_table.empty() ? "" : " (" + one.last_table + ")"));
  }
  return fmt::to_string(fmt::join(unnamed, ", "));
}

absl::Status CheckMayTakeOver(Vault& vault, const Mapping& mapping, const std::string& former,
                              const KnownSources& known) {
  const Source source = SourceNamed(former, known);
  if (source.HasName(mapping.source)) return absl::OkStatus();
  if (!IsUnnamed(BestNameOf(source)))
    return WithReason(absl::InvalidArgumentError(fmt::format(
                          "former_source \"{}\" already has the name \"{}\". State that name as `source`, or "
                          "remove this former_source",
                          former, BestNameOf(source))),
                      "unknown_source");
  ASSIGN_OR_RETURN(const std::vector<OfficeSource> all, ListKnownSources(vault, *mapping.type, known));
  if (HasRunUnder(former, all, known)) return absl::OkStatus();
  const std::string unnamed = UnnamedSourcesText(all);
  return WithReason(
      absl::InvalidArgumentError(fmt::format(
          "this office does not know the former_source \"{}\". {}", former,
          unnamed.empty()
              ? fmt::format("It has no unnamed source of the type {}", mapping.type->name)
              : fmt::format("Its unnamed sources of the type {} are {}", mapping.type->name, unnamed))),
      "unknown_source");
}

}  // namespace

absl::StatusOr<std::vector<OfficeSource>> SourcesOfOffice(Vault& vault, const identity::RecordType& type) {
  ASSIGN_OR_RETURN(const KnownSources known, KnownSourcesOf(vault, type));
  return ListKnownSources(vault, type, known);
}

absl::StatusOr<std::vector<std::string>> NamesToContinue(Vault& vault, const Mapping& earlier) {
  ASSIGN_OR_RETURN(const KnownSources known, KnownSourcesOf(vault, *earlier.type));
  const Source source = SourceOfMapping(earlier.source, known);
  if (!IsUnnamed(BestNameOf(source))) return std::vector{BestNameOf(source)};
  ASSIGN_OR_RETURN(const std::vector<OfficeSource> all, ListKnownSources(vault, *earlier.type, known));
  std::vector<std::string> names = {source.name};
  names.insert(names.end(), source.joined.begin(), source.joined.end());
  std::erase_if(names, [&](const std::string& name) { return !HasRunUnder(name, all, known); });
  return names;
}

absl::StatusOr<Source> FindSource(Vault& vault, const Mapping& mapping) {
  ASSIGN_OR_RETURN(KnownSources known, KnownSourcesOf(vault, *mapping.type));
  if (!IsUnnamed(mapping.source)) known.declared.try_emplace(mapping.source);
  for (const std::string& former : mapping.former_sources) {
    RETURN_IF_ERROR(CheckMayTakeOver(vault, mapping, former, known));
    known.declared[mapping.source].insert(former);
  }
  Source source = SourceOfMapping(mapping.source, known);
  source.unmapped = ~SlotsOf(mapping);
  const bool has_run_unlisted =
      std::ranges::any_of(known.have_run_unlisted, [&](SourceId id) { return source.HasId(id); });
  ASSIGN_OR_RETURN(Listings listings, RowMemory(vault, *mapping.type).ListingsOf(source, has_run_unlisted));
  source.listings = std::make_shared<const Listings>(std::move(listings));
  return source;
}

absl::Status DeclareSource(Vault& vault, const Mapping& mapping) {
  return RowSources(vault).Declare(*mapping.type, vault.log().author().source.name,
                                   {mapping.former_sources.begin(), mapping.former_sources.end()});
}

absl::Status NoteSource(Vault& vault, const Mapping& mapping) {
  RETURN_IF_ERROR(DeclareSource(vault, mapping));
  return RowSources(vault).Note(*mapping.type, vault.log().author().source);
}

absl::Status WarnOfUnnamedSources(Vault& vault, const Mapping& mapping, std::vector<ReasonSum>& warnings) {
  if ((mapping.only_statuses && !IsUnnamed(mapping.source)) || !mapping.former_sources.empty())
    return absl::OkStatus();
  ASSIGN_OR_RETURN(const KnownSources known, KnownSourcesOf(vault, *mapping.type));
  const std::string& name = vault.log().author().source.name;
  if (known.slots.contains(IdOfSource(name))) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::vector<OfficeSource> all, ListKnownSources(vault, *mapping.type, known));
  if (const std::string unnamed = UnnamedSourcesText(all); !unnamed.empty())
    warnings.push_back(
        {"", "former_source",
         fmt::format("This source is new, but its records are published, and the office has a source without "
                     "a name: {}. "
                     "If that is the same register, give this mapping a `source`, and state that text as "
                     "`former_source`. Otherwise this source cannot lift the earlier suspensions.",
                     unnamed)});
  return absl::OkStatus();
}

}  // namespace symbolon::office
