// The judge's demands on a held table, and on the answers to its question.

#include <fmt/format.h>

#include "tests/office/world/guarantees/judge.h"
#include "tests/office/world/violation.h"

namespace symbolon::world::guarantees {

// The row would surely have made these changes.
void Judge::NoteHeldRow(const Job& job, int record, std::set<Item>& held) const {
  const Row& row = job.rows.at(record);
  const Seen& seen = view_.records[record];
  const Decisions& decided = decisions_[record];
  if (row.is_refused || job.is_doubtful) return;
  const auto ending = decided.ending_rows.find(job.source);
  const bool is_repeated = ending != decided.ending_rows.end() && ending->second == row.cells;
  if (seen.status == Status::kValid && row.status != Status::kValid && !is_repeated &&
      !decided.overruled_provisional.contains(job.source))
    held.emplace(record, row.status == Status::kRevoked ? Change::kRevocation : Change::kSuspension);
  if (!job.is_read) return;
  if (seen.IsLive() && row.status == Status::kValid && decided.suspensions.contains(job.source) &&
      !IsTooGrave(job, record))
    held.emplace(record, Change::kLifting);
  if (seen.status == Status::kAbsent && seen.is_neighbour && row.status == Status::kValid &&
      !job.only_statuses && !job.is_spoilt && decided.dismissed.empty())
    held.emplace(record, Change::kNewRow);
  if (seen.is_neighbour && !AwaitedValues(job, record, view_).empty() && IsUndisputed(job, record))
    held.emplace(record, Change::kCorrection);
}

void Judge::SeeAfterHeldTable(const Job& job, const View& now) {
  std::set<Item> held;
  for (const auto& [record, row] : job.rows) NoteHeldRow(job, record, held);
  for (int record = 0; record < std::ssize(decisions_); ++record) {
    const Seen &before = view_.records[record], &seen = now.records[record];
    std::multiset<std::string> causes = before.causes;
    const bool ends = job.rows.contains(record) && job.rows.at(record).status != Status::kValid;
    if (ends && seen.IsProvisionalBy(job.source) && !before.IsProvisionalBy(job.source)) {
      causes.insert(CauseOfTable(job.source + kProvisional));
      decisions_[record].suspensions.emplace(job.source + kProvisional, "");
    }
    Demand(seen.attestation == before.attestation && seen.values == before.values && seen.causes == causes &&
               seen.IsLive() == before.IsLive() && seen.is_restricted == before.is_restricted,
           fmt::format("limit: a held table changes a record; {} is {}", seen.title, NameOf(seen.status)));
  }
  for (const auto& [id, open] : now.cases)
    Demand(view_.cases.contains(id), "limit: a held table opens another case; " + open.reason);
  limits_.SeeAfterJob(job, held, view_, now);
  CheckStatuses(now);
  view_ = now;
}

void Judge::SeeAfterAnswer(const View& now) {
  for (size_t one = 0; one < decisions_.size(); ++one) {
    Demand(now.records[one].attestation == view_.records[one].attestation,
           "limit: an answer replaces a certificate; " + now.records[one].title);
  }
  SeeAfterClerk(now);
}

void Judge::SeeAfterConfirmation(const std::string& source, const View& now) {
  for (const auto& [item, waiting] : limits_.QuestionOf(source)) {
    const auto [record, change] = item;
    if (change != Change::kRevocation && change != Change::kSuspension) continue;
    Decisions& decided = decisions_[record];
    if (now.records[record].IsProvisionalBy(source)) decided.suspensions.emplace(source + kProvisional, "");
    Demand(!waiting.is_sure || now.records[record].status != Status::kValid ||
               decided.overruled_provisional.contains(source),
           "limit: a confirmed row leaves its record green; " + now.records[record].title);
  }
  limits_.NoteConfirmation(source, now);
  SeeAfterAnswer(now);
}

// A suspension stays only for a row that a person has let through, and that the question was not about.
void Judge::SeeAfterDiscard(const std::string& source, const View& now) {
  for (int record = 0; record < std::ssize(decisions_); ++record) {
    if (now.records[record].IsProvisionalBy(source) && limits_.MayAwaitTable(source, record)) continue;
    reached_.Note(Reached::kDiscardLifts, decisions_[record].suspensions.erase(source + kProvisional) > 0);
  }
  limits_.NoteDiscard(source);
  SeeAfterAnswer(now);
}

}  // namespace symbolon::world::guarantees
