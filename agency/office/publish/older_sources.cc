#include "office/publish/older_sources.h"

#include <algorithm>
#include <set>
#include <tuple>

#include "base/status_macros.h"
#include "office/publish/proposed_source.h"
#include "office/publish/remembered.h"
#include "office/vault/cases/cases.h"
#include "office/vault/offices/offices.h"
#include "office/vault/sources/mapping_store.h"
#include "office/vault/sources/publications.h"

namespace symbolon::office {
namespace {

// A remembered mapping also knows the earlier names of its source. A watched folder's mapping is not remembered.
absl::StatusOr<Version4Lines> LinesForSourceOf(Vault& vault, const Publication& last,
                                               const KnownSources& known) {
  const Source source = SourceNamed(last.source_name, known);
  if (!IsUnnamed(source.name)) return Version4Lines{source.name};
  const auto named = std::ranges::find_if_not(source.joined, IsUnnamed);
  if (named != source.joined.end()) return Version4Lines{*named};
  const std::string name = MadeUpSourceName(*last.type, /*only_statuses=*/false, last.office, source.name);
  ASSIGN_OR_RETURN(const StoredMappings stored, MappingStore(vault).Of(last.office));
  for (const Remembered& one : AllRemembered(stored)) {
    if (one.mapping.type->name != last.type->name || one.mapping.HasLimit()) continue;
    ASSIGN_OR_RETURN(Version4Lines lines, LinesForVersion4(vault, one.mapping, name));
    if (std::ranges::count(lines.former_sources, source.name) > 0) return lines;
  }
  return Version4Lines{name, {source.name}};
}

}  // namespace

absl::StatusOr<std::vector<OlderSource>> OlderSourcesInUse(Vault& vault, uint64_t since_ms, size_t most) {
  constexpr size_t kMostPublications = 1000;
  ASSIGN_OR_RETURN(const std::vector<Publication> publications,
                   Publications(vault).List(0, kMostPublications));
  std::vector<OlderSource> all;
  std::set<std::tuple<OfficeId, uint16_t, std::string>> seen;
  for (const Publication& one : publications) {
    if (one.time_ms < since_ms || all.size() >= most) break;
    if (one.source_name.empty() || !seen.emplace(one.office, one.type->type, one.source_name).second)
      continue;
    Actor for_office = vault.log().actor();
    for_office.office = one.office;
    const OfficeLog::As as(vault.log(), {for_office});
    ASSIGN_OR_RETURN(const KnownSources known, KnownSourcesOf(vault, *one.type));
    const auto declared = known.declared.find(SourceNamed(one.source_name, known).name);
    if (declared != known.declared.end() && !declared->second.has_lost_limit) continue;
    ASSIGN_OR_RETURN(const OfficeEntry owner, Offices(vault).Get(one.office));
    ASSIGN_OR_RETURN(Version4Lines lines, LinesForSourceOf(vault, one, known));
    for (const std::string& former : lines.former_sources) seen.emplace(one.office, one.type->type, former);
    seen.emplace(one.office, one.type->type, lines.source);
    all.push_back({one.name, one.office == kWholeAgency ? "" : owner.code, std::move(lines)});
  }
  return all;
}

}  // namespace symbolon::office
