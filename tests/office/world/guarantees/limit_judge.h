#pragma once
// Checks the limit on the runs of a source whose mapping has version 4, and the question that stands for what a run has left out.
// It counts what users see. Where they cannot tell whether a change waits, it demands neither.

#include <vector>

#include "tests/office/world/guarantees/reached.h"
#include "tests/office/world/guarantees/view.h"

namespace symbolon::world::guarantees {

// Each of these is counted by itself.
enum class Change : uint8_t { kCorrection, kRevocation, kLifting };
// A change of the record of one entry.
using Item = std::pair<int, Change>;

// What the judge of the guarantees has concluded about a run.
struct Findings {
  std::set<Item> left_out{};  // Only the limit excuses that these changes are not made.
  std::set<int> may_count{};  // These records have lost a suspension that may have been an ordinary one.
  std::set<int> lifted{};     // These records have lost an ordinary suspension of the source.
};

// Each method throws if a rule is broken.
class LimitJudge {
 public:
  // A change that waits, or that a person has confirmed.
  struct Waiting {
    std::set<Values> rows;  // A correction takes its values from one of these.
    bool is_sure = false;
    bool operator==(const Waiting&) const = default;
  };
  using Question = std::map<Item, Waiting>;

  explicit LimitJudge(Reached& reached) : reached_(reached) {}

  const Question& QuestionOf(const std::string& source) { return accounts_[source].asked; }

  void NoteHours(int hours) { hour_ += hours; }
  // The person has `read` the question as it was then. If the answer `is_late`, a run has come in between.
  void NoteConfirmation(const std::string& source, const Question& read, bool is_late);
  void NoteDiscard(const std::string& source) { accounts_[source].asked.clear(); }
  // The job's publication, which was the newest of its source, is undone.
  void NoteUndoing(const Job& job);

  void SeeAfterJob(const Job& job, const Findings& findings, const View& before, const View& now);
  void SeeAfterClerk(const View& before, const View& now);

 private:
  // Of one kind of change in one run, at least and at most so many count.
  struct Count {
    int hour = 0;
    Change change{};
    int least = 0, most = 0;
  };
  // Runs are numbered from 1.
  struct Account {
    Question asked, confirmed;
    std::vector<Count> counts;
    int runs = 0;
    bool has_published = false;
    std::map<std::string, int> first_sent, first_published;  // the run, by the text of its table
    std::map<int, int> last_touched;                         // by entry: the last run that has changed it
    // By entry and attribute, or kSuspension: the run whose correction or ordinary suspension still stands.
    std::map<std::pair<int, std::string>, int> standing;
  };
  class Run;

  void ForgetOvertaken(const Job* job, const View& before, const View& now);
  void CheckQuestions(const View& now) const;

  Reached& reached_;
  std::map<std::string, Account> accounts_;  // by source
  // By entry, whether a revoked row may have ended its number. It has only the entries that have had such a row.
  std::map<int, bool> ended_numbers_;
  int hour_ = 0;
};

}  // namespace symbolon::world::guarantees
