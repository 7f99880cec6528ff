#pragma once
// Identifies the source of a table, which is the system that exports it. A table may lift only the suspensions that a
// table from the same source has caused.

#include <map>
#include <string>
#include <vector>

#include "office/model/case.h"
#include "office/vault/vault.h"
#include "tables/mapping.h"

namespace symbolon::office {

// Hashes the parts of a mapping that say which rows are revoked, and where their attributes come from. Comments and the
// retention do not count.
Digest MeaningOf(const Mapping& mapping);
// Returns the source that the mapping names, or else a name derived from what the mapping reads.
std::string SourceOf(Mapping mapping);

// Compares the source of the table that is being published with the sources of earlier suspensions. Not thread-safe.
class TableSource {
 public:
  explicit TableSource(Vault& vault) : vault_(vault) {}

  // Returns the cause of suspension that this source's tables set.
  Cause cause() const { return Cause::OfTable(vault_.log().author().source); }
  // Returns the causes of suspension among `causes` that a valid row from this source lifts.
  absl::StatusOr<Causes> OwnAmong(const Causes& causes);
  // Remembers that the record `id` stays suspended despite a valid row, because another source has set the cause
  // `other`.
  absl::Status NoteNotLifted(const Cause& other, RecordId id);
  // Returns questions for a clerk: one for each source passed to NoteNotLifted that may really be the current source
  // under another mapping.
  std::vector<Case> Questions(const std::string& table) const;

 private:
  Case QuestionAbout(const std::string& other) const;

  Vault& vault_;
  // For each other source, the clerk's answer to whether it is the same as the current source.
  std::map<std::string, std::optional<Case::State>> answers_;
  // The name of a table from each source that the clerk is asked about.
  std::map<std::string, std::string> tables_;
};

// Records in the vault (RowSources) that this source is about to supply rows, and which attributes the rows have.
absl::Status NoteSourceOfRows(Vault& vault, const std::string& source, const Mapping& mapping);

}  // namespace symbolon::office
