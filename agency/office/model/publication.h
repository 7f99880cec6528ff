#pragma once
// A publication is one run of a table. The vault notes what each has done to which records, so that it can be undone.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "identity/record.h"
#include "office/model/ids.h"

namespace symbolon::office {

// Says why a record is revoked. The later a value, the more it takes to bring the record back.
enum class Ending : uint8_t {
  kUndone,  // only publications that were undone had added it
  kByTable,
  kUnknown,  // an earlier release has revoked it, or somebody without this vault
  kByClerk,  // A clerk, service or connector has revoked it, or it was erased.
};

// One attribute that a table has changed. The hashes are those of HashOfValue.
struct ChangedValue {
  Digest before{}, after{};
  Digest in_register{};  // the register's value; differs from `before` after a correction by hand
  Bytes typed{};         // the value of that correction, which no table has
};

struct RecordEvent {
  // Vaults store these numbers. The first three make a version.
  enum Kind : uint8_t { kAdded, kReturned, kCorrected, kSuspended, kStillSuspended, kReinstated, kRevoked };
  RecordId version{};
  Kind kind = kAdded;
  // This is 0 if no table caused the event. Without a table, only returns and revocations are recorded.
  uint64_t publication = 0;
  bool is_undone = false;
  uint64_t source = 0;                       // Publication::source
  std::map<uint8_t, ChangedValue> values{};  // by slot
  std::string source_name{};  // Only events about a suspension have their Publication::source_name.
};
// The events of all versions of one record, the oldest first.
using RecordHistory = std::vector<RecordEvent>;

struct Publication {
  enum State : uint8_t { kInterrupted, kPublished, kUndoing, kUndone };  // Vaults store these numbers.
  uint64_t number = 0;
  uint64_t time_ms = 0;
  OfficeId office{};
  const identity::RecordType* type = nullptr;
  State state = kInterrupted;
  uint64_t source = 0;  // A hash that is equal for runs of one table, and too short to reveal its content.
  bool was_partial = false;  // PublishOptions::again has left out some of the ended records.
  std::string by{}, name{};
  std::string source_name{};  // This is Cause::source for its suspensions.
  // Another office has published it. The actor's office has restricted records of it now, and undoes only its own.
  bool is_handed_over = false;
};

}  // namespace symbolon::office
