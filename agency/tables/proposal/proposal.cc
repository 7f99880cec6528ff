#include "tables/proposal/proposal.h"

#include <absl/strings/ascii.h>

#include <algorithm>
#include <map>
#include <set>

#include "base/status_macros.h"
#include "identity/canonical/number.h"
#include "identity/canonical/value.h"
#include "tables/proposal/column_changes.h"
#include "tables/proposal/column_choices.h"
#include "tables/proposal/column_slots.h"
#include "tables/proposal/foreign_months.h"
#include "tables/proposal/proposal_steps.h"
#include "tables/proposal/sex_guess.h"
#include "tables/proposal/spouses.h"

namespace symbolon::office {
namespace {

constexpr size_t kMostTexts = 200;  // that a person would translate

bool HasTranslation(const identity::Slot& slot) {
  return slot.type == identity::ValueType::kCountry || slot.type == identity::ValueType::kPastCountry ||
         slot.type == identity::ValueType::kSubdivision || slot.type == identity::ValueType::kSex ||
         slot.type == identity::ValueType::kEnum;
}

bool AreInOrder(const ColumnFacts& earlier, const ColumnFacts& later, const std::vector<ColumnFacts>& columns,
                const TableSample& table) {
  size_t reversed = 0;
  for (const std::vector<std::string>& row : table.rows) {
    const identity::Canonical<Bytes> day = earlier.date.Read(row[&earlier - columns.data()]),
                                     end = later.date.Read(row[&later - columns.data()]);
    reversed += day.ok() && end.ok() && *day > *end;
  }
  return reversed * 10 < table.rows.size();  // A few are mistakes.
}

// "Replaced passport" may also head a tick or a date.
bool HoldsDocumentNumbers(const ColumnFacts& facts) {
  constexpr size_t kShortestNumber = 4;
  const auto& values = facts.column->values;
  const auto is_number = [](const auto& value) {
    return value.first.size() >= kShortestNumber && std::ranges::any_of(value.first, absl::ascii_isdigit);
  };
  const auto is_other = [&](const auto& value) { return !is_number(value) && !IsNone(value.first); };
  const auto is_date = [](const auto& value) {
    return value.first.find_first_of("/-. ") != std::string::npos;
  };
  return std::ranges::count_if(values, is_other) <= std::ranges::count_if(values, is_number) &&
         (facts.date.format.empty() || std::ranges::none_of(values, is_date));
}

// A field that a column can give, and which part of its cells is understood.
struct Candidate {
  ProposedField field;
  double understood = 1;
  double preference = 0;

  double rank() const { return understood + (field.sure ? 1 : 0) + preference; }
};

class Proposer {
 public:
  Proposer(const std::vector<ColumnFacts>& columns, const ProposalOptions& options, Proposal& result)
      : columns_(columns), options_(options), result_(result) {}

  // Several columns may be called "district". The one whose cells are understood best has the slot.
  void AddColumns(bool provinces) {
    std::map<const identity::Slot*, Candidate> best;
    for (const ColumnFacts& facts : columns_) {
      const SlotGuess guess = facts.column->usable ? SlotOf(facts, *result_.type) : SlotGuess();
      if (guess.slot == nullptr || (guess.slot->type == identity::ValueType::kSubdivision) != provinces)
        continue;
      // The Romanian "Nume" begins like "numero", and has family names.
      if (guess.slot->type == identity::ValueType::kNumber && !facts.is_chosen && HoldsWords(*facts.column))
        continue;
      if (guess.slot->name == "replaces_document_number" && !facts.is_chosen && !HoldsDocumentNumbers(facts))
        continue;
      Candidate candidate = CandidateFrom(facts, guess);
      // A person can still translate a few texts, or find out what is wrong with the dates.
      const bool can_help = HoldsDate(*guess.slot) || (HasTranslation(*guess.slot) && guess.sure &&
                                                       facts.column->values.size() <= kMostTexts);
      if (candidate.understood < 0.5 && !can_help && !facts.is_chosen) continue;
      const auto [found, is_new] = best.try_emplace(guess.slot, candidate);
      if (!is_new && candidate.rank() > found->second.rank()) found->second = std::move(candidate);
    }
    for (auto& [slot, candidate] : best) result_.Add(std::move(candidate.field));
  }

  // "Type" or "Code" may be the name of the column with the sex.
  void AddSexByCells() {
    const identity::Slot* sex = identity::FindSlot(*result_.type, "sex");
    if (sex == nullptr || result_.FieldFor(*sex) != nullptr) return;
    for (const ColumnFacts& facts : columns_) {
      const bool is_free =
          facts.column->usable && result_.FieldOf(facts.column->name) == nullptr && !facts.is_chosen;
      if (is_free && HasSexes(*facts.column, *sex))
        return result_.Add(CandidateFrom(facts, {sex, false}).field);
    }
  }

  // "Came on" may be the name of the column with the one date that is missing.
  void AddDateByCells() {
    if (IsEvisa(*result_.type)) return;
    const identity::Slot* missing = nullptr;
    for (const identity::Slot& slot : result_.type->slots) {
      const bool is_birth = result_.type->name == "birth" && slot.name == "birth_date";
      if (!HoldsDate(slot) || (slot.presence != identity::Presence::kRequired && !is_birth)) continue;
      if (result_.FieldFor(slot) != nullptr || options_.Lacks(slot)) continue;
      if (missing != nullptr) return;
      missing = &slot;
    }
    const ColumnFacts* found = nullptr;
    for (const ColumnFacts& facts : columns_) {
      const bool is_free = facts.column->usable && !facts.is_chosen && facts.meaning.whose.empty() &&
                           result_.FieldOf(facts.column->name) == nullptr;
      if (!is_free || !facts.HasDateOfMostRows(result_.table.rows.size())) continue;
      if (found != nullptr) return;
      found = &facts;
    }
    if (missing == nullptr || found == nullptr || NamesOtherEvent(found->meaning, missing->name)) return;
    // Nothing is registered before it has happened.
    if (missing->name == "birth_date" && !IsNeverLater(*found, "registration_date", columns_, result_))
      return;
    const std::string event = std::string(result_.type->name) + "_date";
    if (missing->name == "registration_date" && identity::FindSlot(*result_.type, event) != nullptr) {
      const ColumnFacts* const happened = ColumnOf(event.c_str(), columns_, result_);
      if (happened != nullptr && !AreInOrder(*happened, *found, columns_, result_.table)) return;
    }
    // The column is free again once a person has said that the wedding's day counts.
    const auto said = options_.answers.find("attribute:" + std::string(missing->name));
    if (said != options_.answers.end() && said->second.starts_with("same:")) return;
    ProposedField field = CandidateFrom(*found, {missing, false}).field;
    field.is_guessed_by_cells = missing->name != "registration_date" || !NamesRegistration(found->meaning);
    result_.Add(std::move(field));
  }

  // The office's country, or else that of most cells.
  std::string Country() const {
    return options_.country.empty() ? CountryOfCells(result_) : options_.country;
  }

 private:
  Candidate CandidateFrom(const ColumnFacts& facts, const SlotGuess& guess) const {
    Candidate candidate{{.slot = guess.slot, .columns = {facts.column->name}, .sure = guess.sure}};
    // MakeKeyUnique() joins what is chosen for the number with the column that is found here.
    const bool is_key = guess.slot->number == result_.type->key_slot;
    if (facts.is_chosen) candidate.preference = is_key ? -3 : 3;
    ProposedField& field = candidate.field;
    if (HoldsDate(*guess.slot)) {
      field.format = facts.date.format;
      field.calendar = facts.date.calendar;
      field.sure &= !field.format.empty();
      candidate.understood = field.format.empty() ? 0 : 1;
      field.is_guessed_by_cells =
          guess.slot->name == "registration_date" && !NamesRegistration(facts.meaning);
    } else if (HasTranslation(*guess.slot) && facts.column->values.size() > kMostCodes) {
      candidate.understood = 0;
      field.sure = false;
    } else if (HasTranslation(*guess.slot)) {
      field.values =
          TranslateCells(facts.column->values, *guess.slot, Country(), options_.find_provinces, field.sure);
      // The heading's language is unknown, and "Slovensko" only begins like Slovenia.
      if (facts.is_chosen && HoldsCountry(*guess.slot)) DropSimilarStates(field);
      if (guess.slot->type == identity::ValueType::kSex)
        GuessSexCodes(field.values, result_.table.Language());
      candidate.understood = UnderstoodPart(*facts.column, field);
      field.sure &= candidate.understood == 1;
      if (HasCodes(field)) field.values.clear();
    } else if (guess.slot->type != identity::ValueType::kMrz) {  // its line ends are lost in the sample
      candidate.understood = AllowedPart(*facts.column, *guess.slot);
      field.sure &= candidate.understood > 0.9;
    }
    return candidate;
  }

  // Words or letters for men and women, and nothing else. Numbers can mean anything.
  static bool HasSexes(const SampleColumn& column, const identity::Slot& sex) {
    constexpr size_t kMostWords = 6;
    if (column.values.size() > kMostWords) return false;
    bool sure = true;
    std::set<std::optional<std::string>> found;
    Translations sexes = TranslateCells(column.values, sex, "", {}, sure);
    GuessSexCodes(sexes, "");
    for (const auto& [text, code] : sexes)
      found.insert(identity::CanonicalInteger(text).ok() ? std::nullopt : code);
    return found.contains("M") && found.contains("F") && !found.contains(std::nullopt);
  }

  static double UnderstoodPart(const SampleColumn& column, const ProposedField& field) {
    size_t known = 0, all = 0;
    for (const auto& [text, rows] : column.values) {
      const auto value = field.values.find(text);
      if (value == field.values.end()) continue;  // it says that there is no value
      all += rows;
      known += value->second ? rows : 0;
    }
    return all == 0 ? 1 : static_cast<double>(known) / static_cast<double>(all);
  }

  static double AllowedPart(const SampleColumn& column, const identity::Slot& slot) {
    size_t allowed = 0, all = 0;
    for (const auto& [text, rows] : column.values) {
      if (IsNone(text)) continue;
      if (++all > kMostCodes) break;
      allowed += slot.name == "stay_days" ? ReadStay(text).has_value() : ValueOfSlot(slot, text).ok();
    }
    return all == 0 ? 1 : static_cast<double>(allowed) / static_cast<double>(all);
  }

  static bool HasCodes(const ProposedField& field) {
    return std::all_of(field.values.begin(), field.values.end(), [&](const auto& value) {
      const identity::Canonical<Bytes> same = identity::CanonicalValue(*field.slot, value.first);
      return same.ok() && *same == value.second;
    });
  }

  const std::vector<ColumnFacts>& columns_;
  const ProposalOptions& options_;
  Proposal& result_;
};

}  // namespace

bool IsNeverLater(const ColumnFacts& dates, const char* attribute, const std::vector<ColumnFacts>& columns,
                  const Proposal& proposal) {
  const ColumnFacts* const other = ColumnOf(attribute, columns, proposal);
  return other != nullptr && AreInOrder(dates, *other, columns, proposal.table);
}

const ColumnFacts* ColumnOf(const char* attribute, const std::vector<ColumnFacts>& columns,
                            const Proposal& proposal) {
  const ProposedField* const field = proposal.FieldFor(*identity::FindSlot(*proposal.type, attribute));
  if (field == nullptr) return nullptr;
  const auto facts = std::ranges::find(columns, proposal.OnlyColumnOf(*field), &ColumnFacts::column);
  return facts == columns.end() ? nullptr : &*facts;
}

// Registers of civil status are kept for a life. Most countries limit this by a law on archives or on data protection.
uint64_t UsualYears(const identity::RecordType& type) {
  return type.name == "birth" || type.name == "death" || type.name == "marriage" ? 100 : 20;
}

const ProposedField* Proposal::FieldFor(const identity::Slot& slot) const {
  const auto found =
      std::find_if(fields.begin(), fields.end(), [&](const ProposedField& f) { return f.slot == &slot; });
  return found == fields.end() ? nullptr : &*found;
}

const ProposedField* Proposal::FieldOf(const std::string& column) const {
  // If several use it, the last one says most: a province tells the country too.
  const auto found = std::find_if(fields.rbegin(), fields.rend(), [&](const ProposedField& f) {
    return (f.year_only_if && f.year_only_if->column == column) ||
           std::find(f.columns.begin(), f.columns.end(), column) != f.columns.end();
  });
  return column.empty() || found == fields.rend() ? nullptr : &*found;
}

bool Proposal::HasStatusIn(const std::string& column) const {
  return std::ranges::count(statuses, column, &StatusMapping::column) > 0;
}

const SampleColumn* Proposal::OnlyColumnOf(const ProposedField& field) const {
  if (field.columns.size() != 1) return nullptr;
  const auto found = std::ranges::find(table.columns, field.columns.front(), &SampleColumn::name);
  return found == table.columns.end() ? nullptr : &*found;
}

void Proposal::Ask(Question question, ProposedField& about) {
  about.sure &= !question.open;
  about.questions.push_back(questions.size());
  questions.push_back(std::move(question));
}

void Proposal::TakeSourceOf(const Mapping& earlier) {
  source = earlier.source;
  former_sources = earlier.former_sources;
  change_limit = earlier.change_limit;
  doubt_answers = earlier.doubt_answers;
  only_statuses = earlier.only_statuses;
}

void Proposal::Add(ProposedField field) {
  // A mapping names each attribute once. The columns of the less certain guess are listed as unused.
  if (const auto same = std::ranges::find(fields, field.slot, &ProposedField::slot); same != fields.end()) {
    if (field.sure && !same->sure) *same = std::move(field);
    return;
  }
  const auto after = std::find_if(fields.begin(), fields.end(), [&](const ProposedField& other) {
    return other.slot->number > field.slot->number;
  });
  fields.insert(after, std::move(field));
}

absl::StatusOr<Proposal> ProposeMapping(TableSample table, const ProposalOptions& given) {
  const ProposalOptions options = WithAnswersAsChoices(given);
  Proposal result;
  result.table = std::move(table);
  result.questions = result.table.questions;
  for (SampleColumn& column : result.table.columns)
    column.usable |= !column.name.empty() && options.chosen.contains(column.name);
  const std::map<std::string, std::string> month_languages = TranslateMonths(options.country, result.table);
  const std::vector<SampleColumn> as_read = result.table.columns;
  ASSIGN_OR_RETURN(std::vector<ColumnMeaning> meanings, MeaningsOfColumns(options, result));
  ASSIGN_OR_RETURN(const std::vector<Question> nones, EmptyPlaceholders(options.answers, result.table));
  std::vector<DateGuess> dates = GuessDates(result.table, {options.country, options.current_year});
  std::vector<ColumnFacts> columns;
  for (size_t i = 0; i < dates.size(); ++i) {
    const SampleColumn& column = result.table.columns[i];
    const auto chosen = options.chosen.find(column.name);
    const bool is_chosen = !column.name.empty() && chosen != options.chosen.end();
    columns.emplace_back(column, is_chosen ? MeaningOf(chosen->second) : std::move(meanings[i]),
                         std::move(dates[i]), is_chosen);
  }
  RETURN_IF_ERROR(ChooseType(options, columns, result));
  result.keep_years = UsualYears(*result.type);
  result.only_statuses = options.only_statuses;
  const bool is_visa = IsEvisa(*result.type);
  if (is_visa) ChooseNamedLastDay(columns);
  const bool is_marriage = result.type->name == "marriage";
  if (is_marriage) ReadSpousesAsParties(columns);

  Proposer proposer(columns, options, result);
  AddNames(columns, result);
  proposer.AddColumns(/*provinces=*/false);
  proposer.AddColumns(/*provinces=*/true);  // the other columns have told the country
  proposer.AddSexByCells();
  if (options.before == nullptr) RETURN_IF_ERROR(AddDividedDates(columns, options, result));
  // The further date of a police list is that of the report.
  if (!options.only_statuses || options.before != nullptr) proposer.AddDateByCells();
  AddYearsOfBirth(columns, options, result);
  AddPassportFields(result);
  TranslateAsChosen(options, result);  // a province that was chosen tells its country, too
  AddWhatGoesWithoutSaying(proposer.Country(), result);
  MakeKeyUnique(columns, result);
  if (is_marriage) AddSexesOfSpouses(columns, result);
  result.placeholders = PlaceholdersOf(result);
  KeepWhatWasSaid(options, result);
  for (ProposedField& field : result.fields) {
    if (HoldsDate(*field.slot) && field.columns.size() == 1 && month_languages.contains(field.columns[0]))
      field.lang = month_languages.at(field.columns[0]);
  }
  if (is_visa) DropGuessedVisaTerms(columns, options, result);
  TranslateAsChosen(options, result);
  if (is_visa) RETURN_IF_ERROR(AskAboutUnitOfStay(columns, options, result));
  RETURN_IF_ERROR(AskAboutFields(columns, options, result));
  SetCalendarOfYears(result);
  RETURN_IF_ERROR(MarkEstimatedDates(columns, as_read, options, result));
  RETURN_IF_ERROR(AskAboutTitles(options, result));
  RETURN_IF_ERROR(AskAboutOddities(options, result));
  RETURN_IF_ERROR(AskAboutPlaceholders(nones, options, result));
  RETURN_IF_ERROR(AskAboutRecords(columns, as_read, options, result));
  if (options.keep_years > 0) result.keep_years = options.keep_years;
  RETURN_IF_ERROR(AskForWhatIsNeeded(columns, options, result));
  if (is_visa) KeepNationality(options, result);
  DescribeColumns(as_read, options, result);
  return result;
}

}  // namespace symbolon::office
