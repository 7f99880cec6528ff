#pragma once
// Checks the limit on a source's runs, and the question that stands for its held rows. It counts what users see. Where they
// cannot tell whether a row counts or is held, it demands neither.

#include <tuple>
#include <vector>

#include "tests/office/world/guarantees/reached.h"
#include "tests/office/world/guarantees/view.h"

namespace symbolon::world::guarantees {

// The limit counts each of these by itself, but for new rows.
enum class Change : uint8_t { kCorrection, kRevocation, kLifting, kSuspension, kMisfit, kNewRow };
// A change of the record of one entry.
using Item = std::pair<int, Change>;
// This stands for the entry of a row that is about none.
inline constexpr int kOtherRow = -1;

// Each method throws if a rule is broken.
class LimitJudge {
 public:
  // A row that is held, or that a person has let through.
  struct Waiting {
    std::set<Values> rows;  // A correction takes its values from one of these.
    bool is_sure = false;
    bool operator==(const Waiting&) const = default;
  };
  using Question = std::map<Item, Waiting>;

  explicit LimitJudge(Reached& reached) : reached_(reached) {}

  const Question& QuestionOf(const std::string& source) { return accounts_[source].asked; }
  // Whether a clerk may have kept the published value against this one.
  bool MayBeKept(const std::string& source, const std::string& name, const std::string& value) const;
  // Whether these cells of a row have such a value.
  bool MayHaveKeptValue(const std::string& source, const std::string& cells) const;
  // Whether a person may have let a table through that settles the record's provisional suspension when it comes again.
  bool MayAwaitTable(const std::string& source, int record) const;
  // Whether the job's table has come before, and a person may since have confirmed that the record ends.
  bool MayPrecedeConfirmation(const Job& job, int record) const;

  void NoteHours(int hours) { hour_ += hours; }
  // These note the three answers. `view` has the records as they are published.
  void NoteConfirmation(const std::string& source, const View& view);
  void NoteKeeping(const std::string& source, const std::string& name, const View& view);
  void NoteDiscard(const std::string& source);
  // The source's next table may list any record, although the judge is told of none.
  void NoteUnknownRows(const std::string& source);
  // The job's publication, which was the newest of its source, is undone.
  void NoteUndoing(const Job& job);

  // If the table is held, `held` has the changes that it would surely have made.
  void SeeAfterJob(const Job& job, const std::set<Item>& held, const View& before, const View& now);
  void SeeAfterClerk(const View& before, const View& now);

 private:
  // These records have surely counted in a run, and at most so many changes have.
  struct Count {
    int hour = 0;
    std::set<int> surely{};
    int most = 0;
  };
  // Runs are numbered from 1. A held table is none.
  struct Account {
    Question asked, confirmed, released;  // A released row is counted afresh.
    std::set<int>
        awaiting;  // These were suspended provisionally at such an answer, and no table has been applied since.
    std::map<Change, std::vector<Count>> counts;
    std::vector<Count> provisional;
    int runs = 0;
    bool has_published = false;
    std::map<std::string, int> first_sent, first_published;  // the run, by the text of its table
    std::map<int, int> last_touched;                         // by entry: the last run that has changed it
    // By entry and attribute, or kSuspension: the run whose correction or ordinary suspension still stands.
    std::map<std::pair<int, std::string>, int> standing;
    std::set<std::pair<std::string, std::string>> may_be_kept;  // attributes, with the values of rows
    std::set<Values>
        held_misfits{};  // The question names the values of refused rows too, so a clerk can keep theirs.
    // These are surely kept: an entry, an attribute, its published value, and the row's.
    std::set<std::tuple<int, std::string, std::string, std::string>> kept;
  };
  class Run;

  // Closes the source's question, and returns its rows.
  Question LetThrough(const std::string& source, const View& view);
  void ForgetOvertaken(const Job* job, const View& before, const View& now);
  void CheckQuestions(const View& now) const;

  Reached& reached_;
  std::map<std::string, Account> accounts_;  // by source
  // By entry, whether a revoked row may have ended its number. It has only the entries that have had such a row.
  std::map<int, bool> ended_numbers_;
  int hour_ = 0;
};

}  // namespace symbolon::world::guarantees
