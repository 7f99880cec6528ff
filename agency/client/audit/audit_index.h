#pragma once
// An audit's index of all ledger entries and status changes, stored in two append-only files.
// A damaged or missing row causes DataLoss. Not thread-safe.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/audit/audit_file.h"
#include "client/audit/chronicle.h"
#include "client/json.h"
#include "ledger/proofs/head.h"
#include "ledger/state/attestation_source.h"

namespace symbolon {

class AuditIndex : public ledger::AttestationSource {
 public:
  // Opens the index as it was when Sync gave `saved`, and drops later rows. An empty object starts a new index.
  absl::Status Open(const std::string& folder, const Json& saved);
  // Makes all rows durable, and returns the state to pass to Open.
  absl::StatusOr<Json> Sync();

  // Appends the next entry. `head` is the ledger's head (size and Merkle root) after that entry.
  absl::Status Add(const ledger::DecodedEntry& entry, ledger::Verdict verdict, const ledger::Head& head);

  uint64_t size() const { return entry_count_; }
  // Returns the time at which the index was created, which is when the last full replay began.
  uint64_t started_ms() const { return started_ms_; }
  // The first error in reading or writing a row since Open.
  absl::Status damage() const { return entries_.damage().ok() ? changes_.damage() : entries_.damage(); }

  // Whether the ledger had exactly this head after `head.size` entries. `head.size` must be from 1 to size().
  absl::StatusOr<bool> HadHead(const ledger::Head& head) const;
  // `index` must be from 1 to size().
  absl::StatusOr<uint64_t> DateOf(uint64_t index) const;
  absl::StatusOr<std::optional<ledger::BatchRef>> BatchOf(uint64_t number) const override;
  // Returns the events of the attestations with these numbers, exactly as a full replay of the ledger would find them.
  absl::StatusOr<std::vector<Event>> History(const std::vector<uint64_t>& numbers) const;

 private:
  struct EntryRow {
    ledger::BatchRef batch{};  // its count is 0 if the entry is not a batch
    uint64_t time_ms = 0;
    Digest head{};
  };

  absl::StatusOr<EntryRow> ReadEntry(uint64_t index) const;
  absl::Status AddChangesOf(uint64_t number, std::vector<Event>& events) const;

  uint64_t started_ms_ = 0;
  AuditFile entries_, changes_;
  uint64_t entry_count_ = 0, change_count_ = 0;
  std::vector<std::string> issuers_;
  // For each block of attestation numbers, the position of its last change, or 0. Each change row links to the previous
  // change in the same block.
  std::vector<uint64_t> last_changes_;
  mutable ledger::BatchRef last_found_;
};

}  // namespace symbolon
