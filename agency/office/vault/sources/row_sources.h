#pragma once
// Tracks the sources (exports and connectors) of an office's rows. A source's last row is assumed to equal the record
// until another source changes the record, so a register with one source stores nothing for its rows.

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

  // Copies the sources of the office `from` in the vault `source` to the office `to`, which takes over its records.
  // `source` may be this vault.
  absl::Status TakeOver(Vault& source, OfficeId from, OfficeId to);

 private:
  absl::StatusOr<std::vector<KnownSource>> Recent(const identity::RecordType& type, OfficeId office);

  Vault& vault_;
  std::map<std::string, std::vector<KnownSource>> read_;
};

}  // namespace symbolon::office
