#include "tables/proposal/column_review.h"

#include <absl/status/statusor.h>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/status_macros.h"
#include "identity/catalogue/catalogue.h"
#include "tables/mapping.h"
#include "tables/proposal/cell_hints.h"
#include "tables/proposal/column_choices.h"
#include "tables/proposal/column_slots.h"
#include "tables/proposal/date_guess.h"
#include "tables/proposal/evident_answers.h"
#include "tables/proposal/proposal.h"
#include "tables/proposal/question.h"
#include "tables/proposal/spouses.h"
#include "tables/proposal/status_shape.h"
#include "tables/proposal/table_sample.h"
#include "tables/table/column_names.h"
#include "tables/text/cell_guess.h"
#include "tables/text/column_meaning.h"

namespace symbolon::office {
namespace {

using ColumnState = ReviewedColumn::State;

constexpr size_t kSamplesShown = 3;

// Returns the answers to the question "unused" that a person may mean, such as "status:Notes".
std::set<std::string> PossibleUses(const Proposal& proposal) {
  std::set<std::string> uses;
  const auto unused = std::ranges::find(proposal.questions, Question::Kind::kUnused, &Question::kind);
  if (unused == proposal.questions.end()) return uses;
  for (const Question::Choice& choice : WithPlausibleChoices(proposal, *unused).choices)
    uses.insert(choice.answer);
  uses.erase("none");
  return uses;
}

bool AsksForAttribute(const Question& question) {
  return question.open && question.kind == Question::Kind::kAttribute;
}

// Returns whether there was any. A column that is left out takes its questions with it, so those come first.
bool AddEvidentAnswers(const Proposal& proposal, ProposalOptions& options, ColumnReview& review) {
  const size_t before = review.without_provinces.size() + review.evident.size();
  for (const std::string& column : ColumnsWithoutProvinces(proposal)) {
    if (options.chosen.emplace(column, "").second) review.without_provinces.push_back(column);
  }
  if (review.without_provinces.size() + review.evident.size() > before) return true;
  // Headings that leave an attribute in doubt do not show the type either.
  const bool lacks_attribute = std::ranges::any_of(proposal.questions, [&](const Question& one) {
    return AsksForAttribute(one) && !EvidentAnswer(proposal, one);
  });
  for (const Question& question : proposal.questions) {
    if (!question.open || (question.kind == Question::Kind::kType && lacks_attribute)) continue;
    const std::optional<std::string> answer = EvidentAnswer(proposal, question);
    if (answer && options.answers.emplace(question.id, *answer).second)
      review.evident.emplace_back(question).answer = *answer;
  }
  return review.without_provinces.size() + review.evident.size() > before;
}

// The answer to the doubt decides, so the guess that has raised it must not be shown as a second answer.
void DropQuestionsLeftToDoubts(Proposal& proposal, ColumnReview& review) {
  for (const Question& question : review.evident) {
    const auto found = std::ranges::find(proposal.questions, question.id, &Question::id);
    if (!question.is_left_to_doubt || found == proposal.questions.end()) continue;
    const auto dropped = static_cast<size_t>(found - proposal.questions.begin());
    proposal.questions.erase(found);
    for (ProposedField& field : proposal.fields) {
      std::erase(field.questions, dropped);
      for (size_t& at : field.questions) at -= at > dropped ? 1 : 0;
    }
  }
  std::erase_if(review.evident, [](const Question& question) { return question.is_left_to_doubt; });
}

// Under "Cancelled", a yes revokes. A longer heading may mean anything: "Not cancelled", "Cancellation requested".
const ColumnChoice* CancellationByYes(const ReviewedColumn& column) {
  if (!NamesCancellation(column.name) || KnownStatus(column.name) != RowStatus::kRevoked) return nullptr;
  const auto is_plain = [](const auto& word) {
    const auto& [text, status] = word;
    return IsYes(text) ? status == "revoked" : status == "valid" && (text.empty() || SaysCell(text, "no"));
  };
  const auto found = std::ranges::find_if(column.choices, [&](const ColumnChoice& choice) {
    return choice.reading == kStatusReading && !choice.words.empty() &&
           std::ranges::all_of(choice.words, is_plain);
  });
  return found == column.choices.end() ? nullptr : &*found;
}

class ColumnReviewer {
 public:
  ColumnReviewer(const Proposal& proposal, const ProposalOptions& options)
      : proposal_(proposal), options_(options), uses_(PossibleUses(proposal)) {
    std::vector<DateGuess> dates = GuessDates(proposal.table, {options.country, options.current_year});
    for (size_t i = 0; i < dates.size(); ++i) {
      const SampleColumn& column = proposal.table.columns[i];
      if (!column.name.empty() && !column.name.starts_with(kReasonsSign))
        columns_.emplace_back(column, MeaningOf(column.written), std::move(dates[i]),
                              options.chosen.contains(column.name));
    }
  }

  // Once a person has had to say anything, no column that is not understood is passed over.
  void Fill(bool has_said, ColumnReview& review) const {
    const bool is_in_doubt =
        has_said || !uses_.empty() || std::ranges::any_of(proposal_.questions, AsksForAttribute);
    const std::map<std::string, std::string> hints =
        is_in_doubt ? Hints() : std::map<std::string, std::string>();
    for (const ColumnFacts& facts : columns_) {
      const std::string& name = facts.column->name;
      ReviewedColumn column{.name = name,
                            .state = hints.contains(name) ? ColumnState::kGuessed : StateOf(facts),
                            .choices = ChoicesFor(facts, proposal_, options_)};
      column.may_be_status = uses_.contains("status:" + name) &&
                             std::ranges::find(column.choices, kStatusReading, &ColumnChoice::reading)->fits;
      for (size_t i = 0; i < std::min(kSamplesShown, facts.column->values.size()); ++i)
        column.samples.push_back(facts.column->values[i].first);
      const bool is_left_out = is_in_doubt && column.state == ColumnState::kUnknown;
      column.reading = hints.contains(name) ? PlainChoice(name, hints.at(name), proposal_)
                       : is_left_out        ? PlainChoice(name, "", proposal_)
                                            : ReadingOf(column);
      // If only "not published" fits, there is nothing to ask.
      if (is_left_out && std::ranges::count_if(column.choices, &ColumnChoice::fits) == 1)
        column.state = ColumnState::kGuessed;
      if (const ColumnChoice* const status = is_left_out ? CancellationByYes(column) : nullptr) {
        column.state = ColumnState::kGuessed;
        column.reading = *status;
      }
      if (column.state != ColumnState::kSettled) review.confirmation.push_back(column.reading.answer);
      if (!is_in_doubt) column.state = ColumnState::kSettled;
      review.columns.push_back(std::move(column));
    }
  }

 private:
  std::map<std::string, std::string> Hints() const {
    std::vector<const ColumnFacts*> unread, left_out;
    for (const ColumnFacts& facts : columns_) {
      if (proposal_.FieldOf(facts.column->name) != nullptr || facts.column->filled == 0) continue;
      if (StateOf(facts) == ColumnState::kUnknown) unread.push_back(&facts);
      if (facts.is_chosen) left_out.push_back(&facts);
    }
    return GuessByCells(unread, left_out, proposal_);
  }

  ColumnState StateOf(const ColumnFacts& facts) const {
    const std::string& name = facts.column->name;
    if (facts.is_chosen || proposal_.HasStatusIn(name) || name == proposal_.ef_sod)
      return ColumnState::kSettled;
    if (const ProposedField* const field = proposal_.FieldOf(name)) return StateOfField(*field, facts);
    if (uses_.contains("status:" + name) || uses_.contains("event:" + name)) return ColumnState::kUnknown;
    const bool is_marriage = proposal_.type->name == "marriage";
    // The heading is known, but it does not say which name, or whose.
    const bool is_unplaced = is_marriage ? DescribesEitherParty(facts.meaning)
                                         : facts.meaning.whose.empty() && facts.meaning.what == "name";
    const bool is_understood =
        (facts.meaning.sure && facts.column->usable && !HasDates(facts) && !is_unplaced) ||
        std::ranges::any_of(proposal_.fields, &ProposedField::is_remembered);
    // Most registers of marriages have no column for the sexes.
    const bool lacks_column = std::ranges::any_of(proposal_.missing, [&](const identity::Slot* slot) {
      return !is_marriage || slot->type != identity::ValueType::kSex;
    });
    return facts.column->filled == 0 || (is_understood && !lacks_column) ? ColumnState::kSettled
                                                                         : ColumnState::kUnknown;
  }

  ColumnState StateOfField(const ProposedField& field, const ColumnFacts& facts) const {
    const std::string& name = facts.column->name;
    const auto doubts_column = [&](const Question& one) {
      return AsksForAttribute(one) && one.answer == name;
    };
    if (std::ranges::any_of(proposal_.questions, doubts_column)) return ColumnState::kGuessed;
    // The parts of a field have a question of their own.
    if (field.is_remembered || facts.meaning.sure || field.columns != std::vector{name})
      return ColumnState::kSettled;
    // A choice with the column's words costs less than a question for each.
    const auto asks_word = [&](const Question& one) {
      return one.open && one.column == name &&
             (one.kind == Question::Kind::kSex || one.kind == Question::Kind::kValue);
    };
    return std::ranges::any_of(proposal_.questions, asks_word) ? ColumnState::kUnknown
                                                               : ColumnState::kGuessed;
  }

  ColumnChoice ReadingOf(const ReviewedColumn& column) const {
    if (proposal_.HasStatusIn(column.name)) return PlainChoice(column.name, kStatusReading, proposal_);
    const auto reads = [&](const ProposedField& field) {
      return std::ranges::count(field.columns, column.name) > 0;
    };
    const ProposedField* const field = proposal_.FieldOf(column.name);
    if (field == nullptr) return PlainChoice(column.name, "", proposal_);
    const auto both = std::ranges::find_if(column.choices, &ColumnChoice::is_also_registration);
    if (both != column.choices.end() && HoldsDate(*field->slot) &&
        std::ranges::count_if(proposal_.fields, reads) > 1)
      return *both;
    return PlainChoice(column.name, field->slot->name, proposal_);
  }

  const Proposal& proposal_;
  const ProposalOptions& options_;
  std::set<std::string> uses_;
  std::vector<ColumnFacts> columns_;
};

}  // namespace

bool ColumnReview::HasOpenColumn() const {
  return std::ranges::any_of(columns,
                             [](const ReviewedColumn& one) { return one.state != ColumnState::kSettled; });
}

absl::StatusOr<ReviewedProposal> ProposeToPerson(
    ProposalOptions options, const PersonsAnswers& said,
    const std::function<absl::StatusOr<Proposal>(const ProposalOptions&)>& propose) {
  RETURN_IF_ERROR(ApplyAnswers(said, options));
  ReviewedProposal result;
  auto& [proposal, review] = result;
  ASSIGN_OR_RETURN(proposal, propose(options));
  while (AddEvidentAnswers(proposal, options, review)) {
    ASSIGN_OR_RETURN(proposal, propose(options));
  }
  DropQuestionsLeftToDoubts(proposal, review);
  review.asks_type = std::ranges::any_of(proposal.questions, [](const Question& question) {
    return question.open && question.kind == Question::Kind::kType;
  });
  for (const identity::RecordType* const type : identity::AllIssuedTypes()) {
    if (type == identity::FindRecordType(type->name) && (options.MayIssue(*type) || type == proposal.type))
      review.types.emplace_back(type->name);
  }
  review.country = options.country;
  ColumnReviewer(proposal, options).Fill(!said.columns.empty() || said.answers.contains("type"), review);
  return result;
}

}  // namespace symbolon::office
