#include "office/publish/keys_on_disk.h"

#include <vector>

#include "base/status_macros.h"
#include "office/vault/database/sqlite.h"

namespace symbolon::office {
namespace {

// The other bits of a value are from the second half of the fingerprint.
constexpr uint64_t kBitsOfLine = (uint64_t{1} << 36) - 1;

}  // namespace

absl::Status KeysOnDisk::Add(const LinesByFingerprint& lines) {
  if (!runs_) {
    ASSIGN_OR_RETURN(database_, OpenTemporarySqlite());
    RETURN_IF_ERROR(HashRuns::MakeTables(*database_));
    runs_.emplace(*database_, HashRuns::Shape{.merges_below = UINT64_MAX});
  }
  std::vector<HashRuns::Entry> entries;
  entries.reserve(lines.size());
  for (const auto& [fingerprint, line] : lines)
    entries.push_back({fingerprint.first, (fingerprint.second & ~kBitsOfLine) | line});
  return runs_->Add(entries);
}

absl::StatusOr<std::optional<uint64_t>> KeysOnDisk::Find(const Fingerprint& fingerprint) {
  std::optional<uint64_t> line;
  if (!runs_) return line;
  const auto look_at = [&](uint64_t value) -> absl::StatusOr<bool> {
    if ((value ^ fingerprint.second) <= kBitsOfLine) line = value & kBitsOfLine;
    return line.has_value();
  };
  RETURN_IF_ERROR(runs_->Find(fingerprint.first, look_at).status());
  return line;
}

}  // namespace symbolon::office
