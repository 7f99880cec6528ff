#include "office/vault/log/log_index.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <set>

#include "office/vault/log/log_line_facts.h"

namespace symbolon::office {
namespace {

constexpr uint64_t kIdsInSubject = 64;
// This subject has one row. An older release that rebuilds `mentions` deletes it with the rest.
constexpr char kCompleteSubject[] = "lines indexed";

// Days lie above the blocks of ids, and below what a re-keying takes for a hash.
uint64_t DaySubject(uint64_t time_ms) {
  constexpr uint64_t kFirst = uint64_t{1} << 33, kMsInSubject = 86'400'000;
  return kFirst + std::min<uint64_t>(time_ms / kMsInSubject, 1 << 22);
}

std::set<uint64_t> RecordSubjects(const LogLine& line, uint64_t offset) {
  std::set<uint64_t> blocks;
  const IdRanges ids = RangesIn(line.records);
  for (const auto& [first, last] : ids.ranges()) {
    for (uint64_t block = (first.value() + offset) / kIdsInSubject;
         block <= (last.value() + offset) / kIdsInSubject; ++block)
      blocks.insert(block);
  }
  return blocks;
}

std::set<uint64_t> KeyedSubjects(const VaultKey& key, const LogQuery& of) {
  std::set<uint64_t> all;
  if (!of.actor.empty()) all.insert(key.NumberHash("lines of " + absl::AsciiStrToLower(of.actor)));
  if (!of.act.empty()) all.insert(key.NumberHash("lines with " + of.act));
  if (of.office != kWholeAgency) all.insert(key.NumberHash(fmt::format("lines in {}", of.office)));
  return all;
}

std::set<uint64_t> SubjectsOfLine(const VaultKey& key, const LogLine& line) {
  std::set<uint64_t> all = RecordSubjects(line, 0);
  all.merge(KeyedSubjects(key, {.actor = line.actor, .act = line.act, .office = line.office}));
  all.merge(KeyedSubjects(key, {.actor = line.approver}));
  all.insert(DaySubject(line.time_ms));
  return all;
}

}  // namespace

absl::Status LogIndex::Append(const LogLine& line) {
  if (line.number == 1) {  // Somebody may have removed an earlier log.
    RETURN_IF_ERROR(database_.Execute("DELETE FROM mentions; DELETE FROM line_offices"));
    return Extend({&line, 1});
  }
  Rows rows{2};
  for (const uint64_t subject : SubjectsOfLine(key_, line)) rows.Add(subject).Add(line.number);
  RETURN_IF_ERROR(database_.Insert("mentions", rows));
  if (line.office != kWholeAgency)
    RETURN_IF_ERROR(database_.Run("INSERT INTO line_offices VALUES (?, ?)", line.number, line.office));
  return database_.Run("UPDATE mentions SET line = line + 1 WHERE subject = ? AND line = ?",
                       key_.NumberHash(kCompleteSubject), line.number - 1);
}

// Some of the rows exist already, which Database::Insert does not allow.
absl::Status LogIndex::Extend(std::span<const LogLine> lines) {
  const uint64_t complete = key_.NumberHash(kCompleteSubject);
  std::string mentions = fmt::format("({}, {})", complete, lines.back().number), offices;
  for (const LogLine& line : lines) {
    for (const uint64_t subject : SubjectsOfLine(key_, line))
      mentions += fmt::format(",({}, {})", subject, line.number);
    if (line.office != kWholeAgency) offices += fmt::format(",({}, {})", line.number, line.office);
  }
  RETURN_IF_ERROR(database_.Run("DELETE FROM mentions WHERE subject = ?", complete));
  RETURN_IF_ERROR(database_.Execute("INSERT INTO mentions VALUES " + mentions + " ON CONFLICT DO NOTHING"));
  if (offices.empty()) return absl::OkStatus();
  return database_.Execute("INSERT INTO line_offices VALUES " + offices.substr(1) +
                           " ON CONFLICT DO NOTHING");
}

absl::Status LogIndex::AddMerged(std::span<const LogLine> lines, uint64_t base, uint64_t offset) {
  Rows rows{2};
  for (const LogLine& line : lines) {
    for (const uint64_t subject : RecordSubjects(line, offset)) rows.Add(subject).Add(base + line.number);
  }
  return database_.Insert("mentions", rows);
}

absl::StatusOr<uint64_t> LogIndex::CompleteUpTo() {
  ASSIGN_OR_RETURN(const auto line,
                   database_.Integer("SELECT line FROM mentions WHERE subject = ? ORDER BY line DESC LIMIT 1",
                                     key_.NumberHash(kCompleteSubject)));
  return line.value_or(0);
}

absl::StatusOr<std::vector<uint64_t>> LogIndex::LinesAbout(RecordId id) {
  return database_.Integers("SELECT line FROM mentions WHERE subject = ?", id.value() / kIdsInSubject);
}

absl::Status LogIndex::KeepDays(const LogQuery& query, Span& span) {
  if (query.from_ms == 0 && query.until_ms == UINT64_MAX) return absl::OkStatus();
  // The recursion jumps from day to day, where a range would visit each line. Only what begins with SELECT counts as a read.
  static constexpr char kEnds[] =
      "SELECT * FROM (WITH RECURSIVE days (one) AS (SELECT CAST(?1 AS BIGINT) UNION ALL SELECT (SELECT "
      "subject FROM "
      "mentions WHERE subject > one ORDER BY subject LIMIT 1) FROM days WHERE one < ?2) "
      "SELECT min((SELECT line FROM mentions WHERE subject = one ORDER BY line LIMIT 1)), max((SELECT "
      "line FROM mentions WHERE subject = one ORDER BY line DESC LIMIT 1)) FROM days WHERE one <= ?2) AS "
      "ends";
  ASSIGN_OR_RETURN(Statement get,
                   database_.UseWith(kEnds, DaySubject(query.from_ms), DaySubject(query.until_ms - 1)));
  RETURN_IF_ERROR(get.Step().status());
  span = {std::max(span.first, get.Integer(0)), std::min(span.last, get.Integer(1))};
  return absl::OkStatus();
}

// Each subject goes on where the last one has stopped, so the rarest sets the pace.
absl::StatusOr<std::vector<uint64_t>> LogIndex::TakeNewest(const LogQuery& query, Span& span) {
  constexpr uint64_t kPiece = 64;
  static constexpr char kNewest[] =
      "SELECT line, (SELECT count(*) FROM mentions WHERE line = own.line AND subject IN (?, ?, ?)) "
      "FROM mentions AS own WHERE subject = ? AND line BETWEEN ? AND ? ORDER BY line DESC LIMIT ?";
  const std::set<uint64_t> all = KeyedSubjects(key_, query);
  std::vector<uint64_t> three(all.begin(), all.end()), found;
  three.resize(3, *all.begin());
  for (const uint64_t subject : all) {
    ASSIGN_OR_RETURN(Statement get, database_.UseWith(kNewest, three[0], three[1], three[2], subject,
                                                      span.first, span.last, kPiece));
    for (uint64_t i = 0; i < kPiece && span.last > 0; ++i) {
      ASSIGN_OR_RETURN(const bool more, get.Step());
      if (more && get.Integer(1) == all.size()) found.push_back(get.Integer(0));
      span.last = more ? get.Integer(0) - 1 : 0;
    }
  }
  return found;
}

}  // namespace symbolon::office
