#include "cli/propose.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_replace.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <functional>
#include <iterator>
#include <map>
#include <optional>
#include <string_view>
#include <system_error>
#include <utility>

#include "cli/call.h"
#include "cli/confirm.h"
#include "cli/menu.h"
#include "cli/office.h"
#include "cli/plain_words.h"
#include "cli/questioner.h"
#include "client/files.h"
#include "files/atomic_file.h"
#include "office/certificate/in_words.h"
#include "office/certificate/placeholder.h"
#include "office/certificate/whole_name.h"
#include "tables/proposal/column_choices.h"
#include "tables/proposal/evident_answers.h"
#include "tables/text/column_meaning.h"
#include "tables/text/country_names.h"

namespace symbolon::cli {
namespace {

bool AsksForSource(const office::Proposal& proposal) {
  return std::ranges::any_of(proposal.questions, [](const office::Question& one) {
    return one.open && one.kind == office::Question::Kind::kSource;
  });
}

// With these options, a further proposal has the same source.
std::string OptionsOfSource(const office::Proposal& proposal) {
  const auto quoted = [](const std::string& text) {
    return "'" + absl::StrReplaceAll(text, {{"'", "'\\''"}}) + "'";
  };
  const std::string source = "--source " + quoted(proposal.source);
  if (proposal.former_sources.empty()) return source;
  return source + " --answer " + quoted("source=same:" + proposal.former_sources.front());
}

void PrintQuestions(const Console& console, const office::Proposal& proposal,
                    const office::Answers& answers) {
  for (const auto& [id, answer] : answers) {
    if (std::ranges::count(proposal.questions, id, &office::Question::id) == 0)
      console.Doubtful(fmt::format("This table has no question \"{}\", so its answer is not used", id));
  }
  const auto encoding = std::ranges::find(proposal.questions, "encoding", &office::Question::id);
  if (encoding != proposal.questions.end() && !encoding->open && !encoding->text.empty() &&
      IsPersonThere(console))
    console.Note(fmt::format("Read as {}, the file has \"{}\".", encoding->answer, encoding->text));
  if (std::ranges::none_of(proposal.questions, &office::Question::open)) return;
  console.Doubtful(
      "These questions are still open, so the mapping contains guesses. Check them there, or delete the file "
      "and propose again with your answers:");
  for (const office::Question& question : proposal.questions) {
    if (!question.open) continue;
    for (const std::string& line : QuestionLines(console, question)) console.Line(line);
  }
  if (!AsksForSource(proposal))
    console.Line(fmt::format("  Beside those answers, give {}.", OptionsOfSource(proposal)));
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
  for (const office::Question& question : proposal.questions) {
    if (question.kind != office::Question::Kind::kAttribute || !question.open || !question.answer.empty())
      continue;
    console.Line(fmt::format(
        "  {0}: no column seems to have it. Answer its question, or add --column 'COLUMN={0}'. {1}",
        question.text,
        question.Offers("none") ? fmt::format("If the table lacks it, add --column \"={}\"", question.text)
                                : "Every record needs it, so a table without it needs a new column"));
  }
  for (const office::SampleColumn* column : UnusedColumns(proposal))
    console.Line(fmt::format("  not used: {}", column->name));
}

// In the reply, a column whose reading the person has not chosen is still marked as a guess.
absl::StatusOr<app::ProposeMapping::Reply> ProposeInDialogue(const Console& console, Session& session,
                                                             app::ProposeMapping request,
                                                             Questioner& questioner) {
  using State = office::ReviewedColumn::State;
  std::map<std::string, std::string> guessed;  // the readings, by column
  // A command that brings its own answers may be part of a script.
  if (MayAskAboutMapping(console, request) && request.answer.empty()) {
    request.for_person = true;
    request.by_columns = true;
    request.ask = [&](const office::ReviewedProposal& table) {
      for (const office::ReviewedColumn& column : table.review.columns) {
        if (column.state == State::kGuessed) guessed[column.name] = column.reading.reading;
        if (column.state == State::kUnknown) guessed.erase(column.name);
      }
      return questioner.Ask(table);
    };
    request.ask_encoding = std::bind_front(&Questioner::AskEncoding, &questioner);
  }
  ASSIGN_OR_RETURN(auto reply, session.Call(request));
  for (office::ReviewedColumn& column : reply.review.columns) {
    if (const auto guess = guessed.find(column.name);
        guess != guessed.end() && guess->second == column.reading.reading)
      column.state = State::kGuessed;
  }
  return reply;
}

void PrintGuesses(const Console& console, const std::vector<std::string>& guesses) {
  if (guesses.empty()) return;
  console.Doubtful("These are guesses:");
  for (const std::string& guess : guesses) console.Line("  " + guess);
}

// Says in words what PrintDoubts lists by the lines of the file. A name under a known heading is no guess.
std::vector<std::string> GuessedFields(const office::Proposal& proposal) {
  std::vector<std::string> guesses;
  for (const office::ProposedField& field : proposal.fields) {
    const bool is_whole_name = field.slot->name.find("family_name") != std::string_view::npos &&
                               field.columns.size() == 1 && office::MeaningOf(field.columns[0]).sure;
    if (field.sure || !field.questions.empty() || is_whole_name) continue;
    const std::string attribute = absl::StrReplaceAll(std::string(field.slot->name), {{"_", " "}});
    guesses.push_back(
        field.columns.empty()
            ? fmt::format("The {} is {} in all rows.", attribute, field.constant)
            : fmt::format("The {} comes from \"{}\".", attribute, fmt::join(field.columns, "\" and \"")));
    for (const auto& [text, code] : field.values) {
      bool sure = true;
      if (office::HoldsCountry(*field.slot) && code && office::CountryCell(text, sure) == code && !sure)
        guesses.back() +=
            fmt::format(" \"{}\" means {}.", text, ValueInWords(*proposal.type, field.slot->name, *code));
    }
  }
  return guesses;
}

// A record without given names has the whole name in the place of the family name.
std::string PreviewLabel(const office::WordedRow& row, const identity::Record& record) {
  const auto person = row.attributes.empty() ? std::nullopt : office::PersonNamedBy(row.attributes[0]);
  if (!person || row.label != office::Labels("en").at("family_name")) return row.label;
  const std::string given = office::NameAttributesOf(*person).given;
  const bool has_given = std::ranges::any_of(record.type->slots, [&](const identity::Slot& slot) {
    return (slot.name == given || slot.name == given + "_latin") && record.values[slot.number];
  });
  return has_given ? row.label : std::string(office::Labels("en").at("name"));
}

void PrintProposal(const Console& console, const app::TableRequest& options,
                   const app::ProposeMapping::Reply& reply) {
  const auto& [proposal, answers, mapping, records, review, encoding_question] = reply;
  const std::string written =
      fmt::format("{} is written, for records of type {}", options.propose.c_str(), proposal.type->name);
  if (mapping.ok()) {
    console.Good(written);
  } else {
    console.Doubtful(
        fmt::format("{}. It cannot be used yet: {}", written, std::string(mapping.status().message())));
  }
  if (std::ranges::any_of(proposal.fields, &office::ProposedField::is_remembered))
    console.Line("It follows the mapping with which this office has published such a table before.");
  if (proposal.table.header_line > 1)
    console.Line(fmt::format("The names of the columns are in line {}", proposal.table.header_line));
  PrintFirstRecord(console, records);
  PrintGuesses(console, EvidentGuesses(proposal, review));
  // An answer at the terminal may have settled its own question.
  PrintQuestions(
      console, proposal,
      options.answer.empty() && MayAskAboutMapping(console, options) ? office::Answers() : answers);
  PrintDoubts(console, proposal, options.keep_years.has_value());
  if (mapping.ok() && !mapping->open_lines.empty())
    console.Doubtful(
        "Nothing can be published with it until you answer the questions that the file marks as (required)");
}

}  // namespace

void PrintFirstRecord(const Console& console, const std::vector<office::NumberedRecord>& records) {
  if (records.empty()) return;
  if (!IsPersonThere(console)) {
    console.Line("The first record is personal data: it is shown at a terminal, or with --json");
    return;
  }
  const auto& [number, record] = records.front();
  const std::string key(record.type->slots[record.type->key_slot].name);
  console.Note(fmt::format("The first {} was read as follows:",
                           absl::StrReplaceAll(std::string(record.type->name), {{"_", " "}})));
  for (const auto& [heading, rows] : office::InWords(record, "en")) {
    if (heading.empty()) continue;  // It has what only computers read.
    for (const office::WordedRow& row : rows) {
      std::string value = std::ranges::count(row.attributes, key) > 0 ? number : row.value;
      if (!row.in_english.empty() && !office::OnlyRepeats(row.in_english, value))
        value += value.empty() ? row.in_english : " (" + row.in_english + ")";
      console.Note(fmt::format("  {:<22} {:<24} {}", &row == rows.data() ? heading : "",
                               PreviewLabel(row, record), value));
    }
  }
}

void PrintAccount(const Console& console, const office::TableAccount& account) {
  if (!account.unused.empty()) console.Doubtful(fmt::format("not used: {}", fmt::join(account.unused, ", ")));
  for (const std::string& warning : account.warnings) console.Doubtful(warning);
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
  if (question.kind == office::Question::Kind::kUnused && question.choices.size() > 2)
    lines.emplace_back("    If several columns do, give an answer for each.");
  return lines;
}

absl::Status ProposeMappingFile(const Console& console, const OfficeOptions& caller,
                                const app::TableRequest& options) {
  Session session(console, caller);
  Questioner questioner(console, Questioner::Mode::kPropose);
  ASSIGN_OR_RETURN(const auto reply, ProposeInDialogue(console, session, {options}, questioner));
  console.Object(app::ReplyJson(reply));
  PrintProposal(console, options, reply);
  const bool is_job = !options.answer.empty() || !MayAskAboutMapping(console, options);
  if (is_job && options.source.empty() && !AsksForSource(reply.proposal))
    console.Doubtful(
        fmt::format("Add {} to a job that proposes every night. Otherwise it stops with a question when the "
                    "export's columns change",
                    OptionsOfSource(reply.proposal)));
  console.Line(fmt::format("Then: symbolon publish {} --mapping {} --check", options.file.c_str(),
                           options.propose.c_str()));
  return absl::OkStatus();
}

bool MayAskAboutMapping(const Console& console, const app::TableRequest& options) {
  // A command whose output is redirected may be part of a script.
  return IsPersonThere(console) && isatty(STDOUT_FILENO) == 1 && !options.yes;
}

std::string MappingDialogue::FileNumber(int number) const {
  return Path(request_.file.c_str())
      .replace_extension(number == 1 ? ".mapping.toml" : fmt::format(".mapping-{}.toml", number))
      .string();
}

absl::Status MappingDialogue::Choose() {
  while (files::FileExists(FileNumber(earlier_files_ + 1))) ++earlier_files_;
  const bool has_choices = !request_.type.empty() || !request_.column.empty() || !request_.value.empty() ||
                           !request_.answer.empty() || !request_.source.empty() || request_.keep_years;
  if (earlier_files_ == 0 || has_choices) return Propose();
  request_.mapping = FileNumber(earlier_files_);
  console_.Note(fmt::format("The mapping {} is used. Without that file, you get a new proposal.",
                            request_.mapping.c_str()));
  return absl::OkStatus();
}

absl::Status MappingDialogue::Propose() {
  const std::string file = FileNumber(earlier_files_ + 1);
  if (std::error_code ignored; std::exchange(has_proposed_, true)) std::filesystem::remove(file, ignored);
  app::ProposeMapping proposing{request_};
  proposing.mapping = {};
  proposing.propose = file;
  proposing.for_person = true;
  proposing.said = questioner_.said();
  // Whoever brings their own answers is asked for no others, but may not know that there is another source.
  Questioner about_source(console_, Questioner::Mode::kOnlySource);
  proposing.ask = std::bind_front(&Questioner::Ask, &about_source);
  proposing.ask_encoding = std::bind_front(&Questioner::AskEncoding, &about_source);
  ASSIGN_OR_RETURN(const auto reply, ProposeInDialogue(console_, session_, proposing, questioner_));
  if (std::error_code ignored; request_.source.empty() && AsksForSource(reply.proposal)) {
    std::filesystem::remove(file, ignored);  // The next run would take the table for a new source.
    return absl::FailedPreconditionError(
        "nothing was published. Run the command again when you know where the table comes from");
  }
  if (!reply.mapping.ok() || !reply.mapping->open_lines.empty()) {
    if (std::error_code ignored; !reply.review.columns.empty() &&
                                 std::ranges::any_of(reply.proposal.questions, &office::Question::open)) {
      std::filesystem::remove(file, ignored);  // The next run would use it, and ask nothing.
      return absl::FailedPreconditionError(
          "nothing was published, because a question is still open. Run the command again when you know the "
          "answer");
    }
    PrintProposal(console_, proposing, reply);
    return absl::FailedPreconditionError(
        fmt::format("nothing was published. Complete {0}, and add --mapping {0}", file));
  }
  PrintQuestions(console_, reply.proposal, request_.answer.empty() ? office::Answers() : reply.answers);
  guesses_ = GuessedFields(reply.proposal);
  std::ranges::copy(EvidentGuesses(reply.proposal, reply.review), std::back_inserter(guesses_));
  overview_.clear();
  if (!questioner_.said().columns.empty()) overview_ = OverviewOf(reply.proposal, reply.review);
  if (!request_.keep_years)
    guesses_.push_back(
        fmt::format("Your law lets you keep the records for {} years (keep_years in the mapping file).",
                    reply.proposal.keep_years));
  unused_.clear();
  doubts_.clear();
  for (const office::SampleColumn* column : UnusedColumns(reply.proposal)) {
    unused_.push_back(column->name);
    if (const std::optional<std::string> text = office::TextThatCancels(*column)) {
      doubts_.push_back(
          fmt::format("The unused column \"{}\" says \"{}\", but that row would be published as valid. If it "
                      "is cancelled, "
                      "answer no, and give the table a column for the status.",
                      column->name, *text));
    }
  }
  request_.mapping = file;
  request_.answer.clear();
  return absl::OkStatus();
}

void MappingDialogue::PrintReading() const {
  for (const std::string& line : overview_) console_.Note(line);
  if (!unused_.empty() && overview_.empty())
    console_.Line(fmt::format("Not used: {}", fmt::join(unused_, ", ")));
  PrintGuesses(console_, guesses_);
  if (has_proposed_)
    console_.Line(fmt::format("The mapping file {} keeps this reading.", request_.mapping.c_str()));
  for (const std::string& doubt : doubts_) console_.Doubtful(doubt);
}

absl::StatusOr<bool> MappingDialogue::ChangeIfAsked(const std::string& answer) {
  const bool names_line = !overview_.empty() && !answer.empty() && absl::ascii_isdigit(answer.front());
  if (answer != "change" && !names_line) return false;
  questioner_.BeginWithChange(names_line ? answer : "");
  RETURN_IF_ERROR(Propose());
  return true;
}

absl::StatusOr<bool> MappingDialogue::ConfirmOrChange(const std::string& question) {
  console_.Note(fmt::format("{} Type yes to go on, or {}:", question, HowToChange()));
  const std::string answer = ReadTypedLine().value_or("");
  if (answer == "yes") return true;
  ASSIGN_OR_RETURN(const bool has_changed, ChangeIfAsked(answer));
  if (has_changed) return false;
  // The next run would take the refused guesses for answers.
  if (std::error_code ignored; has_proposed_) std::filesystem::remove(request_.mapping.c_str(), ignored);
  return absl::FailedPreconditionError("not done: the answer was not yes");
}

absl::StatusOr<bool> MappingDialogue::OfferChange() {
  console_.Note(
      fmt::format("Nothing can be published like this. Press Enter to stop, or type {}:", HowToChange()));
  return ChangeIfAsked(ReadTypedLine().value_or(""));
}

std::string_view MappingDialogue::HowToChange() const {
  return overview_.empty() ? "change to read a column in another way"
                           : "a line's number to change it, as in \"2\" or \"2 date of birth\"";
}

}  // namespace symbolon::cli
