#pragma once
// Finds the source of a table, which is the register or list that exports it (office/rules/identify_source.h).

#include <map>
#include <string>
#include <vector>

#include "office/model/case.h"
#include "office/rules/identify_source.h"
#include "office/vault/vault.h"
#include "tables/mapping.h"

namespace symbolon::office {

// Hashes the parts of a mapping that say which rows are revoked, and where their attributes come from. Comments and the
// retention do not count.
Digest MeaningOf(const Mapping& mapping);
// Returns the name that the mapping states, or else kUnnamedSource with a hash of what it reads.
std::string NameOfMapping(Mapping mapping);
// Returns each of the mapping's status words with its column.
std::set<std::string> StatusWordsOf(const std::vector<StatusMapping>& statuses);
// Returns the attributes that the mapping reads.
SlotSet SlotsOf(const Mapping& mapping);

struct PublishOptions;

// Returns the name by which publications and cases call the table.
std::string NameOfTable(const PublishOptions& options);

// Not thread-safe.
class TableSource {
 public:
  // Identifies the source, and stores nothing.
  static absl::StatusOr<TableSource> Find(Vault& vault, const PublishOptions& options,
                                          const Mapping& mapping);

  const Source& source() const { return source_; }
  const std::vector<std::string>& headings() const { return headings_; }
  // Stores that this source is about to supply rows with this mapping.
  absl::Status Note() const;

  // Remembers that a row has not taken effect, because the source `other` has suspended or changed the record `id`.
  absl::Status NoteDisagreement(const std::string& other, RecordId id);
  // Returns a question for each such source that may really be this one under another mapping.
  std::vector<Case> Questions(const std::string& table) const;

 private:
  TableSource(Vault& vault, const identity::RecordType& type) : vault_(vault), type_(type) {}

  Vault& vault_;
  const identity::RecordType& type_;
  std::vector<std::string> headings_;
  KnownSources known_;
  Source source_;
  std::map<std::string, std::string>
      tables_;  // the name of a table from each source that the clerk is asked about
};

}  // namespace symbolon::office
