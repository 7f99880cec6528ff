#include "tables/proposal/staff_tables.h"

#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "identity/canonical/text.h"
#include "tables/proposal/status_shape.h"
#include "tables/text/cell_guess.h"
#include "tables/text/sum_row.h"
#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

// The headings that each column may have, the best first.
using ListColumns = std::array<std::vector<std::string_view>, 3>;

// A heading also counts in the other languages of a proposal. Returns the number of names if none fits.
size_t PlaceOfHeading(const std::vector<std::string>& names, const std::vector<std::string_view>& headings) {
  std::vector<ColumnMeaning> meanings;
  std::ranges::transform(names, std::back_inserter(meanings), MeaningOf);
  for (const bool is_translated : {false, true}) {
    for (const std::string_view heading : headings) {
      const ColumnMeaning wanted = MeaningOf(heading);
      const auto found = std::ranges::find_if(meanings, [&](const ColumnMeaning& one) {
        return is_translated ? one.sure && one.whose.empty() && one.what == heading
                             : one.letters == wanted.letters;
      });
      if (found != meanings.end()) return found - meanings.begin();
    }
  }
  return names.size();
}

absl::Status WrongListLine(uint64_t line, std::string_view why) {
  return absl::InvalidArgumentError(fmt::format("line {}: {}", line, why));
}

class ListReader {
 public:
  absl::Status Open(ByteView file, const ListColumns& columns, const Answers& answers) {
    const auto score = [&](const std::vector<std::string>& names) -> size_t {
      // The documented headings count most, because one workbook may have both tables.
      const auto has = [&](std::string_view name) {
        return std::ranges::count(names, ColumnKey(std::string(name)), ColumnKey) > 0;
      };
      if (std::max(PlaceOfHeading(names, columns[0]), PlaceOfHeading(names, columns[1])) == names.size())
        return 1;
      return (has(columns[0][0]) || has("id")) && has(columns[1][0]) ? 3 : 2;
    };
    ASSIGN_OR_RETURN(reader, ColumnReader::Open(FileOfBytes(file), answers, score));
    // Of several sheets, the first is read, with a warning.
    for (const Question& question : reader.sample().questions) {
      if (question.open && question.kind != Question::Kind::kSheet) return DemandAnswers({question});
    }
    std::ranges::transform(reader.sample().columns, std::back_inserter(names_), &SampleColumn::written);
    if (!Has(columns[0]) || !Has(columns[1]))
      return absl::InvalidArgumentError(fmt::format("the table needs the columns {} and {}, and may have {}",
                                                    columns[0][0], columns[1][0], columns[2][0]));
    // It may be the third one under another name, and would be passed over.
    if (!Has(columns[2]) && std::ssize(names_) - std::ranges::count(names_, "") > 2)
      return absl::InvalidArgumentError(
          fmt::format("the table has other columns, but none called {}: rename that one, or add it empty",
                      columns[2][0]));
    for (const auto& headings : columns) {
      if (Has(headings))
        reader.Use(places.emplace_back(PlaceOfHeading(names_, headings)), CellContent::kText);
    }
    return absl::OkStatus();
  }

  bool Has(const std::vector<std::string_view>& headings) const {
    return PlaceOfHeading(names_, headings) < names_.size();
  }

  absl::StatusOr<StaffTable> Read(size_t most_rows) {
    StaffTable table{.has_third_column = places.size() > 2};
    for (CheckedRow read;;) {
      ASSIGN_OR_RETURN(const bool more, reader.Next(read));
      if (!more) break;
      if (!read.fault.empty()) return WrongListLine(read.line, read.fault);
      if (read.doubt) return WrongListLine(read.line, identity::ReasonSentence(*read.doubt));
      if (table.rows.size() == most_rows)
        return WrongListLine(read.line, fmt::format("the table may have {} rows", most_rows));
      ListRow& row = table.rows.emplace_back(ListRow{read.line});
      for (size_t i = 0; i < places.size(); ++i) {
        const auto text = identity::CanonicalText(read.fields[places[i]]);
        if (!text.ok())
          return WrongListLine(row.line, names_[places[i]] + " is too long, or has control characters");
        row.cells[i] = *text;
      }
    }
    table.account = reader.Account();
    return table;
  }

  ColumnReader reader;
  std::vector<size_t> places;

 private:
  std::vector<std::string> names_;
};

// The details of a few people have the shape of a status, too.
bool IsDetailOfClerk(const SampleColumn& column) {
  return PlaceOfHeading({column.name},
                        {"email", "email address", "mail", "phone", "phone number", "telephone", "mobile",
                         "id", "number", "name", "family_name", "given_name", "sex", "name_office",
                         "department", "title", "job title"}) == 0;
}

// The lists below are as Folded() writes them.
constexpr char kWordsOfLeaving[] =
    "LEFT,LEAVER,GONE,QUIT,RESIGNED,RETIRED,TERMINATED,DISMISSED,DECEASED,SUSPENDED,INACTIVE,DISABLED,"
    "DEACTIVATED,"
    "DELETED,LOCKED,BLOCKED,NO "
    "LONGER,INACTIF,RETRAITE,INACTIVO,INACTIVA,INATIVO,CESADO,JUBILADO,NONAKTIF,ลาออก";
constexpr char kHeadingsOfEnd[] =
    "END,UNTIL,VALID TO,EXIT,LEAVING,TERMINATION,LAST DAY,EXPIRES,FIN,DEPART,BAJA,CESE";
constexpr char kHeadingsOfState[] =
    "STATUS,ACTIVE,ENABLED,EMPLOYED,STATUT,ACTIF,ACTIVO,ATIVO,SITUACION,SITUACAO,สถานะ";
constexpr char kWordsForNo[] = "N,NO,NON,NAO,NEIN,0,F,FALSE,FALSO,FAUX,FALSCH,TIDAK";

bool HasListedWord(const std::string& text, const char* list) {
  const std::string words = " " + Folded(text) + " ";
  const std::vector<std::string> listed = absl::StrSplit(list, ',');
  return std::ranges::any_of(
      listed, [&](const std::string& word) { return words.find(" " + word + " ") != std::string::npos; });
}

bool IsUnsetFlag(const std::string& text) {
  return Folded(text).find(' ') == std::string::npos && HasListedWord(text, kWordsForNo);
}

// Shape alone stops no import, because grades, districts and remarks have that of a status. A heading or a cell has to speak of
// leaving, or a flag has to divide the clerks.
bool MayNameLeavers(const SampleColumn& column, size_t rows) {
  const auto any = [&](const auto& is_so) {
    return std::ranges::any_of(column.values, is_so, &CountedTexts::value_type::first);
  };
  const auto says_left = [](const std::string& text) { return HasListedWord(text, kWordsOfLeaving); };
  const auto says_stays = [](const std::string& text) {
    return KnownStatus(text) == RowStatus::kValid || MeansNever(text);
  };
  const auto is_set = [](const std::string& text) {
    return !IsUnsetFlag(text) && !IsProgramsNone(text) && !MeansNever(text);
  };
  const auto is_no_flag = [](const std::string& text) {
    return !IsUnsetFlag(text) && !IsYes(text) && Folded(text) != "X" && text != "t" && !IsProgramsNone(text);
  };
  if (HasWordForInvalid(column) || any(says_left)) return true;
  if (says_left(column.name) || HasListedWord(column.name, kHeadingsOfEnd)) return any(is_set);
  const bool divides = column.values.size() > 1 || column.filled < rows;
  if (HasListedWord(column.name, kHeadingsOfState) && !HasListedWord(column.name, "MARITAL,CIVIL,LAST"))
    return divides || any(IsUnsetFlag);
  return divides && (any(says_stays) || !any(is_no_flag));
}

absl::StatusOr<bool> SaysHasLeft(const std::string& column, const std::string& text, const Answers& answers) {
  const std::string start = "status:" + column + ":";
  Question question{.id = start + text, .choices = {{"valid"}, {"leave_out"}}};
  if (!answers.contains(question.id)) question.id = start + StatusMapping::kAnyText;
  RETURN_IF_ERROR(question.Take(answers));
  if (!question.open) return question.answer != "valid";
  return absl::InvalidArgumentError(fmt::format(
      "the column \"{0}\" may be a status. Add --answer '{1}{2}=valid' if this clerk still works here, or "
      "else '{1}{2}=leave_out'. A * stands for all other texts, so '{1}*=valid' alone ignores the column",
      column, start, text));
}

}  // namespace

absl::StatusOr<StaffTable> ReadOffices(ByteView file, const Answers& answers, size_t most_rows) {
  ListReader list;
  RETURN_IF_ERROR(list.Open(file,
                            {{{"code", "id", "office code", "office id", "código", "รหัส"},
                              {"name", "name_office"},
                              {"parent", "parent code", "part of", "parent id", "parent office"}}},
                            answers));
  // What such a column has may be the ids, or the codes.
  if (list.Has({"id"}) && list.Has({"code"}) && list.Has({"parent id"}) &&
      !list.Has({"parent", "parent code"}))
    return absl::InvalidArgumentError(
        "the table has ids and codes: give the codes of the parents, in a column called parent");
  // Beside the code 1.1, a 1.0 is meant.
  const auto has_own_point = [](const auto& value) {
    return value.first.contains('.') && !WhySpoilt(value.first, CellKind::kText, CellContent::kNumber);
  };
  if (std::ranges::none_of(list.reader.sample().columns[list.places[0]].values, has_own_point))
    list.reader.Use(list.places[0], CellContent::kNumber);
  ASSIGN_OR_RETURN(StaffTable table, list.Read(most_rows));
  if (table.rows.empty()) return absl::InvalidArgumentError("the table has no office");
  if (const ListRow& last = table.rows.back(); IsSumRow({last.cells[0], last.cells[1]}, 2))
    return WrongListLine(last.line, identity::ReasonSentence(identity::RejectCode::kSumRow));
  return table;
}

absl::StatusOr<StaffTable> ReadClerks(ByteView file, const Answers& answers, size_t most_rows) {
  const ListColumns columns = {
      {{"name", "user name", "login"}, {"office", "office code", "office id"}, {"role", "rol"}}};
  ListReader list;
  RETURN_IF_ERROR(list.Open(file, columns, answers));
  ASSIGN_OR_RETURN(StaffTable table, list.Read(most_rows));
  const bool has_no_status = answers.contains("unused") && answers.at("unused") == "none";
  for (const auto& [place, column] : list.reader.unused()) {
    const std::string start = "status:" + column.name + ":";
    const bool is_said =
        std::ranges::any_of(answers, [&](const auto& one) { return one.first.starts_with(start); });
    if (!is_said && (has_no_status || IsDetailOfClerk(column))) continue;
    if (!is_said && !MayNameLeavers(column, table.rows.size())) {
      if (column.values[0].second < table.rows.size() && MayBeStatus(column, table.rows.size()))
        table.account.warnings.push_back(fmt::format(
            "the column \"{}\" was not read. If it says who has left, end their log-ins with `clerk remove`",
            column.name));
      continue;
    }
    // Only the whole table shows which columns matter, and to keep all of them could take much memory.
    ListReader again;
    RETURN_IF_ERROR(again.Open(file, columns, answers));
    CheckedRow read;
    for (ListRow& row : table.rows) {
      RETURN_IF_ERROR(again.reader.Next(read).status());
      const absl::StatusOr<bool> has_left = SaysHasLeft(column.name, read.fields[place], answers);
      if (!has_left.ok()) return WrongListLine(row.line, std::string(has_left.status().message()));
      row.has_left |= *has_left;
    }
    std::erase(table.account.unused, column.name);
  }
  return table;
}

}  // namespace symbolon::office
