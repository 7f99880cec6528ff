// Questions about what a mapping still needs: attributes without a column, and texts without a code.

#include <algorithm>

#include "base/status_macros.h"
#include "tables/proposal/proposal_steps.h"
#include "tables/proposal/spouses.h"
#include "tables/proposal/status_shape.h"
#include "tables/zone_check.h"

namespace symbolon::office {
namespace {

constexpr std::string_view kAttributeId = "attribute:", kValueId = "value:", kInAllRows = "all:",
                           kSameAs = "same:";
constexpr size_t kMostCodesAsked = 20;  // of a field at a time

// The given names for a family name of whom the record is about, and the reverse. Null for other slots.
const identity::Slot* OtherNameOf(const identity::Slot& slot) {
  if (slot.presence == identity::Presence::kRequiredOneName) return &slot + 1;
  return slot.number > 0 && (&slot - 1)->presence == identity::Presence::kRequiredOneName ? &slot - 1
                                                                                          : nullptr;
}

// Whether the only field with a name may have just a part of it, and an unused column the rest.
bool MayBeHalfOfName(const ProposedField& name, const std::vector<ColumnFacts>& columns,
                     const Proposal& proposal) {
  const auto is_part = [&](const ColumnFacts& facts) {
    const auto& values = facts.column->values;
    const auto is_one_word = [](const auto& value) { return !value.first.contains(' '); };
    return std::ranges::count(name.columns, facts.column->name) > 0 &&
           (NamePartOf(facts) != NamePart::kWhole ||
            std::ranges::count_if(values, is_one_word) * 3 >= std::ssize(values));
  };
  const auto may_be_rest = [&](const ColumnFacts& facts) {
    const SampleColumn& column = *facts.column;
    return !facts.is_chosen && proposal.FieldOf(column.name) == nullptr &&
           !proposal.HasStatusIn(column.name) &&
           (!facts.meaning.sure || name.slot->name.starts_with(facts.meaning.whose)) && HoldsWords(column);
  };
  return std::ranges::any_of(columns, is_part) && std::ranges::any_of(columns, may_be_rest);
}

bool IsInPassportZone(const identity::Slot& slot, const Proposal& proposal) {
  const identity::Slot* const zone = identity::FindSlot(*proposal.type, "passport_mrz");
  return zone != nullptr && proposal.FieldFor(*zone) != nullptr &&
         std::ranges::count(kAttributesInPassportZone, slot.name) > 0;
}

bool NoRecordCanLack(const identity::Slot& slot, const Proposal& proposal) {
  const bool is_name = slot.presence == identity::Presence::kRequiredOneName;
  if (proposal.only_statuses && !is_name) return slot.number == proposal.type->key_slot;
  const auto is_hash = [](const ProposedField& field) {
    return field.slot->presence == identity::Presence::kOptionalHash;
  };
  if (slot.presence == identity::Presence::kRequiredWithHash)
    return std::ranges::any_of(proposal.fields, is_hash);
  if (is_name) return proposal.FieldFor((&slot)[1]) == nullptr;
  // A Latin name may follow from the name itself.
  return slot.presence == identity::Presence::kRequired && slot.type != identity::ValueType::kLatinName;
}

// Old registers lack the date of birth, and some people have one name. But a person has to say so.
bool IsExpected(const identity::Slot& slot, const std::vector<ColumnFacts>& columns,
                const ProposalOptions& options, const Proposal& proposal) {
  const bool was_lacking = options.before != nullptr && options.before->type == proposal.type &&
                           options.before_is_answered && options.before->Find(slot) == nullptr;
  if (was_lacking || options.Lacks(slot)) return false;
  const identity::Slot* const other = OtherNameOf(slot);
  const ProposedField* const name = other == nullptr ? nullptr : proposal.FieldFor(*other);
  return slot.name == "birth_date" || (name != nullptr && MayBeHalfOfName(*name, columns, proposal));
}

// A visa may begin on its day of issue, and most passports are issued by the state of their holder's nationality.
bool MayHave(const identity::Slot& slot, const ColumnFacts& facts, const Proposal& proposal) {
  const ProposedField* const use = proposal.FieldOf(facts.column->name);
  const bool is_free = use == nullptr || use->slot == &slot || use->slot == OtherNameOf(slot);
  if (!IsEvisa(*proposal.type)) return is_free;
  if (slot.name == "valid_from" || slot.name == "expiry_date") {
    const bool is_issue = slot.name == "valid_from" && use != nullptr && use->slot->name == "issue_date";
    return (is_free || is_issue) && !facts.IsAboutPassport() &&
           (HasDates(facts) || !facts.date.format.empty());
  }
  if (HasDates(facts) && !HoldsDate(slot)) return false;
  return is_free || (slot.name == "passport_state" && use->slot->name == "nationality");
}

// A civil wedding is registered on its own day, so many registers have one column for both dates.
std::optional<ProposedField> FieldOfSameDay(const identity::Slot& slot, const Proposal& proposal) {
  if (proposal.type->name != "marriage" || (slot.name != "marriage_date" && slot.name != "registration_date"))
    return std::nullopt;
  const char* const other = slot.name == "marriage_date" ? "registration_date" : "marriage_date";
  const ProposedField* const field = proposal.FieldFor(*identity::FindSlot(*proposal.type, other));
  if (field == nullptr || field->columns.empty()) return std::nullopt;
  return *field;
}

void SetConstant(const identity::Slot& slot, const std::string& value, Proposal& proposal) {
  std::erase_if(proposal.fields, [&](const ProposedField& field) { return field.slot == &slot; });
  proposal.Add({.slot = &slot, .constant = value});
}

// Many registers have all grooms on one side, so one answer may give both sexes.
void OfferSexesOfCouples(const identity::Slot& first, const std::string& said, Question& question,
                         Proposal& proposal) {
  const identity::Slot& second = *identity::FindSlot(*proposal.type, "party_2_sex");
  const ProposedField* const other = proposal.FieldFor(second);
  const bool has_column = other != nullptr && !other->columns.empty();
  for (const std::string_view sexes : kSexesOfCouples) {
    if (!has_column || said == sexes) question.choices.push_back({std::string(sexes)});
    if (said != sexes) continue;
    SetConstant(first, said.substr(kInAllRows.size(), 1), proposal);
    if (!has_column) SetConstant(second, said.substr(said.size() - 1), proposal);
  }
}

absl::Status AskForAttribute(const identity::Slot& slot, const std::vector<ColumnFacts>& columns,
                             const ProposalOptions& options, Proposal& proposal) {
  const std::string name(slot.name);
  Question question{.kind = Question::Kind::kAttribute, .id = std::string(kAttributeId) + name, .text = name};
  const std::string said = options.answers.contains(question.id) ? options.answers.at(question.id) : "";
  const bool can_be_constant = !slot.enum_values.empty() || slot.type == identity::ValueType::kCountry ||
                               slot.type == identity::ValueType::kCode || slot.name == "stay_days";
  const std::string constant =
      can_be_constant && said.starts_with(kInAllRows) ? said.substr(kInAllRows.size()) : "";
  if (slot.name == "party_1_sex") OfferSexesOfCouples(slot, said, question, proposal);
  if (!constant.empty() && ValueOfSlot(slot, constant).ok()) {
    SetConstant(slot, constant, proposal);
    if (std::ranges::count(slot.enum_values, constant) == 0) question.choices.push_back({said});
  }
  if (std::optional<ProposedField> same = FieldOfSameDay(slot, proposal)) {
    question.choices.push_back({std::string(kSameAs).append(same->slot->name), same->columns.front()});
    same->slot = &slot;
    if (said == question.choices.back().answer) {
      std::erase_if(proposal.fields, [&](const ProposedField& field) { return field.slot == &slot; });
      proposal.Add(*std::move(same));
    }
  }
  const bool is_needed = NoRecordCanLack(slot, proposal);
  const bool is_missing = proposal.FieldFor(slot) == nullptr && !IsInPassportZone(slot, proposal) &&
                          (is_needed || IsExpected(slot, columns, options, proposal));
  const auto field = std::ranges::find(proposal.fields, &slot, &ProposedField::slot);
  const bool doubts_registration =
      field != proposal.fields.end() && field->is_guessed_by_cells && slot.name == "registration_date";
  const bool is_guess = doubts_registration || (field != proposal.fields.end() && field->column_is_guess);
  if (!is_missing && !is_guess && said.empty()) return absl::OkStatus();
  if (is_guess) question.answer = field->columns.front();
  for (const ColumnFacts& facts : columns) {
    const SampleColumn& column = *facts.column;
    if (!column.name.empty() &&
        (MayHave(slot, facts, proposal) || column.name == said || column.name == question.answer))
      question.choices.push_back({column.name, SomeTextsOf(column)});
  }
  for (const std::string_view value : slot.enum_values)
    question.choices.push_back({std::string(kInAllRows).append(value)});
  if (!is_needed) question.choices.push_back({"none"});
  RETURN_IF_ERROR(question.Take(options.answers));
  question.open = is_missing || is_guess;
  question.is_required = doubts_registration || (is_missing && is_needed);
  if (is_missing) proposal.missing.push_back(&slot);
  is_guess ? proposal.Ask(std::move(question), *field) : proposal.questions.push_back(std::move(question));
  return absl::OkStatus();
}

// Nothing is guessed: until there is a code, the rows with the text are refused.
absl::Status AskForCodes(const ProposedField& field, const Answers& answers, Proposal& proposal) {
  size_t open = 0;
  for (const auto& [text, code] : field.values) {
    Question question{.kind = Question::Kind::kValue,
                      .id = std::string(kValueId).append(field.slot->name).append(":").append(text),
                      .column = field.columns.front(),
                      .text = text};
    if (!answers.contains(question.id) && (code || ++open > kMostCodesAsked)) continue;
    for (const std::string_view value : field.slot->enum_values)
      question.choices.push_back({std::string(value)});
    if (code && question.choices.empty()) {
      if (!ValueOfSlot(*field.slot, *code).ok())
        return absl::InvalidArgumentError("the answer to \"" + question.id +
                                          "\" must be a code of ISO 3166, or wrong");
      question.choices.push_back({*code});
    }
    question.choices.push_back({"wrong"});
    RETURN_IF_ERROR(question.Take(answers));
    proposal.questions.push_back(std::move(question));
  }
  return absl::OkStatus();
}

}  // namespace

ProposalOptions WithAnswersAsChoices(ProposalOptions options) {
  for (const auto& [id, answer] : options.answers) {
    const std::string about = id.substr(id.find(':') + 1);
    const size_t colon = about.find(':');
    if (id.starts_with(kValueId) && colon != std::string::npos && answer != "wrong")
      options.chosen_values[{about.substr(0, colon), about.substr(colon + 1)}] = answer;
    if (!id.starts_with(kAttributeId)) continue;
    if (answer == "none") {
      options.lacking.insert(about);
    } else if (!answer.starts_with(kInAllRows) && !answer.starts_with(kSameAs)) {
      options.chosen[answer] = about;
    }
  }
  return options;
}

absl::Status AskForWhatIsNeeded(const std::vector<ColumnFacts>& columns, const ProposalOptions& options,
                                Proposal& proposal) {
  for (const identity::Slot& slot : proposal.type->slots)
    RETURN_IF_ERROR(AskForAttribute(slot, columns, options, proposal));
  for (const ProposedField& field : proposal.fields) {
    // Sexes have questions of their own, and the country of a province follows from it.
    if (field.slot->type != identity::ValueType::kSex && !field.columns.empty() &&
        proposal.FieldOf(field.columns.front()) == &field)
      RETURN_IF_ERROR(AskForCodes(field, options.answers, proposal));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
