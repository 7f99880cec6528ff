#include "office/vault/audit/log_export.h"

#include <absl/strings/match.h>
#include <absl/strings/numbers.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cerrno>
#include <fstream>

#include "base/encoding.h"
#include "base/labels.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/files.h"
#include "files/atomic_file.h"
#include "office/vault/audit/log_search.h"
#include "office/vault/log/log_line_facts.h"
#include "office/vault/offices/offices.h"
#include "tables/table/spreadsheet_text.h"

namespace symbolon::office {
namespace {

constexpr char kLogFormat[] = "symbolon office log 1", kRekeyedLogFormat[] = "symbolon office log 2";
constexpr char kContinuedLogFormat[] = "symbolon office log 3";
constexpr size_t kMaxExportedLineBytes = 1 << 20;

constexpr std::array<std::pair<const char*, std::string LogLine::*>, 8> kLogFields = {{
    {"actor_kind", &LogLine::actor_kind},
    {"actor", &LogLine::actor},
    {"act", &LogLine::act},
    {"records", &LogLine::records},
    {"successors", &LogLine::successors},
    {"detail", &LogLine::detail},
    {"ground", &LogLine::ground},
    {"approver", &LogLine::approver},
}};

bool IsReasonDestroyed(const LogLine& line) {
  return !line.commitment.empty() && line.salt.empty();
}

uint64_t NumberField(const Json& json, const char* name) {
  const auto found = json.find(name);
  return found != json.end() && found->is_number_unsigned() ? found->get<uint64_t>() : 0;
}

LogLine LogLineOf(const Json& json) {
  LogLine line{.number = NumberField(json, "line"), .time_ms = NumberField(json, "time_ms")};
  for (const auto& [name, text] : kLogFields) line.*text = TextField(json, name);
  line.commitment = FromHex(TextField(json, "commitment")).value_or("");
  line.salt = FromHex(TextField(json, "salt")).value_or("");
  line.reason = TextField(json, "reason");
  line.hash = DigestFromHex(TextField(json, "hash")).value_or(Digest{});
  line.is_damaged = json.contains("damaged");
  return line;
}

// Moves the head past the line. Returns what is wrong with it, or nothing.
std::string FollowLogLine(const LogLine& line, LogHead& head) {
  const uint64_t number = ++head.lines;
  if (line.is_damaged) return fmt::format("line {} was changed or removed in the vault", number);
  if (line.number != number) return fmt::format("line {} is missing, or not in its place", number);
  head.hash = ChainNext(head.hash, line);
  if (head.hash != line.hash) return fmt::format("line {} was changed", number);
  if (line.salt.empty() ? line.reason.empty() : ReasonCommitment(line.salt, line.reason) == line.commitment)
    return "";
  return fmt::format("the reason in line {} was changed", number);
}

absl::StatusOr<std::string> LogRow(VaultWithSearch& vault, const LogLine& line, const MergedVault* merged) {
  if (line.is_damaged) return SpreadsheetLine({std::to_string(line.number), "", "", "", "damaged"}, ',');
  LogLine today = line;
  if (merged != nullptr) today.records = ShiftedIds(line.records, merged->offset);
  ASSIGN_OR_RETURN(const std::vector<Bytes> numbers, NumbersOf(vault, today));
  ASSIGN_OR_RETURN(const OfficeEntry office, Offices(vault).Get(merged ? merged->office : line.office));
  // A spreadsheet would make a date of "7-12".
  const auto ids = [](const std::string& text) { return text.empty() ? text : "id " + text; };
  return SpreadsheetLine(
      {std::to_string(line.number), TimeText(line.time_ms), line.actor_kind, line.actor, line.act,
       ids(line.records), std::to_string(RangesIn(line.records).count()), ids(line.successors), line.detail,
       line.ground, line.reason, IsReasonDestroyed(line) ? "yes" : "", line.approver, office.code,
       numbers.empty() ? "" : fmt::format("no. {}", fmt::join(numbers, ", "))},
      ',');
}

// The signature covers every byte, so nobody can take a reason out and call it destroyed.
class SignedLines {
 public:
  // Returns it with its line end.
  std::string Add(std::string_view text) {
    digest_ = Sha256({View(digest_), text});
    return std::string(text) + "\n";
  }
  Bytes Message() const { return Writer().Label(labels::kOfficeLogExport).Fixed(digest_).Take(); }

 private:
  Digest digest_{};
};

std::string SignatureLine(ByteView signature) {
  return Json{{"signature", ToHex(signature)}}.dump();
}

Bytes NextLogKeyMessage(const PublicKey& key) {
  return Writer().Label(labels::kOfficeLogExport).Raw("next key").Fixed(key).Take();
}

// Each former key signs its successor. Otherwise anybody could continue an export under a key of their own.
Json HeaderOfExport(const VaultKey& key, ExportedLog& log) {
  Json header = {{"format", key.former() == nullptr ? kLogFormat : kRekeyedLogFormat},
                 {"key", ToHex(log.key)}};
  for (const VaultKey* former = key.former(); former != nullptr; former = former->former()) {
    const SigningKey signer = SigningKey::FromSeed(former->LogSeed());
    header["former_keys"].push_back(
        {{"key", ToHex(signer.public_key())},
         {"signature", ToHex(View(signer.Sign(NextLogKeyMessage(log.first_key()))))}});
    log.former_keys.push_back(signer.public_key());
  }
  return header;
}

std::string FaultOfFormerKeys(const Json& header, ExportedLog& log) {
  for (const Json& former : header.value("former_keys", Json::array())) {
    const absl::StatusOr<Digest> key = DigestFromHex(TextField(former, "key"));
    if (!key.ok() || !VerifySignature(*key, NextLogKeyMessage(log.first_key()),
                                      FromHex(TextField(former, "signature")).value_or("")))
      return "a former key of the log has not signed its successor";
    log.former_keys.push_back(*key);
  }
  return "";
}

class ExportReader {
 public:
  explicit ExportReader(const std::string& file) : in_(file, std::ios::binary) {}
  bool is_open() const { return in_.is_open(); }
  bool IsAtEnd() { return in_.peek() == std::ifstream::traits_type::eof(); }
  // Empty at the end, and for a line that is too long or has no end.
  std::string_view Next() {
    in_.getline(buffer_.data(), static_cast<std::streamsize>(buffer_.size()));
    return in_.good() ? std::string_view(buffer_.data(), in_.gcount() - 1) : std::string_view();
  }

 private:
  std::ifstream in_;
  std::string buffer_ = std::string(kMaxExportedLineBytes, '\0');
};

// A refused filter must not leave an export in the log. No line is before the first, so this reads none.
absl::Status CheckLogFilter(VaultWithSearch& vault, LogQuery filter) {
  filter.before = 1;
  return ReadMatching(vault, filter, [](const LogLine&) { return false; });
}

absl::Status WriteMatching(VaultWithSearch& vault, const LogQuery& filter, files::GrowingFile& out,
                           ExportedLog& done) {
  absl::Status written;
  done.matches = 0;
  RETURN_IF_ERROR(ReadMatching(vault, filter, [&](const LogLine& line) {
    if (line.is_damaged) done.fault = fmt::format("line {} was changed or removed in the vault", line.number);
    ++*done.matches;
    const absl::StatusOr<std::string> row = LogRow(vault, line, nullptr);
    written = row.ok() ? out.Append(*row) : row.status();
    return written.ok();
  }));
  return written;
}

absl::Status CheckLogContinues(OfficeLog& log, const LogHead& head) {
  ASSIGN_OR_RETURN(const std::vector<LogLine> lines, log.Read(head.lines, head.lines));
  if (!lines[0].is_damaged && lines[0].hash == head.hash) return absl::OkStatus();
  return absl::FailedPreconditionError(
      "the log does not continue this head: it was rewritten, restored from a backup, or is that of another "
      "vault. Export all of it");
}

std::string FaultOfLines(ExportReader& in, SignedLines& all, const std::optional<LogHead>& earlier,
                         ExportedLog& found) {
  while (true) {
    if (earlier && earlier->lines == found.head.lines && earlier->hash != found.head.hash)
      return fmt::format(
          "its first {} lines are not the earlier ones: the log was rewritten, restored from a "
          "backup, or is that of another vault",
          earlier->lines);
    const std::string_view text = in.Next();
    const Json json = ParseJson(text);
    if (!json.is_object()) return fmt::format("it is cut off or unreadable after line {}", found.head.lines);
    if (json.contains("signature")) {
      const Bytes signature = FromHex(TextField(json, "signature")).value_or("");
      if (text != SignatureLine(signature) || !VerifySignature(found.key, all.Message(), signature))
        return "the signature does not fit: something was changed, or lines were removed at the end";
      if (!in.IsAtEnd()) return "something was added behind the signature";
      if (!earlier || earlier->lines <= found.head.lines) return "";
      return fmt::format(
          "it has {} lines, and the earlier log had {}: the log was cut off, or restored from a backup",
          found.head.lines, earlier->lines);
    }
    all.Add(text);
    if (std::string fault = FollowLogLine(LogLineOf(json), found.head); !fault.empty()) return fault;
  }
}

}  // namespace

Json LogLineJson(const LogLine& line) {
  if (line.is_damaged) return {{"line", line.number}, {"damaged", true}};
  Json json = {{"line", line.number}, {"time", TimeText(line.time_ms)}, {"time_ms", line.time_ms}};
  for (const auto& [name, text] : kLogFields) json[name] = line.*text;
  json["count"] = RangesIn(line.records).count();
  json["reason"] = line.reason;
  json["reason_destroyed"] = IsReasonDestroyed(line);
  json["salt"] = ToHex(line.salt);
  json["commitment"] = ToHex(line.commitment);
  json["hash"] = line.hash == Digest{} ? "" : ToHex(line.hash);  // It may be withheld.
  if (!line.merged_from.empty()) json["merged_from"] = line.merged_from;
  return json;
}

std::string LogHeadText(const LogHead& head) {
  return fmt::format("{}:{}", head.lines, ToHex(head.hash));
}

absl::StatusOr<LogHead> ParseLogHead(const std::string& text) {
  const size_t colon = text.find(':');
  const absl::StatusOr<Digest> hash = DigestFromHex(text.substr(colon + 1));
  uint64_t lines = 0;
  if (colon != std::string::npos && hash.ok() && absl::SimpleAtoi(text.substr(0, colon), &lines) &&
      lines < INT64_MAX)
    return LogHead{lines, *hash};
  return absl::InvalidArgumentError("a head is the number of lines, a colon, and 64 hexadecimal digits");
}

absl::StatusOr<ExportedLog> ExportLog(VaultWithSearch& vault, const std::string& file, const LogPart& part) {
  RETURN_IF_ERROR(CheckMayReadAll(vault));
  const bool is_table = absl::EndsWithIgnoreCase(file, ".csv");
  const bool is_filtered = part.filter != LogQuery();
  if (is_filtered && (!is_table || !part.merged_office.empty() || part.after.lines > 0))
    return absl::InvalidArgumentError(
        "filtered lines are no chain: export them to a .csv file, without --head and --merged");
  if (files::FileExists(file))
    return absl::AlreadyExistsError(file + " exists: name another file, and keep earlier exports");
  const MergedVault* merged = nullptr;
  if (!part.merged_office.empty()) {
    ASSIGN_OR_RETURN(const OfficeEntry office, Offices(vault).Find(part.merged_office));
    const auto found = std::ranges::find(vault.merged(), office.id, &MergedVault::office);
    if (found == vault.merged().end()) return absl::NotFoundError("no vault of this office was merged");
    merged = &*found;
  }
  const std::unique_ptr<OfficeLog> former(merged == nullptr ? nullptr
                                                            : new OfficeLog(vault.MergedLog(*merged)));
  OfficeLog& log = former ? *former : vault.log();
  if (is_filtered) RETURN_IF_ERROR(CheckLogFilter(vault, part.filter));
  if (part.after.lines > 0) RETURN_IF_ERROR(CheckLogContinues(log, part.after));
  ASSIGN_OR_RETURN(files::GrowingFile out, files::GrowingFile::Create(file, 0600));
  RETURN_IF_ERROR(vault.log().Note({Act::kExportLog, {}, is_table ? "csv" : "signed"}));
  const SigningKey signer = log.Signer();
  ExportedLog done{signer.public_key()};
  Json header = HeaderOfExport(log.key(), done);
  done.left_out = part.after.lines;
  if (done.left_out > 0) header.update({{"format", kContinuedLogFormat}, {"after", LogHeadText(part.after)}});
  ASSIGN_OR_RETURN(done.head, former ? (LogHead{merged->log_lines, merged->log_hash}) : log.Head());
  SignedLines all;
  RETURN_IF_ERROR(out.Append(
      is_table
          ? "\xef\xbb\xbf" + SpreadsheetLine({"line", "time", "actor_kind", "actor", "act", "records",
                                              "count", "successors", "detail", "ground", "reason",
                                              "reason_destroyed", "approver", "office", "register_numbers"},
                                             ',')
          : all.Add(header.dump())));
  if (is_filtered) RETURN_IF_ERROR(WriteMatching(vault, part.filter, out, done));
  LogHead followed = done.left_out > 0 ? part.after : LogHead{0, ChainStart(done.first_key())};
  for (uint64_t first = done.left_out + 1; !is_filtered && first <= done.head.lines;
       first += kLogLinesAtOnce) {
    ASSIGN_OR_RETURN(const std::vector<LogLine> lines,
                     log.Read(first, std::min(done.head.lines, first + kLogLinesAtOnce - 1)));
    std::string text;
    for (const LogLine& line : lines) {
      if (done.fault.empty()) done.fault = FollowLogLine(line, followed);
      ASSIGN_OR_RETURN(const std::string row,
                       is_table
                           ? LogRow(vault, line, merged)
                           : all.Add(LogLineJson(line).dump(-1, ' ', false, Json::error_handler_t::replace)));
      text += row;
    }
    RETURN_IF_ERROR(out.Append(text));
  }
  if (!is_table) RETURN_IF_ERROR(out.Append(SignatureLine(View(signer.Sign(all.Message()))) + "\n"));
  RETURN_IF_ERROR(out.Finish());
  return done;
}

absl::StatusOr<ExportedLog> CheckLogExport(const std::string& file, const std::optional<LogHead>& earlier) {
  ExportReader in(file);
  if (!in.is_open()) return files::ErrnoStatus(errno, "opening", file);
  const std::string_view first = in.Next();
  const Json header = ParseJson(first);
  const absl::StatusOr<Digest> key = DigestFromHex(TextField(header, "key"));
  const std::string format = TextField(header, "format");
  if ((format != kLogFormat && format != kRekeyedLogFormat && format != kContinuedLogFormat) || !key.ok())
    return absl::InvalidArgumentError(
        file + " is no signed export of an office's log; a .csv file cannot be checked");
  SignedLines all;
  all.Add(first);
  ExportedLog found{*key};
  found.fault = FaultOfFormerKeys(header, found);
  found.head = {0, ChainStart(found.first_key())};
  if (format == kContinuedLogFormat) {
    ASSIGN_OR_RETURN(const LogHead after, ParseLogHead(TextField(header, "after")));
    if (after.lines > 0) found.head = after;
    found.left_out = after.lines;
  }
  if (earlier && earlier->lines < found.left_out)
    found.fault = fmt::format("lines {} to {} are in neither export", earlier->lines + 1, found.left_out);
  if (found.fault.empty()) found.fault = FaultOfLines(in, all, earlier, found);
  return found;
}

}  // namespace symbolon::office
