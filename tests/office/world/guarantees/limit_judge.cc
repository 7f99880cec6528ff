#include "tests/office/world/guarantees/limit_judge.h"

#include <fmt/format.h>

#include <algorithm>

#include "tests/office/world/stage.h"
#include "tests/office/world/violation.h"

namespace symbolon::world::guarantees {
namespace {

constexpr std::array kChanges = {Change::kCorrection, Change::kRevocation, Change::kLifting};
constexpr int kHoursCounted = 24;
constexpr char kSuspension[] = "(suspension)";

const char* NameOf(Change change) {
  return std::array{"corrections", "revocations", "liftings"}[static_cast<int>(change)];
}

int QuestionsOf(const std::string& source, const View& view) {
  return static_cast<int>(
      std::ranges::count(view.questions, source, [](const auto& one) { return one.second; }));
}

}  // namespace

// One run of a table. It is checked against the account as it was before, and then entered there.
class LimitJudge::Run {
 public:
  Run(LimitJudge& judge, const Job& job, const Findings& findings, const View& before, const View& now)
      : judge_(judge),
        account_(judge.accounts_[job.source]),
        job_(job),
        findings_(findings),
        before_(before),
        now_(now) {}

  void Check() const;
  void Enter();

 private:
  // The records of one kind of change. Those that are surely confirmed are left out.
  struct Tally {
    int made = 0;       // without any confirmation
    int may_be = 0;     // made, left out, or perhaps either
    int left_out = 0;   // surely
    int confirmed = 0;  // made with a confirmation
  };

  bool IsMade(Item item) const;
  bool MayBeWanted(Item item) const;
  bool MayBeConfirmed(Item item) const;
  bool IsConfirmed(Item item) const;
  bool MayBeOldFile() const;
  Tally TallyOf(Change change) const;
  int Counted(Change change, int Count::*bound, int hours = kHoursCounted) const;
  bool MayBePastLimit(Change change) const;

  void CheckCount(Change change) const;
  void CheckOldFile(int record) const;
  void CheckNumber(int record) const;
  void NoteReached(Change change) const;
  void EnterNumbers();
  void EnterWaiting(Item item);
  void EnterChanges(int record);

  LimitJudge& judge_;
  Account& account_;
  const Job& job_;
  const Findings& findings_;
  const View &before_, &now_;
};

bool LimitJudge::Run::IsMade(Item item) const {
  const Seen &before = before_.records[item.first], &now = now_.records[item.first];
  if (item.second == Change::kCorrection) return before.IsLive() && now.attestation != before.attestation;
  if (item.second == Change::kRevocation) return before.IsLive() && now.status == Status::kRevoked;
  return before.status == Status::kRevoked ? now.IsLive()
                                           : before.IsLive() && findings_.lifted.contains(item.first);
}

bool LimitJudge::Run::MayBeWanted(Item item) const {
  const Row& row = job_.rows.at(item.first);
  const Seen& before = before_.records[item.first];
  if (IsMade(item) || findings_.left_out.contains(item)) return true;
  if (item.second == Change::kRevocation)
    return row.status == Status::kRevoked && before.status != Status::kRevoked;
  const bool may_return = job_.again && !before.IsLive() && row.status != Status::kRevoked;
  if (item.second == Change::kLifting)
    return may_return || findings_.may_count.contains(item.first) ||
           (row.is_refused && row.status == Status::kValid && before.IsSuspendedBy(job_.source));
  const bool differs =
      !before.ValueOf(job_.dropped).empty() || std::ranges::any_of(row.values, [&](const auto& one) {
        return before.ValueOf(one.first) != one.second;
      });
  return differs && job_.corrects && !job_.only_statuses && (before.IsLive() || may_return);
}

bool LimitJudge::Run::MayBeConfirmed(Item item) const {
  const auto confirmed = account_.confirmed.find(item);
  if (confirmed == account_.confirmed.end()) return false;
  if (item.second != Change::kCorrection) return true;
  const Seen& now = now_.records[item.first];
  return std::ranges::any_of(confirmed->second.rows, [&](const Values& row) {
    return std::ranges::all_of(ChangedAttributes(before_.records[item.first], now),
                               [&](const std::string& name) {
                                 return now.ValueOf(name) == (row.contains(name) ? row.at(name) : "");
                               });
  });
}

bool LimitJudge::Run::IsConfirmed(Item item) const {
  const auto confirmed = account_.confirmed.find(item);
  return confirmed != account_.confirmed.end() && confirmed->second.is_sure &&
         (item.second != Change::kCorrection ||
          confirmed->second.rows.contains(job_.rows.at(item.first).values));
}

bool LimitJudge::Run::MayBeOldFile() const {
  const auto first = account_.first_sent.find(job_.table);
  return !job_.only_statuses && first != account_.first_sent.end() &&
         std::ranges::any_of(account_.last_touched, [&](const auto& one) {
           return job_.rows.contains(one.first) && one.second > first->second;
         });
}

LimitJudge::Run::Tally LimitJudge::Run::TallyOf(Change change) const {
  Tally tally;
  for (const auto& [record, row] : job_.rows) {
    const Item item{record, change};
    if (IsMade(item)) ++(MayBeConfirmed(item) ? tally.confirmed : tally.made);
    if (MayBeWanted(item) && !IsConfirmed(item)) ++tally.may_be;
    if (findings_.left_out.contains(item)) ++tally.left_out;
  }
  return tally;
}

int LimitJudge::Run::Counted(Change change, int Count::*bound, int hours) const {
  int sum = 0;
  for (const Count& count : account_.counts) {
    if (count.change == change && judge_.hour_ - count.hour < hours) sum += count.*bound;
  }
  return sum;
}

bool LimitJudge::Run::MayBePastLimit(Change change) const {
  const int may_be = TallyOf(change).may_be;
  return may_be > 0 && (Counted(change, &Count::most) + may_be > *job_.limit ||
                        (change != Change::kRevocation && MayBeOldFile()));
}

void LimitJudge::Run::CheckCount(Change change) const {
  const Tally tally = TallyOf(change);
  const int earlier = Counted(change, &Count::least);
  const std::string what =
      fmt::format("; {} of {}: {} made, {} left out, {} earlier, limit {}", NameOf(change), job_.source,
                  tally.made, tally.left_out, earlier, *job_.limit);
  Demand(tally.made == 0 || earlier + tally.made <= *job_.limit,
         "limit: a day's runs change more than the limit allows" + what);
  if (tally.left_out == 0) return;
  for (const Item& item : findings_.left_out) {
    Demand(
        item.second != change || !IsConfirmed(item),
        fmt::format("limit: a confirmed change is not applied{}, {}", what, now_.records[item.first].title));
  }
  Demand(MayBePastLimit(change), "limit: changes wait although they are within the limit" + what);
  Demand(tally.made == 0 || (change != Change::kRevocation && MayBeOldFile()),
         "limit: a run past the limit applies some of that kind" + what);
}

void LimitJudge::Run::CheckOldFile(int record) const {
  const auto first = account_.first_published.find(job_.table);
  if (job_.only_statuses || first == account_.first_published.end()) return;
  const auto check = [&](const std::string& name, Change change) {
    const auto standing = account_.standing.find({record, name});
    Demand(standing == account_.standing.end() || standing->second < first->second ||
               !IsMade({record, change}) || MayBeConfirmed({record, change}),
           fmt::format("limit: an old file reverses a later one; {}, {}", now_.records[record].title, name));
  };
  if (before_.records[record].IsLive()) check(kSuspension, Change::kLifting);
  for (const std::string& name : ChangedAttributes(before_.records[record], now_.records[record])) {
    if (name != job_.dropped) check(name, Change::kCorrection);
  }
}

// Only neighbours arrive revoked, and nothing else holds their rows back. A list of statuses publishes no valid row.
void LimitJudge::Run::CheckNumber(int record) const {
  const auto ended = judge_.ended_numbers_.find(record);
  if (ended == judge_.ended_numbers_.end() || ended->second ||
      before_.records[record].status != Status::kAbsent || job_.rows.at(record).status != Status::kValid ||
      !job_.is_applied || job_.is_spoilt || job_.only_statuses)
    return;
  Demand(now_.records[record].status == Status::kValid,
         "limit: a revoked row past the limit has ended a number; " + now_.records[record].title);
  judge_.reached_.Note(Reached::kNumberIsSpared);
}

void LimitJudge::Run::NoteReached(Change change) const {
  const Tally tally = TallyOf(change);
  const int limit = *job_.limit, earlier = Counted(change, &Count::least);
  Reached& reached = judge_.reached_;
  reached.Note(Reached::kAtTheLimit, tally.made > 0 && earlier + tally.made == limit);
  reached.Note(Reached::kNextDay,
               tally.made > 0 && Counted(change, &Count::least, 2 * kHoursCounted) + tally.made > limit);
  reached.Note(Reached::kConfirmedIsApplied, tally.confirmed > limit);
  if (tally.left_out == 0) return;
  reached.Note(std::array{Reached::kCorrectionsWait, Reached::kRevocationsWait,
                          Reached::kLiftingsWait}[static_cast<int>(change)]);
  reached.Note(Reached::kEarlierRunsCount, tally.may_be <= limit && earlier + tally.left_out > limit);
  reached.Note(Reached::kOldFile, Counted(change, &Count::most) + tally.may_be <= limit);
  reached.Note(Reached::kDefaultLimit, limit == kDefaultLimit && earlier + tally.left_out > limit);
  reached.Note(Reached::kRefusedTable, !job_.is_applied);
  reached.Note(Reached::kDecide, job_.decides_valid);
  reached.Note(Reached::kOthersStillWait, tally.confirmed > 0 || !account_.confirmed.empty());
}

void LimitJudge::Run::Check() const {
  if (!job_.limit) return Demand(!job_.is_past_limit, "limit: an older mapping has a limit; " + job_.source);
  for (const Change change : kChanges) {
    CheckCount(change);
    NoteReached(change);
  }
  for (const auto& [record, row] : job_.rows) {
    CheckOldFile(record);
    CheckNumber(record);
  }
  if (!job_.is_past_limit) return;
  Demand(std::ranges::any_of(kChanges, [&](Change change) { return MayBePastLimit(change); }),
         "limit: a run within the limit asks; " + job_.source);
  Demand(!job_.has_succeeded, "limit: a run past the limit exits with 0; " + job_.source);
  Demand(QuestionsOf(job_.source, now_) > 0, "limit: a run past the limit opens no case; " + job_.source);
}

// Nobody sees whether a number has ended until a valid row has it.
void LimitJudge::Run::EnterNumbers() {
  std::vector<int> arrivals;
  int sure = 0;
  for (const auto& [record, row] : job_.rows) {
    if (row.status != Status::kRevoked || before_.records[record].status != Status::kAbsent) continue;
    arrivals.push_back(record);
    const bool is_news = !judge_.ended_numbers_[record] && !row.is_refused;
    if (is_news && !MayBeConfirmed({record, Change::kRevocation})) ++sure;
  }
  const Tally tally = TallyOf(Change::kRevocation);
  const bool is_past_limit =
      job_.limit && account_.has_published &&
      Counted(Change::kRevocation, &Count::least) + tally.made + tally.left_out + sure > *job_.limit;
  for (const int record : arrivals)
    judge_.ended_numbers_[record] |= !is_past_limit || MayBeConfirmed({record, Change::kRevocation});
}

// A table replaces the question, and the confirmation, for the records that it lists.
void LimitJudge::Run::EnterWaiting(Item item) {
  const Row& row = job_.rows.at(item.first);
  if (findings_.left_out.contains(item)) {
    account_.asked[item] = {{row.values}, true};
    account_.confirmed.erase(item);
    return;
  }
  const bool was_read =
      job_.is_applied && !row.is_refused && (item.second != Change::kCorrection || job_.corrects) &&
      (item.second != Change::kLifting || job_.again || before_.records[item.first].IsLive());
  const bool is_settled = IsMade(item) || (was_read && !MayBeWanted(item));
  for (Question* const question : {&account_.asked, &account_.confirmed}) {
    if (is_settled) question->erase(item);
    if (question->contains(item)) question->at(item).is_sure = false;
  }
  if (!is_settled && job_.is_past_limit && MayBeWanted(item)) account_.asked[item].rows.insert(row.values);
}

void LimitJudge::Run::EnterChanges(int record) {
  const Seen &before = before_.records[record], &now = now_.records[record];
  // An old file also reverses a later run that has only repeated a suspension.
  const bool suspends = job_.rows.at(record).status == Status::kSuspended && now.IsSuspendedBy(job_.source);
  if (now.attestation != before.attestation || now.causes != before.causes || suspends)
    account_.last_touched[record] = account_.runs;
  if (IsMade({record, Change::kCorrection})) {
    for (const std::string& name : ChangedAttributes(before, now))
      account_.standing[{record, name}] = account_.runs;
  }
  if (job_.rows.at(record).status == Status::kSuspended && before.IsLive() &&
      !before.IsSuspendedBy(job_.source) && now.IsSuspendedBy(job_.source))
    account_.standing[{record, kSuspension}] = account_.runs;
}

void LimitJudge::Run::Enter() {
  EnterNumbers();
  for (const Change change : kChanges) {
    Count count{judge_.hour_, change, job_.limit ? TallyOf(change).made : 0};
    for (const auto& [record, row] : job_.rows) {
      const bool is_unseen =
          before_.records[record].status == Status::kAbsent && MayBeWanted({record, change});
      const bool returns = change == Change::kCorrection && IsMade({record, Change::kLifting}) &&
                           MayBeWanted({record, change});
      const bool may_count = change == Change::kLifting && findings_.may_count.contains(record);
      if ((IsMade({record, change}) || is_unseen || returns || may_count) && !IsConfirmed({record, change}))
        ++count.most;
    }
    account_.counts.push_back(count);
  }
  ++account_.runs;
  account_.has_published |= job_.publication != 0;
  account_.first_sent.emplace(job_.table, account_.runs);
  if (job_.publication != 0) account_.first_published.emplace(job_.table, account_.runs);
  const auto sure_ones = [&] {
    return std::ranges::count_if(account_.asked, [](const auto& one) { return one.second.is_sure; });
  };
  const auto sure_before = sure_ones();
  for (const auto& [record, row] : job_.rows) {
    for (const Change change : kChanges) EnterWaiting({record, change});
    EnterChanges(record);
  }
  judge_.reached_.Note(Reached::kPartlyReplaced,
                       sure_ones() > 0 && sure_ones() < sure_before && !job_.is_past_limit);
  judge_.reached_.Note(Reached::kQuestionEnds, sure_before > 0 && account_.asked.empty());
}

void LimitJudge::NoteConfirmation(const std::string& source, const Question& read, bool is_late) {
  Account& account = accounts_[source];
  for (const auto& [item, waiting] : read) {
    const auto asked = account.asked.find(item);
    if (asked == account.asked.end()) continue;
    Waiting& confirmed = account.confirmed[item];
    confirmed.is_sure = waiting.is_sure && !is_late;
    if (confirmed.is_sure) confirmed.rows.clear();
    confirmed.rows.insert(waiting.rows.begin(), waiting.rows.end());
    // The answer to a question that has changed may count for what was read, or not at all.
    if (item.second != Change::kCorrection || std::ranges::includes(waiting.rows, asked->second.rows))
      asked->second.is_sure = false;
  }
  if (!is_late) account.asked.clear();
}

void LimitJudge::NoteUndoing(const Job& job) {
  Account& account = accounts_[job.source];
  std::erase_if(account.first_published, [&](const auto& one) { return one.second == account.runs; });
  // Whether undone changes still count is not promised.
  for (size_t i = 1; i <= kChanges.size(); ++i) account.counts[account.counts.size() - i].least = 0;
}

// A change that waits may lose its point when somebody else changes the record.
void LimitJudge::ForgetOvertaken(const Job* job, const View& before, const View& now) {
  for (auto& [source, account] : accounts_) {
    if (job != nullptr && job->source == source) continue;
    const auto has_lost_suspension = [&](int record) {
      return before.records[record].IsSuspendedBy(source) && !now.records[record].IsSuspendedBy(source);
    };
    for (Question* const question : {&account.asked, &account.confirmed}) {
      for (auto& [item, waiting] : *question) {
        const Seen &was = before.records[item.first], &is = now.records[item.first];
        if (!is.IsLive() || (item.second == Change::kCorrection ? is.attestation != was.attestation
                                                                : has_lost_suspension(item.first)))
          waiting.is_sure = false;
      }
    }
    for (int record = 0; record < std::ssize(now.records); ++record) {
      for (const std::string& name : ChangedAttributes(before.records[record], now.records[record]))
        account.standing.erase({record, name});
      if (has_lost_suspension(record)) account.standing.erase({record, kSuspension});
    }
  }
}

void LimitJudge::CheckQuestions(const View& now) const {
  for (const auto& [source, account] : accounts_) {
    const int open = QuestionsOf(source, now);
    Demand(open <= 1, "limit: a source has two questions; " + source);
    Demand(open == 0 || !account.asked.empty(), "limit: a question stays although nothing waits; " + source);
    for (const auto& [item, waiting] : account.asked) {
      Demand(open == 1 || !waiting.is_sure,
             fmt::format("limit: the question has vanished; {} of {}, {}", NameOf(item.second), source,
                         now.records[item.first].title));
    }
  }
}

void LimitJudge::SeeAfterJob(const Job& job, const Findings& findings, const View& before, const View& now) {
  if (job.is_table) {
    Run run(*this, job, findings, before, now);
    run.Check();
    run.Enter();
  }
  ForgetOvertaken(job.is_table ? &job : nullptr, before, now);
  CheckQuestions(now);
}

void LimitJudge::SeeAfterClerk(const View& before, const View& now) {
  ForgetOvertaken(nullptr, before, now);
  CheckQuestions(now);
}

}  // namespace symbolon::world::guarantees
