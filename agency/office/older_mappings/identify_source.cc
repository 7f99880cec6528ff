#include "office/older_mappings/identify_source.h"

#include <algorithm>
#include <iterator>
#include <map>

namespace symbolon::office {
namespace {

// The status words with which one source has read tables of one layout.
struct StatusWords {
  std::set<std::string> all{}, newest{};
};

// A source of version 4 has the values of each lineage of which it has taken over a part.
bool IsLineageOfDeclared(const std::string& lineage, const KnownSources& known) {
  return std::ranges::any_of(known.declared, [&](const auto& one) {
    return SourceNamed(one.first, known).aliases.contains(lineage);
  });
}

// A list with another name that reads fewer attributes is not the register. With another layout, it is only if it has the
// same status words.
std::map<std::string, StatusWords> UnnamedSourcesLike(const KnownMapping& mapping, const KnownSources& known,
                                                      const std::set<std::string>& layouts) {
  std::map<std::string, StatusWords> sources;
  for (const KnownMapping& one : known.mappings) {
    if (!IsUnnamed(one.source) || !layouts.contains(one.headings) || IsLineageOfDeclared(one.source, known))
      continue;
    const bool may_read_less = IsUnnamed(mapping.name) &&
                               (one.headings == mapping.headings || one.status_words == mapping.status_words);
    if (!may_read_less && (one.slots & ~mapping.slots).any()) continue;
    sources[one.source].all.insert(one.status_words.begin(), one.status_words.end());
    sources[one.source].newest = one.status_words;
  }
  return sources;
}

// Returns the unnamed source whose mapping was edited into this one, or "" if there is none or several.
std::string PredecessorOf(const KnownMapping& mapping, const KnownSources& known,
                          const std::set<std::string>& layouts) {
  std::vector<std::string> equal, related;
  for (const auto& [source, words] : UnnamedSourcesLike(mapping, known, layouts)) {
    if (words.newest == mapping.status_words) equal.push_back(source);
    if (std::ranges::includes(words.all, mapping.status_words) ||
        std::ranges::includes(mapping.status_words, words.newest))
      related.push_back(source);
  }
  if (equal.size() == 1) return equal[0];
  return related.size() == 1 ? related[0] : "";
}

// The mapping may fit several of these, and then takes over from none.
std::set<std::string> SourcesOfSimilarTables(const KnownMapping& mapping, const KnownSources& known,
                                             const SourceHints& hints) {
  std::set<std::string> all;
  for (const KnownMapping& one : known.mappings) {
    if (!IsUnnamed(one.source) ||
        (one.headings != mapping.headings && !hints.neighbours.contains(one.headings)) ||
        IsLineageOfDeclared(one.source, known))
      continue;
    all.insert(one.source);
    all.insert(one.may_follow.begin(), one.may_follow.end());
  }
  return all;
}

void FindLineageOf(KnownMapping& mapping, const KnownSources& known, const SourceHints& hints) {
  const std::string own = LineageOf(mapping.name);
  const auto same =
      std::ranges::find(known.mappings, own, [](const auto& one) { return LineageOf(one.name); });
  mapping.source = same == known.mappings.end() ? own : same->source;
  if (same != known.mappings.end() || known.have_run.contains(IdOfSource(own))) return;
  mapping.may_follow = SourcesOfSimilarTables(mapping, known, hints);
  std::string predecessor = PredecessorOf(mapping, known, {mapping.headings});
  const bool has_same_layout = !predecessor.empty();
  if (!has_same_layout && IsUnnamed(own)) predecessor = PredecessorOf(mapping, known, hints.neighbours);
  if (predecessor.empty()) return;
  if (IsUnnamed(own) && has_same_layout) {
    mapping.source = predecessor;
  } else if (std::ranges::all_of(SourceNamed(predecessor, known).aliases, IsUnnamed) &&
             std::ranges::count(known.mappings, predecessor, &KnownMapping::former_name) == 0) {
    mapping.former_name = predecessor;
  }
}

// Only a mapping's first run tells a lost column from a narrower table that is sent beside the full one.
SlotSet SlotsOfLostColumn(const KnownMapping& mapping, const KnownSources& known, const SourceHints& hints) {
  const Source source =
      SourceNamed(mapping.former_name.empty() ? mapping.source : mapping.former_name, known);
  if (IsUnnamed(mapping.name) &&
      std::ranges::none_of(hints.senders, [&](SourceId id) { return source.HasId(id); }))
    return {};
  SlotSet read;
  for (const KnownMapping& one : known.mappings) {
    if (one.source == mapping.source && one.slots == mapping.slots) return {};
    if ((one.source == mapping.source || one.source == mapping.former_name) &&
        hints.neighbours.contains(one.headings) && one.status_words == mapping.status_words)
      read |= one.slots;
  }
  return read & ~mapping.slots;
}

// Under release 0.6.0, a job's proposals gained a word whenever its table showed a new one, and had one name for their causes.
bool EndsGrowthOfWords(const KnownMapping& mapping, const KnownSources& known) {
  const KnownMapping* last = nullptr;
  for (const KnownMapping& one : known.mappings) {
    if (one.has_own_causes || one.source != mapping.source) continue;
    if (last != nullptr &&
        (one.slots != last->slots || !std::ranges::includes(one.status_words, last->status_words)))
      return false;
    last = &one;
  }
  return last != nullptr && last->name == WithoutLayout(mapping.name);
}

// Returns the names under which a job's earlier proposals have suspended records. Two lists with equal answers look like one job
// until the earlier one runs again.
std::set<std::string> NamesOfEarlierLayouts(const KnownMapping& mapping, KnownSources& known,
                                            bool is_continued) {
  std::set<std::string> names;
  bool is_later = false, have_alternated = false;
  for (KnownMapping& one : known.mappings) {
    if (WithoutLayout(one.name) != WithoutLayout(mapping.name)) continue;
    is_later |= one.name == mapping.name;
    one.has_alternated |= is_later && one.name != mapping.name;
    have_alternated |= one.has_alternated;
    if (!is_later) names.insert(NameForCauses(one, known));
  }
  if (is_continued && EndsGrowthOfWords(mapping, known)) names.insert(mapping.source);
  return have_alternated ? std::set<std::string>() : names;
}

// A proposal removes a value only if it has read the same table anew, so that the value may now be another attribute's.
SlotSet DroppedSlots(const KnownMapping& mapping, const Source& source, const KnownSources& known,
                     const SourceHints& hints) {
  SlotSet read;
  for (const KnownMapping& one : known.mappings) {
    if (one.source == mapping.source && one.headings == mapping.headings &&
        (!hints.is_as_proposed || (mapping.slots & ~one.slots).any()))
      read |= one.slots;
    if (hints.corrects && !hints.is_as_proposed && one.slots == mapping.slots &&
        source.HasId(IdOfSource(one.source)))
      read |= one.dropped;
  }
  return read & ~mapping.slots;
}

}  // namespace

std::string WithoutLayout(const std::string& name) {
  return IsUnnamed(name) ? name.substr(0, name.find(kOtherLayout)) : name;
}

// If release 0.6.0 has noted several mappings' suspensions under one name, none of them may keep it.
std::string NameForCauses(const KnownMapping& mapping, const KnownSources& known) {
  const auto shares_name = [&](const KnownMapping& one) {
    return !one.has_own_causes && one.source == mapping.name && one.name != mapping.name;
  };
  if (!IsUnnamed(mapping.name) ||
      (mapping.source == LineageOf(mapping.name) && std::ranges::none_of(known.mappings, shares_name)))
    return mapping.name;
  return mapping.source + "/" + mapping.name.substr(kUnnamedSource.size());
}

Source IdentifySource(KnownMapping mapping, KnownSources& known, const SourceHints& hints) {
  FindLineageOf(mapping, known, hints);
  if (!hints.is_as_proposed) mapping.dropped = SlotsOfLostColumn(mapping, known, hints);
  const auto is_same = [&](const KnownMapping& one) {
    return one.name == mapping.name && one.headings == mapping.headings &&
           one.status_words == mapping.status_words && one.slots == mapping.slots;
  };
  if (std::ranges::none_of(known.mappings, is_same)) known.mappings.push_back(mapping);
  const auto mended = std::ranges::find(known.mappings, hints.mended, &KnownMapping::name);
  if (mended != known.mappings.end() && IsUnnamed(mended->source) && IsUnnamed(mapping.name) &&
      mended->source != mapping.source && !IsLineageOfDeclared(mended->source, known)) {
    std::string& former = std::ranges::find_if(known.mappings, is_same)->former_name;
    if (former.empty()) former = mended->source;
  }
  for (KnownMapping& one : known.mappings) {
    // If the former mapping still runs, then the later one is another list.
    if (one.source == mapping.source || one.former_name == mapping.source) one.dropped &= ~mapping.slots;
    if (one.former_name == mapping.source) one.former_name.clear();
    one.may_follow.erase(mapping.source);
  }
  Source source = SourceNamed(NameForCauses(mapping, known), known);
  for (const std::string& name : NamesOfEarlierLayouts(mapping, known, hints.is_continued)) {
    if (!source.is_declared && !BelongsToDeclared(name, known)) source.joined.insert(name);
  }
  source.unmapped = ~mapping.slots;
  if (source.is_declared) return source;
  for (const KnownMapping& one : known.mappings) {
    if (one.source == mapping.source)
      std::ranges::transform(one.may_follow, std::inserter(source.may_follow, source.may_follow.end()),
                             IdOfSource);
  }
  source.dropped = DroppedSlots(mapping, source, known, hints);
  if (hints.is_as_proposed) source.once_read = SlotsOnceRead(source, known) & ~source.dropped;
  return source;
}

}  // namespace symbolon::office
