#pragma once
// Searches and exports the audit log of an office, and checks an export (docs/guides/clerks.md).

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "client/json.h"
#include "office/vault/log/office_log.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Returns a line in the form that exports have.
Json LogLineJson(const LogLine& line);
// Returns "LINES:HASH", which an auditor notes down to compare with later exports.
std::string LogHeadText(const LogHead& head);
absl::StatusOr<LogHead> ParseLogHead(const std::string& text);

// Returns the matching lines, the newest first. A damaged line matches whenever it is read. A record's lines include those
// of its merged vault, with today's ids. The number of a hidden record fails with the same NotFound as an unknown one.
absl::StatusOr<std::vector<LogLine>> SearchLog(Vault& vault, const LogQuery& query);

// Returns the records and the ground of each logged `act` that has a ground, the newest first. It covers this record, or all
// records if the log has no index. It checks no access. `field` selects another field in place of the ground.
absl::StatusOr<std::vector<std::pair<IdRanges, std::string>>> GroundsOfActs(
    Vault& vault, Act act, RecordId id, std::string LogLine::*field = &LogLine::ground);

// Returns the register numbers of a line's records, which the log itself never has. Erased records are left out, and a line
// about more than ten records gives none.
absl::StatusOr<std::vector<Bytes>> NumbersOf(Vault& vault, const LogLine& line);

struct ExportedLog {
  PublicKey key{};
  LogHead head{};
  std::string fault{};                   // This describes the first fault, and is empty for a sound log.
  std::vector<PublicKey> former_keys{};  // These signed before a re-keying. The newest comes first.
  uint64_t left_out = 0;                 // The export begins after this many lines.
  std::optional<uint64_t> matches{};     // A filtered export has this many lines.

  const PublicKey& first_key() const { return former_keys.empty() ? key : former_keys.back(); }
};

// Selects what is exported. `filter` cannot be combined with the other two members.
struct LogPart {
  std::string merged_office{};  // This code selects the log that the office's merged vault had.
  LogHead after{};              // The export fails unless the log continues this head.
  LogQuery filter{};            // Only a CSV export can be filtered. It then has the newest line first.
};

// Logs the export, and writes signed JSON lines, or a table that cannot be checked if `file` ends in .csv. A damaged log is
// written, too.
absl::StatusOr<ExportedLog> ExportLog(Vault& vault, const std::string& file, const LogPart& part = {});

// Checks an export without a vault. With `earlier`, it must continue the log that had this head. The call fails only if the
// file cannot be read, or is no export at all. If lines are left out, no head vouches for the key: the caller
// must compare it.
absl::StatusOr<ExportedLog> CheckLogExport(const std::string& file, const std::optional<LogHead>& earlier);

}  // namespace symbolon::office
