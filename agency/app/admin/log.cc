#include "app/admin/log.h"

#include <absl/time/civil_time.h>

#include <algorithm>

#include "app/core/context.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/files.h"
#include "office/vault/audit/log_export.h"
#include "office/vault/log/activity.h"
#include "office/vault/offices/offices.h"
#include "office/vault/staff/sharing.h"
#include "office/vault/staff/staff.h"
#include "office/vault/upgrade/upgrade.h"

namespace symbolon::app {
namespace {

LogExport VerdictOnExport(const std::string& file, const office::ExportedLog& log) {
  if (!log.fault.empty()) return {false, file, ToHex(log.key), log.fault};
  return {true,
          file,
          ToHex(log.key),
          "",
          log.matches.value_or(log.head.lines - log.left_out),
          office::LogHeadText(log.head)};
}

absl::StatusOr<uint64_t> StartOfLogDay(const std::string& text, int days_later) {
  absl::CivilDay day;
  if (!absl::ParseCivilTime(text, &day) || day.year() < 1970 || day.year() > 9999)
    return absl::InvalidArgumentError("write a day as YYYY-MM-DD, from 1970 on");
  return static_cast<uint64_t>(absl::CivilSecond(day + days_later) - absl::CivilSecond()) * 1000;
}

// Also brings the index up to date, which the query needs.
absl::StatusOr<office::LogQuery> PrepareLogQuery(office::Vault& vault, const auto& request) {
  if (request.id && !request.number.empty())
    return absl::InvalidArgumentError("give either an id or a number");
  office::LogQuery query{
      .record = request.id, .actor = request.actor, .act = request.act, .number = request.number};
  ASSIGN_OR_RETURN(query.from_ms, request.from.empty() ? query.from_ms : StartOfLogDay(request.from, 0));
  ASSIGN_OR_RETURN(query.until_ms, request.to.empty() ? query.until_ms : StartOfLogDay(request.to, 1));
  if (query.from_ms >= query.until_ms) return absl::InvalidArgumentError("the last day is before the first");
  if (!request.by_office.empty()) {
    ASSIGN_OR_RETURN(const office::OfficeEntry entry, office::Offices(vault).Find(request.by_office));
    query.office = entry.id;
  }
  RETURN_IF_ERROR(office::CompleteLogIndex(vault));
  return query;
}

}  // namespace

absl::StatusOr<ShowLog::Reply> ShowLog::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  ASSIGN_OR_RETURN(const office::LogHead head, context.vault().log().Head());
  ASSIGN_OR_RETURN(office::LogQuery query, PrepareLogQuery(context.vault(), *this));
  query.before = before;
  query.most = most;
  ASSIGN_OR_RETURN(std::vector<LogEntry> lines, ReadLogEntries(context, query));
  const bool is_sound = std::ranges::none_of(lines, &office::LogLine::is_damaged, &LogEntry::line);
  const bool has_more = !lines.empty() && lines.size() == most && lines.front().line.number > 1;
  return Reply{is_sound, office::LogHeadText(head), has_more, std::move(lines)};
}

absl::StatusOr<ListUnusualDays::Reply> ListUnusualDays::Run(Context& context) const {
  constexpr size_t kMostDays = 200;
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  office::Vault& vault = context.vault();
  Reply reply;
  ASSIGN_OR_RETURN(reply.counted, vault.log().IsIndexed());
  ASSIGN_OR_RETURN(const auto all, office::FindUnusualDays(vault, NowMs()));
  for (const office::UnusualDay& one : std::span(all).first(std::min(all.size(), kMostDays))) {
    ASSIGN_OR_RETURN(const std::string code, office::Staff(vault).OfficeCodeOf(one.actor));
    reply.unusual.push_back({one, TimeText(one.time_ms).substr(0, 10), code});
  }
  reply.more = all.size() - reply.unusual.size();
  return reply;
}

absl::StatusOr<LogExport> ExportLog::Run(Context& context) const {
  if (out.empty()) return absl::InvalidArgumentError("--out is required");
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  office::LogPart part{merged};
  ASSIGN_OR_RETURN(part.after, head.empty() ? part.after : office::ParseLogHead(head));
  ASSIGN_OR_RETURN(part.filter, PrepareLogQuery(context.vault(), *this));
  ASSIGN_OR_RETURN(const office::ExportedLog log, office::ExportLog(context.vault(), out, part));
  return VerdictOnExport(out, log);
}

absl::StatusOr<LogExport> CheckLog::Run(Context& context) const {
  if (file.empty()) return absl::InvalidArgumentError("FILE is required");
  std::optional<office::LogHead> earlier;
  std::optional<PublicKey> earlier_key, first_key;
  if (!head.empty()) {
    ASSIGN_OR_RETURN(earlier, office::ParseLogHead(head));
  }
  if (!since.empty()) {
    ASSIGN_OR_RETURN(const office::ExportedLog before, office::CheckLogExport(since, std::nullopt));
    if (!before.fault.empty()) return VerdictOnExport(since, before);
    earlier = before.head;
    earlier_key = before.key;
    first_key = before.first_key();
  }
  ASSIGN_OR_RETURN(office::ExportedLog log, office::CheckLogExport(file, earlier));
  if (log.left_out > 0 && since.empty())
    return absl::InvalidArgumentError(file + " continues an earlier export: name that one with --since");
  if (first_key && *first_key != log.first_key()) {
    return absl::InvalidArgumentError(
        "these are the logs of two different vaults. If both are from one office, its vault was replaced");
  }
  if (log.fault.empty() && earlier_key != log.key) {
    if (earlier_key && std::ranges::count(log.former_keys, *earlier_key) == 0)
      log.fault =
          "its key does not succeed that of the earlier export: somebody has used a key that was replaced";
    else if (!log.former_keys.empty())
      context.options().warn(
          "warning: the vault was re-keyed. Compare the log's new key with the one that your administrator "
          "has sent: " +
          ToHex(log.key));
  }
  LogExport verdict = VerdictOnExport(file, log);
  if (earlier) verdict.earlier_lines = earlier->lines;
  return verdict;
}

}  // namespace symbolon::app
