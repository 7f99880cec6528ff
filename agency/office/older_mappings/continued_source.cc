#include "office/older_mappings/continued_source.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "base/sha256.h"
#include "base/text_encoding.h"
#include "office/older_mappings/mapping_name.h"

namespace symbolon::office {
namespace {

// A narrower table is no evidence for a name that somebody has given to another.
bool MayPassOnName(const Mapping& earlier, const TableSample& table) {
  if (earlier.source.empty() || IsUnnamed(earlier.source))
    return LineageOf(earlier.source) == WithoutLayout(earlier.source);
  return std::ranges::all_of(earlier.known_columns, [&](const auto& one) {
    return one.second.name.empty() || table.HasColumn(one.second.name);
  });
}

}  // namespace

void ContinueSource(const KnownSources& known_sources, const std::vector<Remembered>& earlier,
                    bool has_same_headings, const Answers& answers, Proposal& proposal) {
  const std::set<std::string> without_answers = StatusWordsOf(proposal.statuses);
  const std::set<std::string> stated = StatusWordsOf(AddAnsweredWords(answers, proposal));
  const std::set<std::string> words = StatusWordsOf(proposal.statuses);
  proposal.source.clear();
  const absl::StatusOr<Mapping> unnamed = ParseMapping(MappingText(proposal), "the proposal");
  const std::string own = unnamed.ok() ? NameOfMapping(*unnamed) : "";

  std::map<std::string, const Remembered*> sources;
  bool has_fewer_words = false;
  for (const Remembered& one : earlier) {
    const std::set<std::string> known = StatusWordsOf(one.mapping.statuses);
    // Up to release 0.6.0, a proposal had only the words that its tables had shown.
    const bool is_older = one.mapping.lists_columns && !one.has_answered_words;
    const bool lacks_only_answers =
        known == without_answers || (stated == words && std::ranges::includes(words, known));
    if (known != words && !(is_older && !known.empty() && lacks_only_answers)) continue;
    has_fewer_words |= !stated.empty() && stated != words;
    if (MayPassOnName(one.mapping, proposal.table) ||
        (has_same_headings && !stated.empty() && stated == words))
      sources.emplace(WithoutLayout(NameOfMapping(one.mapping)), &one);
  }
  if (sources.empty() && !has_fewer_words) return;
  const auto short_hash = [](const auto& texts) {
    return ToHex(Sha256(fmt::to_string(fmt::join(texts, "\n")))).substr(0, 8);
  };
  // A job that answers only some of the known words may be another list, which has inherited the others.
  if (has_fewer_words) {
    if (unnamed.ok()) proposal.source = fmt::format("{}/{}", own, short_hash(stated));
    return;
  }
  const std::string& name = sources.begin()->first;
  const Remembered& one = *sources.begin()->second;
  // Only the last mapping of each layout is remembered, but the vault knows the others' words.
  const Source same = SourceNamed(NameOfMapping(one.mapping), known_sources);
  const auto itself = std::ranges::find(known_sources.mappings, name, &KnownMapping::name);
  const std::string lineage = itself == known_sources.mappings.end() ? name : itself->source;
  const auto is_rival = [&](const KnownMapping& other) {
    const bool may_have_words = !other.has_own_causes && !other.status_words.empty() &&
                                other.source != lineage && std::ranges::includes(words, other.status_words);
    return (other.status_words == words || may_have_words) && WithoutLayout(other.name) != name &&
           !same.HasName(other.name) &&
           !(same.is_declared && same.HasName(NameForCauses(other, known_sources)));
  };
  const bool is_only_one =
      sources.size() == 1 && std::ranges::none_of(known_sources.mappings, [&](const auto& other) {
        return other.headings == one.layout && is_rival(other);
      });
  // Without answers, equal mappings are one source, as they are if somebody writes them.
  if (stated.empty() && NameOfMapping(one.mapping) == own) return;
  // A register's table also has all columns of a narrower list.
  const bool may_be_other_list = !has_same_headings && unnamed.ok() &&
                                 (SlotsOf(*unnamed) & ~SlotsOf(one.mapping)).any() &&
                                 (!IsUnnamed(name) || one.mapping.only_statuses ||
                                  std::ranges::any_of(known_sources.mappings, is_rival));
  std::set<std::string> headings;
  for (const SampleColumn& column : proposal.table.columns) headings.insert(ColumnKey(column.name));
  if (is_only_one && !may_be_other_list) {
    proposal.only_statuses |= one.mapping.only_statuses;
    proposal.source = has_same_headings || !IsUnnamed(name)
                          ? NameOfMapping(one.mapping)
                          : fmt::format("{}{}{}", name, kOtherLayout, short_hash(headings));
  } else if (unnamed.ok() &&
             (has_same_headings ? NameOfMapping(one.mapping) != own : sources.contains(own))) {
    proposal.source = fmt::format("{}/{}", own, short_hash(headings));
    proposal.only_statuses &=
        one.mapping.lists_columns;  // A mapping that somebody has written is another job's.
  }
}

}  // namespace symbolon::office
