#include "office/rules/known_sources.h"

#include <algorithm>

namespace symbolon::office {
namespace {

// Two names are never one source, so a chain of links ends at a name.
std::set<std::string> LinkedSources(const std::string& name, const SourceLinks& links) {
  std::set<std::string> found;
  std::vector<std::string> to_follow = {name};
  while (!to_follow.empty()) {
    const std::string next = std::move(to_follow.back());
    to_follow.pop_back();
    for (const auto& [from, to] : links) {
      if (from != next || to.empty() || to == name || (!IsUnnamed(to) && !IsUnnamed(name))) continue;
      if (found.insert(to).second && IsUnnamed(to)) to_follow.push_back(to);
    }
  }
  return found;
}

Source SourceWithLinks(const std::string& name, const KnownSources& known) {
  SourceLinks stated = known.continues, likely = known.shares_values;
  if (const auto own = known.declared.find(name); own != known.declared.end()) {
    for (const std::string& former : own->second) stated.emplace_back(name, former);
  }
  for (const auto& [from, to] : stated) likely.emplace_back(LineageOf(from), LineageOf(to));
  return {
      .name = name, .aliases = LinkedSources(LineageOf(name), likely), .joined = LinkedSources(name, stated)};
}

// Returns the name itself, unless it is that of an unnamed source which a named one has taken over.
std::string PresentNameOf(const std::string& name, const KnownSources& known) {
  if (!IsUnnamed(name)) return name;
  for (const auto& [own, former_names] : known.declared) {
    if (!IsUnnamed(own) && SourceWithLinks(own, known).HasName(name)) return own;
  }
  return name;
}

}  // namespace

Source SourceNamed(const std::string& name, const KnownSources& known) {
  Source source = SourceWithLinks(PresentNameOf(name, known), known);
  const auto is_of_another = [&](const std::string& other) {
    const std::string owner = PresentNameOf(other, known);
    return owner != source.name && !IsUnnamed(owner) && known.declared.contains(owner);
  };
  std::erase_if(source.joined, is_of_another);
  // Two named sources may have taken over parts of one lineage, whose values the vault cannot tell apart.
  if (IsUnnamed(source.name)) std::erase_if(source.aliases, is_of_another);
  for (const auto& [id, slots] : known.slots) {
    if (source.HasId(id)) source.once_read |= slots;
  }
  return source;
}

Source SourceOfMapping(const std::string& stated, const KnownSources& known) {
  const auto guessed = known.source_of_mapping.find(stated);
  return SourceNamed(guessed == known.source_of_mapping.end() ? stated : guessed->second, known);
}

}  // namespace symbolon::office
