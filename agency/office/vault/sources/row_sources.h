#pragma once
// Tracks the data sources (exported tables and connectors) that supply an office's records as rows. The row that a
// source supplied last is assumed to equal the stored record until another source changes the record. So nothing is
// stored per row if there is only one source.

#include <map>

#include "office/vault/vault.h"

namespace symbolon::office {

struct KnownSource {
  SourceId id = 0;
  // Sources with the same value here are edited versions of one column mapping. They are never treated as outdated
  // relative to each other.
  uint64_t layout = 0;
  uint32_t slots = 0;  // a bit for each attribute slot that the source supplies
  // The id of the first record version stored after the source first ran. The vault fills it in.
  RecordId since{};
};

// Use a new object for each batch. The class is not thread-safe.
class RowSources {
 public:
  explicit RowSources(Vault& vault) : vault_(vault) {}

  // Stores that this source of the acting office has run today.
  absl::Status Note(const identity::RecordType& type, const KnownSource& source);
  // Fills in `next.behind`: the old values that other sources still have after this change. Call it while the version
  // that `next` replaces can still be read.
  absl::Status KeepLastRows(HeldRecord& next);

  // Call this when the office `to` takes over the records of the office `from`. It copies the data sources of `from`
  // out of the vault `source`, which may be this vault.
  absl::Status TakeOver(Vault& source, OfficeId from, OfficeId to);

 private:
  // Returns up to 16 of the office's sources for this record type, the most recently run first.
  absl::StatusOr<std::vector<KnownSource>> Recent(const identity::RecordType& type, OfficeId office);

  Vault& vault_;
  std::map<std::string, std::vector<KnownSource>> read_;  // caches the results of Recent
};

}  // namespace symbolon::office
