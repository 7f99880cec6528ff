#pragma once
// Tracks the data sources (exported tables and connectors) that supply an office's records as rows. The row that a
// source supplied last is assumed to equal the stored record until another source changes the record. So nothing is
// stored per row if there is only one source.

#include <map>

#include "office/rules/known_sources.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

// Use a new object for each batch. The class is not thread-safe.
class RowSources {
 public:
  explicit RowSources(VaultWithRecords& vault) : vault_(vault) {}

  // Returns what the acting office knows of its sources of this type, of which its clerks have called some the `same`.
  absl::StatusOr<KnownSources> Known(const identity::RecordType& type, SourceLinks same);
  // Stores that this source of the acting office has run today.
  absl::Status Note(const identity::RecordType& type, const Source& source);
  // Stores the source's name, with the unnamed sources that it takes over.
  absl::Status Declare(const identity::RecordType& type, const std::string& name,
                       const std::set<std::string>& former_names);
  // Fills in `held.tables` from the history of the record with this version.
  absl::Status AddTableChanges(RecordId id, HeldRecord& held);
  // Fills in `next.behind` and `next.changes`. Call it while the version that `next` replaces can still be read.
  absl::Status KeepLastRows(HeldRecord& next);

  // Call this when the office `to` takes over the records of the office `from`. It copies the data sources of `from`
  // out of the vault `source`, which may be this vault. Its record ids are higher by `offset` in this vault.
  absl::Status TakeOver(VaultWithRecords& source, OfficeId from, OfficeId to, uint64_t offset = 0);

 private:
  struct Run {
    SourceId id = 0;
    SlotSet slots{};           // The source supplies these attributes.
    bool is_of_0_5_0 = false;  // That release has noted the run.
  };
  // Returns the office's sources for this record type, the most recently run first.
  absl::StatusOr<std::vector<Run>> RunsAt(const identity::RecordType& type, OfficeId office);
  // Returns the 16 most recent sources of each office that may supply this record, and of the agency itself.
  absl::StatusOr<std::vector<Run>> RunsFor(const HeldRecord& held, OfficeId acting);

  VaultWithRecords& vault_;
  std::map<std::string, std::vector<Run>> read_;  // caches the results of RunsAt
};

}  // namespace symbolon::office
