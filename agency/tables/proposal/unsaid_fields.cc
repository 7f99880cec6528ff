#include <algorithm>
#include <set>

#include "base/status_macros.h"
#include "identity/canonical/iso3166.h"
#include "tables/proposal/proposal_steps.h"

namespace symbolon::office {
namespace {

// The code of each different text in the column of a field, and in how many rows it is. It is empty if it is not known.
struct CodedText {
  std::string text;
  std::string code;
  size_t rows;
};

std::vector<CodedText> CodesOf(const ProposedField& field, const TableSample& table) {
  std::vector<CodedText> codes;
  for (const SampleColumn& column : table.columns) {
    if (field.columns != std::vector{column.name}) continue;
    for (const auto& [text, rows] : column.values) {
      if (IsNone(text)) continue;
      const auto value = field.values.find(text);
      codes.push_back({text,
                       field.values.empty()          ? text
                       : value == field.values.end() ? ""
                                                     : value->second.value_or(""),
                       rows});
    }
  }
  return codes;
}

// Of a code for a country or province.
std::string CountryOfCode(const std::string& code) {
  if (code.size() == 3) return identity::IsAlpha3(code) ? code : "";
  return std::string(identity::Alpha3Of(code.substr(0, 2)).value_or(""));
}

// A province is in one country. What is no province of it may be a place abroad.
std::optional<ProposedField> CountryOfProvinces(const ProposedField& provinces, const identity::Slot& slot,
                                                const TableSample& table) {
  ProposedField field{.slot = &slot, .columns = provinces.columns};
  std::set<std::string> different;
  for (const CodedText& one : CodesOf(provinces, table)) {
    const std::string country = CountryOfCode(one.code);
    field.values[one.text] = country.empty() ? std::nullopt : std::optional(country);
    if (!country.empty()) different.insert(country);
  }
  if (different.empty()) return std::nullopt;
  const bool all_known = std::all_of(field.values.begin(), field.values.end(),
                                     [](const auto& value) { return value.second.has_value(); });
  if (different.size() == 1 && all_known)
    return ProposedField{.slot = &slot, .constant = *different.begin(), .sure = false};
  return field;
}

std::string UsualConstant(const identity::Slot& slot, const std::string& country) {
  // A visa's holder is from abroad.
  if (slot.type == identity::ValueType::kCountry && slot.name != "passport_state") return country;
  return slot.name == "document_kind" ? "national_id" : "";
}

// By the length of nearly all hashes, or else by the name of a column, such as "dg1_sha256".
void AddHashAlgorithm(Proposal& proposal) {
  constexpr std::pair<const char*, size_t> kHexDigits[] = {
      {"sha1", 40}, {"sha224", 56}, {"sha256", 64}, {"sha384", 96}, {"sha512", 128}};
  const identity::Slot* slot = identity::FindSlot(*proposal.type, "hash_algorithm");
  if (slot == nullptr || proposal.FieldFor(*slot) != nullptr) return;
  std::vector<size_t> lengths;
  std::string names;
  for (const ProposedField& field : proposal.fields) {
    if (field.slot->presence != identity::Presence::kOptionalHash) continue;
    names += field.columns.front();
    for (const CodedText& hash : CodesOf(field, proposal.table)) lengths.push_back(hash.text.size());
  }
  for (const auto& [algorithm, digits] : kHexDigits) {
    if (std::ranges::count(lengths, digits) * 10 > std::ssize(lengths) * 9)
      return proposal.Add({.slot = slot, .constant = algorithm});
  }
  for (const std::string_view algorithm : slot->enum_values) {
    if (names.find(algorithm) != std::string::npos)
      return proposal.Add({.slot = slot, .constant = std::string(algorithm), .sure = false});
  }
}

// A later export may have estimated dates although this one has none.
std::string WordForYesIn(const SampleColumn& column) {
  std::string word = "Yes";
  for (const auto& [text, rows] : column.values) {
    if (IsYes(text)) word = text;
  }
  return word;
}

// An unanswered text is not written into the mapping, so its rows wait.
absl::Status AskAboutEstimates(const SampleColumn& column, const Answers& answers, ProposedField& field,
                               Proposal& proposal) {
  constexpr size_t kMostQuestions = 20;
  EstimateColumn& marks = *field.year_only_if;
  for (const auto& [text, rows] : column.values) {
    Question question{.kind = Question::Kind::kEstimated,
                      .id = "estimated:" + text,
                      .column = column.name,
                      .text = text,
                      .choices = {{"yes"}, {"no"}}};
    if (marks.IsEstimated(text).has_value() || field.questions.size() >= kMostQuestions) continue;
    RETURN_IF_ERROR(question.Take(answers));
    if (!question.open) (question.answer == "yes" ? marks.estimated : marks.exact).push_back(text);
    proposal.Ask(std::move(question), field);
  }
  return absl::OkStatus();
}

}  // namespace

std::string CountryOfCells(const Proposal& proposal) {
  std::map<std::string, size_t> rows_of;
  size_t all = 0;
  for (const ProposedField& field : proposal.fields) {
    const identity::ValueType type = field.slot->type;
    if (type != identity::ValueType::kCountry && type != identity::ValueType::kPastCountry &&
        type != identity::ValueType::kSubdivision)
      continue;
    for (const CodedText& one : CodesOf(field, proposal.table)) {
      rows_of[CountryOfCode(one.code)] += one.rows;
      all += one.rows;
    }
  }
  for (const auto& [country, rows] : rows_of) {
    if (rows * 2 > all) return country;
  }
  return "";
}

void AddWhatGoesWithoutSaying(const std::string& country, Proposal& proposal) {
  for (const identity::Slot& slot : proposal.type->slots) {
    if (proposal.FieldFor(slot) != nullptr) continue;
    const std::string name(slot.name);
    if (name.ends_with("_country")) {
      const identity::Slot* provinces =
          identity::FindSlot(*proposal.type, name.substr(0, name.size() - 7) + "subdivision");
      const ProposedField* field = provinces == nullptr ? nullptr : proposal.FieldFor(*provinces);
      auto found = field == nullptr ? std::nullopt : CountryOfProvinces(*field, slot, proposal.table);
      if (found) {
        proposal.Add(*std::move(found));
        continue;
      }
    }
    const std::string constant =
        slot.presence == identity::Presence::kRequired ? UsualConstant(slot, country) : "";
    if (!constant.empty()) proposal.Add({.slot = &slot, .constant = constant, .sure = false});
  }
  AddHashAlgorithm(proposal);
}

absl::Status MarkEstimatedDates(const std::vector<ColumnFacts>& columns,
                                const std::vector<SampleColumn>& as_read, const ProposalOptions& options,
                                Proposal& proposal) {
  for (ProposedField& field : proposal.fields) {
    for (const ColumnFacts& facts : columns) {
      if (facts.meaning.what == "birth_date_estimated" && facts.column->usable &&
          field.slot->name == facts.meaning.whose + "birth_date" && !field.year_only_if)
        field.year_only_if = {facts.column->name, {WordForYesIn(*facts.column)}};
    }
    for (const SampleColumn& column : as_read) {
      if (field.year_only_if && field.year_only_if->column == column.name)
        RETURN_IF_ERROR(AskAboutEstimates(column, options.answers, field, proposal));
    }
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
