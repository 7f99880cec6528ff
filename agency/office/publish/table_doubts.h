// Applies the answers to a table's doubts (tables/doubts.h), and gathers the rows that the other doubts hold.
#pragma once

#include <absl/container/flat_hash_map.h>

#include <map>
#include <span>
#include <vector>

#include "office/model/case.h"
#include "office/model/run_memory.h"
#include "office/model/table_outcome.h"
#include "tables/importer.h"

namespace symbolon::office {

// What is known about a table's doubts before it is read. The data must outlive the reading.
struct KnownDoubts {
  const RunMemory* memory = nullptr;      // It has the answers that the source's earlier tables got.
  std::span<const StatedAnswer> given{};  // A person has answered these about this very table.
  std::span<const Refusal>
      late{};  // An earlier reading has found these after its last row (FoundDoubts::late).
};

struct FoundDoubts {
  struct Open {
    OpenDoubt doubt{};
    std::vector<DoubtQuestion::Example> examples{};  // They have different texts.
    std::vector<Case> example_rows{};                // The vault keeps the same examples in this form.
    std::vector<uint64_t> example_marks{};
  };

  std::vector<Open> open{};
  std::map<uint64_t, DoubtAnswer>
      answers{};  // KnownDoubts::given, by the marks of the rows that they have settled
  // These doubts showed only after the last row, so they have held nothing. The line 0 stands for all rows.
  std::vector<Refusal> late{};
};

// The answer "real" to a doubt that needs a person is also stored under this mark, which the published record shows without
// its table. `number` is its MarkOfNumber.
uint64_t MarkOfRealRecord(const identity::RecordType& type, uint64_t number, identity::RejectCode doubt);

// Returns the question about a doubt, without examples.
DoubtQuestion QuestionOfDoubt(const OpenDoubt& doubt);
std::vector<DoubtQuestion> QuestionsWithExamples(const FoundDoubts& found);

// Tells what the answer "none" has done to a row. Both parts are empty if it has no such answer.
struct EmptiedRow {
  std::optional<ImportedRow>
      with_all_cells{};             // The row is read without some cells, and this was its first reading.
  std::vector<Refusal> refusals{};  // Without those cells it would have these faults, so it keeps them.
};

// Serves one reading of a table. Only Prepare is thread-safe.
class TableDoubts {
 public:
  // `mapping` and `records` must outlive this object.
  TableDoubts(const Mapping& mapping, const RecordReader& records, const KnownDoubts& known);

  // Adds the late doubts to a good row, and converts it again without the cells that mean "none".
  EmptiedRow Prepare(RowInWork& row) const;
  // Takes the doubts that are answered as real out of a good row's warnings, and returns them.
  std::vector<Refusal> Settle(RowInWork& row) const;
  // Keeps `answer` for the later tables, as far as a person has given it to these doubts of the row.
  void KeepGiven(const RowInWork& row, std::span<const Refusal> doubts, DoubtAnswer answer);

  // Tells whether one of the doubts that stop this row has this answer.
  bool HasAnswer(const RowInWork& row, std::span<const Refusal> doubts, DoubtAnswer answer) const;
  void Hold(const RowInWork& row, std::span<const Refusal> doubts);

  // Takes a warning that only the whole table shows. Returns false if it needs no report, because it is a doubt that is
  // answered as real, or that the rows have had already.
  bool AddLate(Refusal warning);

  FoundDoubts Finish() { return std::move(found_); }

 private:
  OpenDoubt::Row MarksOf(const RowInWork& row, const Refusal& doubt) const;
  std::optional<DoubtAnswer> StoredAnswer(const Refusal& doubt, const OpenDoubt::Row& marks) const;
  std::optional<DoubtAnswer> AnswerTo(const Refusal& doubt, const OpenDoubt::Row& marks) const;
  std::optional<DoubtAnswer> AnswerAmong(std::span<const StatedAnswer> answers, const Refusal& doubt) const;
  bool MayBeNone(const Refusal& doubt) const;
  void AddLateDoubts(RowInWork& row) const;
  // Adds the positions of the doubted cells to RowInWork::emptied.
  void Empty(const Refusal& doubt, RowInWork& row) const;

  const Mapping& mapping_;
  const RecordReader& records_;
  const KnownDoubts known_;
  const std::vector<StatedAnswer> of_mapping_;  // by the names that doubts give their columns
  absl::flat_hash_map<uint64_t, std::vector<Refusal>> late_by_line_;
  FoundDoubts found_;
};

}  // namespace symbolon::office
