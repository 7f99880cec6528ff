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
  uint32_t keep = 7;
};

// This warning goes before every advice to revoke what the vault lacks.
inline constexpr std::string_view kSecondOffice =
    "Does a second office use the same key? Ask whether it published at that time. If so, these are its "
    "records: "
    "revoke nothing, and publish from that office only, because one key serves one vault. Revoking is for "
    "ever, "
    "and would end all certificates of that office. Give each office its own key: symbolon network "
    "add-office.";

// A lost batch with suspended or revoked attestations. Rows are held back, because nobody knows which ones those were.
struct RowHold {
  uint64_t entry_index = 0;
  uint16_t record_type = 0;
  uint64_t time_ms = 0;
  uint64_t not_valid = 0;
};

// What a change that this vault has not made did to a record. Vaults store these numbers.
enum class ChangeByOthers : uint8_t { kReinstated = 0, kRevoked = 1, kReplaced = 2, kDuplicate = 3 };

// Attestations that the vault does not have. Nobody here can show these records.
struct LostBatch {
  uint64_t entry_index = 0;
  AttestationNumber first_attestation{};
  uint32_t count = 0;
  uint64_t time_ms = 0;
  Bytes signed_batch;
  uint16_t record_type = 0;
  uint64_t not_valid = 0;  // This many of its attestations were suspended or revoked at some time.
};

// A record in the vault that has another status on the ledger than the office has decided.
struct LostChange {
  RecordId id{};
  AttestationNumber attestation{};
  ledger::Status status = ledger::Status::kValid;  // The ledger has this status.
  uint64_t time_ms = 0;
  std::optional<AttestationNumber> successor{};
  uint64_t entry_index = 0;
};

// What the office's keys have signed, and its vault does not know: it is an old copy, or somebody else has a key.
struct Lost {
  std::vector<LostBatch> batches;
  std::vector<LostChange> changes;
  uint64_t transactions = 0;       // The vault lacks this many transactions.
  uint64_t checked = 0;            // The ledger was compared up to this entry.
  std::vector<LostChange> latest;  // These are all changes in those transactions, in order.
  bool empty() const { return batches.empty() && changes.empty(); }
};

}  // namespace symbolon::office
