#include "office/vault/log/office_log.h"

#include <fmt/format.h>
#include <pwd.h>
#include <unistd.h>

#include <array>
#include <optional>

#include "base/encoding.h"
#include "base/labels.h"
#include "base/secret.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/utf8.h"
#include "client/files.h"
#include "office/vault/base/merged_vault.h"
#include "office/vault/database/queries.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/log/activity.h"
#include "office/vault/log/log_index.h"
#include "office/vault/log/revisions.h"
#include "office/vault/tasks/print_queue.h"

namespace symbolon::office {
namespace {

using Sealed = VaultKey::Sealed;

constexpr size_t kMostRangesInALine = 4096;
constexpr size_t kReasonSaltBytes = 32;

// In the order of the encoding.
constexpr std::array kTextsOfALine = {&LogLine::actor_kind, &LogLine::actor,      &LogLine::act,
                                      &LogLine::records,    &LogLine::successors, &LogLine::detail,
                                      &LogLine::ground,     &LogLine::approver,   &LogLine::commitment};

Bytes EncodeLogLine(const LogLine& line) {
  Writer out;
  out.U64(line.number).U64(line.time_ms);
  for (const auto text : kTextsOfALine) out.Vec32(line.*text);
  return out.Take();
}

// The line and its hash.
std::optional<LogLine> DecodeLogLine(ByteView bytes) {
  Reader in(bytes, "line of the log");
  LogLine line;
  line.number = in.U64("number");
  line.time_ms = in.U64("time");
  for (const auto text : kTextsOfALine) line.*text = in.Vec32("text", 0, bytes.size());
  line.hash = in.Fixed32("hash");
  return in.ExpectEnd().ok() ? std::optional(std::move(line)) : std::nullopt;
}

}  // namespace

Digest ChainStart(const PublicKey& key) {
  return Sha256(Writer().Label(labels::kOfficeLog).U8(0).Fixed(key).bytes());
}

Actor SystemUser() {
  passwd entry{};
  passwd* found = nullptr;
  std::array<char, 4096> strings{};
  getpwuid_r(getuid(), &entry, strings.data(), strings.size(), &found);
  const bool has_name = found != nullptr && IsUtf8(entry.pw_name);
  return {Actor::Kind::kSystemUser, has_name ? std::string(entry.pw_name) : fmt::format("uid {}", getuid())};
}

Digest ChainNext(const Digest& before, const LogLine& line) {
  return Sha256(Writer().Label(labels::kOfficeLog).U8(1).Fixed(before).Raw(EncodeLogLine(line)).bytes());
}

Bytes ReasonCommitment(ByteView salt, std::string_view reason) {
  return Bytes(View(Sha256(Writer().Label(labels::kOfficeLog).U8(2).Vec32(salt).Raw(reason).bytes())));
}

// The head is kept apart from the lines. So lines that were cut off leave a gap, which stays.
absl::StatusOr<LogHead> OfficeLog::Head() {
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kLogHead));
  RETURN_IF_ERROR(get.Bind(0, uint64_t{1} << kMergedShift).Step().status());
  if (get.Blob(0).empty() && get.Integer(1) == 0) return LogHead{0, ChainStart(Signer().public_key())};
  const Bytes plain = key_.Unseal(Sealed::kLogHead, 0, get.Blob(0)).value_or("");
  Reader in(plain, "head of the log");
  const LogHead head{in.U64("lines"), in.Fixed32("hash")};
  if (in.ExpectEnd().ok() && get.Integer(1) <= head.lines) return head;
  return absl::DataLossError(
      database_.file() +
      ": the head of its log was changed or removed: tell your auditor, and restore a backup");
}

absl::Status OfficeLog::Write(LogLine& line, LogHead& head) {
  line.number = ++head.lines;
  head.hash = ChainNext(head.hash, line);
  const Bytes sealed = key_.Seal(Sealed::kLogLine, line.number, EncodeLogLine(line).append(View(head.hash)));
  RETURN_IF_ERROR(database_.Run("INSERT INTO log VALUES (?, ?)", line.number, sealed));
  const Bytes sealed_head = key_.Seal(Sealed::kLogHead, 0, Writer().U64(head.lines).Fixed(head.hash).bytes());
  RETURN_IF_ERROR(Settings(database_).Set("log head", sealed_head));
  ASSIGN_OR_RETURN(const bool is_indexed, IsIndexed());
  if (is_indexed && !actor().stamp.empty()) RETURN_IF_ERROR(CountActivity(database_, key_, line));
  return LogIndex(database_, key_).Append(line);
}

// Only while the vault has all of its records: otherwise no erasure would ever destroy it.
absl::Status OfficeLog::KeepReason(const LogLine& line, const IdRanges& records) {
  ASSIGN_OR_RETURN(
      Statement held,
      database_.Use("SELECT count(*) FROM records WHERE id BETWEEN ? AND ? AND sealed IS NOT NULL"));
  for (const auto& [first, last] : records.ranges()) {
    RETURN_IF_ERROR(held.Restart().Bind(0, first).Bind(1, last).Step().status());
    if (held.Integer(0) != last - first + 1) return absl::OkStatus();
  }
  const Bytes sealed = key_.Seal(Sealed::kReason, line.number, line.salt + line.reason);
  RETURN_IF_ERROR(database_.Run("INSERT INTO reasons VALUES (?, ?)", line.number, sealed));
  RETURN_IF_ERROR(RaiseFormat(database_, kFormatWithClerks));
  return Tie(line.number, records);
}

absl::StatusOr<uint64_t> OfficeLog::Append(const AuditEvent& event) {
  const bool is_own_passphrase = event.act == Act::kSetPassphrase && event.detail == actor().name;
  if (event.act != Act::kExportLog && event.act != Act::kLogIn && event.act != Act::kLapse &&
      !is_own_passphrase)
    RETURN_IF_ERROR(CheckMayChange());
  const bool is_explained = event.is_explained && (MayNeedApproval(event.act) || event.act == Act::kSubmit ||
                                                   event.act >= Act::kAddClerk);
  const bool is_known = database_.is_writing() && std::exchange(appended_in_, {}) == database_.write_id();
  ASSIGN_OR_RETURN(LogHead head, is_known ? appended_head_ : Head());
  const uint64_t first = head.lines + 1;
  for (const IdRanges& part : event.records.Split(kMostRangesInALine)) {
    LogLine line{.time_ms = NowMs(),
                 .actor_kind = std::string(KindName(actor().kind)),
                 .actor = actor().name,
                 .act = std::string(ActName(event.act)),
                 .records = part.Text(),
                 .successors = event.successors.Text(),
                 .detail = event.detail,
                 .ground = is_explained ? why().ground : "",
                 .approver = is_explained ? author_.approver : "",
                 .office = actor().office};
    const bool has_reason = is_explained && !why().reason.empty() && part.count() > 0;
    if (has_reason) {
      line.salt = Secret<kReasonSaltBytes>::Random().view();
      line.reason = why().reason;
      line.commitment = ReasonCommitment(line.salt, line.reason);
    }
    RETURN_IF_ERROR(Write(line, head));
    RETURN_IF_ERROR(RaiseRevisions(database_, event.act, part, line.number));
    if (has_reason) RETURN_IF_ERROR(KeepReason(line, event.records));
  }
  if (event.act == Act::kPrint || event.act == Act::kExport) {
    for (const auto& [from, to] : event.records.ranges())
      RETURN_IF_ERROR(PrintQueue(database_).Remove(from, to));
  }
  appended_head_ = head;
  appended_in_ = database_.write_id();
  return first;
}

absl::Status OfficeLog::Note(const AuditEvent& event) {
  const ReadScope reads(database_);
  database_.Expect(sql::kLogHead, uint64_t{1} << kMergedShift);
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  RETURN_IF_ERROR(Append(event).status());
  return transaction.Commit();
}

absl::Status OfficeLog::NoteReading(Act act, const std::vector<RecordId>& ids, std::string_view detail) {
  ASSIGN_OR_RETURN(const bool is_shared, IsIndexed());
  if (!is_shared) return absl::OkStatus();
  return Note({act, IdRanges::Of(ids), std::string(detail), {}, /*is_explained=*/false});
}

absl::StatusOr<bool> OfficeLog::IsIndexed() {
  if (is_indexed_) return true;
  ASSIGN_OR_RETURN(const uint64_t format, database_.Format());
  is_indexed_ =
      format >= kSharedFormat && database_.is_server();  // a file's transaction may yet be taken back
  return format >= kSharedFormat;
}

absl::Status OfficeLog::Tie(uint64_t line, const IdRanges& records) {
  for (const auto& [first, last] : records.ranges())
    RETURN_IF_ERROR(
        database_.Run("INSERT INTO ties VALUES (?, ?, ?) ON CONFLICT DO NOTHING", line, first, last));
  return absl::OkStatus();
}

// A short range must begin nearby, and long ones are few.
SqlText WithTiedLines(const std::string& start) {
  return SqlText::Intern(start +
                         " WHERE line IN (SELECT line FROM ties WHERE last - first < 1024 AND last >= ?1 AND "
                         "first BETWEEN ?1 - 1024 AND ?2 UNION ALL SELECT line FROM ties WHERE "
                         "last - first >= 1024 AND last >= ?1 AND first + 0 <= ?2)");
}

absl::Status OfficeLog::DestroyReasons(const IdRanges& records) {
  for (const auto& [first, last] : records.ranges()) {
    for (const char* const start : {"DELETE FROM reasons", "DELETE FROM ties"})
      RETURN_IF_ERROR(database_.Run(WithTiedLines(start), first, last));
  }
  return absl::OkStatus();
}

absl::StatusOr<std::vector<LogLine>> OfficeLog::Read(uint64_t first, uint64_t last) {
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kLogLines));
  std::vector<LogLine> lines;
  ASSIGN_OR_RETURN(bool more, get.Bind(0, base_ + first).Bind(1, base_ + last).Step());
  for (uint64_t number = first; number <= last; ++number) {
    const bool found = more && get.Integer(2) == base_ + number;
    std::optional<LogLine> line;
    if (found) line = DecodeLogLine(key_.Unseal(Sealed::kLogLine, number, get.Blob(0)).value_or(""));
    if (line) line->office = OfficeId(get.Integer(3));
    if (line && !get.Blob(1).empty()) {
      const Bytes plain = key_.Unseal(Sealed::kReason, number, get.Blob(1)).value_or("");
      line->salt = plain.substr(0, kReasonSaltBytes);
      line->reason = plain.substr(line->salt.size());
      if (ReasonCommitment(line->salt, line->reason) != line->commitment) line.reset();
    }
    lines.push_back(line ? *std::move(line) : LogLine{.number = number, .is_damaged = true});
    if (found) {
      ASSIGN_OR_RETURN(more, get.Step());
    }
  }
  return lines;
}

}  // namespace symbolon::office
