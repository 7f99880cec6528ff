#include "app/operations/log_entry.h"

#include <algorithm>

#include "app/core/context.h"
#include "office/vault/audit/log_export.h"
#include "office/vault/audit/log_search.h"
#include "office/vault/log/log_line_facts.h"
#include "office/vault/offices/offices.h"
#include "office/vault/sources/publications.h"
#include "office/vault/sources/survivors.h"
#include "office/vault/staff/staff.h"

namespace symbolon::app {
namespace {

using office::RecordEvent;

bool Reports(const office::LogLine& line, const RecordEvent& event) {
  const auto is = [&](office::Act act, const std::string& versions) {
    return line.merged_from.empty() && line.act == ActName(act) &&
           office::RangesIn(versions).Has(event.version);
  };
  if (event.kind == RecordEvent::kRevoked) return is(office::Act::kRevoke, line.records);
  return event.kind <= RecordEvent::kCorrected &&
         (is(office::Act::kPublish, line.records) || is(office::Act::kCorrect, line.successors));
}

absl::Status NameTables(office::Vault& vault, RecordId id, std::vector<LogEntry>& entries) {
  office::Publications publications(vault);
  ASSIGN_OR_RETURN(const office::RecordHistory history, publications.HistoryOf(id));
  for (auto entry = entries.begin(); entry != entries.end(); ++entry) {
    const auto event =
        std::ranges::find_if(history, [&](const RecordEvent& one) { return Reports(entry->line, one); });
    if (event == history.end() || event->publication == 0) continue;
    // A clerk may revoke a version again, to give a ground.
    const auto repeats = [&](const LogEntry& one) {
      return one.line.act == entry->line.act && Reports(one.line, *event);
    };
    if (std::any_of(entries.begin(), entry, repeats)) continue;
    const absl::StatusOr<office::Publication> publication = publications.Get(event->publication);
    if (absl::IsNotFound(publication.status())) continue;
    RETURN_IF_ERROR(publication.status());
    entry->table = publication->name;
  }
  // An undo adds no event to the history.
  const auto revocation = std::find_if(entries.rbegin(), entries.rend(), [](const LogEntry& one) {
    return one.line.act == ActName(office::Act::kRevoke);
  });
  if (revocation == entries.rend() || !revocation->table.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(const office::Ending ending, publications.EndingOf(id));
  revocation->is_undo = ending == office::Ending::kUndone;
  return absl::OkStatus();
}

absl::Status NameSurvivor(office::Vault& vault, RecordId id, std::vector<LogEntry>& entries) {
  ASSIGN_OR_RETURN(const std::optional<office::SurvivorLink> link, office::SurvivorLinkOf(vault, id));
  if (!link) return absl::OkStatus();
  const auto decision = std::find_if(entries.rbegin(), entries.rend(), [&](const LogEntry& one) {
    return one.line.act == ActName(office::Act::kSubmit) &&
           one.line.detail.find("; successor ") != std::string::npos &&
           office::RangesIn(one.line.records).Has(link->duplicate);
  });
  if (decision == entries.rend()) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::vector<Bytes> visible,
                   office::NumbersOf(vault, {.records = office::IdRanges::Span(link->survivor, 1).Text()}));
  if (!visible.empty()) decision->kept_number = visible.front();
  return absl::OkStatus();
}

}  // namespace

void to_json(Json& json, const LogEntry& entry) {
  json = office::LogLineJson(entry.line);
  json["numbers"] = entry.numbers;
  if (!entry.actor_office.empty()) json["actor_office"] = entry.actor_office;
  if (!entry.office_then.empty()) json["office"] = entry.office_then;
  if (!entry.table.empty()) json["table"] = entry.table;
  if (!entry.kept_number.empty()) json["kept_number"] = entry.kept_number;
  if (entry.is_undo) json["is_undo"] = true;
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
  if (query.record && query.ends_at_publication) {
    RETURN_IF_ERROR(NameTables(context.vault(), *query.record, entries));
    RETURN_IF_ERROR(NameSurvivor(context.vault(), *query.record, entries));
  }
  return entries;
}

}  // namespace symbolon::app
