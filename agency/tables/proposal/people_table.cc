#include "tables/proposal/people_table.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/status_macros.h"
#include "identity/canonical/sex.h"
#include "tables/proposal/date_guess.h"
#include "tables/proposal/encoding_question.h"
#include "tables/text/time_of_day.h"

namespace symbolon::office {
namespace {

const identity::Slot* SlotNamed(const identity::RecordType& type, const std::string& column) {
  std::string name = absl::AsciiStrToLower(column);
  std::ranges::replace(name, ' ', '_');
  const identity::Slot* const slot = identity::FindSlot(type, name);
  return slot != nullptr && slot->presence != identity::Presence::kDerived ? slot : nullptr;
}

// Any row may be the header, because a missing attribute tells more than a missing header. One that has nothing but the names of
// attributes was made for this purpose, and outranks the register on another sheet.
size_t PeopleHeaderScore(const identity::RecordType& type, const std::vector<std::string>& names) {
  constexpr size_t kOfAttribute = 100;
  const size_t named =
      std::ranges::count_if(names, [&](const auto& name) { return SlotNamed(type, name) != nullptr; });
  return 1 + (named + std::ranges::count(names, "") == names.size() ? kOfAttribute * named
                                                                    : RegisterHeaderScore(names));
}

// A name will do in either form.
std::string_view WithoutLatin(std::string_view attribute) {
  return attribute.substr(0, attribute.rfind("_latin"));
}

// Under the name of an attribute, its documented forms need no question: 2024-01-12, and 1 and 2 for the sexes.
bool NeedsAnswer(const Question& question, bool is_guessed) {
  using Kind = Question::Kind;
  if (question.kind == Kind::kZone) return is_guessed || question.answer != "+00:00";
  if (question.kind == Kind::kDate) return is_guessed || question.answer != "YYYY-MM-DD";
  if (question.kind != Kind::kSex) return is_guessed && question.kind == Kind::kJoin;
  const identity::Canonical<Bytes> usual = identity::CanonicalSex(question.text);
  return is_guessed || (!question.answer.empty() && (!usual.ok() || *usual != question.answer));
}

// Empty if the cells have no value.
identity::Canonical<Bytes> ValueIn(const CheckedRow& row, const std::vector<size_t>& columns,
                                   const ProposedField& field) {
  const bool is_divided_date = HoldsDate(*field.slot) && columns.size() > 1;
  std::vector<std::string> parts;
  for (const size_t column : columns) {
    const std::string& cell = row.fields[column];
    // An unknown sex is X.
    const bool is_value = field.values.contains(cell) || (field.slot->type == identity::ValueType::kSex &&
                                                          identity::CanonicalSex(cell).ok());
    const bool is_none = !is_value && (IsNone(cell) || std::ranges::count(field.placeholders, cell) > 0);
    if (!is_none || is_divided_date) parts.push_back(is_none ? "00" : cell);
  }
  const std::string text = fmt::to_string(fmt::join(parts, field.join));
  if (HoldsDate(*field.slot) && !text.empty()) {
    identity::Canonical<Bytes> date = DateReading{field.format, field.calendar}.Read(text);
    if (date.ok() && field.utc_offset) return LocalDate(*date, text, *field.utc_offset);
    return date;
  }
  const auto value = field.values.find(text);
  if (value == field.values.end()) return text;
  if (!value->second && field.slot->type == identity::ValueType::kSex)
    return identity::RejectCode::kUnknownValue;
  return value->second.value_or(text);
}

}  // namespace

absl::StatusOr<PeopleTable> PeopleTable::Open(const TableFile& file, const identity::RecordType& type,
                                              const std::vector<std::string>& needed, const Answers& answers,
                                              const FindProvinces& find_provinces) {
  PeopleTable people;
  ASSIGN_OR_RETURN(people.reader_,
                   ColumnReader::Open(file, answers, std::bind_front(PeopleHeaderScore, std::cref(type))));
  const TableSample& sample = people.reader_.sample();
  std::ranges::copy_if(sample.questions, std::back_inserter(people.questions_), &Question::open);
  if (UnansweredEncoding(sample.questions) != nullptr) return people;
  ProposalOptions options{.record_type = std::string(type.name),
                          .country = "",
                          .find_provinces = find_provinces,
                          .answers = answers};
  bool has_others = false;
  for (const SampleColumn& column : sample.columns) {
    const identity::Slot* const slot =
        WhoseColumn(column.group).empty() ? SlotNamed(type, column.written) : nullptr;
    if (slot != nullptr) options.chosen[column.name] = slot->name;
    has_others |= slot == nullptr && !column.written.empty();
  }
  ASSIGN_OR_RETURN(const Proposal proposal, ProposeMapping(sample, options));
  std::ranges::copy_if(proposal.questions, std::back_inserter(people.questions_),
                       [&](const Question& question) {
                         return has_others && question.open && question.kind == Question::Kind::kHeading;
                       });
  for (const SampleColumn& column : sample.columns) {
    if (!options.chosen.contains(column.name)) continue;
    const identity::Slot* const slot = SlotNamed(type, column.written);
    const ProposedField* const proposed = proposal.FieldFor(*slot);
    ProposedField field = proposed != nullptr ? *proposed : ProposedField{.slot = slot};
    field.columns = {column.name};
    // A country whose name is only similar is no more than a guess.
    if (!field.sure && slot->type != identity::ValueType::kSex &&
        slot->type != identity::ValueType::kSubdivision)
      field.values.clear();
    field.sure = column.name == column.written;
    // A register has the heading "Sex" too, but codes of its own.
    people.Use(std::move(field), proposal,
               /*is_guessed=*/has_others && slot->type == identity::ValueType::kSex);
  }
  for (const ProposedField& field : proposal.fields) {
    const std::string_view name = field.slot->name;
    const bool is_needed =
        name == "expiry_date" || std::ranges::count(needed, WithoutLatin(name), WithoutLatin) > 0;
    const auto is_chosen = [&](const std::string& column) { return options.chosen.contains(column); };
    // A year alone finds nobody whose record has the whole date.
    if (is_needed && !field.is_only_year && !people.Has(name) &&
        !std::ranges::all_of(field.columns, is_chosen))
      people.Use(field, proposal, /*is_guessed=*/true);
  }
  // Without the given names, for example, everybody would be "nobody".
  const bool has_unused = has_others && people.reader_.used_columns() < sample.columns.size();
  for (const std::string& attribute : needed) {
    const std::string name(WithoutLatin(attribute));
    if (!has_unused || !people.questions_.empty() || people.Has(name) || people.Has(name + "_latin"))
      continue;
    if (AnswersTo("attribute:" + name, answers) == std::vector<std::string>{"none"}) continue;
    return absl::InvalidArgumentError(fmt::format(
        "no column seems to have {0}: add --answer 'attribute:{0}=COLUMN', or =none if the table lacks it",
        name));
  }
  if (people.Fills("given_name") && !people.Fills("family_name") &&
      std::ranges::count(needed, "family_name", WithoutLatin) > 0)
    people.reader_.Warn("no row has a family name, so everybody was looked up by a single name");
  return people;
}

bool PeopleTable::Has(std::string_view attribute) const {
  return std::ranges::any_of(sources_, [&](const Source& one) { return one.field.slot->name == attribute; });
}

bool PeopleTable::Fills(std::string_view name) const {
  return std::ranges::any_of(sources_, [&](const Source& one) {
    return WithoutLatin(one.field.slot->name) == name && reader_.sample().columns[one.columns[0]].filled > 0;
  });
}

void PeopleTable::Use(ProposedField field, const Proposal& proposal, bool is_guessed) {
  if (!field.sure && field.questions.empty())
    reader_.Warn(fmt::format("\"{}\" was read as {}, which is a guess: rename the column if that is wrong",
                             fmt::join(field.columns, "\" and \""), field.slot->name));
  for (const size_t i : field.questions) {
    const Question& question = proposal.questions[i];
    if (question.open && NeedsAnswer(question, is_guessed)) questions_.push_back(question);
    // NA may be a name, so it stays until somebody says otherwise.
    if (question.open && question.kind == Question::Kind::kNone &&
        (std::erase(field.placeholders, question.text) > 0 || question.is_left_to_doubt))
      reader_.Warn(fmt::format("{} If so, add --answer '{}=yes'", question.Sentence(false), question.id));
  }
  Source& source = sources_.emplace_back(Source{std::move(field)});
  const std::vector<SampleColumn>& all = reader_.sample().columns;
  for (const std::string& name : source.field.columns) {
    source.columns.push_back(std::ranges::find(all, name, &SampleColumn::name) - all.begin());
    reader_.Use(source.columns.back(), ContentOf(*source.field.slot));
  }
}

absl::StatusOr<bool> PeopleTable::Next(uint64_t& line, std::vector<std::string>& attributes) {
  ASSIGN_OR_RETURN(const bool more, reader_.Next(row_));
  if (!more) return false;
  line = row_.line;
  for (const auto& [field, columns] : sources_) {
    if (!row_.fault.empty()) break;
    const identity::Canonical<Bytes> value = ValueIn(row_, columns, field);
    if (!value.ok())
      row_.fault = fmt::format("{}: {}", field.slot->name, identity::ReasonSentence(value.reject()));
    if (value.ok() && !value->empty()) attributes.push_back(fmt::format("{}={}", field.slot->name, *value));
  }
  if (!row_.fault.empty()) attributes.clear();
  return true;
}

}  // namespace symbolon::office
