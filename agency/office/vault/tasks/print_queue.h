#pragma once
// Stores which record versions were never printed or exported.

#include <absl/functional/function_ref.h>
#include <absl/status/statusor.h>

#include <cstdint>
#include <vector>

#include "office/model/act.h"
#include "office/model/version.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

// Says whether the versions that tables have published count as waiting to be printed. Most holders of such a record have
// their paper already.
enum class Imports : uint8_t { kIncluded, kLeftOut };

// The class is cheap to make. It works within the caller's transaction, if there is one.
class PrintQueue {
 public:
  explicit PrintQueue(Database& database) : database_(database) {}

  // Adds all versions from `first` on.
  absl::Status AddFrom(RecordId first);
  absl::Status Remove(RecordId first, RecordId last);
  // Removes the versions of the actor's office up to the id `last`.
  absl::Status Dismiss(const Actor& actor, RecordId last, Imports imports);
  // Notes that a version now belongs to another office.
  absl::Status SetOffice(RecordId id, OfficeId office);

  // Extends the index by office towards `settled`, the first id that may still be given to another version. It does a
  // bounded amount of work, in transactions of its own. Returns the id below which the index is complete.
  absl::StatusOr<RecordId> IndexByOffice(RecordId settled);
  // Lists the valid versions of the actor's office that pass `is_shown`, the newest first. Each has only its id,
  // attestation and time. `indexed_below` comes from IndexByOffice, or is kNoRecord if the actor has the whole vault.
  absl::StatusOr<std::vector<Version>> List(const Actor& actor, RecordId indexed_below, size_t most,
                                            Imports imports,
                                            absl::FunctionRef<absl::StatusOr<bool>(RecordId)> is_shown);

 private:
  Database& database_;
};

}  // namespace symbolon::office
