// Tells under which register numbers and offices a vault files its records. HeldRecord::number is the number that was
// published and printed. A renumbering files the record under another number, but a search for a former number still
// finds the record. A hand-over transfers records to another office. The class Refiler makes both changes.
#pragma once

#include <absl/status/statusor.h>

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "office/model/version.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

class VaultWithRecords;

// This setting counts the changes of those tables.
inline constexpr char kRefilings[] = "refilings";

// Derives the key that flags a register number which a renumbering could not match to a record. Storing this key
// among the revoked and erased numbers keeps table rows with that number from being published.
inline uint64_t DoubtKey(uint64_t number_key) {
  return number_key ^ 1;
}

// The class is cheap to make, and not thread-safe. It checks no access.
class Filings {
 public:
  // A per-connection cache, which saves all queries in a vault without renumberings or hand-overs.
  struct Cache {
    uint64_t changes = 0;
    std::map<OfficeId, std::set<OfficeId>> predecessors{};
    std::vector<OfficeId> closed{};
  };

  explicit Filings(VaultWithRecords& vault);
  absl::Status Reload();
  // False if no record was ever renumbered or handed over.
  bool is_used() const { return cache_.changes > 0; }

  // Returns all numbers of a version's record, the latest last. The list is empty unless the record was renumbered.
  absl::StatusOr<std::vector<Bytes>> NumbersOf(RecordId id);
  // Returns the number under which the record of this version is filed, given the printed one.
  absl::StatusOr<Bytes> FiledNumber(RecordId id, ByteView printed);
  // Returns the newest versions of the renumbered records that have or had this number, in any spelling, type and
  // office.
  absl::StatusOr<std::vector<RecordId>> Find(ByteView number);

  // Returns the office that owns the version, even if that was erased.
  absl::StatusOr<OfficeId> OwnerOf(RecordId id);
  // Lists the newest versions of an office's own records after an id, including revoked and erased ones.
  absl::StatusOr<std::vector<RecordId>> OwnedBy(OfficeId office, RecordId after, uint64_t most);
  // Returns the offices under which a register number must be searched. The first is `office`, by default the acting
  // office. If each office numbers this type separately, the agency and the office's predecessors follow. The office
  // may have inherited their numbers, and the hash of an erased number cannot be moved to another office.
  std::vector<OfficeId> Lineage(const identity::RecordType& type, std::optional<OfficeId> office = {}) const;
  // Fails with `office_closed` if the office takes no registrations.
  absl::Status CheckIsOpen(OfficeId office) const;

 private:
  VaultWithRecords& vault_;
  Database& database_;
  Cache& cache_;
};

}  // namespace symbolon::office
