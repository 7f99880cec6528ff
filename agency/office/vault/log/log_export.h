#pragma once
// Searches and exports the audit log of an office, and checks an export (docs/guides/clerks.md).

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/json.h"
#include "office/vault/log/office_log.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Returns a line in the form that exports have.
Json LogLineJson(const LogLine& line);
// Formats the log's head (its line count and last hash) as "LINES:HASH". An auditor saves this text to check later
// exports.
std::string LogHeadText(const LogHead& head);
absl::StatusOr<LogHead> ParseLogHead(const std::string& text);

// Returns the matching lines, the newest first, and every damaged line that the search reads. For a record that was
// merged in from another vault, the other vault's log is searched too, and record ids are converted to the current ids.
// Searching for a record that is hidden from the user fails with the same NotFound as for an unknown record.
absl::StatusOr<std::vector<LogLine>> SearchLog(Vault& vault, const LogQuery& query);

// Finds the log lines of the action `act` whose `field` is not empty, and returns each line's record ids and `field`,
// the newest line first. The default field is the ground, a category such as fraud. A shared vault indexes its log by
// record, and returns only lines about the record `id`. Other vaults return lines about all records. Access rights are
// not checked.
absl::StatusOr<std::vector<std::pair<IdRanges, std::string>>> GroundsOfActs(
    Vault& vault, Act act, RecordId id, std::string LogLine::*field = &LogLine::ground);

// Returns the ground with which a clerk has dismissed each case, by its id. It reads the whole log, and checks no access rights.
absl::StatusOr<std::map<uint64_t, std::string>> GroundsOfDismissals(Vault& vault);

// Looks up the register numbers of a line's records, because the log stores only record ids. Erased records are left
// out. The result is empty for a line about more than ten records.
absl::StatusOr<std::vector<Bytes>> NumbersOf(Vault& vault, const LogLine& line);

struct ExportedLog {
  PublicKey key{};
  LogHead head{};
  std::string fault{};  // This describes the first fault, and is empty for a sound log.
  // The keys that signed exports before the vault's key was replaced, the newest first.
  std::vector<PublicKey> former_keys{};
  uint64_t left_out = 0;              // The export begins after this many lines.
  std::optional<uint64_t> matches{};  // A filtered export has this many lines.

  const PublicKey& first_key() const { return former_keys.empty() ? key : former_keys.back(); }
};

// Selects what is exported. `filter` cannot be combined with the other two members.
struct LogPart {
  // The code of an office whose former vault was merged into this vault. If set, the former vault's log is exported.
  std::string merged_office{};
  // Only the lines after this head are exported. The export fails unless the log continues from this head.
  LogHead after{};
  LogQuery filter{};  // Only a CSV export can be filtered. It then has the newest line first.
};

// Writes the log to `file` as signed JSON lines, even if the log is damaged. If `file` ends in .csv, the output is a
// CSV table instead, and cannot be verified. The export itself is logged.
absl::StatusOr<ExportedLog> ExportLog(Vault& vault, const std::string& file, const LogPart& part = {});

// Verifies an exported file without a vault. If `earlier` is given, the export must continue the log that had that
// head. The call fails only if the file is unreadable or is not an export; other problems go to ExportedLog::fault. If
// the export omits the start of the log, the hash chain does not authenticate the signing key, so the caller must
// compare ExportedLog::key with a known key.
absl::StatusOr<ExportedLog> CheckLogExport(const std::string& file, const std::optional<LogHead>& earlier);

}  // namespace symbolon::office
