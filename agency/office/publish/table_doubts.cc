#include "office/publish/table_doubts.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "base/sha256.h"
#include "office/model/by_hand.h"
#include "office/publish/kept_values.h"

namespace symbolon::office {
namespace {

constexpr size_t kMostExamplesOfDoubt = 8;

uint64_t MarkOfDoubt(const Refusal& doubt, std::string_view text, uint64_t number) {
  Bytes plain = Writer().Vec32(doubt.reason_code()).Vec32(doubt.column).Vec32(text).U64(number).Take();
  const WipeOnExit wipe(plain);
  return MarkOfValue(Sha256(plain));
}

// A doubt names one column of a joined value, or all of them as "a+b". A mapping may use either name, in any letter case.
std::vector<StatedAnswer> AnswersOfMapping(const Mapping& mapping) {
  std::vector<StatedAnswer> all = mapping.doubt_answers;
  for (const auto& [reason, column, answer] : mapping.doubt_answers) {
    if (!column) continue;
    for (const FieldMapping& field : mapping.fields) {
      const bool names_all = ColumnKey(field.ReportedColumn()) == ColumnKey(*column);
      for (const std::string& part : field.columns) {
        if (!names_all && ColumnKey(part) != ColumnKey(*column)) continue;
        all.push_back({reason, part, answer});
        all.push_back({reason, field.ReportedColumn(), answer});
      }
    }
  }
  return all;
}

// A doubt about how a column is written does not concern its empty cells.
bool ConcernsRow(const Refusal& doubt, const identity::Record& row) {
  if (doubt.slots.none() || doubt.reason == identity::RejectCode::kEmptyColumn) return true;
  return std::ranges::any_of(row.type->slots, [&](const identity::Slot& slot) {
    return doubt.slots[slot.number] && row.values[slot.number];
  });
}

}  // namespace

uint64_t MarkOfRealRecord(const identity::RecordType& type, uint64_t number, identity::RejectCode doubt) {
  return MarkOfDoubt({0, "", doubt}, type.name, number);
}

DoubtQuestion QuestionOfDoubt(const OpenDoubt& doubt) {
  std::set<uint64_t> numbers, texts;
  for (const OpenDoubt::Row& row : doubt.rows) {
    numbers.insert(row.number);
    texts.insert(row.of_text);
  }
  DoubtQuestion question{.column = doubt.column,
                         .reason = std::string(identity::ReasonName(doubt.reason)),
                         .sentence = std::string(identity::ReasonSentence(doubt.reason)),
                         .rows = numbers.size(),
                         .texts = texts.size(),
                         .answers = {kDoubtAnswerNames.begin(), kDoubtAnswerNames.end()}};
  if (!doubt.may_be_none)
    std::erase(question.answers, kDoubtAnswerNames[static_cast<size_t>(DoubtAnswer::kNone)]);
  return question;
}

std::vector<DoubtQuestion> QuestionsWithExamples(const FoundDoubts& found) {
  std::vector<DoubtQuestion> questions;
  questions.reserve(found.open.size());
  for (const FoundDoubts::Open& open : found.open)
    questions.emplace_back(QuestionOfDoubt(open.doubt)).examples = open.examples;
  return questions;
}

TableDoubts::TableDoubts(const Mapping& mapping, const RecordReader& records, const KnownDoubts& known)
    : mapping_(mapping), records_(records), known_(known), of_mapping_(AnswersOfMapping(mapping)) {
  for (const Refusal& doubt : known.late) late_by_line_[doubt.line].push_back(doubt);
}

// Without a part of its number, a row would be another record.
bool TableDoubts::MayBeNone(const Refusal& doubt) const {
  return RuleOfDoubt(doubt.reason).may_be_none && doubt.slots.any() && !doubt.slots[mapping_.type->key_slot];
}

std::optional<DoubtAnswer> TableDoubts::AnswerAmong(std::span<const StatedAnswer> answers,
                                                    const Refusal& doubt) const {
  const auto found = std::ranges::find_if(answers, [&](const StatedAnswer& one) {
    return one.reason == doubt.reason && (!one.column || one.column == doubt.column) &&
           (one.answer != DoubtAnswer::kNone || MayBeNone(doubt));
  });
  return found == answers.end() ? std::nullopt : std::optional(found->answer);
}

OpenDoubt::Row TableDoubts::MarksOf(const RowInWork& row, const Refusal& doubt) const {
  const DoubtRule::Reach reach = RuleOfDoubt(doubt.reason).reach;
  const std::string text = reach == DoubtRule::kColumn ? "" : records_.AsItStands(row, doubt.column).value;
  const uint64_t number = MarkOfNumber(row.key, *row.AsRead()), of_text = MarkOfDoubt(doubt, text, 0);
  return {number, reach == DoubtRule::kRow ? MarkOfDoubt(doubt, text, number) : of_text, of_text};
}

// A mapping can correct a clerk's answer, except one about a single row, whose record has that value.
std::optional<DoubtAnswer> TableDoubts::StoredAnswer(const Refusal& doubt,
                                                     const OpenDoubt::Row& marks) const {
  const auto stored = [&](uint64_t mark) -> std::optional<DoubtAnswer> {
    if (known_.memory == nullptr) return std::nullopt;
    const auto found = known_.memory->doubt_answers.find(mark);
    return found == known_.memory->doubt_answers.end() ? std::nullopt : std::optional(found->second);
  };
  if (marks.of_real != marks.of_text && stored(marks.of_real)) return stored(marks.of_real);
  return AnswerAmong(of_mapping_, doubt).or_else([&] { return stored(marks.of_text); });
}

std::optional<DoubtAnswer> TableDoubts::AnswerTo(const Refusal& doubt, const OpenDoubt::Row& marks) const {
  return StoredAnswer(doubt, marks).or_else([&] { return AnswerAmong(known_.given, doubt); });
}

void TableDoubts::KeepGiven(const RowInWork& row, std::span<const Refusal> doubts, DoubtAnswer answer) {
  for (const Refusal& doubt : doubts) {
    if (AnswerAmong(known_.given, doubt) != answer) continue;
    const OpenDoubt::Row marks = MarksOf(row, doubt);
    if (StoredAnswer(doubt, marks)) continue;
    found_.answers[marks.MarkForAnswer(doubt.reason, answer)] = answer;
    if (answer == DoubtAnswer::kReal && RuleOfDoubt(doubt.reason).needs_person)
      found_.answers[MarkOfRealRecord(*mapping_.type, marks.number, doubt.reason)] = answer;
  }
}

void TableDoubts::AddLateDoubts(RowInWork& row) const {
  for (const uint64_t line : {uint64_t{0}, row.line}) {
    const auto found = late_by_line_.find(line);
    if (found == late_by_line_.end()) continue;
    for (Refusal doubt : found->second) {
      doubt.line = row.line;
      if (ConcernsRow(doubt, *row.record) && std::ranges::count(row.warnings, doubt) == 0)
        row.warnings.push_back(std::move(doubt));
    }
  }
}

// One of the columns of a joined name is emptied alone.
void TableDoubts::Empty(const Refusal& doubt, RowInWork& row) const {
  for (const FieldMapping& field : mapping_.fields) {
    if (!doubt.slots[field.slot->number]) continue;
    const bool names_one = std::ranges::count(field.columns, doubt.column) > 0;
    for (const std::string& column : field.columns) {
      const size_t position = records_.positions().at(column);
      if ((!names_one || column == doubt.column) && std::ranges::count(row.emptied, position) == 0)
        row.emptied.push_back(position);
    }
  }
}

EmptiedRow TableDoubts::Prepare(RowInWork& row) const {
  AddLateDoubts(row);
  for (const Refusal& warning : row.warnings) {
    if (MayBeNone(warning) && AnswerTo(warning, MarksOf(row, warning)) == DoubtAnswer::kNone)
      Empty(warning, row);
  }
  if (row.emptied.empty()) return {};
  EmptiedRow result{.with_all_cells = static_cast<const ImportedRow&>(row)};
  records_.Convert(row);
  if (!row.ok()) {
    result = {.refusals = row.refusals};
    row.emptied.clear();
    records_.Convert(row);
  }
  AddLateDoubts(row);
  return result;
}

std::vector<Refusal> TableDoubts::Settle(RowInWork& row) const {
  std::vector<Refusal> real;
  for (Refusal& warning : std::exchange(row.warnings, {})) {
    const bool is_real =
        IsDoubt(warning.reason) && AnswerTo(warning, MarksOf(row, warning)) == DoubtAnswer::kReal;
    (is_real ? real : row.warnings).push_back(std::move(warning));
  }
  return real;
}

bool TableDoubts::HasAnswer(const RowInWork& row, std::span<const Refusal> doubts, DoubtAnswer answer) const {
  return std::ranges::any_of(
      doubts, [&](const Refusal& doubt) { return AnswerTo(doubt, MarksOf(row, doubt)) == answer; });
}

void TableDoubts::Hold(const RowInWork& row, std::span<const Refusal> doubts) {
  for (const Refusal& doubt : doubts) {
    auto open = std::ranges::find_if(found_.open, [&](const FoundDoubts::Open& one) {
      return one.doubt.column == doubt.column && one.doubt.reason == doubt.reason;
    });
    if (open == found_.open.end())
      open = found_.open.insert(open,
                                FoundDoubts::Open{OpenDoubt{doubt.column, doubt.reason, MayBeNone(doubt)}});
    const OpenDoubt::Row marks = open->doubt.rows.emplace_back(MarksOf(row, doubt));
    // Without a text of its own, each row is an example.
    const bool has_text = marks.of_text != MarkOfDoubt(doubt, "", 0);
    const auto same = std::ranges::find(open->example_marks, marks.of_text);
    if (has_text && same != open->example_marks.end()) {
      ++open->examples[same - open->example_marks.begin()].rows;
    } else if (open->examples.size() < kMostExamplesOfDoubt) {
      const auto [whose, value] = records_.AsItStands(row, doubt.column);
      open->example_marks.push_back(marks.of_text);
      open->examples.push_back({row.line, whose, value, 1});
      open->example_rows.push_back({.reason = kCaseDoubt,
                                    .evidence = value,
                                    .origin = fmt::to_string(row.line),
                                    .row = std::make_shared<const HeldRecord>(HeldRecord{
                                        .number = row.key, .record = *row.record, .written = row.written})});
    }
  }
}

bool TableDoubts::AddLate(Refusal warning) {
  if (!IsDoubt(warning.reason)) return true;
  if (!known_.late.empty()) return false;
  if (warning.line == records_.table().header().line) warning.line = 0;
  NameDoubtedSlots(mapping_, {&warning, 1});
  const uint64_t mark = MarkOfDoubt(warning, "", 0);
  if (StoredAnswer(warning, {0, mark, mark}) == DoubtAnswer::kReal) return false;
  found_.late.push_back(std::move(warning));
  return true;
}

}  // namespace symbolon::office
