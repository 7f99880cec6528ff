#include "office/rules/known_sources.h"

#include <algorithm>

namespace symbolon::office {
namespace {

using SourceLinks = std::vector<std::pair<std::string, std::string>>;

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
  SourceLinks stated, likely;
  for (const auto& [one, other, are_same] : known.answers) {
    if (are_same) stated.insert(stated.end(), {{one, other}, {other, one}});
  }
  if (const auto own = known.declared.find(name); own != known.declared.end()) {
    for (const std::string& former : own->second.former_names) stated.emplace_back(name, former);
  }
  for (const auto& [from, to] : stated) likely.emplace_back(LineageOf(from), LineageOf(to));
  for (const KnownMapping& one : known.mappings) likely.emplace_back(one.source, one.former_name);
  return {
      .name = name, .aliases = LinkedSources(LineageOf(name), likely), .joined = LinkedSources(name, stated)};
}

// Returns "" if the name belongs to no source of version 4.
std::string DeclaredNameOf(const std::string& name, const KnownSources& known) {
  if (!IsUnnamed(name)) return known.declared.contains(name) ? name : "";
  for (const auto& [own, declared] : known.declared) {
    if (SourceWithLinks(own, known).HasName(name)) return own;
  }
  return "";
}

}  // namespace

bool BelongsToDeclared(const std::string& name, const KnownSources& known) {
  return !DeclaredNameOf(name, known).empty();
}

Source SourceNamed(const std::string& name, const KnownSources& known) {
  const std::string declared = DeclaredNameOf(name, known);
  Source source = SourceWithLinks(declared.empty() ? name : declared, known);
  for (std::set<std::string>* const names : {&source.aliases, &source.joined}) {
    std::erase_if(*names, [&](const std::string& other) {
      const std::string owner = DeclaredNameOf(other, known);
      // Two sources may have taken over parts of one lineage, whose values the vault cannot tell apart.
      const bool is_shared = names == &source.aliases && !declared.empty();
      return !owner.empty() && owner != declared && !is_shared;
    });
  }
  if (declared.empty()) return source;
  source.is_declared = true;
  source.once_read = known.declared.at(declared).slots | SlotsOnceRead(source, known);
  return source;
}

SlotSet SlotsOnceRead(const Source& source, const KnownSources& known) {
  SlotSet slots;
  for (const KnownMapping& one : known.mappings) {
    if (source.HasId(IdOfSource(one.source))) slots |= one.slots;
  }
  return slots;
}

}  // namespace symbolon::office
