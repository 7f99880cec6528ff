#include "office/publish/table_source.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "office/publish/file_source.h"
#include "office/publish/publish_options.h"
#include "office/publish/remembered.h"
#include "office/vault/cases/cases.h"
#include "office/vault/sources/mapping_store.h"
#include "office/vault/sources/publications.h"
#include "office/vault/sources/row_sources.h"
#include "tables/importer.h"

namespace symbolon::office {
namespace {

KnownMapping DescribeMapping(const Mapping& mapping, const std::string& layout) {
  return {.name = NameOfMapping(mapping),
          .headings = layout,
          .status_words = StatusWordsOf(mapping.statuses),
          .slots = SlotsOf(mapping)};
}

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

// A pipe can be read only once, and the survey says what is wrong with a file that cannot be read.
std::vector<std::string> HeadingsOfTable(const std::string& file, const Mapping& mapping) {
  if (std::error_code ignored; std::filesystem::is_other(file, ignored)) return mapping.Columns();
  const auto source = FileSource::Open(file);
  if (!source.ok()) return {};
  const auto table = OpenTableFor(mapping, (*source)->AsTable());
  return table.ok() ? (*table)->header().fields : std::vector<std::string>();
}

// Release 0.5.0 knew its sources only by their ids, so this also adds the remembered mappings that matter to `known`.
absl::StatusOr<SourceHints> CompareWithRemembered(Vault& vault, const Mapping& mapping,
                                                  const std::vector<std::string>& headings,
                                                  KnownSources& known) {
  ASSIGN_OR_RETURN(const StoredMappings stored, MappingStore(vault).Of(vault.log().office()));
  const auto add = [&](const Mapping& earlier, const std::string& layout) {
    if (std::ranges::count(known.mappings, layout, &KnownMapping::headings) > 0) return;
    KnownMapping one = DescribeMapping(earlier, layout);
    const auto same = std::ranges::find(known.mappings, one.name, &KnownMapping::name);
    one.source = same == known.mappings.end() ? LineageOf(one.name) : same->source;
    known.mappings.push_back(std::move(one));
  };
  SourceHints hints;
  for (const Remembered& one : AllRemembered(stored)) {
    if (one.mapping.type != mapping.type || !DifferInOneColumn(one.mapping, mapping)) continue;
    hints.neighbours.insert(one.layout);
    add(one.mapping, one.layout);
  }
  const std::optional<Remembered> last = RememberedMapping(stored, headings).value_or(std::nullopt);
  if (!last || last->mapping.type != mapping.type) return hints;
  add(last->mapping, NameOfAnsweredMapping(headings));
  if (CallsValidWhatWasRevoked(mapping, last->mapping)) hints.mended = NameOfMapping(last->mapping);
  return hints;
}

// A nightly export may have the date in its name.
absl::StatusOr<std::set<SourceId>> SendersOfTable(Vault& vault, const std::string& table) {
  constexpr size_t kMostPublications = 200;
  const auto without_digits = [](std::string name) {
    std::erase_if(name, [](char letter) { return letter >= '0' && letter <= '9'; });
    return name;
  };
  ASSIGN_OR_RETURN(const std::vector<Publication> all, Publications(vault).List(0, kMostPublications));
  std::set<SourceId> senders;
  for (const Publication& one : all) {
    if (without_digits(one.name) == without_digits(table)) senders.insert(IdOfSource(one.source_name));
  }
  return senders;
}

}  // namespace

Digest MeaningOf(const Mapping& mapping) {
  std::string text(mapping.type->name);
  for (const FieldMapping& field : mapping.fields)
    text +=
        fmt::format("\n{}\t{}\t{}", field.slot->name, field.ReportedColumn(), field.constant.value_or(""));
  for (const StatusMapping& status : mapping.statuses) {
    for (const auto& [value, meaning] : status.values)
      text +=
          fmt::format("\n{}\t{}\t{}", status.column, value, kRowStatusNames[static_cast<size_t>(meaning)]);
  }
  return Sha256(text);
}

// A register stays the same when it is renumbered.
std::string NameOfMapping(Mapping mapping) {
  if (!mapping.source.empty()) return mapping.source;
  std::erase_if(mapping.fields,
                [&](const FieldMapping& field) { return field.slot->number == mapping.type->key_slot; });
  return std::string(kUnnamedSource) + ToHex(MeaningOf(mapping)).substr(0, 8);
}

std::set<std::string> StatusWordsOf(const std::vector<StatusMapping>& statuses) {
  std::set<std::string> words;
  for (const StatusMapping& status : statuses) {
    for (const auto& [word, meaning] : status.values) words.insert(status.column + "\t" + word);
  }
  return words;
}

SlotSet SlotsOf(const Mapping& mapping) {
  SlotSet slots;
  for (const FieldMapping& field : mapping.fields) slots.set(field.slot->number);
  return slots;
}

std::string NameOfTable(const PublishOptions& options) {
  return options.name.empty() ? std::filesystem::path(options.file).filename().string() : options.name;
}

absl::StatusOr<TableSource> TableSource::Find(Vault& vault, const PublishOptions& options,
                                              const Mapping& mapping) {
  TableSource found(vault, *mapping.type);
  const std::vector<std::string>& headings = found.headings_ = HeadingsOfTable(options.file, mapping);
  ASSIGN_OR_RETURN(found.known_, KnownSourcesOf(vault, *mapping.type));
  ASSIGN_OR_RETURN(SourceHints hints, CompareWithRemembered(vault, mapping, headings, found.known_));
  hints.corrects = options.correct;
  hints.is_continued = IsUnnamed(mapping.source);
  const SlotSet unread = ~SlotsOf(mapping);
  const auto reads_more = [&](const KnownMapping& one) {
    return hints.neighbours.contains(one.headings) && (one.slots & unread).any();
  };
  if (std::ranges::any_of(found.known_.mappings, reads_more)) {
    ASSIGN_OR_RETURN(hints.senders, SendersOfTable(vault, NameOfTable(options)));
  }
  found.source_ =
      IdentifySource(DescribeMapping(mapping, NameOfAnsweredMapping(headings)), found.known_, hints);
  return found;
}

absl::Status TableSource::Note() const {
  return RowSources(vault_).Note(type_, source_, known_.mappings);
}

absl::Status TableSource::NoteDisagreement(const std::string& other, RecordId id) {
  const auto is_answer = [&](const SourceAnswer& answer) {
    return (answer.one == other && source_.HasName(answer.other)) ||
           (answer.other == other && source_.HasName(answer.one));
  };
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
