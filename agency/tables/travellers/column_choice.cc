#include "tables/travellers/column_choice.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "base/status_macros.h"
#include "identity/canonical/country.h"
#include "tables/table/table.h"
#include "tables/text/cell_guess.h"
#include "tables/travellers/expiry_column.h"

namespace symbolon::office {
namespace {

using ColumnIndexes = std::vector<size_t>;
constexpr char kNoColumn[] = "none";
constexpr int kFewestDigitsOfPassport = 4;
constexpr size_t kMaxDocumentsOfTable = 40;  // A crewing agency's table lists every certificate.

ColumnIndexes ColumnsNamedAsNumber(const ListTable& table) {
  const ColumnIndexes columns = table.With({Heading::kPassportNumber});
  return columns.empty() ? table.With({Heading::kDocumentNumber, Heading::kKindAndNumber}) : columns;
}

// Returns the choices if not exactly one heading names this part. Only then does a question stop the check: earlier releases
// checked all other lists unasked, and an unattended job must still finish.
std::optional<ColumnIndexes> ChoicesOfBlockingQuestion(const ListTable& table, const std::string& what) {
  ColumnIndexes columns =
      what == "number" ? ColumnsNamedAsNumber(table) : table.With({Heading::kIssuingState});
  if (what == "expiry" || columns.size() == 1) return std::nullopt;
  if (!columns.empty()) return columns;
  if (what == "number") return table.With({Heading::kPerhapsNumber, Heading::kNone});
  // Refugees, and citizens of two states, have passports that their nationality does not tell. So it is only a choice.
  columns = table.With({Heading::kPerhapsState, Heading::kNationality});
  return columns.empty() ? table.With({Heading::kNone}) : columns;
}

// Returns "column:state", "column:state:2" and so on. Tables with the same choices share an id, and those that must be asked
// get the first ones.
std::vector<std::string> IdsOfQuestions(const std::vector<ListTable>& tables, const std::string& what) {
  std::vector<std::string> ids(tables.size());
  std::map<std::vector<std::string>, size_t> numbers;
  for (const bool blocks : {true, false}) {
    for (size_t i = 0; i < tables.size(); ++i) {
      const std::optional<ColumnIndexes> choices = ChoicesOfBlockingQuestion(tables[i], what);
      if (choices.has_value() != blocks) continue;
      std::vector<std::string> names = blocks ? std::vector<std::string>() : tables[i].names;
      for (const size_t column : choices.value_or(ColumnIndexes())) names.push_back(tables[i].NameOf(column));
      const size_t number = numbers.emplace(names, numbers.size() + 1).first->second;
      ids[i] = number == 1 ? "column:" + what : fmt::format("column:{}:{}", what, number);
    }
  }
  return ids;
}

class ColumnChooser {
 public:
  ColumnChooser(const ListTable& table, ColumnsOfDocument ids, Answers answers, TravellerList& list)
      : table_(table), ids_(std::move(ids)), answers_(std::move(answers)), list_(list) {
    const ColumnIndexes named =
        table.With({Heading::kPassportNumber, Heading::kDocumentNumber, Heading::kKindAndNumber});
    for (size_t i = 0; i < table.names.size(); ++i) {
      DocumentHeading& heading = headings_.emplace_back(DocumentHeadingOf(table.names[i]));
      // "Passport seen" has no numbers.
      if (IsPassportNumber(i) && std::ranges::count(named, i) == 0 && !HasNumbers(i)) heading = {};
      // Only its cells show that "Dual nationality passport" has neither a state nor a tick.
      const bool is_further = !named.empty() && heading.part != DocumentHeading::kNumber &&
                              MayHeadPassportNumbers(table.names[i]);
      if (is_further && HasNumbers(i, kFewestDigitsOfPassport))
        heading = {DocumentHeading::kNumber, DocumentHeading::kPassport, "", std::max(heading.ordinal, 2)};
    }
  }

  absl::StatusOr<ChosenColumns> Choose() {
    const std::vector<DocumentHeading> in_use = WithoutUnusedDocuments();
    const std::vector<DocumentColumns> by_headings = GroupByDocument(in_use);
    // With that answer, release 0.5.0 asked at the nationality's state, and so does the first reading.
    if (!NationalityStandsIn()) headings_ = in_use;
    ASSIGN_OR_RETURN(const std::optional<size_t> main, ChooseMainNumber());
    std::vector<ChosenDocument> documents;
    for (DocumentColumns& columns : GroupByDocument(headings_)) {
      const bool is_main = columns.number == main;
      if (!is_main && (columns.heading.paper == DocumentHeading::kUnknown || !HasNumbers(columns.number)))
        continue;
      ChosenDocument& document =
          *documents.insert(is_main ? documents.begin() : documents.end(), {std::move(columns)});
      if (!is_main && document.heading.paper != DocumentHeading::kPassport)
        document.usual_kind = document.heading.paper == DocumentHeading::kVisa ? ListedDocument::Kind::kVisa
                                                                               : ListedDocument::Kind::kOther;
    }
    // Both questions come at once, so that one more run is enough.
    if (const auto states = ChoicesOfBlockingQuestion(table_, "state"); !main && states)
      Ask(ids_.state_id, "state", *states, /*blocks=*/list_.HasOpenQuestions());
    for (ChosenDocument& document : documents)
      RETURN_IF_ERROR(ChooseParts(document, document.number == main));
    ChosenColumns chosen{std::move(documents)};
    AddSecondReading(by_headings, main, chosen);
    return chosen;
  }

 private:
  // A job's standing answer may name the wrong column of a new list, so the columns that the headings name are read too.
  void AddSecondReading(const std::vector<DocumentColumns>& by_headings, std::optional<size_t> main,
                        ChosenColumns& chosen) const {
    const ColumnIndexes numbers = ColumnsNamedAsNumber(table_),
                        states = table_.With({Heading::kIssuingState});
    const std::optional<size_t> number = numbers.size() == 1 ? numbers[0] : main;
    if (!number) return;
    const auto unanswered = std::ranges::find(by_headings, *number, &DocumentColumns::number);
    const bool is_named = unanswered != by_headings.end() && unanswered->heading.may_be_passport();
    ChosenDocument second = main ? chosen.documents[0] : ChosenDocument();
    if (number != main) {
      const DocumentColumns own =
          is_named ? *unanswered : DocumentColumns{{.paper = DocumentHeading::kDocument}};
      second = {
          {own.heading, *number, own.kind, second.state, own.expiry}, second.usual_kind, second.state_of_all};
    }
    if (states.size() == 1) {
      second.state = {states[0]};
    } else if (!main && answers_.contains(ids_.state_id)) {
      second.state = {ColumnOfAnswer(ids_.state_id).value_or(std::nullopt)};
      second.state_of_all = answers_.at(ids_.state_id);
    }
    if (is_named && !second.expiry.candidates.empty()) second.expiry = unanswered->expiry;
    if (second.expiry.candidates.size() == 1) second.expiry = {second.expiry.candidates[0]};
    if (number == main && second.state.column == chosen.documents[0].state.column &&
        second.expiry.column == chosen.documents[0].expiry.column)
      return;
    chosen.is_second_evident = is_named && (states.size() != 1 || unanswered->state.column == states[0]);
    chosen.second_reading = std::move(second);
  }

  // A job may give the same answers with every carrier's list.
  void DropAnswerUnlessItFits(const std::string& id) {
    if (!answers_.contains(id) || ColumnOfAnswer(id).ok() ||
        (id.starts_with("column:state") && identity::CanonicalCountry(answers_.at(id)).ok()))
      return;
    list_.remarks.push_back(
        {"unused_answer", fmt::format("{} has no column \"{}\", so the answer to \"{}\" is not used.",
                                      list_.sources[table_.source], ListedText(answers_.at(id)), id)});
    answers_.erase(id);
  }

  // A document whose number no row has cannot own the states and dates that the rows do have.
  std::vector<DocumentHeading> WithoutUnusedDocuments() const {
    const std::optional<size_t> main = EvidentMainNumber();
    if (!main || !HasNumbers(*main)) return headings_;
    const auto is_empty = [&](size_t column) {
      return std::ranges::all_of(table_.rows,
                                 [&](const TableRow& row) { return IsNone(ListedCell(row, column)); });
    };
    const std::vector<DocumentColumns> all = GroupByDocument(headings_);
    const DocumentColumns& passport = *std::ranges::find(all, *main, &DocumentColumns::number);
    if (passport.state.candidates.empty() && passport.expiry.candidates.empty()) return headings_;
    std::vector<DocumentHeading> in_use = headings_;
    for (const DocumentColumns& document : all) {
      if (!is_empty(document.number)) continue;
      in_use[document.number] = {};
      for (const auto part : {&DocumentColumns::kind, &DocumentColumns::state, &DocumentColumns::expiry}) {
        const std::optional<size_t> own = (document.*part).column;
        if (own && (is_empty(*own) || std::ranges::count((passport.*part).candidates, *own) == 0))
          in_use[*own] = {};
      }
    }
    return in_use;
  }

  bool NationalityStandsIn() const {
    return answers_.contains("nationality") && answers_.at("nationality") == "yes" &&
           !table_.With({Heading::kNationality}).empty();
  }

  bool IsPassportNumber(size_t column) const {
    return headings_[column].part == DocumentHeading::kNumber && headings_[column].may_be_passport();
  }

  bool HasNumbers(size_t column, int fewest_digits = 1) const {
    return std::ranges::any_of(table_.rows, [&](const TableRow& row) {
      const std::string cell = ListedCell(row, column);
      const bool is_date = row.kind(column) == CellKind::kDate ||
                           (!std::ranges::all_of(cell, absl::ascii_isdigit) && IsListedDate(cell));
      return std::ranges::count_if(cell, absl::ascii_isdigit) >= fewest_digits && !is_date;
    });
  }

  // A blank sheet of a form needs no answers.
  bool HasPeople() const {
    return std::ranges::any_of(table_.rows, [](const TableRow& row) {
      return std::ranges::count(row.fields, "") + 1 < std::ssize(row.fields);
    });
  }

  void Ask(const std::string& id, const char* what, const ColumnIndexes& columns, bool blocks,
           const std::string& whose = "") {
    if (std::ranges::count(list_.questions, id, &Question::id) > 0 ||
        (!HasPeople() && !answers_.contains(id)))
      return;
    Question question{.kind = Question::Kind::kColumn,
                      .id = id,
                      .column = list_.sources[table_.source] + whose,
                      .text = what,
                      .answer = answers_.contains(id) ? answers_.at(id) : "",
                      .open = blocks && !answers_.contains(id)};
    for (const size_t column : columns) {
      if (!question.Offers(table_.NameOf(column))) question.choices.push_back({table_.NameOf(column)});
    }
    if (question.text == "expiry") question.choices.push_back({kNoColumn});
    if (!question.answer.empty() && !question.Offers(question.answer))
      question.choices.push_back(
          {question.answer, identity::CanonicalCountry(question.answer).ok() ? question.answer : ""});
    list_.questions.push_back(std::move(question));
  }

  // Returns nothing for the answer "none".
  absl::StatusOr<std::optional<size_t>> ColumnOfAnswer(const std::string& id) const {
    std::vector<std::string> names;
    std::optional<size_t> alike;
    for (size_t i = 0; i < table_.names.size(); ++i) {
      if (table_.names[i].empty()) continue;
      if (names.emplace_back(table_.NameOf(i)) == answers_.at(id)) return i;
      if (ColumnKey(names.back()) == ColumnKey(answers_.at(id))) alike = i;
    }
    if (alike || answers_.at(id) == kNoColumn) return alike;
    return absl::InvalidArgumentError(
        fmt::format("the answer to \"{}\" must be {}one of: {}", id,
                    id.starts_with("column:state") ? "the code of a state, such as VNM, or " : "",
                    fmt::join(names, "; ")));
  }

  // If several documents are not called passports, each needs a column with its kind.
  std::optional<size_t> EvidentMainNumber() const {
    std::vector<DocumentColumns> all = GroupByDocument(headings_);
    std::erase_if(all, [](const DocumentColumns& one) { return !one.heading.may_be_passport(); });
    if (all.empty()) return std::nullopt;
    const DocumentColumns& first = *std::ranges::min_element(all, {}, [&](const DocumentColumns& one) {
      return std::tuple(one.heading.ordinal, one.heading.paper, table_.headings[one.number]);
    });
    const bool is_evident = all.size() == 1 || std::ranges::all_of(all, [&](const DocumentColumns& one) {
                              return first.heading.paper == DocumentHeading::kPassport || one.kind.column ||
                                     one.heading.ordinal > 1 || &one == &first;
                            });
    return is_evident ? std::optional(first.number) : std::nullopt;
  }

  absl::StatusOr<std::optional<size_t>> ChooseMainNumber() {
    const std::optional<size_t> evident = EvidentMainNumber();
    if (evident || !ChoicesOfBlockingQuestion(table_, "number")) DropAnswerUnlessItFits(ids_.number_id);
    if (!evident) {
      const std::optional<ColumnIndexes> choices = ChoicesOfBlockingQuestion(table_, "number");
      if (choices && choices->empty() && HasPeople())
        return ListRefused(kNoTravellerList,
                           "the table has no column for passport numbers, such as \"Passport number\"");
      Ask(ids_.number_id, "number",
          choices.value_or(table_.With(
              {Heading::kDocumentNumber, Heading::kKindAndNumber, Heading::kPerhapsNumber, Heading::kNone})),
          choices.has_value());
    }
    if (!answers_.contains(ids_.number_id)) return evident;
    ASSIGN_OR_RETURN(const std::optional<size_t> said, ColumnOfAnswer(ids_.number_id));
    if (evident && evident != said && !(said && IsPassportNumber(*said))) headings_[*evident] = {};
    if (!said) Ask(ids_.number_id, "number", ColumnsNamedAsNumber(table_), /*blocks=*/false);
    if (!said || IsPassportNumber(*said)) return said;
    // "XY_TYPE" and "XY_EXPIRY" go with "XY_NUMBER".
    const DocumentHeading before = headings_[*said];
    for (DocumentHeading& heading : headings_) {
      if (before.paper != DocumentHeading::kUnnamed && heading.IsOfSamePaper(before))
        heading = {heading.part, DocumentHeading::kDocument};
    }
    headings_[*said] = {DocumentHeading::kNumber, DocumentHeading::kDocument};
    return said;
  }

  absl::Status ChooseState(const std::string& id, bool is_main, ChosenDocument& document) {
    const std::optional<ColumnIndexes> blocking =
        is_main ? ChoicesOfBlockingQuestion(table_, "state") : std::nullopt;
    // Whoever names the one column to check means it together with the table's only issuing state.
    const bool is_one_of_several =
        is_main && answers_.contains(ids_.number_id) && ColumnsNamedAsNumber(table_).size() > 1;
    if (is_one_of_several && document.state.candidates.size() == 1)
      document.state = {document.state.candidates[0]};
    const bool has_stand_in = is_main && NationalityStandsIn() &&
                              table_.With({Heading::kIssuingState, Heading::kPerhapsState}).empty();
    if (document.state.column || has_stand_in || !blocking) DropAnswerUnlessItFits(id);
    if (!document.state.column && !has_stand_in) {
      ColumnIndexes choices = blocking.value_or(
          table_.With({Heading::kIssuingState, Heading::kPerhapsState, Heading::kNationality}));
      std::erase(choices, document.number);
      Ask(id, "state", choices, blocking.has_value(), WhoseQuestion(document, is_main));
    }
    if (!answers_.contains(id)) return absl::OkStatus();
    const absl::StatusOr<std::optional<size_t>> said = ColumnOfAnswer(id);
    if (!said.ok() && !identity::CanonicalCountry(answers_.at(id)).ok()) return said.status();
    document.state = {said.value_or(std::nullopt)};
    if (!said.ok()) document.state_of_all = answers_.at(id);
    return absl::OkStatus();
  }

  absl::Status ChooseExpiry(const std::string& id, bool is_main, ChosenDocument& document) {
    DropAnswerUnlessItFits(id);
    if (!document.expiry.candidates.empty())
      Ask(id, "expiry", document.expiry.candidates, /*blocks=*/false, WhoseQuestion(document, is_main));
    if (!answers_.contains(id)) return absl::OkStatus();
    ASSIGN_OR_RETURN(const std::optional<size_t> said, ColumnOfAnswer(id));
    document.expiry = {said};
    return absl::OkStatus();
  }

  std::string WhoseQuestion(const ChosenDocument& document, bool is_main) const {
    return is_main ? "" : fmt::format(" (for \"{}\")", table_.NameOf(document.number));
  }

  absl::Status ChooseParts(ChosenDocument& document, bool is_main) {
    const auto name_of = [&](const DocumentPart& part) {
      return part.column ? table_.NameOf(*part.column) : "";
    };
    ColumnsOfDocument read{.source = table_.source,
                           .line = table_.line,
                           .kind = document.usual_kind,
                           .number = table_.NameOf(document.number)};
    const bool states_kind = document.kind.column || !document.kind.candidates.empty() ||
                             table_.headings[document.number] == Heading::kKindAndNumber;
    if (document.usual_kind == ListedDocument::Kind::kPassport ||
        (document.heading.may_be_passport() && states_kind)) {
      std::string suffix = is_main ? "" : ":" + read.number;
      std::erase(suffix, '=');
      read.kind = ListedDocument::Kind::kPassport;
      read.number_id = is_main ? ids_.number_id : "";
      read.state_id = ids_.state_id + suffix;
      read.expiry_id = ids_.expiry_id + suffix;
      for (size_t i = 0; i < table_.names.size(); ++i) {
        if (!table_.names[i].empty()) read.choices.push_back(table_.NameOf(i));
      }
      RETURN_IF_ERROR(ChooseState(read.state_id, is_main, document));
      RETURN_IF_ERROR(ChooseExpiry(read.expiry_id, is_main, document));
    }
    read.state = document.state.column ? name_of(document.state) : document.state_of_all;
    read.expiry = name_of(document.expiry);
    list_.columns.push_back(std::move(read));
    return absl::OkStatus();
  }

  const ListTable& table_;
  const ColumnsOfDocument ids_;  // It has only the ids of the main passport's questions.
  Answers answers_;              // It loses those that do not fit this table.
  TravellerList& list_;
  std::vector<DocumentHeading> headings_;
};

}  // namespace

absl::StatusOr<std::vector<ChosenColumns>> ChooseListColumns(const std::vector<ListTable>& tables,
                                                             const Answers& answers, TravellerList& list) {
  const std::vector<std::string> numbers = IdsOfQuestions(tables, "number"),
                                 states = IdsOfQuestions(tables, "state"),
                                 expiries = IdsOfQuestions(tables, "expiry");
  std::vector<ChosenColumns> all;
  for (size_t i = 0; i < tables.size(); ++i) {
    auto chosen =
        ColumnChooser(tables[i], {.number_id = numbers[i], .state_id = states[i], .expiry_id = expiries[i]},
                      answers, list)
            .Choose();
    RETURN_IF_ERROR(Annotate(chosen.status(), list.sources[tables[i].source]));
    if (chosen->documents.size() > kMaxDocumentsOfTable)
      return ListRefused(kListTooLarge,
                         fmt::format("a table has columns for more than {} documents", kMaxDocumentsOfTable));
    all.push_back(*std::move(chosen));
  }
  return all;
}

}  // namespace symbolon::office
