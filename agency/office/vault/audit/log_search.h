#pragma once
// Searches the audit log of an office (docs/guides/clerks.md).

#include <absl/status/statusor.h>

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "office/model/audit.h"
#include "office/model/objection.h"
#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

// So many lines are read in one query.
inline constexpr uint64_t kLogLinesAtOnce = 1000;

// Fails with `other_office` unless the actor may read the lines about all offices.
absl::Status CheckMayReadAll(VaultWithSearch& vault);

// Returns the matching lines, the newest first, and every damaged line that the search reads. For a record that was
// merged in from another vault, the other vault's log is searched too, and record ids are converted to the current ids.
// Searching for a record that is hidden from the user fails with the same NotFound as for an unknown record.
absl::StatusOr<std::vector<LogLine>> SearchLog(VaultWithSearch& vault, const LogQuery& query);
// Does the same line by line, until `on_match` returns false.
using TakeLine = std::function<bool(LogLine&)>;
absl::Status ReadMatching(VaultWithSearch& vault, const LogQuery& query, const TakeLine& on_match);

// What the log says about one act on records.
struct LoggedAct {
  IdRanges records;
  std::string actor;
  std::string ground;  // a category such as fraud, or empty
  std::string detail{};
  Objections overridden{};  // only for Act::kOverride
};
// Returns the logged acts of this kind, the newest first. A shared vault indexes its log by record, and returns only those
// about the record `id`. Other vaults return those about all records. Access rights are not checked.
absl::StatusOr<std::vector<LoggedAct>> ReadLoggedActs(VaultWithSearch& vault, Act act, RecordId id);
// Returns the ground with which a clerk has dismissed each case, by its id. It reads the whole log, and checks no access rights.
absl::StatusOr<std::map<uint64_t, std::string>> GroundsOfDismissals(VaultWithSearch& vault);

// Looks up the register numbers of a line's records, because the log stores only record ids. Erased records are left
// out. The result is empty for a line about more than ten records.
absl::StatusOr<std::vector<Bytes>> NumbersOf(VaultWithSearch& vault, const LogLine& line);
// Converts the ids in a line of a merged vault, whose ids were raised by `offset`.
std::string ShiftedIds(const std::string& ids, uint64_t offset);

}  // namespace symbolon::office
