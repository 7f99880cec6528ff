#pragma once
// An audit's index of all ledger entries and status changes, stored in two append-only files.
// A damaged or missing row causes DataLoss. Not thread-safe.

#include <absl/status/statusor.h>

#include <optional>
#include <set>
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
  // Returns the attestation that has replaced this one, if any. `number` must be in the ledger.
  absl::StatusOr<std::optional<uint64_t>> SuccessorOf(uint64_t number) const;
  // Returns the attestations that this one has replaced. `number` must be in the ledger.
  absl::StatusOr<std::set<uint64_t>> PredecessorsOf(uint64_t number) const;

 private:
  struct EntryRow {
    ledger::BatchRef batch{};  // its count is 0 if the entry is not a batch
    uint64_t time_ms = 0;
    Digest head{};
  };

  struct ChangeRow {
    uint64_t previous = 0;  // the position of the row before it in its list
    uint64_t entry = 0;
    ledger::StatusChange change{};
  };

  absl::StatusOr<EntryRow> ReadEntry(uint64_t index) const;
  absl::StatusOr<ChangeRow> ReadChange(uint64_t position) const;
  // Appends a row to the list that ends at `last`, and updates `last`.
  absl::Status AppendChange(uint64_t entry, const ledger::StatusChange& change, uint64_t& last);
  absl::Status AppendIfLink(uint64_t entry, const ledger::StatusChange& change);
  absl::Status AddChangesOf(uint64_t number, std::vector<Event>& events) const;

  uint64_t started_ms_ = 0;
  AuditFile entries_, changes_;
  uint64_t entry_count_ = 0, change_count_ = 0;
  std::vector<std::string> issuers_;
  // For each block of attestation numbers, the position of its last change, or 0. Each change row links to the previous
  // change in the same block.
  std::vector<uint64_t> last_changes_;
  // The same for a second copy of each replacement, which is listed in the block of its successor.
  std::vector<uint64_t> last_links_;
  mutable ledger::BatchRef last_found_;
};

}  // namespace symbolon
