#include "tables/proposal/evident_answers.h"

#include <absl/strings/str_split.h>

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "identity/catalogue/catalogue.h"
#include "tables/mapping.h"
#include "tables/proposal/column_choices.h"
#include "tables/proposal/column_slots.h"
#include "tables/proposal/proposal.h"
#include "tables/proposal/proposal_steps.h"
#include "tables/proposal/question.h"
#include "tables/proposal/status_shape.h"
#include "tables/proposal/table_sample.h"
#include "tables/text/cell_guess.h"
#include "tables/text/column_meaning.h"
#include "tables/text/foreign_words.h"
#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

// What civil registers note, but no record has. The languages are those of vocabulary.cc. A phrase comes before its words.
constexpr std::string_view kOtherDetails =
    "cause of death, cause du décès, cause de décès, causa de muerte, causa de la muerte, causa de "
    "defunción, "
    "causa da morte, causa do óbito, causa mortis, sebab kematian, penyebab kematian, todesursache, "
    "причина смерти, 死亡原因, "
    "occupation, profession, ocupación, profesión, ocupação, profissão, مهنة, อาชีพ, পেশা, nghề nghiệp, "
    "trabaho, kazi, pekerjaan, beruf, professione, профессия, meslek, 职业, "
    "religion, religião, ديانة, ศาสนา, ধর্ম, tôn giáo, relihiyon, dini, agama, धर्म, "
    "ethnicity, ethnic group, race, ethnie, etnia, raça, cor, dân tộc, национальность, 民族, "
    "address, adresse, dirección, endereço, morada, عنوان, ที่อยู่, ঠিকানা, địa chỉ, anwani, alamat, anschrift, "
    "wohnort, indirizzo, адрес, पता, 住址, 地址, "
    "age, edad, idade, عمر, อายุ, বয়স, tuổi, umri, umur, usia, alter, возраст, 年龄, "
    "time, heure, hora, เวลา, giờ, jam, uhrzeit, ora, weight, poids, peso, berat, gewicht, kg, "
    "twin, twins, jumeau, gemelo, gêmeo, kembar, "
    "blood group, blood type, groupe sanguin, grupo sanguíneo, golongan darah, attendant, notaría, "
    "hospital, facility, hôpital, maternité, rumah sakit, funeral director, cemetery, burial, cimetière, "
    "cementerio, cemitério, celebrant, régime matrimonial, régimen patrimonial, regime de bens, "
    "clerk id, clerk, registrar, registered by, entered by, fee, fees, frais, tasa, taxa, emolumentos, "
    "page, folha, foja, sub, subcounty, division, parish, constituency, municipality, arrondissement, "
    "sous préfecture, quartier, parroquia, cantón, barrio, uf, bairro, freguesia, comarca, อำเภอ, ตำบล, "
    "উপজেলা, "
    "huyện, xã, barangay, kecamatan, kelurahan, desa, landkreis, район, ilçe";

const SampleColumn& ColumnCalled(const std::string& name, const Proposal& proposal) {
  return *std::ranges::find(proposal.table.columns, name, &SampleColumn::name);
}

// Every word must be known: "Cause of death" is a detail, but "Time of withdrawal" is not.
bool NamesDetail(const std::string& heading) {
  std::string rest = Folded(heading);
  const std::string words = " " + rest;
  // "State" and "Estado" mean a province or a status.
  if (words.contains(" STAT") || words.contains(" ESTAD")) return MeaningOf(heading).what == "marital_status";
  bool has_detail = false;
  for (const std::string& detail :
       std::vector<std::string>(absl::StrSplit(std::string(kOtherDetails), ','))) {
    if (std::optional<std::string> without = WithPhraseReplaced(rest, Folded(detail), "")) {
      rest = *std::move(without);
      has_detail = true;
    }
  }
  const ColumnMeaning meaning = MeaningOf(rest);
  constexpr std::string_view kEndings[] = {"place",  "subdivision", "country",     "resident",      "office",
                                           "book",   "year",        "month",       "name",          "sex",
                                           "number", "birth_type",  "nationality", "marital_status"};
  const auto is_ending = [&](std::string_view ending) { return meaning.what.ends_with(ending); };
  return meaning.sure && (has_detail || std::ranges::any_of(kEndings, is_ending));
}

// "Relationship status: Married, Widowed, De facto". Any other word may be a status, unless the heading says "relationship".
bool HoldsMaritalStatuses(const SampleColumn& column) {
  const auto is_marital = [](const auto& value) {
    constexpr std::string_view kTokens[] = {"single", "married", "widowed", "divorced", "separated"};
    return Folded(value.first) == "NEVER MARRIED" ||
           std::ranges::any_of(kTokens, [&](std::string_view token) { return SaysCell(value.first, token); });
  };
  const auto is_marital_or_none = [&](const auto& value) { return is_marital(value) || IsNone(value.first); };
  // A column may look empty here, because the proposal has taken its "not valid" for "none".
  return std::ranges::any_of(column.values, is_marital) &&
         (Folded(column.name).starts_with("RELATIONSHIP") ||
          std::ranges::all_of(column.values, is_marital_or_none));
}

bool HasStatusWord(const SampleColumn& column) {
  return TextThatCancels(column) || std::ranges::any_of(column.values, [](const auto& value) {
           return KnownStatus(value.first).has_value();
         });
}

bool CouldHoldStatus(const SampleColumn& column) {
  return NamesCancellation(column.name) || HasStatusWord(column) ||
         !(NamesDetail(column.name) || HoldsMaritalStatuses(column));
}

const ProposedField* FieldCalled(const std::string& attribute, const Proposal& proposal) {
  const identity::Slot* const slot = identity::FindSlot(*proposal.type, attribute);
  return slot == nullptr ? nullptr : proposal.FieldFor(*slot);
}

// A register of infants' deaths would have a further date, or say so in its title.
bool AreEvidentlyBirths(const Proposal& proposal) {
  if (proposal.type->name != "birth" || proposal.forbidden_type != nullptr) return false;
  const std::vector<std::string> title = absl::StrSplit(proposal.table.title, ' ', absl::SkipEmpty());
  const auto is_status = [](const std::string& word) { return KnownStatus(word) > RowStatus::kValid; };
  const std::string subject = MeaningOf(proposal.table.title).what;
  if (!title.empty() &&
      (!subject.contains("birth") || subject.contains("death") || std::ranges::any_of(title, is_status)))
    return false;
  const auto offers_event = [](const Question& question) {
    return question.kind == Question::Kind::kUnused &&
           std::ranges::any_of(question.choices,
                               [](const auto& one) { return one.answer.starts_with("event:"); });
  };
  const auto is_about_death = [](const SampleColumn& column) {
    return column.filled > 0 && MeaningOf(column.name).what.find("death") != std::string::npos;
  };
  return std::ranges::none_of(proposal.questions, offers_event) &&
         std::ranges::none_of(proposal.table.columns, is_about_death) && AreRegisteredAsInfants(proposal);
}

// Beside a whole name, no other column may have a part of it.
bool LacksGivenNames(const Proposal& proposal, const Question& question) {
  const ProposedField* const name = FieldCalled("family_name", proposal);
  if (question.text != "given_name" || name == nullptr || MeaningOf(name->columns.front()).what != "name")
    return false;
  return std::ranges::none_of(proposal.table.columns, [&](const SampleColumn& column) {
    return proposal.FieldOf(column.name) == nullptr && !proposal.HasStatusIn(column.name) &&
           HoldsWords(column) && !HoldsMaritalStatuses(column) &&
           (!NamesDetail(column.name) || MeaningOf(column.name).what.ends_with("name"));
  });
}

// Other pairs, such as 1 and 9, may mean one sex and "not stated". So may 0 and 1.
bool AreCodesOfBothSexes(const std::string& one, const std::string& other) {
  return std::min(one, other) == "1" && std::max(one, other) == "2";
}

// A program writes all its dates alike, and of two codes for sexes, one answer tells both.
std::optional<std::string> AnswerFromAnother(const Proposal& proposal, const Question& question) {
  const auto others = std::ranges::count(proposal.questions, question.kind, &Question::kind) - 1;
  for (const Question& said : proposal.questions) {
    if (said.kind != question.kind || said.open) continue;
    if (said.kind == Question::Kind::kDate && said.answer != "other" && question.Offers(said.answer))
      return said.answer;
    if (said.kind == Question::Kind::kSex && others == 1 && (said.answer == "M" || said.answer == "F") &&
        said.column == question.column && ColumnCalled(question.column, proposal).values.size() == 2 &&
        AreCodesOfBothSexes(said.text, question.text))
      return said.answer == "M" ? "F" : "M";
  }
  return std::nullopt;
}

// The parents' nationalities have the same words as the child's.
std::optional<std::string> EvidentCountry(const Proposal& proposal, const Question& question) {
  const auto is_country = [&](const Question& one) {
    return one.kind == Question::Kind::kValue &&
           HoldsCountry(*identity::FindSlot(*proposal.type, AttributeOfWord(one)));
  };
  if (!is_country(question)) return std::nullopt;
  for (const Question& said : proposal.questions) {
    if (is_country(said) && !said.open && said.text == question.text) return said.answer;
  }
  // A visa's state must be that of the passport, so it is never guessed.
  return IsEvisa(*proposal.type) ? std::nullopt : CountryInAnyLanguage(question.text);
}

}  // namespace

std::string AttributeOfWord(const Question& question) {
  const size_t start = question.id.find(':') + 1;
  return question.id.substr(start, question.id.find(':', start) - start);
}

std::optional<std::string> TextThatCancels(const SampleColumn& column) {
  const auto cancels = [](const std::string& text) {
    return KnownStatus(text) > RowStatus::kValid || text == "STRUCK";
  };
  for (const auto& [text, rows] : column.values) {
    const std::vector<std::string> words = absl::StrSplit(Folded(text), ' ');
    if (cancels(text) || NamesCancellation(text) || std::ranges::any_of(words, cancels)) return text;
  }
  return std::nullopt;
}

Question WithPlausibleChoices(const Proposal& proposal, Question question) {
  if (question.kind != Question::Kind::kUnused) return question;
  const ProposedField* const event = FieldCalled(std::string(proposal.type->name) + "_date", proposal);
  const auto column_of = [&](const Question::Choice& choice) -> const SampleColumn& {
    return ColumnCalled(choice.answer.substr(choice.answer.find(':') + 1), proposal);
  };
  std::erase_if(question.choices, [&](const Question::Choice& choice) {
    if (choice.answer == "none") return false;
    if (choice.answer.starts_with("event:")) return event != nullptr && event->sure;
    return !CouldHoldStatus(column_of(choice));
  });
  if (!question.Offers(question.answer)) question.answer = "none";
  for (const Question::Choice& choice : question.choices) {
    if (question.answer == "none" && choice.answer.starts_with("status:") && HasStatusWord(column_of(choice)))
      question.answer = choice.answer;
  }
  return question;
}

std::vector<std::string> ColumnsWithoutProvinces(const Proposal& proposal) {
  std::vector<std::string> columns;
  for (const ProposedField& field : proposal.fields) {
    const auto unknown = std::ranges::count_if(field.values, [](const auto& one) { return !one.second; });
    if (field.slot->type == identity::ValueType::kSubdivision && !field.is_remembered &&
        unknown * 2 > std::ssize(field.values))
      columns.push_back(field.columns.front());
  }
  return columns;
}

std::optional<std::string> EvidentAnswer(const Proposal& proposal, const Question& question) {
  const auto answer_if = [](bool is_evident, const std::string& answer) {
    return is_evident ? std::optional(answer) : std::nullopt;
  };
  switch (question.kind) {
    case Question::Kind::kUnused:
      return answer_if(WithPlausibleChoices(proposal, question).choices.size() == 1, "none");
    case Question::Kind::kStatus:
      // Until a person has said that the column is a status, its texts mean nothing.
      return answer_if(KnownStatus(question.text).has_value() &&
                           std::ranges::none_of(proposal.questions,
                                                [](const Question& one) {
                                                  return one.kind == Question::Kind::kUnused && one.open;
                                                }),
                       question.answer);
    case Question::Kind::kType:
      return answer_if(AreEvidentlyBirths(proposal), question.answer);
    case Question::Kind::kJoin:
      return answer_if(question.Offers("all"), "all");
    case Question::Kind::kNone:
      return answer_if(question.answer == "yes" ? IsProgramsNone(question.text) : question.is_left_to_doubt,
                       question.answer);
    case Question::Kind::kAttribute:
      return answer_if(question.Offers("none") && LacksGivenNames(proposal, question), "none");
    case Question::Kind::kValue:
      return EvidentCountry(proposal, question);
    case Question::Kind::kDate:
    case Question::Kind::kSex:
      return AnswerFromAnother(proposal, question);
    default:
      return std::nullopt;
  }
}

}  // namespace symbolon::office
