#pragma once
// Tells the sources of tables apart, so that each lifts only its own suspensions.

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

// Compares the source of the vault's present author with others. It is not thread-safe.
class TableSource {
 public:
  explicit TableSource(Vault& vault) : vault_(vault) {}

  Cause cause() const { return Cause::OfTable(vault_.log().author().source); }
  // Returns those of a record's causes that a valid row lifts.
  absl::StatusOr<Causes> OwnAmong(const Causes& causes);
  // Notes that a valid row has not lifted this cause, which belongs to another source.
  absl::Status NoteNotLifted(const Cause& other, RecordId id);
  // Returns one case for each source given to NoteNotLifted that may be this one under another mapping.
  std::vector<Case> Questions(const std::string& table) const;

 private:
  Case QuestionAbout(const std::string& other) const;

  Vault& vault_;
  std::map<std::string, std::optional<Case::State>> answers_;
  std::map<std::string, std::string> tables_;  // a table's name for each source that gets a case
};

// Tells RowSources that this source is about to give rows.
absl::Status NoteSourceOfRows(Vault& vault, const std::string& source, const Mapping& mapping);

}  // namespace symbolon::office
