#pragma once
// A publication is one run of publishing a table. The vault records how each publication has changed which records, so
// that the publication can be undone.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "identity/record.h"
#include "office/model/ids.h"

namespace symbolon::office {

// Says why a record is revoked. The values are ordered from the easiest to the hardest to reverse.
enum class Ending : uint8_t {
  kUndone,  // All publications that had added the record were undone.
  kByTable,
  kUnknown,  // An earlier release, or somebody without this vault, has revoked the record.
  kByClerk,  // A clerk, service or connector has revoked it, or it was erased.
};

// One attribute that a table has changed. Values are stored as hashes (HashOfValue), except for `typed`.
struct ChangedValue {
  Digest before{}, after{};
  // The value in the register, the office's database from which tables are exported. It differs from `before` if a
  // clerk had corrected the attribute by hand.
  Digest in_register{};
  Bytes typed{};  // the value that a clerk typed in that correction; no table has it
};

struct RecordEvent {
  // Vaults store these numbers. The first three kinds create a new version of the record. kReturned means that a
  // revoked record was published again. The last two end a provisional suspension: a valid row has lifted it, or
  // the suspension or revocation of another table than the held one has taken its place.
  enum Kind : uint8_t {
    kAdded,
    kReturned,
    kCorrected,
    kSuspended,
    kStillSuspended,
    kReinstated,
    kRevoked,
    kProvisionalLifted,
    kProvisionalReplaced
  };
  RecordId version{};
  Kind kind = kAdded;
  // The publication's number, or 0 if no table caused the event. Without a table, only kReturned and kRevoked events
  // are recorded.
  uint64_t publication = 0;
  bool is_undone = false;
  uint64_t source = 0;                       // the hash that identifies the table (Publication::source)
  std::map<uint8_t, ChangedValue> values{};  // keyed by the attribute's slot number
  // The name of the system that the table comes from, such as "Police". It is not set for kAdded.
  std::string source_name{};
  OfficeId office{};  // for which the table was published; it is not set for kAdded either

  bool EndsProvisional() const { return kind >= kProvisionalLifted; }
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
  // The run has republished only some of the table's revoked or erased records (PublishOptions::again).
  bool was_partial = false;
  std::string by{}, name{};  // who has published the table, and the table's name
  // The name of the system that the table comes from. The name is stored with each suspension that this publication
  // causes.
  std::string source_name{};
  // True if another office has published the table, but some of its restricted records now belong to the acting user's
  // office. An undo then affects only the records of the user's office.
  bool is_handed_over = false;
};

}  // namespace symbolon::office
