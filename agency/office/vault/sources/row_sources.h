#pragma once
// Tracks the sources (exports and connectors) of an office's rows. A source's last row is assumed to equal the record until
// another source changes the record, so a register with one source stores nothing for its rows.

#include <map>

#include "office/vault/vault.h"

namespace symbolon::office {

struct KnownSource {
  SourceId id = 0;
  // Sources with an equal layout are edits of one mapping, and never lag behind each other.
  uint64_t layout = 0;
  uint32_t slots = 0;  // a bit for each attribute slot that the source supplies
  RecordId since{};    // It ran for the first time before this version. The vault fills this in.
};

// One object serves one batch. It is not thread-safe.
class RowSources {
 public:
  explicit RowSources(Vault& vault) : vault_(vault) {}

  // Notes that a source of the actor's office runs today.
  absl::Status Note(const identity::RecordType& type, const KnownSource& source);
  // Completes HeldRecord::behind of a new version, while the one that it replaces can still be read.
  absl::Status KeepLastRows(HeldRecord& next);

  // Gives the office `to` the sources of an office whose records it gets. `source` may be this vault.
  absl::Status TakeOver(Vault& source, OfficeId from, OfficeId to);

 private:
  absl::StatusOr<std::vector<KnownSource>> Recent(const identity::RecordType& type, OfficeId office);

  Vault& vault_;
  std::map<std::string, std::vector<KnownSource>> read_;
};

}  // namespace symbolon::office
