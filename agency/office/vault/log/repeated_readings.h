#pragma once
// Tells which readings the audit log has already, so that a page which is displayed again and again does not flood it.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string_view>
#include <vector>

#include "office/model/act.h"
#include "office/model/ids.h"
#include "office/vault/log/vault_with_log.h"

namespace symbolon::office {

// Logs a view or a list as OfficeLog::NoteReading does, without the records that the same actor's lines of the last hour
// name. Lines of an earlier day in UTC do not count, so that a search of the log by days misses nobody.
absl::Status NoteReadingOnce(VaultWithLog& vault, Act act, std::vector<RecordId> ids, std::string_view detail,
                             uint64_t now_ms);

}  // namespace symbolon::office
