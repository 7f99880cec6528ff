#include "cli/propose.h"

#include <absl/strings/str_replace.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>

#include "base/status_macros.h"
#include "cli/confirm.h"
#include "cli/office.h"
#include "client/profile.h"
#include "files/atomic_file.h"
#include "identity/canonical/iso3166.h"
#include "office/publish/propose.h"
#include "office/publish/survey.h"

namespace symbolon::cli {
namespace {

// THA-DOPA is an agency of Thailand.
absl::StatusOr<std::string> CountryOf(const std::string& profile_file) {
  if (!files::FileExists(profile_file)) return "";
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(profile_file, Remark));
  const std::string start = profile.agency.substr(0, profile.agency.find('-'));
  return identity::IsAlpha3(start) ? start : "";
}

// Attributes have no ':' and values no '='. Names of columns and texts can have both.
absl::Status ReadChoices(const ProposeMappingOptions& options, office::ProposalOptions& known) {
  known.keep_years = options.keep_years;
  for (const std::string& answer : options.answers) RETURN_IF_ERROR(office::AddAnswer(answer, known.answers));
  // Without a column: the attribute that the table lacks.
  for (const std::string& choice : options.columns) {
    const size_t end = choice.rfind('=');
    if (end == std::string::npos) return absl::InvalidArgumentError("write --column \"COLUMN=ATTRIBUTE\"");
    known.chosen[choice.substr(0, end)] = choice.substr(end + 1);
  }
  for (const std::string& choice : options.values) {
    const size_t colon = choice.find(':'), end = choice.rfind('=');
    if (colon == std::string::npos || end == std::string::npos || end < colon)
      return absl::InvalidArgumentError("write --value \"ATTRIBUTE:TEXT=VALUE\", such as \"sex:Varon=M\"");
    known.chosen_values[{choice.substr(0, colon), choice.substr(colon + 1, end - colon - 1)}] =
        choice.substr(end + 1);
  }
  return absl::OkStatus();
}

void PrintQuestions(const Console& console, const office::Proposal& proposal,
                    const office::Answers& answers) {
  for (const auto& [id, answer] : answers) {
    if (std::ranges::count(proposal.questions, id, &office::Question::id) == 0)
      console.Doubtful(fmt::format("This table has no question \"{}\", so its answer is not used", id));
  }
  if (std::ranges::none_of(proposal.questions, &office::Question::open)) return;
  console.Doubtful(
      "The table does not show this, so the file has a guess. Check it there, or delete the file and propose "
      "again with your answers:");
  for (const office::Question& question : proposal.questions) {
    if (!question.open) continue;
    for (const std::string& line : QuestionLines(console, question)) console.Line(line);
  }
}

// Names of columns only, never what is in them.
void PrintDoubts(const Console& console, const office::Proposal& proposal, bool has_keep_years) {
  console.Doubtful("Please check these in it:");
  if (!has_keep_years)
    console.Line(fmt::format("  keep_years = {}: a guess. Your law decides", proposal.keep_years));
  console.Line(
      fmt::format("  placeholders: \"{}\" mean \"none\"", fmt::join(proposal.placeholders, "\", \"")));
  for (const office::ProposedField& field : proposal.fields) {
    if (field.sure || !field.questions.empty()) continue;
    const std::string from = field.columns.empty() ? fmt::format("{} in all rows", field.constant)
                                                   : fmt::format("{}", fmt::join(field.columns, " and "));
    console.Line(fmt::format("  {}: {}", field.slot->name, from));
  }
  for (const identity::Slot* slot : proposal.missing) {
    const bool can_lack = slot->presence == identity::Presence::kOptional;
    console.Line(fmt::format("  {}: no column seems to have it. {}", slot->name,
                             can_lack ? fmt::format("If the table lacks it, add --column \"={}\"", slot->name)
                                      : "Every record needs it"));
  }
  for (const office::SampleColumn& column : proposal.table.columns) {
    if (proposal.FieldOf(column.name) == nullptr && column.filled > 0 && !proposal.HasStatusIn(column.name))
      console.Line(fmt::format("  not used: {}", column.name));
  }
}

}  // namespace

absl::StatusOr<Guesses> WarnOfGuesses(const Console& console, const std::string& mapping_file) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(mapping_file, error))
    return Guesses();  // a pipe can be read only once
  ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(mapping_file, office::kMaxMappingBytes));
  const std::vector<size_t> lines = office::LinesWith(text, office::kOpenQuestion);
  if (lines.empty()) return Guesses();
  console.Doubtful(fmt::format("{} still has guesses, in {} {}. Check each, and then delete its comment",
                               mapping_file, lines.size() == 1 ? "line" : "lines", fmt::join(lines, ", ")));
  return Guesses{lines.size(), text.find(office::kRequiredQuestion) != Bytes::npos};
}

void PrintRecords(const Console& console, const std::vector<identity::Record>& records) {
  if (records.empty()) return;
  if (!IsPersonThere(console)) {
    console.Line("The first records are personal data: they are shown at a terminal, or with --json");
    return;
  }
  console.Note(records.size() == 1
                   ? "A verifier will see this record:"
                   : fmt::format("A verifier will see the first {} records so:", records.size()));
  for (const identity::Record& record : records) {
    if (&record != records.data()) console.Note("");
    for (const identity::Slot& slot : record.type->slots) {
      const std::optional<Bytes>& value = record.values[slot.number];
      if (value) console.Note(fmt::format("  {:<26} {}", slot.name, Shown(slot, value)));
    }
  }
}

std::vector<std::string> QuestionLines(const Console& console, const office::Question& question) {
  const bool with_values = IsPersonThere(console);
  std::vector<std::string> lines = {"  " + question.Sentence(with_values)};
  for (const auto& [answer, reads] : question.choices) {
    const std::string said = absl::StrReplaceAll(question.id + "=" + answer, {{"'", "'\\''"}});
    lines.push_back(fmt::format("    --answer '{}'{}{}", said,
                                with_values && !reads.empty() ? "   " + reads : "",
                                answer == question.answer ? "   (the guess)" : ""));
  }
  return lines;
}

absl::Status ProposeMappingFile(const Console& console, const ProposeMappingOptions& options) {
  if (files::FileExists(options.mapping_file))
    return absl::AlreadyExistsError(options.mapping_file + " exists: delete it, or name another file");
  office::ProposalOptions known{.record_type = options.record_type, .country = "", .find_provinces = {}};
  ASSIGN_OR_RETURN(known.country, CountryOf(options.profile));
  RETURN_IF_ERROR(ReadChoices(options, known));
  ASSIGN_OR_RETURN(const office::Proposal proposal,
                   office::ProposeForFile(options.table, known, options.profile));
  const std::string text = office::MappingText(proposal);
  RETURN_IF_ERROR(files::WriteFileAtomically(options.mapping_file, text));
  const absl::StatusOr<office::Mapping> mapping = office::ParseMapping(text, options.mapping_file);
  std::vector<identity::Record> records;
  if (mapping.ok()) {
    ASSIGN_OR_RETURN(records, office::FirstRecords(options.table, *mapping));
  }
  Json json = office::ToJson(proposal);
  json["problem"] = mapping.ok() ? Json() : Json(std::string(mapping.status().message()));
  json["examples"] = Json::array();
  for (const identity::Record& record : records) json["examples"].push_back(AttributesJson(record));
  console.Object(json);
  console.Good(
      fmt::format("{} is written, for records of type {}", options.mapping_file, proposal.type->name));
  if (proposal.table.header_line > 1)
    console.Line(fmt::format("The names of the columns are in line {}", proposal.table.header_line));
  PrintRecords(console, records);
  PrintQuestions(console, proposal, known.answers);
  PrintDoubts(console, proposal, options.keep_years > 0);
  if (!mapping.ok()) {
    console.Bad(fmt::format("It cannot be used yet: {}", std::string(mapping.status().message())));
    for (const identity::Slot* const slot : proposal.missing)
      console.Line(fmt::format("  Fill in the line, or propose again with --column 'COLUMN={}'", slot->name));
  } else if (!mapping->open_lines.empty()) {
    console.Doubtful(
        "Nothing can be published with it until the questions about the record type and statuses are "
        "answered");
  }
  console.Line(
      fmt::format("Then: symbolon publish {} --mapping {} --check", options.table, options.mapping_file));
  return absl::OkStatus();
}

}  // namespace symbolon::cli
