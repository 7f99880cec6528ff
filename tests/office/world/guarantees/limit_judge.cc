#include "tests/office/world/guarantees/limit_judge.h"

#include <fmt/format.h>

#include <algorithm>

#include "tests/office/world/violation.h"

namespace symbolon::world::guarantees {
namespace {

constexpr std::array kCounted = {Change::kCorrection, Change::kRevocation, Change::kLifting,
                                 Change::kSuspension, Change::kMisfit};
constexpr std::array kChanges = {Change::kCorrection, Change::kRevocation, Change::kLifting,
                                 Change::kSuspension, Change::kMisfit,     Change::kNewRow};
constexpr int kHoursShared = 20;
constexpr char kSuspension[] = "(suspension)";

const char* NameOf(Change change) {
  return std::array{
      "corrections", "revocations", "liftings", "suspensions", "misfits", "new rows"}[static_cast<int>(
      change)];
}

int QuestionsOf(const std::string& source, const View& view) {
  return static_cast<int>(
      std::ranges::count(view.questions, source, [](const auto& one) { return one.second; }));
}

bool HasEnding(const LimitJudge::Question& question, int record) {
  return question.contains({record, Change::kRevocation}) || question.contains({record, Change::kSuspension});
}

bool HasSureRow(const LimitJudge::Question& question) {
  return std::ranges::any_of(question, [](const auto& one) { return one.second.is_sure; });
}

}  // namespace

// One table. It is checked against the account as it was before, and then entered there.
class LimitJudge::Run {
 public:
  Run(LimitJudge& judge, const Job& job, const std::set<Item>& held, const View& before, const View& now)
      : judge_(judge),
        account_(judge.accounts_[job.source]),
        job_(job),
        held_(held),
        before_(before),
        now_(now) {}

  void Check() const;
  void Enter();

 private:
  bool IsMade(Item item) const;
  bool MayBeWanted(Item item) const;
  bool MayBeConfirmed(Item item) const;
  bool IsConfirmed(Item item) const;
  bool MayBeOldFile() const;
  // Both leave out what is confirmed.
  std::set<int> SurelyCounted(Change change) const;
  int MostCounted(Change change) const;
  // Sums up the runs of the last `hours`.
  Count Earlier(const std::vector<Count>& counts, int hours = kHoursShared) const;
  std::set<int> NewlyProvisional() const;

  void CheckCount(Change change) const;
  void CheckOldFile(int record) const;
  void CheckNumber(int record) const;
  void CheckKeptValues(int record) const;
  void CheckReasonToHold() const;
  void CheckProvisional() const;
  void EnterRun();
  void EnterWaiting(Item item);
  void EnterChanges(int record);

  LimitJudge& judge_;
  Account& account_;
  const Job& job_;
  const std::set<Item>& held_;
  const View &before_, &now_;
};

bool LimitJudge::Run::IsMade(Item item) const {
  const Seen &before = before_.records[item.first], &now = now_.records[item.first];
  switch (item.second) {
    case Change::kCorrection:
      return before.IsLive() && now.attestation != before.attestation;
    case Change::kRevocation:
      return before.IsLive() && now.status == Status::kRevoked;
    case Change::kLifting:
      return now.IsLive() && (before.status == Status::kRevoked ||
                              (before.IsSuspendedBy(job_.source) && !now.IsSuspendedBy(job_.source)));
    case Change::kSuspension:
      return before.IsLive() && now.IsLive() && !before.IsSuspendedBy(job_.source) &&
             !before.InheritsSuspensionOf(job_.source) && now.IsSuspendedBy(job_.source);
    case Change::kMisfit:
      return false;
    case Change::kNewRow:
      return before.status == Status::kAbsent && now.status != Status::kAbsent;
  }
  return false;
}

bool LimitJudge::Run::MayBeWanted(Item item) const {
  const Row& row = job_.rows.at(item.first);
  const Seen& before = before_.records[item.first];
  if (IsMade(item) || held_.contains(item)) return true;
  const bool is_new = before.status == Status::kAbsent;
  const bool may_return = job_.again && !before.IsLive() && row.status != Status::kRevoked;
  const bool differs = std::ranges::any_of(
      row.values, [&](const auto& one) { return before.ValueOf(one.first) != one.second; });
  switch (item.second) {
    case Change::kCorrection:
      return differs && job_.corrects && !job_.only_statuses && (before.IsLive() || may_return);
    case Change::kRevocation:
      return row.status == Status::kRevoked && before.status != Status::kRevoked;
    case Change::kLifting:
      return may_return || (row.status == Status::kValid &&
                            (before.IsSuspendedBy(job_.source) || before.InheritsSuspensionOf(job_.source)));
    case Change::kSuspension:
      return row.status == Status::kSuspended && !is_new && !before.IsSuspendedBy(job_.source);
    case Change::kMisfit:
      return is_new ? before.is_birth && !job_.only_statuses : differs && job_.refusals > 0;
    case Change::kNewRow:  // A row that would open a case is held like one.
      return !before.IsLive() || differs;
  }
  return false;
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

// Nobody sees a revoked row end a number, but it counts unless it is in the source's first table.
std::set<int> LimitJudge::Run::SurelyCounted(Change change) const {
  std::set<int> records;
  for (const auto& [record, row] : job_.rows) {
    const auto ended = judge_.ended_numbers_.find(record);
    const bool ends_number = change == Change::kRevocation && row.status == Status::kRevoked &&
                             before_.records[record].status == Status::kAbsent && job_.is_applied &&
                             account_.has_published && !row.is_refused && !job_.only_statuses &&
                             (ended == judge_.ended_numbers_.end() || !ended->second);
    if ((IsMade({record, change}) || ends_number) && !MayBeConfirmed({record, change}))
      records.insert(record);
  }
  return records;
}

int LimitJudge::Run::MostCounted(Change change) const {
  const auto counts = [&](const auto& row) {
    return MayBeWanted({row.first, change}) && !IsConfirmed({row.first, change});
  };
  return static_cast<int>(std::ranges::count_if(job_.rows, counts)) +
         (change == Change::kMisfit ? job_.other_rows : 0);
}

LimitJudge::Count LimitJudge::Run::Earlier(const std::vector<Count>& counts, int hours) const {
  Count sum;
  for (const Count& count : counts) {
    if (judge_.hour_ - count.hour >= hours) continue;
    sum.surely.insert(count.surely.begin(), count.surely.end());
    sum.most += count.most;
  }
  return sum;
}

std::set<int> LimitJudge::Run::NewlyProvisional() const {
  std::set<int> records;
  for (const auto& [record, row] : job_.rows) {
    if (now_.records[record].IsProvisionalBy(job_.source) &&
        !before_.records[record].IsProvisionalBy(job_.source))
      records.insert(record);
  }
  return records;
}

void LimitJudge::Run::CheckCount(Change change) const {
  const std::set<int> made = SurelyCounted(change);
  const auto together = [&](int hours) {
    std::set<int> all = Earlier(account_.counts[change], hours).surely;
    all.insert(made.begin(), made.end());
    return std::ssize(all);
  };
  Demand(made.empty() || together(kHoursShared) <= job_.limit,
         fmt::format("limit: a day's runs change more than the limit allows; {} of {}: {} now, {} in all",
                     NameOf(change), job_.source, made.size(), together(kHoursShared)));
  Reached& reached = judge_.reached_;
  reached.Note(Reached::kAtTheLimit, !made.empty() && together(kHoursShared) == job_.limit);
  reached.Note(Reached::kNextDay, !made.empty() && together(2 * kHoursShared) > job_.limit);
  reached.Note(Reached::kConfirmedIsApplied, std::ranges::count_if(job_.rows, [&](const auto& row) {
                                               return IsMade({row.first, change});
                                             }) > job_.limit);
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
  const Seen& now = now_.records[record];
  const bool is_lifted = job_.rows.at(record).status == Status::kValid && now.IsLive() &&
                         before_.records[record].IsProvisionalBy(job_.source) &&
                         !now.IsProvisionalBy(job_.source);
  Demand(!is_lifted ||
             (!IsConfirmed({record, Change::kRevocation}) && !IsConfirmed({record, Change::kSuspension})),
         "limit: an old file overrules a confirmation; " + now.title);
  if (before_.records[record].IsLive()) check(kSuspension, Change::kLifting);
  for (const std::string& name : ChangedAttributes(before_.records[record], now_.records[record]))
    check(name, Change::kCorrection);
}

// Only neighbours arrive revoked, and nothing else holds their rows back. A list of statuses publishes no valid row.
void LimitJudge::Run::CheckNumber(int record) const {
  const auto ended = judge_.ended_numbers_.find(record);
  if (ended == judge_.ended_numbers_.end() || ended->second ||
      before_.records[record].status != Status::kAbsent || job_.rows.at(record).status != Status::kValid ||
      !job_.is_applied || job_.is_spoilt || job_.only_statuses)
    return;
  Demand(now_.records[record].status == Status::kValid,
         "limit: a held table has ended a number; " + now_.records[record].title);
  judge_.reached_.Note(Reached::kNumberIsSpared);
}

void LimitJudge::Run::CheckKeptValues(int record) const {
  const Seen &before = before_.records[record], &now = now_.records[record];
  for (const auto& [name, value] : job_.rows.at(record).values) {
    if (!before.IsLive() || !account_.kept.contains({record, name, before.ValueOf(name), value})) continue;
    Demand(now.ValueOf(name) != value,
           fmt::format("limit: a run replaces a value that a clerk has kept; {}, {}", now.title, name));
    judge_.reached_.Note(Reached::kValueIsKept, job_.is_applied && job_.corrects);
  }
}

void LimitJudge::Run::CheckReasonToHold() const {
  bool is_past_limit = false, is_past_alone = false;
  for (const Change change : kCounted) {
    const int most = MostCounted(change);
    is_past_limit |= most > 0 && Earlier(account_.counts[change]).most + most > job_.limit;
    is_past_alone |= most > job_.limit;
    const auto sure = std::ranges::count(held_, change, &Item::second);
    if (change != Change::kMisfit)
      judge_.reached_.Note(
          std::array{Reached::kCorrectionsHeld, Reached::kRevocationsHeld, Reached::kLiftingsHeld,
                     Reached::kSuspensionsHeld}[static_cast<int>(change)],
          sure > job_.limit);
  }
  Demand(is_past_limit || MayBeOldFile(), "limit: a table within the limit is held; " + job_.source);
  Demand(!job_.has_succeeded, "limit: a held table exits with 0; " + job_.source);
  Demand(job_.publication == 0, "limit: a held table is a publication; " + job_.source);
  Demand(QuestionsOf(job_.source, now_) > 0, "limit: a held table opens no case; " + job_.source);
  Reached& reached = judge_.reached_;
  reached.Note(Reached::kNewRowsHeld, std::ranges::count(held_, Change::kNewRow, &Item::second) > 0);
  reached.Note(Reached::kEarlierRunsCount, is_past_limit && !is_past_alone && !MayBeOldFile());
  reached.Note(Reached::kOldFile, !is_past_limit);
  reached.Note(Reached::kDefaultLimit, job_.limit == kDefaultLimit && is_past_limit);
  reached.Note(Reached::kRefusedTable, !job_.is_read);
  reached.Note(Reached::kDecide, job_.decides_valid);
}

// In an office of this size, 31 days allow no more than one does.
void LimitJudge::Run::CheckProvisional() const {
  const std::set<int> added = NewlyProvisional();
  Count together = Earlier(account_.provisional);
  together.surely.insert(added.begin(), added.end());
  Demand(job_.only_statuses || added.empty() || std::ssize(together.surely) <= job_.limit,
         "limit: held tables of a register suspend more than the limit allows; " + job_.source);
  const auto ending =
      std::ranges::count_if(job_.rows, [](const auto& row) { return row.second.status != Status::kValid; });
  const bool must_suspend = job_.only_statuses || together.most + ending <= job_.limit;
  for (const auto& [record, change] : held_) {
    if (change != Change::kRevocation && change != Change::kSuspension) continue;
    const bool is_green = now_.records[record].status == Status::kValid;
    Demand(!is_green || !must_suspend,
           "limit: a held row leaves its record green; " + now_.records[record].title);
    Demand(!is_green || added.empty(),
           "limit: a held table suspends only some; " + now_.records[record].title);
    judge_.reached_.Note(is_green ? Reached::kEndingsWait : Reached::kProvisional);
  }
}

void LimitJudge::Run::Check() const {
  if (job_.is_held) {
    CheckReasonToHold();
    return CheckProvisional();
  }
  Demand(NewlyProvisional().empty(), "limit: an applied table suspends provisionally; " + job_.source);
  for (const Change change : kCounted) CheckCount(change);
  for (const auto& [record, row] : job_.rows) {
    CheckOldFile(record);
    CheckNumber(record);
    CheckKeptValues(record);
  }
}

// A table replaces the question, and the answer to it, for the records that it lists.
void LimitJudge::Run::EnterWaiting(Item item) {
  const Row& row = job_.rows.at(item.first);
  const bool is_confirmed = IsConfirmed(item), is_wanted = MayBeWanted(item);
  const bool was_read =
      job_.is_read && !row.is_refused && (item.second != Change::kCorrection || job_.corrects) &&
      (item.second != Change::kLifting || job_.again || before_.records[item.first].IsLive());
  const bool is_settled = IsMade(item) || (was_read && !is_wanted);
  const bool may_be_confirmed = account_.confirmed.contains(item);
  const bool outlasts_old_file = row.status == Status::kValid &&
                                 now_.records[item.first].IsProvisionalBy(job_.source) &&
                                 judge_.MayPrecedeConfirmation(job_, item.first) &&
                                 (item.second == Change::kRevocation || item.second == Change::kSuspension);
  for (Question* const question : {&account_.asked, &account_.confirmed, &account_.released}) {
    if (is_settled && (question != &account_.confirmed || !outlasts_old_file)) question->erase(item);
    if (question->contains(item)) question->at(item).is_sure = false;
  }
  if (job_.is_held && item.second == Change::kCorrection && row.is_refused)
    account_.held_misfits.insert(row.values);
  if (!job_.is_held || !is_wanted) return;
  // A row is left out if its number has ended.
  const auto ended = judge_.ended_numbers_.find(item.first);
  const bool is_held = held_.contains(item) && (item.second != Change::kNewRow ||
                                                ended == judge_.ended_numbers_.end() || !ended->second);
  if (is_confirmed && is_held) {
    account_.confirmed.at(item).is_sure = true;
  } else if (is_held && !may_be_confirmed && job_.is_read) {
    account_.asked[item] = {{row.values}, true};
  } else {
    account_.asked[item].rows.insert(row.values);
  }
}

void LimitJudge::Run::EnterChanges(int record) {
  const Seen &before = before_.records[record], &now = now_.records[record];
  // An old file also reverses a later run that has only repeated a suspension.
  const bool suspends = job_.rows.at(record).status == Status::kSuspended && now.IsSuspendedBy(job_.source);
  if (now.attestation != before.attestation || now.causes != before.causes || now.status != before.status ||
      suspends)
    account_.last_touched[record] = account_.runs;
  if (IsMade({record, Change::kCorrection})) {
    for (const std::string& name : ChangedAttributes(before, now))
      account_.standing[{record, name}] = account_.runs;
  }
  if (IsMade({record, Change::kSuspension})) account_.standing[{record, kSuspension}] = account_.runs;
}

void LimitJudge::Run::EnterRun() {
  for (const Change change : kCounted)
    account_.counts[change].push_back({judge_.hour_, SurelyCounted(change), MostCounted(change)});
  ++account_.runs;
  account_.has_published |= job_.publication != 0;
  account_.first_sent.emplace(job_.table, account_.runs);
  if (job_.publication != 0) account_.first_published.emplace(job_.table, account_.runs);
  for (const auto& [record, row] : job_.rows) EnterChanges(record);
}

void LimitJudge::Run::Enter() {
  if (job_.is_held) {
    const std::set<int> added = NewlyProvisional();
    account_.provisional.push_back({judge_.hour_, added, static_cast<int>(added.size())});
  } else {
    EnterRun();
  }
  const bool had_question = HasSureRow(account_.asked);
  const Question asked = account_.asked;
  for (const auto& [record, row] : job_.rows) {
    if (row.status == Status::kRevoked && before_.records[record].status == Status::kAbsent)
      judge_.ended_numbers_[record] |= !job_.is_held;
    for (const Change change : kChanges) EnterWaiting({record, change});
  }
  if (job_.is_held && job_.other_rows > 0) account_.asked[{kOtherRow, Change::kMisfit}];
  if (!job_.is_applied) return;
  account_.awaiting.clear();
  // What a person has let through is not forgotten if the next table lacks it.
  const bool is_overdue = HasSureRow(account_.confirmed) || HasSureRow(account_.released);
  Demand(!is_overdue || QuestionsOf(job_.source, now_) > 0,
         "limit: a row that was let through is forgotten; " + job_.source);
  judge_.reached_.Note(Reached::kOverdue, is_overdue);
  judge_.reached_.Note(Reached::kPartlyReplaced, HasSureRow(account_.asked) && account_.asked != asked);
  judge_.reached_.Note(Reached::kQuestionEnds, had_question && QuestionsOf(job_.source, now_) == 0);
}

bool LimitJudge::MayBeKept(const std::string& source, const std::string& name,
                           const std::string& value) const {
  return accounts_.contains(source) && accounts_.at(source).may_be_kept.contains({name, value});
}

bool LimitJudge::MayHaveKeptValue(const std::string& source, const std::string& cells) const {
  return accounts_.contains(source) &&
         std::ranges::any_of(accounts_.at(source).may_be_kept, [&](const auto& one) {
           return cells.contains(fmt::format(R"("{}": "{}")", one.first, one.second));
         });
}

bool LimitJudge::MayAwaitTable(const std::string& source, int record) const {
  if (!accounts_.contains(source)) return false;
  const Account& account = accounts_.at(source);
  return account.awaiting.contains(record) || HasEnding(account.confirmed, record) ||
         HasEnding(account.released, record);
}

bool LimitJudge::MayPrecedeConfirmation(const Job& job, int record) const {
  const auto account = accounts_.find(job.source);
  return !job.only_statuses && account != accounts_.end() && account->second.first_sent.contains(job.table) &&
         HasEnding(account->second.confirmed, record);
}

LimitJudge::Question LimitJudge::LetThrough(const std::string& source, const View& view) {
  Account& account = accounts_[source];
  for (int record = 0; record < std::ssize(view.records); ++record) {
    if (view.records[record].IsProvisionalBy(source)) account.awaiting.insert(record);
  }
  return std::exchange(account.asked, {});
}

void LimitJudge::NoteConfirmation(const std::string& source, const View& view) {
  Account& account = accounts_[source];
  for (const auto& [item, waiting] : LetThrough(source, view)) {
    Waiting& confirmed = account.confirmed[item];
    confirmed.is_sure = waiting.is_sure;
    if (confirmed.is_sure) confirmed.rows.clear();
    confirmed.rows.insert(waiting.rows.begin(), waiting.rows.end());
  }
}

void LimitJudge::NoteKeeping(const std::string& source, const std::string& name, const View& view) {
  Account& account = accounts_[source];
  for (auto [item, waiting] : LetThrough(source, view)) {
    for (const Values& row : waiting.rows) {
      if (item.second != Change::kCorrection || !row.contains(name)) continue;
      const std::string published = view.records[item.first].ValueOf(name);
      account.may_be_kept.emplace(name, row.at(name));
      if (waiting.is_sure && !row.at(name).empty() && published != row.at(name))
        account.kept.emplace(item.first, name, published, row.at(name));
    }
    // Nothing may be left of a correction.
    waiting.is_sure &= item.second != Change::kCorrection;
    account.released[item] = waiting;
  }
  for (const Values& row : account.held_misfits) {
    if (row.contains(name)) account.may_be_kept.emplace(name, row.at(name));
  }
  // A kept value makes another change of a confirmed one.
  for (auto& [item, waiting] : account.confirmed) waiting.is_sure &= item.second != Change::kCorrection;
}

// A question without rows that wait is about those that were let through.
void LimitJudge::NoteDiscard(const std::string& source) {
  Account& account = accounts_[source];
  for (Question* const question : {&account.confirmed, &account.released}) {
    for (auto& [item, waiting] : *question) waiting.is_sure &= HasSureRow(account.asked);
  }
  account.asked.clear();
  account.held_misfits.clear();
  for (Count& count : account.provisional) count.surely.clear();
}

void LimitJudge::NoteUnknownRows(const std::string& source) {
  Account& account = accounts_[source];
  for (Question* const question : {&account.asked, &account.confirmed, &account.released}) {
    for (auto& [item, waiting] : *question) waiting.is_sure = false;
  }
}

void LimitJudge::NoteUndoing(const Job& job) {
  Account& account = accounts_[job.source];
  std::erase_if(account.first_published, [&](const auto& one) { return one.second == account.runs; });
  std::erase_if(account.standing, [&](const auto& one) { return one.second == account.runs; });
  // Whether undone changes still count is not promised.
  for (auto& [change, counts] : account.counts) counts.back().surely.clear();
}

// A held row may lose its point when somebody else changes the record.
void LimitJudge::ForgetOvertaken(const Job* job, const View& before, const View& now) {
  for (auto& [source, account] : accounts_) {
    if (job != nullptr && job->source == source) continue;
    const auto has_lost_suspension = [&](int record) {
      return before.records[record].IsSuspendedBy(source) && !now.records[record].IsSuspendedBy(source);
    };
    for (Question* const question : {&account.asked, &account.confirmed, &account.released}) {
      for (auto& [item, waiting] : *question) {
        if (!waiting.is_sure) continue;
        const Seen &was = before.records[item.first], &is = now.records[item.first];
        waiting.is_sure = was.IsLive() == is.IsLive() && !has_lost_suspension(item.first) &&
                          (item.second != Change::kCorrection || is.attestation == was.attestation);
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
    bool has_reason = !account.asked.empty() || !account.confirmed.empty() || !account.released.empty();
    for (int record = 0; record < std::ssize(now.records); ++record) {
      const Seen& seen = now.records[record];
      has_reason |= seen.IsProvisionalBy(source);
      Demand(open == 1 || !seen.IsLive() || !seen.IsProvisionalBy(source) || MayAwaitTable(source, record),
             "limit: a provisional suspension has no question; " + seen.title);
    }
    Demand(open == 0 || has_reason, "limit: a question stays although nothing is held; " + source);
    for (const auto& [item, waiting] : account.asked) {
      if (waiting.is_sure)
        Demand(open == 1, fmt::format("limit: a held row is forgotten; {} of {}, {}", NameOf(item.second),
                                      source, now.records[item.first].title));
    }
  }
}

void LimitJudge::SeeAfterJob(const Job& job, const std::set<Item>& held, const View& before,
                             const View& now) {
  if (job.is_table) {
    Run run(*this, job, held, before, now);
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
