#include "app/operations/log_entry.h"

#include "app/core/context.h"
#include "office/vault/audit/log_export.h"
#include "office/vault/audit/log_search.h"
#include "office/vault/offices/offices.h"
#include "office/vault/staff/staff.h"

namespace symbolon::app {

void to_json(Json& json, const LogEntry& entry) {
  json = office::LogLineJson(entry.line);
  json["numbers"] = entry.numbers;
  if (!entry.actor_office.empty()) json["actor_office"] = entry.actor_office;
  if (!entry.office_then.empty()) json["office"] = entry.office_then;
}

absl::StatusOr<std::vector<LogEntry>> ReadLogEntries(Context& context, const office::LogQuery& query) {
  ASSIGN_OR_RETURN(const std::vector<office::LogLine> lines, office::SearchLog(context.vault(), query));
  std::vector<LogEntry> entries;
  for (auto line = lines.rbegin(); line != lines.rend(); ++line) {
    LogEntry& entry = entries.emplace_back(LogEntry{*line});
    ASSIGN_OR_RETURN(entry.numbers, office::NumbersOf(context.vault(), *line));
    ASSIGN_OR_RETURN(entry.actor_office, office::Staff(context.vault()).OfficeCodeOf(line->actor));
    ASSIGN_OR_RETURN(const office::OfficeEntry then, office::Offices(context.vault()).Get(line->office));
    entry.office_then = then.code;
  }
  return entries;
}

}  // namespace symbolon::app
