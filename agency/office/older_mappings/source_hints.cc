#include "office/older_mappings/source_hints.h"

#include <algorithm>

#include "office/older_mappings/mapping_name.h"

namespace symbolon::office {
namespace {

bool DifferInOneColumn(const Mapping& one, const Mapping& other) {
  const auto count_own = [](const std::vector<std::string>& own, const std::vector<std::string>& others) {
    return std::ranges::count_if(
        own, [&](const std::string& column) { return std::ranges::count(others, column) == 0; });
  };
  return count_own(one.Columns(), other.Columns()) <= 1 && count_own(other.Columns(), one.Columns()) <= 1;
}

bool CallsValidWhatWasRevoked(const Mapping& mapping, const Mapping& earlier) {
  return std::ranges::any_of(mapping.statuses, [&](const StatusMapping& now) {
    const auto before = std::ranges::find(earlier.statuses, now.column, &StatusMapping::column);
    return before != earlier.statuses.end() && std::ranges::any_of(now.values, [&](const auto& word) {
             return word.second == RowStatus::kValid && before->Find(word.first) == RowStatus::kRevoked;
           });
  });
}

}  // namespace

KnownMapping MappingOfLayout::Described() const {
  return {.name = NameOfMapping(mapping),
          .headings = layout,
          .status_words = StatusWordsOf(mapping.statuses),
          .slots = SlotsOf(mapping)};
}

SourceHints CompareWithRemembered(const Mapping& mapping, const std::vector<MappingOfLayout>& remembered,
                                  const std::optional<MappingOfLayout>& last, KnownSources& known) {
  const auto add = [&](const MappingOfLayout& earlier) {
    if (earlier.mapping.HasLimit() ||
        std::ranges::count(known.mappings, earlier.layout, &KnownMapping::headings) > 0)
      return;
    KnownMapping one = earlier.Described();
    const auto same = std::ranges::find(known.mappings, one.name, &KnownMapping::name);
    one.source = same == known.mappings.end() ? LineageOf(one.name) : same->source;
    known.mappings.push_back(std::move(one));
  };
  SourceHints hints{.is_continued = IsUnnamed(mapping.source)};
  for (const MappingOfLayout& one : remembered) {
    if (one.mapping.type != mapping.type || !DifferInOneColumn(one.mapping, mapping)) continue;
    hints.neighbours.insert(one.layout);
    add(one);
  }
  if (!last || last->mapping.type != mapping.type) return hints;
  add(*last);
  if (CallsValidWhatWasRevoked(mapping, last->mapping)) hints.mended = NameOfMapping(last->mapping);
  return hints;
}

bool MayHaveLostColumn(const Mapping& mapping, const KnownSources& known, const SourceHints& hints) {
  const SlotSet unread = ~SlotsOf(mapping);
  return std::ranges::any_of(known.mappings, [&](const KnownMapping& one) {
    return hints.neighbours.contains(one.headings) && (one.slots & unread).any();
  });
}

// A nightly export may have the date in its name.
std::set<SourceId> SendersOfTable(const std::string& table, const std::vector<Publication>& publications) {
  const auto without_digits = [](std::string name) {
    std::erase_if(name, [](char letter) { return letter >= '0' && letter <= '9'; });
    return name;
  };
  std::set<SourceId> senders;
  for (const Publication& one : publications) {
    if (without_digits(one.name) == without_digits(table)) senders.insert(IdOfSource(one.source_name));
  }
  return senders;
}

}  // namespace symbolon::office
