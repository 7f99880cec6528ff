#include "node/journal/journal.h"

#include <algorithm>
#include <utility>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "ledger/journal/journal_reader.h"
#include "ledger/merkle/proof_builder.h"

namespace symbolon::node {

void Journal::Tally::Count(const ledger::JournalLine& line) {
  if (line.outcome == ledger::LookupOutcome::kEvaluated) {
    used[{line.asker, line.record_type, line.profile, line.purpose}] += line.questions;
  } else {
    ++refused[line.asker];
  }
}

// Damage in an older file is the auditor's matter, and stops no look-ups.
void Journal::Tally::CountFile(ByteView lines) {
  while (!lines.empty()) {
    const ByteView text = lines.substr(0, lines.find('\n'));
    lines.remove_prefix(std::min(text.size() + 1, lines.size()));
    const auto line = ledger::DecodeJournalLine(FromBase64(text).value_or(""));
    if (line.ok() && line->time_ms / ledger::kMsOfDay == day) Count(*line);
  }
}

uint32_t Journal::Tally::LeftOf(uint32_t per_day, const ledger::JournalLine& line) const {
  const auto found = used.find({line.asker, line.record_type, line.profile, line.purpose});
  const uint64_t asked = found == used.end() ? 0 : found->second;
  return static_cast<uint32_t>(per_day - std::min<uint64_t>(per_day, asked));
}

absl::StatusOr<std::unique_ptr<Journal>> Journal::Open(storage::Disk* disk, std::string folder, Sign sign,
                                                       uint64_t large_file_bytes) {
  RETURN_IF_ERROR(disk->MakeFolder(folder));
  std::unique_ptr<Journal> journal(new Journal(disk, std::move(folder), std::move(sign), large_file_bytes));
  RETURN_IF_ERROR(journal->ReadNewestDay());
  return journal;
}

std::string Journal::PathOf(uint32_t day) const {
  return folder_ + "/" + ledger::JournalDayName(day);
}

absl::StatusOr<std::vector<uint32_t>> Journal::Days() const {
  ASSIGN_OR_RETURN(const std::vector<std::string> names, disk_->List(folder_));
  std::vector<uint32_t> days;
  for (const std::string& name : names) {
    if (const auto day = ledger::ParseJournalDayName(name)) days.push_back(*day);
  }
  std::sort(days.begin(), days.end());
  return days;
}

absl::Status Journal::ReadNewestDay() {
  const std::lock_guard lock(mutex_);
  ASSIGN_OR_RETURN(const std::vector<uint32_t> days, Days());
  if (days.empty()) {
    RETURN_IF_ERROR(TestWriting());
  } else {
    const std::string path = PathOf(days.back());
    ASSIGN_OR_RETURN(Bytes lines, disk_->Read(path, kMaxDayBytes));
    lines.resize(lines.rfind('\n') + 1);
    if (lines.empty()) return absl::DataLossError(path + ": the first line is missing");
    uint64_t time_ms = days.back() * ledger::kMsOfDay;
    ledger::JournalReader reader;
    const size_t first_line = lines.find('\n') + 1;
    RETURN_IF_ERROR(Annotate(reader.Read(ByteView(lines).substr(0, first_line)), path));
    tree_ = std::make_shared<RecentTree>(reader.place().tree);
    RecentTree& tree = *tree_;
    const auto on_line = [&](const ledger::JournalLine& line) {
      time_ms = std::max(time_ms, line.time_ms);
      tree.Append(reader.place().last);
    };
    RETURN_IF_ERROR(Annotate(reader.Read(ByteView(lines).substr(first_line), on_line), path));
    RETURN_IF_ERROR(Annotate(reader.End(), path));
    // After a failed write of an earlier process, the page cache may hold lines that the disk does not.
    RETURN_IF_ERROR(disk_->Replace(path, lines, 0600));
    ASSIGN_OR_RETURN(file_, disk_->OpenFixed(path));
    place_ = reader.place();
    head_time_ms_ = time_ms;
    durable_ = {.lines = place_.tree.size(), .head = {}, .day = days.back(), .bytes = lines.size()};
  }
  ASSIGN_OR_RETURN(durable_.head, sign_({place_.tree.size(), place_.tree.Root(), head_time_ms_ / 1000}));
  return absl::OkStatus();
}

// Otherwise an empty journal would open on a disk that takes no line.
absl::Status Journal::TestWriting() const {
  const std::string path = folder_ + "/WRITE_TEST";
  RETURN_IF_ERROR(disk_->Replace(path, "test\n", 0600));
  return disk_->Remove(path);
}

bool Journal::has_failed() const {
  const std::lock_guard lock(mutex_);
  return !failure_.ok();
}

uint64_t Journal::durable_lines() const {
  const std::lock_guard lock(mutex_);
  return durable_.lines;
}

absl::StatusOr<Journal::Noted> Journal::Note(ledger::JournalLine line, uint32_t per_day, uint64_t known) {
  const std::lock_guard lock(mutex_);
  const auto day = static_cast<uint32_t>(line.time_ms / ledger::kMsOfDay);
  while (true) {
    RETURN_IF_ERROR(failure_);
    if (tally_ && tally_->day == day) break;
    // Meanwhile another question may come, or another day.
    if (durable_.lines < place_.tree.size()) {
      RETURN_IF_ERROR(AwaitDisk(place_.tree.size()));
    } else {
      failure_ = TurnTo(day);
    }
  }
  if (line.outcome == ledger::LookupOutcome::kEvaluated && line.questions > tally_->LeftOf(per_day, line)) {
    line.outcome = ledger::LookupOutcome::kBudgetUsedUp;
  }
  if (line.outcome != ledger::LookupOutcome::kEvaluated && tally_->refused[line.asker] >= kMaxRefusals) {
    return Noted{.outcome = line.outcome, .left_today = 0, .head = {}, .proof = {}};
  }
  tally_->Count(line);
  head_time_ms_ = std::max(head_time_ms_, line.time_ms);
  const uint32_t left = tally_->LeftOf(per_day, line);
  pending_ += ledger::AppendJournalLine(line, place_);
  tree_->Append(place_.last);
  const std::shared_ptr<RecentTree> tree = tree_;  // another day may begin now
  RETURN_IF_ERROR(AwaitDisk(place_.tree.size()));
  Noted noted{.outcome = line.outcome, .left_today = left, .head = durable_.head, .proof = {}};
  if (known >= tree->start() && known <= durable_.lines && durable_.lines <= tree->size()) {
    ASSIGN_OR_RETURN(noted.proof, ledger::BuildConsistency(known, durable_.lines, *tree));
  }
  return noted;
}

// A day's lines are in its own file, or in the one that was the newest when they came. Reading only the two newest bounds
// the work of a journal that has been ahead for months.
absl::StatusOr<Journal::Tally> Journal::CountDay(uint32_t day) const {
  ASSIGN_OR_RETURN(const std::vector<uint32_t> days, Days());
  Tally tally{.day = day};
  for (size_t i = 0; i < days.size(); ++i) {
    const bool is_recent = i + 2 >= days.size();
    if (days[i] < day || (days[i] > day && !is_recent)) continue;
    ASSIGN_OR_RETURN(const Bytes lines, disk_->Read(PathOf(days[i]), kMaxDayBytes));
    tally.CountFile(lines);
  }
  return tally;
}

// Everything is on the disk. The files' days only go on, also when the clock is put back.
absl::Status Journal::TurnTo(uint32_t day) {
  ASSIGN_OR_RETURN(tally_, CountDay(day));
  if (file_ == nullptr || day > durable_.day) return BeginDay(day);
  const bool is_first_of_day = tally_->used.empty() && tally_->refused.empty();
  if (day < durable_.day && is_first_of_day && durable_.bytes >= large_file_bytes_)
    return BeginDay(durable_.day + 1);
  return absl::OkStatus();
}

absl::Status Journal::BeginDay(uint32_t day) {
  const Bytes first_line = ledger::BeginJournalDay(place_);
  RETURN_IF_ERROR(disk_->Replace(PathOf(day), first_line, 0600));
  ASSIGN_OR_RETURN(file_, disk_->OpenFixed(PathOf(day)));
  durable_.day = day;
  durable_.bytes = first_line.size();
  head_time_ms_ = day * ledger::kMsOfDay;
  tree_ = std::make_shared<RecentTree>(place_.tree);
  return absl::OkStatus();
}

// One of those who wait writes for all.
absl::Status Journal::AwaitDisk(uint64_t lines) {
  while (durable_.lines < lines && failure_.ok()) {
    if (writing_) {
      written_.wait(mutex_);
    } else {
      Write();
    }
  }
  return failure_;
}

// Lets go of the lock while the disk works.
void Journal::Write() {
  writing_ = true;
  const Bytes lines = std::exchange(pending_, Bytes());
  const ledger::JournalHead head{place_.tree.size(), place_.tree.Root(), head_time_ms_ / 1000};
  const uint64_t end = durable_.bytes;
  storage::FixedFile* const file = file_.get();
  mutex_.unlock();
  // Lines in a file that has lost its name would vanish with the process.
  absl::Status status = file->CheckInPlace(end);
  if (status.ok()) status = file->Write(end, lines);
  absl::StatusOr<Bytes> signed_head = status.ok() ? sign_(head) : status;
  mutex_.lock();
  writing_ = false;
  if (signed_head.ok()) {
    durable_.lines = head.size;
    durable_.head = *std::move(signed_head);
    durable_.bytes = end + lines.size();
  } else {
    failure_ = signed_head.status();
  }
  written_.notify_all();
}

}  // namespace symbolon::node
