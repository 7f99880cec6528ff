#include <absl/strings/ascii.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "tables/proposal/proposal.h"
#include "tables/text/time_of_day.h"

namespace symbolon::office {
namespace {

std::string TomlString(std::string_view text) {
  std::string out = "\"";
  for (const char c : text) {
    if (c == '\n') {
      out += "\\n";
    } else if (c == '\t') {
      out += "\\t";
    } else if (absl::ascii_iscntrl(c)) {
      out += fmt::format("\\u{:04X}", static_cast<int>(c));
    } else {
      if (c == '"' || c == '\\') out += '\\';
      out += c;
    }
  }
  return out + "\"";
}

std::string TomlList(const std::vector<std::string>& texts) {
  std::string out;
  for (const std::string& text : texts) out += (out.empty() ? "" : ", ") + TomlString(text);
  return "[" + out + "]";
}

// The settings of the field, except its table of values.
std::vector<std::string> SettingsOf(const ProposedField& field) {
  std::vector<std::string> all;
  if (!field.constant.empty()) all.push_back("const = " + TomlString(field.constant));
  if (field.from_mrz) all.emplace_back("from = \"mrz\"");
  if (field.columns.size() == 1) all.push_back("column = " + TomlString(field.columns.front()));
  if (field.columns.size() > 1) all.push_back("columns = " + TomlList(field.columns));
  if (field.columns.size() > 1 && field.join != " ") all.push_back("join = " + TomlString(field.join));
  if (!field.format.empty()) all.push_back("format = " + TomlString(field.format));
  if (field.calendar != identity::Calendar::kGregorian)
    all.push_back("calendar = " + TomlString(identity::CalendarName(field.calendar)));
  if (field.utc_offset) all.push_back("utc_offset = " + TomlString(OffsetName(*field.utc_offset)));
  if (!field.placeholders.empty()) all.push_back("placeholders = " + TomlList(field.placeholders));
  if (!field.lang.empty()) all.push_back("lang = " + TomlString(field.lang));
  if (const std::optional<EstimateColumn>& marks = field.year_only_if) {
    std::vector<std::string> texts = marks->estimated;
    texts.insert(texts.begin(), marks->column);
    all.push_back("drop_below_year_if = " + TomlList(texts));
    if (!marks->exact.empty()) all.push_back("keep_day_if = " + TomlList(marks->exact));
  }
  if (field.remove_titles) all.push_back(fmt::format("remove_titles = {}", *field.remove_titles));
  if (field.remove_dit) all.emplace_back("remove_dit = true");
  if (field.refuse_signs) all.push_back(fmt::format("refuse_signs = {}", *field.refuse_signs));
  if (field.unit) all.push_back("unit = " + TomlString(NameOf(*field.unit)));
  if (field.slot->type == identity::ValueType::kBytes) all.emplace_back("encoding = \"hex\"");
  return all;
}

// The comment at the end of a line about which these questions are open.
std::string CommentFor(const std::vector<const Question*>& questions) {
  std::string text;
  for (const Question* question : questions) {
    if (question->open)
      text += (text.empty() ? "   " + std::string(question->is_required ? kRequiredQuestion : kOpenQuestion)
                            : " ") +
              question->Sentence(true);
  }
  std::erase_if(text, [](unsigned char c) { return c < ' '; });
  return text;
}

std::string CommentFor(const Proposal& proposal, Question::Kind kind) {
  const auto found = std::ranges::find(proposal.questions, kind, &Question::kind);
  return found == proposal.questions.end() ? "" : CommentFor({&*found});
}

std::string CommentFor(const Proposal& proposal, const ProposedField& field) {
  std::vector<const Question*> questions;
  for (const size_t at : field.questions) questions.push_back(&proposal.questions[at]);
  const std::string comment = CommentFor(questions);
  return comment.empty() && !field.sure ? "   # please check" : comment;
}

std::string FieldLine(const ProposedField& field, const std::string& comment) {
  return fmt::format("{} = {{ {} }}{}\n", field.slot->name, fmt::join(SettingsOf(field), ", "), comment);
}

std::string FieldWithValues(const ProposedField& field, const std::string& comment) {
  std::string text = fmt::format("\n[fields.{}]{}\n{}\n[fields.{}.values]\n", field.slot->name, comment,
                                 fmt::join(SettingsOf(field), "\n"), field.slot->name);
  for (const auto& [from, to] : field.values) {
    text += to ? fmt::format("{} = {}\n", TomlString(from), TomlString(*to))
               : fmt::format("# {} = \"\"   # please fill in the code, and remove the # at the start\n",
                             TomlString(from));
  }
  return text;
}

std::string StatusTables(const Proposal& proposal) {
  if (!proposal.has_status_table) return "";
  std::string text =
      fmt::format("\n# For each column with a status: which texts mean {}.\n[status]{}\n",
                  fmt::join(kRowStatusNames, ", "), CommentFor(proposal, Question::Kind::kUnused));
  for (const StatusMapping& status : proposal.statuses) {
    text += fmt::format("[status.{}]\n", TomlString(status.column));
    for (const auto& [from, to] : status.values) {
      const auto asked =
          std::ranges::find(proposal.questions, "status:" + status.column + ":" + from, &Question::id);
      text += fmt::format("{} = \"{}\"{}\n", TomlString(from), kRowStatusNames[static_cast<size_t>(to)],
                          asked == proposal.questions.end() ? "" : CommentFor({&*asked}));
    }
    for (const Question& question : proposal.questions) {
      if (question.kind == Question::Kind::kStatus && question.column == status.column &&
          question.answer.empty())
        text += fmt::format("# {} = \"\"{} Fill it in, and remove the # at the start.\n",
                            TomlString(question.text), CommentFor({&question}));
    }
  }
  return text;
}

std::string SourceLines(const Proposal& proposal) {
  // Whoever has stated the source's name leaves no guess in the file.
  const auto asked = std::ranges::find(proposal.questions, Question::Kind::kSource, &Question::kind);
  const std::string comment =
      asked != proposal.questions.end() && asked->is_required ? CommentFor({&*asked}) : "";
  std::string text = fmt::format("source = {}{}\n", TomlString(proposal.source), comment);
  if (!proposal.former_sources.empty())
    text += fmt::format("former_source = {}\n", TomlList(proposal.former_sources));
  if (proposal.change_limit) text += fmt::format("change_limit = {}\n", *proposal.change_limit);
  for (const auto& [reason, column, answer] : proposal.doubt_answers)
    text +=
        fmt::format("doubts.{}{} = \"{}\"\n", identity::ReasonName(reason),
                    column ? "." + TomlString(*column) : "", kDoubtAnswerNames[static_cast<size_t>(answer)]);
  if (proposal.only_statuses && !proposal.statuses.empty()) text += "only_statuses = true\n";
  return text;
}

std::string KnownColumnsTable(const Proposal& proposal) {
  std::string text = "[columns]   # later exports are compared with these checksums of the table's codes\n";
  for (const auto& [key, known] : proposal.known_columns)
    text +=
        fmt::format("{} = {}\n", TomlString(known.name), TomlList({known.codes.begin(), known.codes.end()}));
  return text + "\n";
}

}  // namespace

std::string MappingText(const Proposal& proposal) {
  const TableSettings& table = proposal.table.settings;
  std::string top = proposal.ef_sod.empty() ? "" : fmt::format("ef_sod = {}\n", TomlString(proposal.ef_sod));
  top += SourceLines(proposal);
  if (!table.sheet.empty())
    top +=
        fmt::format("sheet = {}{}\n", TomlString(table.sheet), CommentFor(proposal, Question::Kind::kSheet));
  const std::string csv =
      fmt::format("[csv]\nencoding = {}{}\ndelimiter = {}\n\n", TomlString(table.encoding),
                  CommentFor(proposal, Question::Kind::kEncoding),
                  TomlString(std::string(1, table.delimiter.value_or(','))));
  std::string text = fmt::format(
      "# Proposed from the names and cells of the columns. Please check it: what is published can never be "
      "changed.\n"
      "version = {}\nrecord_type = {}{}\n{}"
      "keep_years = {}   # a guess: for how many years does your law allow you to keep these records?\n\n"
      "{}[placeholders]   # texts that mean \"none\"\nvalues = {}\n\n[fields]\n",
      kMappingVersion, TomlString(proposal.type->name), CommentFor(proposal, Question::Kind::kType), top,
      proposal.keep_years,
      (proposal.table.is_workbook && table.encoding == "utf-8" ? "" : csv) + KnownColumnsTable(proposal),
      TomlList(proposal.placeholders));
  for (const Question& question : proposal.questions) {
    if (question.kind == Question::Kind::kHeading && question.open)
      text += CommentFor({&question}).substr(3) + "\n";
  }
  std::string with_values;
  for (const ProposedField& field : proposal.fields) {
    if (field.values.empty()) {
      text += FieldLine(field, CommentFor(proposal, field));
    } else {
      with_values += FieldWithValues(field, CommentFor(proposal, field));
    }
  }
  for (const Question& question : proposal.questions) {
    if (question.kind != Question::Kind::kAttribute || !question.open || !question.answer.empty()) continue;
    // Without an optional attribute the file can be used, so it has to show that this is a guess.
    text += fmt::format(
        "# {} = {{ column = \"\" }}   {}: please fill in the column, and remove the # at the start\n",
        question.text,
        question.Offers("none") ? std::string(kOpenQuestion) + "most tables have it"
                                : "# every record needs it");
  }
  for (const SampleColumn& column : proposal.table.columns) {
    if (proposal.FieldOf(column.name) == nullptr && !column.name.empty() &&
        !proposal.HasStatusIn(column.name))
      text += fmt::format("# not used: {}\n", TomlString(column.name));
  }
  return text + with_values + StatusTables(proposal);
}

}  // namespace symbolon::office
