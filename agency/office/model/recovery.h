#pragma once
// Types for backups, and for changes on the ledger that the vault has not made (docs/guides/recovery.md).

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "ledger/entries/status_change.h"
#include "office/model/ids.h"

namespace symbolon::office {

struct BackupSchedule {
  std::string folder{};  // It must exist, because a missing folder may mean an unmounted disk.
  std::string passphrase{};
  uint32_t every_hours = 24;
  uint32_t keep = 7;  // the number of backups to keep
};

// This warning precedes any advice to revoke attestations that the vault lacks.
inline constexpr std::string_view kSecondOffice =
    "Does a second office use the same key? Ask whether it published at that time. If so, these are its "
    "records: "
    "revoke nothing, and publish from that office only, because one key serves one vault. Revoking is for "
    "ever, "
    "and would end all certificates of that office. Give each office its own key: symbolon network "
    "add-office.";

// Describes a batch that is missing from the vault and has suspended or revoked attestations, `not_valid` in number.
// Nobody knows which records those attestations belonged to, so table rows are held back: publishing them could make a
// suspended or revoked record valid again.
struct RowHold {
  uint64_t entry_index = 0;
  uint16_t record_type = 0;
  uint64_t time_ms = 0;
  uint64_t not_valid = 0;
};

// Says how a record was changed on the ledger from outside this vault. Vaults store the numeric values.
enum class ChangeByOthers : uint8_t { kReinstated = 0, kRevoked = 1, kReplaced = 2, kDuplicate = 3 };

// A batch that is on the ledger but missing from the vault, so the office cannot show its records.
struct LostBatch {
  uint64_t entry_index = 0;
  AttestationNumber first_attestation{};
  uint32_t count = 0;
  uint64_t time_ms = 0;
  Bytes signed_batch;
  uint16_t record_type = 0;
  uint64_t not_valid = 0;  // This many of its attestations were suspended or revoked at some time.
};

// A record in the vault whose status on the ledger differs from the status that the office has decided.
struct LostChange {
  RecordId id{};
  AttestationNumber attestation{};
  ledger::Status status = ledger::Status::kValid;  // The ledger has this status.
  uint64_t time_ms = 0;
  std::optional<AttestationNumber> successor{};
  uint64_t entry_index = 0;
  bool is_suspended_anew =
      false;  // The vault knows of a suspension, but that one was lifted before this one.
};

// The ledger transactions that the office's keys have signed, but that its vault lacks. Either the vault is an old
// copy, or somebody else has one of the keys.
struct Lost {
  std::vector<LostBatch> batches;
  std::vector<LostChange> changes;
  uint64_t transactions = 0;       // The vault lacks this many transactions.
  uint64_t checked = 0;            // The ledger was compared up to this entry.
  std::vector<LostChange> latest;  // all status changes in the missing transactions, in order
  bool empty() const { return batches.empty() && changes.empty(); }
};

}  // namespace symbolon::office
