#include <algorithm>

#include "identity/canonical/value.h"
#include "tables/proposal/proposal_steps.h"

namespace symbolon::office {
namespace {

// The table may have the name in another letter case by now.
std::string NameInTable(const std::string& said, const TableSample& table) {
  const auto alike = std::ranges::find(table.columns, ColumnKey(said),
                                       [](const SampleColumn& c) { return ColumnKey(c.name); });
  const bool is_there = std::ranges::count(table.columns, said, &SampleColumn::name) > 0;
  return is_there || alike == table.columns.end() ? said : alike->name;
}

ProposedField FieldFrom(const FieldMapping& said, const TableSample& table) {
  ProposedField field{.slot = said.slot,
                      .constant = said.constant.value_or(""),
                      .from_mrz = said.from_mrz,
                      .placeholders = said.placeholders,
                      .is_remembered = true};
  for (const std::string& column : said.columns) field.columns.push_back(NameInTable(column, table));
  field.join = said.join;
  if (HoldsDate(*said.slot) && !said.constant) field.format = said.date_format.text();
  field.calendar = said.calendar;
  field.utc_offset = said.utc_offset;
  field.lang = said.lang;
  if (said.values) field.values.insert(said.values->begin(), said.values->end());
  std::erase_if(field.values, [](const auto& value) { return HasNoWord(value.first); });
  for (const auto& [text, value] : field.values) field.said_values.insert(text);
  field.remove_titles = said.remove_titles;
  field.remove_dit = said.remove_dit;
  field.refuse_signs = said.refuse_signs;
  field.is_guessed_by_cells = said.is_guessed_by_cells;
  field.unit = said.unit;
  field.year_only_if = said.drop_below_year_if;
  if (field.year_only_if) field.year_only_if->column = NameInTable(field.year_only_if->column, table);
  return field;
}

bool IsChosen(const ProposedField& field, const ProposalOptions& options) {
  const bool has_column = std::any_of(field.columns.begin(), field.columns.end(),
                                      [&](const auto& column) { return options.chosen.contains(column); });
  return has_column || options.Lacks(*field.slot) ||
         std::any_of(options.chosen.begin(), options.chosen.end(),
                     [&](const auto& choice) { return choice.second == field.slot->name; });
}

// A job repeats the answer that has confirmed the three columns of a date by the first one.
bool ConfirmsDividedDate(const ProposedField& field, const ProposalOptions& options) {
  if (!HoldsDate(*field.slot) || field.columns.size() < 2) return false;
  const auto said = options.chosen.find(field.columns.front());
  return said != options.chosen.end() && said->second == field.slot->name;
}

// Translates a column of countries that no heading has led to. A column of provinces may give their countries, too.
Translations CountriesIn(const ProposedField& field, const Mapping& before, const Proposal& proposal) {
  const SampleColumn* const column = proposal.OnlyColumnOf(field);
  const auto has_provinces = [&](const FieldMapping& other) {
    return other.slot->type == identity::ValueType::kSubdivision && other.columns == field.columns;
  };
  const bool has_countries = field.slot->type == identity::ValueType::kCountry ||
                             field.slot->type == identity::ValueType::kPastCountry;
  if (!has_countries || column == nullptr || column->values.size() > kMostCodes ||
      std::ranges::any_of(before.fields, has_provinces))
    return {};
  bool sure = true;
  return TranslateCells(column->values, *field.slot, "", {}, sure);
}

// An earlier table with codes needed no translation, but this one may have names. Sexes have their own questions.
void AddNewTexts(const Translations& texts, ProposedField& field) {
  const auto is_code = [&](const auto& one) { return ValueOfSlot(*field.slot, one.first).ok(); };
  if (field.values.empty() &&
      (field.slot->type == identity::ValueType::kSex || std::ranges::all_of(texts, is_code)))
    return;
  for (const auto& [text, value] : texts) {
    if (field.values.try_emplace(text, value).second) field.sure = false;
  }
}

}  // namespace

void KeepWhatWasSaid(const ProposalOptions& options, Proposal& proposal) {
  if (options.before == nullptr || options.before->type != proposal.type) return;
  const Mapping& before = *options.before;
  if (before.keep_years > 0) proposal.keep_years = before.keep_years;
  proposal.ef_sod = before.ef_sod;
  std::erase_if(proposal.placeholders, [&](const std::string& text) {
    return std::ranges::find(before.placeholders, text) != before.placeholders.end();
  });
  proposal.placeholders.insert(proposal.placeholders.end(), before.placeholders.begin(),
                               before.placeholders.end());
  std::vector<ProposedField> guessed;
  guessed.swap(proposal.fields);
  for (const FieldMapping& said : before.fields) {
    ProposedField field = FieldFrom(said, proposal.table);
    field.join_is_guess =
        !options.before_is_answered && std::ranges::any_of(guessed, [&](const ProposedField& guess) {
          return guess.slot == field.slot && (guess.join_is_guess || guess.columns != field.columns);
        });
    if (IsChosen(field, options) && !ConfirmsDividedDate(field, options)) continue;
    // Texts that were in no table before.
    const auto same = std::find_if(guessed.begin(), guessed.end(), [&](const ProposedField& guess) {
      return guess.slot == field.slot && guess.columns == field.columns;
    });
    // Each row's zone says what an earlier proposal took for a constant.
    if (same != guessed.end() && same->from_mrz) field = *same;
    AddNewTexts(same != guessed.end() ? same->values : CountriesIn(field, before, proposal), field);
    proposal.Add(std::move(field));
  }
  for (ProposedField& guess : guessed) {
    if (IsChosen(guess, options) && proposal.FieldFor(*guess.slot) == nullptr) proposal.Add(std::move(guess));
  }
}

void TranslateAsChosen(const ProposalOptions& options, Proposal& proposal) {
  for (const auto& choice : options.chosen_values) {
    const auto& text = choice.first;
    const auto field = std::find_if(proposal.fields.begin(), proposal.fields.end(),
                                    [&](const ProposedField& f) { return f.slot->name == text.first; });
    if (field == proposal.fields.end() || field->slot->type == identity::ValueType::kSex)
      continue;  // AskAboutFields()
    // With a table of values, all other texts have to be in it too.
    for (const SampleColumn& column : proposal.table.columns) {
      if (!field->values.empty() || field->columns != std::vector{column.name}) continue;
      for (const auto& [cell, rows] : column.values) {
        const identity::Canonical<Bytes> same = identity::CanonicalValue(*field->slot, cell);
        field->values[cell] = same.ok() ? std::optional(*same) : std::nullopt;
      }
    }
    field->values[text.second] = choice.second;
  }
}

}  // namespace symbolon::office
