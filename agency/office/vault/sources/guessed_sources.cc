#include "office/vault/sources/guessed_sources.h"

#include <algorithm>
#include <vector>

#include "client/json.h"
#include "tables/source_names.h"

namespace symbolon::office {
namespace {

// A mapping with which an office has published tables of one layout.
struct GuessedMapping {
  std::string name;         // the name that it states, or kUnnamedSource with a hash of what it reads
  std::string lineage;      // The vault notes its values under this name.
  std::string predecessor;  // It has taken over the values of this lineage.
  std::set<std::string> status_words;
  SlotSet slots;
  bool has_alternated;  // An earlier layout of its proposals has run after it, so they are two lists.
  bool has_own_causes;  // Release 0.6.0 noted a mapping's suspensions under its lineage.
};
using GuessedMappings = std::vector<GuessedMapping>;  // the oldest first

Json ParseGuesses(ByteView stored) {
  return stored.empty() ? Json::array() : ParseJson(stored);
}

// A job's proposal for other headings had the name of the source that it continued, "/+", and a hash of those headings.
std::string NameWithoutLayout(const std::string& name) {
  return IsUnnamed(name) ? name.substr(0, name.find("/+")) : name;
}

// If release 0.6.0 has noted several mappings' suspensions under one name, none of them may keep it.
std::string NameOfGuessedSource(const GuessedMapping& mapping, const GuessedMappings& all) {
  const auto shares_name = [&](const GuessedMapping& one) {
    return !one.has_own_causes && one.lineage == mapping.name && one.name != mapping.name;
  };
  if (!IsUnnamed(mapping.name) ||
      (mapping.lineage == LineageOf(mapping.name) && std::ranges::none_of(all, shares_name)))
    return mapping.name;
  return mapping.lineage + "/" + mapping.name.substr(kUnnamedSource.size());
}

// Under release 0.6.0, a job's proposals gained a word whenever its table showed a new one, and had one name for their causes.
bool EndsGrowthOfWords(const GuessedMapping& mapping, const GuessedMappings& all) {
  const GuessedMapping* last = nullptr;
  for (const GuessedMapping& one : all) {
    if (one.has_own_causes || one.lineage != mapping.lineage) continue;
    if (last != nullptr &&
        (one.slots != last->slots || !std::ranges::includes(one.status_words, last->status_words)))
      return false;
    last = &one;
  }
  return last != nullptr && last->name == NameWithoutLayout(mapping.name);
}

// Returns the names under which a job's earlier proposals have suspended records.
std::set<std::string> NamesOfEarlierLayouts(const GuessedMapping& mapping, const GuessedMappings& all) {
  std::set<std::string> names;
  bool is_earlier = true;
  for (const GuessedMapping& one : all) {
    if (NameWithoutLayout(one.name) != NameWithoutLayout(mapping.name)) continue;
    if (one.has_alternated) return {};
    is_earlier &= one.name != mapping.name;
    if (is_earlier) names.insert(NameOfGuessedSource(one, all));
  }
  // Only a later release's run shows that a proposal has continued those of 0.6.0, and not another list.
  if (mapping.has_own_causes && EndsGrowthOfWords(mapping, all)) names.insert(mapping.lineage);
  return names;
}

}  // namespace

void AddGuessedSources(ByteView stored, KnownSources& known) {
  GuessedMappings all;
  for (const Json& one : ParseGuesses(stored))
    all.push_back({TextField(one, "name"), TextField(one, "source"), TextField(one, "former_name"),
                   one.value("status_words", std::set<std::string>()), one.value("slots", uint64_t{0}),
                   one.value("has_alternated", false), one.value("has_own_causes", false)});
  for (const GuessedMapping& one : all) {
    const std::string name = NameOfGuessedSource(one, all);
    known.source_of_mapping[one.name] = name;
    known.slots[IdOfSource(one.lineage)] |= one.slots;
    known.shares_values.emplace_back(one.lineage, one.predecessor);
    for (const std::string& earlier : NamesOfEarlierLayouts(one, all))
      known.continues.emplace_back(name, earlier);
    if (!one.has_own_causes) known.have_run_unlisted.insert(IdOfSource(one.lineage));
  }
}

Bytes JoinGuessedSources(ByteView stored, ByteView more) {
  Json all = ParseGuesses(stored);
  for (const Json& one : ParseGuesses(more)) {
    if (std::find(all.begin(), all.end(), one) == all.end()) all.push_back(one);
  }
  return all.dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace symbolon::office
