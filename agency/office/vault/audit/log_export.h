#pragma once
// Exports the audit log of an office, and checks an export (docs/guides/clerks.md).

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/json.h"
#include "office/vault/log/office_log.h"
#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

// Returns a line in the form that exports have.
Json LogLineJson(const LogLine& line);
// Formats the log's head (its line count and last hash) as "LINES:HASH". An auditor saves this text to check later
// exports.
std::string LogHeadText(const LogHead& head);
absl::StatusOr<LogHead> ParseLogHead(const std::string& text);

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
absl::StatusOr<ExportedLog> ExportLog(VaultWithSearch& vault, const std::string& file,
                                      const LogPart& part = {});

// Verifies an exported file without a vault. If `earlier` is given, the export must continue the log that had that
// head. The call fails only if the file is unreadable or is not an export; other problems go to ExportedLog::fault. If
// the export omits the start of the log, the hash chain does not authenticate the signing key, so the caller must
// compare ExportedLog::key with a known key.
absl::StatusOr<ExportedLog> CheckLogExport(const std::string& file, const std::optional<LogHead>& earlier);

}  // namespace symbolon::office
