#pragma once
// A line of the office's log, as a caller sees it.

#include <string>
#include <vector>

#include "app/core/operation.h"
#include "office/model/audit.h"

namespace symbolon::app {

struct LogEntry {
  office::LogLine line;
  std::vector<std::string> numbers{};  // the register numbers of its records that the caller may see
  std::string actor_office{};          // the code of the actor's current office
  std::string office_then{};           // the code of the actor's office when the line was written
  // Only the history of one record has the following members.
  std::string table{};        // the table that has published, corrected or revoked the record
  std::string kept_number{};  // the register number of the record that was kept in place of this duplicate
  bool is_undo = false;       // The record was revoked because its publication was undone.
};

// Serializes `entry.line` in the format of a log export, and adds the other members of `entry`.
void to_json(Json& json, const LogEntry& entry);

// Returns the lines that match, the oldest first. The vault must be open.
absl::StatusOr<std::vector<LogEntry>> ReadLogEntries(Context& context, const office::LogQuery& query);

}  // namespace symbolon::app
