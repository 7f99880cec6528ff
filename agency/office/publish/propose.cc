#include "office/publish/propose.h"

#include <fmt/chrono.h>

#include <algorithm>
#include <ctime>
#include <filesystem>
#include <optional>
#include <system_error>
#include <utility>

#include "base/status_macros.h"
#include "office/certificate/provinces.h"
#include "office/publish/column_questions.h"
#include "office/publish/file_source.h"
#include "office/publish/known_encoding.h"
#include "office/publish/proposed_source.h"
#include "office/publish/remembered.h"
#include "office/publish/survey.h"
#include "office/vault/cases/cases.h"
#include "office/vault/sources/row_sources.h"
#include "tables/proposal/encoding_question.h"

namespace symbolon::office {
namespace {

constexpr size_t kSamples = 5;

Json ColumnJson(const SampleColumn& column, const Proposal& proposal) {
  const ProposedField* field = proposal.FieldOf(column.name);
  Json samples = Json::array(), values = Json::object();
  for (size_t i = 0; i < std::min(kSamples, column.values.size()); ++i)
    samples.push_back(column.values[i].first);
  Json one = {{"name", column.name},
              {"attribute", nullptr},
              {"sure", false},
              {"samples", samples},
              {"format", nullptr}};
  if (field != nullptr) {
    one["attribute"] = field->slot->name;
    one["sure"] = field->sure;
    if (!field->format.empty()) one["format"] = field->format;
    if (field->calendar != identity::Calendar::kGregorian)
      one["calendar"] = identity::CalendarName(field->calendar);
    for (const auto& [text, value] : field->values) values[text] = value ? Json(*value) : Json(nullptr);
  }
  one["values"] = values;
  one["is_status"] = proposal.HasStatusIn(column.name);
  // What a person can choose for a province with an unknown name.
  const auto is_known = [](const auto& value) { return value.is_string() && !value.empty(); };
  const auto known = std::ranges::find_if(values, is_known);
  if (field != nullptr && field->slot->type == identity::ValueType::kSubdivision && known != values.end())
    one["provinces"] = ProvincesOf(known->get<std::string>().substr(0, 2));
  return one;
}

Json ColumnChoiceJson(const ColumnChoice& choice) {
  Json words = Json::array();
  for (const auto& [text, value] : choice.words) words.push_back({{"text", text}, {"value", value}});
  return {{"reading", choice.reading},
          {"is_also_registration", choice.is_also_registration},
          {"words", words},
          {"fits", choice.fits},
          {"answer", choice.answer}};
}

// A mapping without a list of columns gets the codes that were seen since the upgrade, if any.
absl::StatusOr<bool> CoversAllCodes(Vault* vault, Mapping& before, const TableSample& table) {
  if (before.lists_columns || vault == nullptr) return !before.lists_columns;
  RETURN_IF_ERROR(AddLaterAnswers(*vault, before));
  std::vector<std::string> columns;
  std::ranges::transform(table.columns, std::back_inserter(columns), &SampleColumn::written);
  return IsFirstSinceUpgrade(*vault, before, NameOfAnsweredMapping(columns));
}

absl::Status ReadSampleIfNeeded(const std::string& file, const ProposalOptions& options,
                                const StoredMappings& remembered, KeptSample& kept) {
  Answers about_file = options.answers;
  std::erase_if(about_file, [](const auto& one) { return one.first != "sheet" && one.first != "encoding"; });
  if (kept.table && kept.read_with == about_file) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::unique_ptr<FileSource> source, FileSource::Open(file));
  ASSIGN_OR_RETURN(kept.table, ReadSampleOfOffice(source->AsTable(), options, remembered));
  kept.read_with = std::move(about_file);
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<Proposal> ProposeForFile(const std::string& file, ProposalOptions options,
                                        const StoredMappings& remembered, Vault* vault, KeptSample* kept) {
  KeptSample own;
  if (kept == nullptr) kept = &own;
  RETURN_IF_ERROR(ReadSampleIfNeeded(file, options, remembered, *kept));
  TableSample& table = *kept->table;
  options.find_provinces = ProvinceCodes;
  options.current_year = fmt::gmtime(std::time(nullptr)).tm_year + 1900;
  ASSIGN_OR_RETURN(std::optional<Remembered> before, RememberedMapping(remembered, table));
  if (before) KeepCodePage(before->mapping, table);
  if (const auto said = options.answers.find("type");
      said != options.answers.end() && options.record_type.empty())
    options.record_type = said->second;
  std::optional<Proposal> guess;
  if (before && (options.record_type.empty() || options.record_type == before->mapping.type->name)) {
    options.before = &before->mapping;
    options.before_is_answered = before->is_answered;
    ASSIGN_OR_RETURN(options.before_covers_all_codes, CoversAllCodes(vault, before->mapping, table));
  } else if (!remembered.empty()) {
    ASSIGN_OR_RETURN(guess, ProposeMapping(table, options));
    const ProposalOptions of_guess = options;
    KeepColumnsUnread(MappingsThatFit(remembered, *guess), *guess, options);
    AddWhatWasSaid(remembered, *guess, options);
    if (options.chosen != of_guess.chosen || options.chosen_values != of_guess.chosen_values ||
        options.answers != of_guess.answers)
      guess.reset();
  }
  options.only_statuses = options.before != nullptr && options.before->only_statuses;
  return ProposeWithSource(table, options, AllRemembered(remembered), vault, std::move(guess));
}

absl::StatusOr<std::optional<Question>> EncodingQuestionOf(const std::string& file) {
  // A pipe can be read only once.
  if (std::error_code error; !std::filesystem::is_regular_file(file, error)) return std::nullopt;
  ASSIGN_OR_RETURN(const std::unique_ptr<FileSource> source, FileSource::Open(file));
  ASSIGN_OR_RETURN(TableEncoding encoding, EncodingOfTable(source->AsTable(), {}));
  return std::move(encoding.question);
}

absl::StatusOr<std::vector<NumberedRecord>> FirstRecords(const std::string& file, const Mapping& mapping) {
  constexpr size_t kMostRows = 1000;
  ASSIGN_OR_RETURN(const std::unique_ptr<FileSource> source, FileSource::Open(file));
  ASSIGN_OR_RETURN(const std::unique_ptr<RecordReader> reader, OpenRecords(*source, mapping));
  std::vector<NumberedRecord> records;
  ImportedRow row;
  for (size_t rows = 0; rows < kMostRows && records.size() < kRecordsShown; ++rows) {
    ASSIGN_OR_RETURN(const bool more, reader->Next(row));
    if (!more) break;
    if (row.record && !row.IsLeftOut()) records.push_back({row.AsRegistered(), *std::move(row.record)});
  }
  return records;
}

Json ToJson(const Question& question) {
  Json choices = Json::array();
  for (const auto& [answer, reads] : question.choices)
    choices.push_back({{"answer", answer}, {"reads", reads}});
  return {{"id", question.id},
          {"kind", question.kind_name()},
          {"column", question.column},
          {"text", question.text},
          {"choices", choices},
          {"answer", question.answer},
          {"open", question.open},
          {"sentence", question.Sentence(true)},
          {"required", question.is_required}};
}

Json ToJson(const ColumnReview& review) {
  constexpr std::string_view kStates[] = {"settled", "guessed", "unknown"};
  Json columns = Json::array();
  for (const ReviewedColumn& column : review.columns) {
    Json choices = Json::array();
    for (const ColumnChoice& choice : column.choices) choices.push_back(ColumnChoiceJson(choice));
    columns.push_back({{"name", column.name},
                       {"samples", column.samples},
                       {"state", kStates[static_cast<size_t>(column.state)]},
                       {"reading", column.reading.answer},
                       {"choices", choices}});
  }
  return {{"asks_type", review.asks_type},
          {"types", review.types},
          {"columns", columns},
          {"confirmation", review.confirmation},
          {"country", review.country}};
}

Json ToJson(const Proposal& proposal) {
  Json columns = Json::array(), constants = Json::object(), missing = Json::array(),
       questions = Json::array();
  for (const Question& question : proposal.questions) questions.push_back(ToJson(question));
  const TableSettings& settings = proposal.table.settings;
  for (const SampleColumn& column : proposal.table.columns) columns.push_back(ColumnJson(column, proposal));
  for (const ProposedField& field : proposal.fields) {
    if (!field.constant.empty()) constants[std::string(field.slot->name)] = field.constant;
  }
  for (const identity::Slot* slot : proposal.missing) missing.push_back(slot->name);
  return {{"ok", true},
          {"encoding", settings.encoding},
          {"delimiter", std::string(1, settings.delimiter.value_or(','))},
          {"header_line", proposal.table.header_line},
          {"record_type", proposal.type->name},
          {"keep_years", {{"value", proposal.keep_years}, {"sure", false}}},
          {"columns", columns},
          {"constants", constants},
          {"missing", missing},
          {"placeholders", proposal.placeholders},
          {"questions", questions},
          {"mapping", MappingText(proposal)}};
}

}  // namespace symbolon::office
