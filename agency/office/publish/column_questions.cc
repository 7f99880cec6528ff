#include "office/publish/column_questions.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "client/files.h"
#include "office/publish/remembered.h"
#include "office/vault/sources/mapping_store.h"
#include "tables/proposal/column_changes.h"
#include "tables/proposal/status_shape.h"
#include "tables/text/column_meaning.h"

namespace symbolon::office {
namespace {

// The answer for this column, which no table has, lists the kinds of table that ApplyEarlierAnswer has seen.
constexpr char kTablesSeen[] = "";

// It stays the same when the mapping is proposed again, or the export gets other columns.
std::string RegisterOfMapping(const Mapping& mapping) {
  const FieldMapping* const number = mapping.Find(mapping.type->slots[mapping.type->key_slot]);
  return fmt::format("{} {}", mapping.type->name, ColumnKey(number->ReportedColumn()));
}

// Places and the like have a code in every row, and more codes than a status.
bool HasManyCodesThroughout(const std::string& column, const ColumnCodes& codes) {
  return !codes.contains("") && codes.size() > 3 && !NamesStatus(MeaningOf(column));
}

bool ExplainsCodes(const StatusMapping& status, const ColumnCodes& codes) {
  ColumnCodes listed = {""};
  for (const auto& [text, meaning] : status.values) listed.merge(CodesOfText(text));
  if (codes.contains(StatusMapping::kAnyText)) listed.insert(StatusMapping::kAnyText);
  return status.values.contains(StatusMapping::kAnyText) || CoversCodes(listed, codes);
}

}  // namespace

bool HasOpenQuestion(const Mapping& mapping) {
  return std::ranges::any_of(mapping.known_columns,
                             [](const auto& one) { return one.second.is_in_question; });
}

absl::StatusOr<bool> IsFirstSinceUpgrade(Vault& vault, const Mapping& mapping, const std::string& name) {
  if (mapping.Known(kTablesSeen).codes.contains(name) || HasOpenQuestion(mapping)) return false;
  ASSIGN_OR_RETURN(const StoredMappings unexamined, MappingStore(vault).Unexamined());
  return std::ranges::count(unexamined, name, &StoredMapping::name) > 0;
}

absl::Status ApplyEarlierAnswer(Vault* vault, const Mapping& mapping, Survey& survey) {
  if (!mapping.has_status_table || mapping.lists_columns || survey.good == 0) return absl::OkStatus();
  const std::string name = NameOfAnsweredMapping(survey.columns);
  ASSIGN_OR_RETURN(const bool had_these_columns, vault ? IsFirstSinceUpgrade(*vault, mapping, name) : false);
  if (!had_these_columns && !mapping.known_columns.empty()) return absl::OkStatus();
  for (const auto& [column, codes] : survey.questions) {
    const bool is_read = std::ranges::count(mapping.statuses, column, &StatusMapping::column) > 0;
    const bool says_cancelled = NamesCancellation(column) || !CoversCodes({StatusMapping::kAnyText}, codes);
    if (!is_read && !says_cancelled && (had_these_columns || HasManyCodesThroughout(column, codes)))
      survey.answered[column] = codes;
  }
  const auto is_answered = [&](const auto& warning) {
    return survey.answered.contains(warning.column) &&
           warning.reason == identity::ReasonName(identity::RejectCode::kStatusNotRead);
  };
  std::erase_if(survey.warnings, is_answered);
  std::erase_if(survey.odd, is_answered);
  std::erase_if(survey.questions, [&](const auto& one) { return survey.answered.contains(one.first); });
  survey.answered[kTablesSeen] = {name};
  return absl::OkStatus();
}

absl::StatusOr<Mapping> LoadMappingWithAnswers(const PublishOptions& options, Vault* vault) {
  ASSIGN_OR_RETURN(Mapping mapping, LoadMapping(options));
  if (vault != nullptr) RETURN_IF_ERROR(AddLaterAnswers(*vault, mapping));
  return mapping;
}

absl::Status AddLaterAnswers(Vault& vault, Mapping& mapping) {
  const OfficeId office = vault.log().office();
  ASSIGN_OR_RETURN(ColumnQuestions dismissed, MappingStore(vault).Dismissed(office));
  for (ColumnQuestion& one : dismissed) {
    if (one.source == RegisterOfMapping(mapping))
      mapping.known_columns[ColumnKey(one.column)].codes.merge(one.codes);
  }
  ASSIGN_OR_RETURN(const ColumnQuestions open, MappingStore(vault).Questions());
  for (const ColumnQuestion& one : open) {
    if (one.office == office && one.source == RegisterOfMapping(mapping))
      mapping.known_columns[ColumnKey(one.column)].is_in_question = true;
  }
  return absl::OkStatus();
}

absl::StatusOr<std::vector<Refusal>> WarningsOfVanishedStatus(Vault& vault, const Mapping& mapping,
                                                              const RunMemory& memory,
                                                              const std::vector<std::string>& columns) {
  std::set<std::string> former;
  for (const OpenDoubt& doubt : memory.doubts) {
    if (doubt.reason == identity::RejectCode::kVanishedStatus) former.insert(doubt.column);
  }
  ASSIGN_OR_RETURN(const StoredMappings stored,
                   mapping.lists_columns ? MappingStore(vault).Of(vault.log().office()) : StoredMappings());
  // The source's older mappings count too, so that the answer "leave out" outlasts the table that has got it.
  bool is_last = true;
  for (const StoredMapping& one : stored) {
    const absl::StatusOr<Mapping> earlier = ParseMapping(one.text, one.name);
    if (!earlier.ok() || RegisterOfMapping(*earlier) != RegisterOfMapping(mapping) ||
        earlier->only_statuses != mapping.only_statuses)
      continue;
    if (!std::exchange(is_last, false) && (earlier->source != mapping.source || !mapping.statuses.empty()))
      continue;
    for (const StatusMapping& status : earlier->statuses) former.insert(status.column);
  }
  std::vector<Refusal> warnings;
  for (const std::string& column : former) {
    if (std::ranges::count(columns, ColumnKey(column), ColumnKey) == 0)
      warnings.push_back({0, column, identity::RejectCode::kVanishedStatus});
  }
  return warnings;
}

absl::Status OpenColumnQuestions(Vault& vault, const PublishOptions& options, const Mapping& mapping,
                                 const Survey& survey) {
  const std::string table = options.name.empty() ? Path(options.file).filename().string() : options.name;
  for (const auto& [column, codes] : survey.questions)
    RETURN_IF_ERROR(MappingStore(vault).Ask(
        {vault.log().office(), RegisterOfMapping(mapping), column, table, NowMs(), codes}));
  for (const auto& [column, codes] : survey.answered)
    RETURN_IF_ERROR(MappingStore(vault).Dismiss(
        {vault.log().office(), RegisterOfMapping(mapping), column, table, NowMs(), codes}));
  return absl::OkStatus();
}

absl::Status CloseColumnQuestions(Vault& vault, const Mapping& mapping, const Survey& survey) {
  ASSIGN_OR_RETURN(const ColumnQuestions open, MappingStore(vault).Questions());
  for (const ColumnQuestion& one : open) {
    if (one.office != vault.log().office() || one.source != RegisterOfMapping(mapping) ||
        survey.questions.contains(one.column))
      continue;
    const std::string key = ColumnKey(one.column);
    const auto status =
        std::ranges::find(mapping.statuses, key, [](const auto& read) { return ColumnKey(read.column); });
    const bool is_read = std::ranges::count(mapping.Columns(), key, ColumnKey) > 0;
    if (status != mapping.statuses.end() ? ExplainsCodes(*status, one.codes)
                                         : is_read || CoversCodes(mapping.Known(one.column).codes, one.codes))
      RETURN_IF_ERROR(MappingStore(vault).Close(one.Item(), /*is_no_status=*/!is_read));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
