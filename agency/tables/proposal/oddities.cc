// Questions about names that are doubts (tables/doubts.h), unless a mapping settles them.

#include <absl/status/status.h>

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "base/bytes.h"
#include "base/status_macros.h"
#include "identity/canonical/name_titles.h"
#include "identity/catalogue/catalogue.h"
#include "tables/proposal/proposal.h"
#include "tables/proposal/proposal_steps.h"
#include "tables/proposal/question.h"
#include "tables/proposal/table_sample.h"
#include "tables/table_warnings.h"
#include "tables/text/cell_guess.h"
#include "tables/text/damaged_letters.h"
#include "tables/text/odd_names.h"

namespace symbolon::office {
namespace {

constexpr size_t kMostRelativesAsked = 5;  // in each column; the others stay doubts

// Returns the texts of the field's column that would be published.
std::vector<std::string> NamesIn(const std::string& column, const ProposedField& field,
                                 const Proposal& proposal) {
  const bool is_name = HoldsName(*field.slot);
  const auto found = std::ranges::find(proposal.table.columns, column, &SampleColumn::name);
  std::vector<std::string> names;
  if (!is_name || !field.values.empty() || found == proposal.table.columns.end()) return names;
  for (const auto& [text, rows] : found->values) {
    if (std::ranges::count(field.placeholders, text) + std::ranges::count(proposal.placeholders, text) == 0)
      names.push_back(text);
  }
  return names;
}

absl::Status AskAboutUnknownRelatives(const std::string& column, const ProposalOptions& options,
                                      ProposedField& field, Proposal& proposal) {
  size_t asked = 0;
  for (const std::string& text : NamesIn(column, field, proposal)) {
    // EmptyPlaceholders() has a question for "No father known".
    if (!SaysUnknownRelative(text) || IsPerhapsNone(text)) continue;
    Question question{.kind = Question::Kind::kNone,
                      .id = std::string("none:").append(column).append(":").append(text),
                      .column = column,
                      .text = text,
                      .choices = {{"yes"}, {"no"}},
                      .answer = "yes"};
    if (++asked > kMostRelativesAsked) continue;
    RETURN_IF_ERROR(question.Take(options.answers));
    if (question.answer == "yes") field.placeholders.push_back(text);
    proposal.Ask(std::move(question), field);
  }
  return absl::OkStatus();
}

absl::Status AskAboutSigns(const ProposalOptions& options, Proposal& proposal) {
  Question question{.kind = Question::Kind::kTitles, .id = "titles:signs", .answer = "refuse"};
  std::vector<ProposedField*> with_signs;
  for (ProposedField& field : proposal.fields) {
    if (field.refuse_signs.has_value() && !options.answers.contains(question.id)) continue;
    for (const std::string& column : field.columns) {
      const std::vector<std::string> names = NamesIn(column, field, proposal);
      const auto odd = std::ranges::find_if(names, [&](const std::string& name) {
        // The "?" of a lost letter and "[cancelled]" have doubts of their own.
        return !HasDamagedLetters(name) && !IsMarkedCell(name, /*is_number=*/false) &&
               HasSignOfNoName(field.remove_titles == true ? identity::WithoutTitles(name) : ByteView(name));
      });
      if (odd == names.end()) continue;
      if (with_signs.empty()) question.text = *odd;
      question.column += (with_signs.empty() ? "" : " + ") + column;
      with_signs.push_back(&field);
    }
  }
  if (with_signs.empty()) return absl::OkStatus();
  question.choices = {{"refuse"}, {"keep", question.text}};
  RETURN_IF_ERROR(question.Take(options.answers));
  for (ProposedField* const field : with_signs) field->refuse_signs = question.answer == "refuse";
  proposal.Ask(std::move(question), *with_signs.front());
  return absl::OkStatus();
}

}  // namespace

absl::Status AskAboutOddities(const ProposalOptions& options, Proposal& proposal) {
  for (ProposedField& field : proposal.fields) {
    for (const std::string& column : field.columns)
      RETURN_IF_ERROR(AskAboutUnknownRelatives(column, options, field, proposal));
  }
  return AskAboutSigns(options, proposal);
}

}  // namespace symbolon::office
