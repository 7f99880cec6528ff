#pragma once
// Checks the office's three guarantees, and that restriction comes before tags. It remembers who has decided what, and knows
// none of the product's rules: it never says whether a new row waits, or whose value a merge takes.

#include "tests/office/world/guarantees/limit_judge.h"

namespace symbolon::world::guarantees {

inline constexpr char kClerk[] = "clerk", kOpenCrvs[] = "OpenCRVS";
// All acts here have one user, who may take back their own error with a table.
inline constexpr char kClerkInError[] = "clerk, in error";

inline std::string SourceOfCause(const std::string& cause) {
  return cause.substr(0, cause.find(kProvisional));
}

// What has been decided about one record. People and sources go by the names in Job::source.
struct Decisions {
  // Each key is a source, a source and kProvisional, or kClerk and a ground. The value is the ground.
  std::map<std::string, std::string> suspensions;
  std::set<std::string> revokers;
  // The last row of these sources may have revoked the record, which was suspended then. It needs a case once it is valid.
  std::set<std::string> doubtful_revokers;
  std::optional<int> survivor;
  bool is_adopted = false;
  std::set<std::string> followers;  // These sources have had a row with the adopted child's family name.
  // By source, these are the cells of its last suspended or revoked row, unless it has called the record valid since.
  std::map<std::string, std::string> ending_rows;
  // By source, a run has lacked that row, which suspends. The value says whether that run has surely counted as one.
  std::map<std::string, bool> absences;
  std::set<std::string>
      overruled_provisional;  // A clerk has lifted a provisional suspension of these sources.
  std::map<std::string, std::set<std::string>> stated;  // by source: the attributes that it has given a value

  std::map<std::string, std::string> authors;                            // These have set each present value.
  std::map<std::pair<std::string, std::string>, std::string> replacers;  // by attribute and former value
  std::set<std::string> editors;  // These have changed a value since the record was published.
  std::set<std::string>
      only_by_hand;  // A clerk has corrected these attributes, and no source has followed yet.
  std::map<std::string, Row> last_rows;  // by source
  std::map<std::string, Values> listed;  // by source: its last row without a mistake

  bool is_overruled_anew = false;         // A clerk has overruled a source since the last answer about that.
  bool is_refused = false;                // A clerk has dismissed its held row for fraud.
  std::set<Values> refused_rows{};        // A clerk has dismissed these held rows.
  std::set<std::string> refused_returns;  // by source
  std::map<std::string, Values> refused_values;  // by source, while neither its row nor the record changes
  std::map<std::string, std::string> refused_evidence;  // A conflict names the attributes that it asks about.
  std::set<OpenCase> dismissed;

  bool is_restricted = false, was_sent_restricted = false;
  bool is_hidden = false;  // It was restricted from its start.
};

// Each method throws if a guarantee is broken.
class Judge {
 public:
  struct Memory {
    View view;
    std::vector<Decisions> decisions;
    LimitJudge limits;
  };

  Judge(View start, Reached& reached)
      : view_(std::move(start)), decisions_(view_.records.size()), limits_(reached), reached_(reached) {}

  LimitJudge& limits() { return limits_; }
  Memory Remember() const { return {view_, decisions_, limits_}; }
  const View& view() const { return view_; }
  const Decisions& About(int record) const { return decisions_[record]; }
  // Whether a job's row has opened this case.
  bool KnowsRowOf(uint64_t id) const { return questions_.contains(id); }

  // These note a clerk's act. SeeAfterClerk must follow.
  void NoteSuspension(int record, const std::string& ground);
  void NoteReinstatement(int record, const std::string& ground);
  void NoteRevocation(int record, const std::string& ground) {
    decisions_[record].revokers.insert(ground == "error" ? kClerkInError : kClerk);
  }
  void NoteRestriction(int record) { decisions_[record].is_restricted = true; }
  void NoteAdoption(int record) {
    decisions_[record].is_adopted = true;
    decisions_[record].followers.clear();
  }
  void NoteLifting(int record, const std::string& source) {
    decisions_[record].is_overruled_anew = true;
    decisions_[record].suspensions.erase(source);
    if (source.ends_with(kProvisional))
      decisions_[record].overruled_provisional.insert(SourceOfCause(source));
  }
  void NoteReturn(int record);
  void NoteDuplicate(int duplicate, int survivor);
  void NoteDismissal(uint64_t id, const std::string& ground, const View& now);

  void SeeAfterClerk(const View& now);
  // Only these two answers change a record's status.
  void SeeAfterConfirmation(const std::string& source, const View& now);
  void SeeAfterDiscard(const std::string& source, const View& now);
  void SeeAfterAnswer(const View& now);
  // The job was the only act since `before`.
  void SeeAfterUndoing(const Job& job, const Memory& before, const View& now);
  void SeeAfterAccepting(uint64_t id, const View& now);
  void SeeAfterJob(const Job& job, const View& now);
  // The job's only row, or its table, has a fault. With `lists_as_valid`, the table also calls the record valid.
  void SeeAfterDoubtfulTable(const Job& job, const View& now);

 private:
  // The row behind a case, and the status that its record had then.
  struct Question {
    Job job;
    Status status;
  };

  void SeeAfterHeldTable(const Job& job, const View& now);
  void NoteHeldRow(const Job& job, int record, std::set<Item>& held) const;
  // Whether the job's ground is too slight to lift its source's suspension.
  bool IsTooGrave(const Job& job, int record) const;
  // Whether nobody else has changed a value of the record.
  bool IsUndisputed(const Job& job, int record) const;
  // Returns the values that the row asks for, and that the record lacks in `view`.
  Values AwaitedValues(const Job& job, int record, const View& view) const;
  void CheckPublication(const Job& job, int record, const View& now);
  void CheckReturn(const Job& job, int record, const View& now);
  void CheckChangedValues(const Job& job, int record, const Seen& now) const;
  void CheckAwaitedValues(const Job& job, int record, const View& now) const;
  void CheckSurvivor(const Job& job, int record, const View& now) const;
  // Whether the job says nothing new about these records and their duplicates.
  bool RepeatsRowsAbout(const Job& job, const std::set<int>& records) const;
  bool NewlySuspendsDuplicateOf(const Job& job, int survivor) const;
  void CheckNewCases(const Job& job, const View& now);
  void NoteRow(const Job& job, int record, const Seen& now);
  void NoteStatus(const Job& job, int record, const View& now);
  void NoteValidRow(const Job& job, int record, const Seen& now);
  void NoteAbsences(const Job& job, bool is_whole_run);
  void NoteValues(const std::string& author, int record, const Seen& now);
  void CheckStatuses(const View& now) const;

  View view_;  // before the act that is being judged
  std::vector<Decisions> decisions_;
  std::map<uint64_t, Question> questions_;  // by case
  // Each of two offices answers for its own record of a pair. One of them has yet to answer these cases.
  std::set<uint64_t> half_answered_;
  LimitJudge limits_;
  Reached& reached_;
};

// Tells whether `lost` must leave a suspension with this ground.
bool IsGrave(const std::string& ground);

}  // namespace symbolon::world::guarantees
