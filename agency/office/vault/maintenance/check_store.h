#pragma once
// Provides the queries for checks that scan a whole vault, and stores the progress of those checks.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "office/vault/database/database.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// What a check needs to know about one version of a record.
struct VersionOutline {
  RecordId id{};
  uint64_t number_key = 0;  // the keyed hash of its register number
  // True if the version is no longer valid, and no version with the same register number replaces it.
  bool has_left_number = false;
  bool was_corrected_by_hand = false;
};

// OpenCRVS, the civil registration system, can seal a registration as confidential. This says for which seals an office
// has rechecked its earlier registrations.
enum class SealsRead : uint8_t {
  kNone,
  kByActions,  // Release 0.5.0 knew only the actions in `restrict_actions`, and not OpenCRVS's flag.
  kAll,
};

class CheckStore {
 public:
  explicit CheckStore(Vault& vault);

  // These read, write and clear the id of the record version at which an interrupted check resumes.
  absl::StatusOr<std::optional<uint64_t>> Position();
  absl::Status SetPosition(RecordId next);
  absl::Status ClearPosition();
  // These read the acting office's progress, and set it to SealsRead::kAll.
  absl::StatusOr<SealsRead> WhichSealsWereRead();
  absl::Status NoteSealsRead();
  // These read and write how many restricting actions an event of OpenCRVS had when it was last seen with the flag
  // `sealed`. There is no value for an event that was never seen with the flag.
  absl::StatusOr<std::optional<uint64_t>> RestrictionsWhenFlagged(std::string_view event);
  absl::Status NoteFlagged(std::string_view event, uint64_t restrictions);
  // These read and write the status that OpenCRVS's search last showed for an event, if the connector does not know it.
  // Otherwise it is empty.
  absl::StatusOr<std::string> UnknownStatusOf(std::string_view event);
  absl::Status NoteUnknownStatus(std::string_view event, std::string_view status);
  // These read and write the progress of the search for the vault's oldest identity card or visa. The value is the
  // first record id of the last batch that was scanned and contained neither.
  absl::StatusOr<RecordId> LastBatchWithoutCards();
  absl::Status NoteBatchWithoutCards(RecordId first);
  // Returns the versions from `first` to before `end`.
  absl::StatusOr<std::vector<VersionOutline>> Versions(RecordId first, RecordId end);
  // Returns the keyed hashes of the register numbers under which a version was filed earlier.
  absl::StatusOr<std::vector<uint64_t>> FormerNumberKeys(RecordId version);
  // Returns the records that have a cause of suspension, from this merged vault's first record on.
  absl::StatusOr<std::vector<RecordId>> WithCausesFrom(const MergedVault& merged);

 private:
  Vault& vault_;
  Database& database_;
};

}  // namespace symbolon::office
