#pragma once
// Finds the source of a table, which is the register or list that exports it. A mapping of version 4 is the source that
// it names. The source of an older one is guessed (office/older_mappings/).

#include <map>
#include <string>
#include <vector>

#include "office/model/case.h"
#include "office/model/table_outcome.h"
#include "office/older_mappings/mapping_name.h"
#include "office/rules/known_sources.h"
#include "office/vault/vault.h"
#include "tables/mapping.h"

namespace symbolon::office {

// A source whose tables the acting office has published.
struct OfficeSource {
  // A mapping of version 4 continues the source by stating this as `source`, or as `former_source` if IsUnnamed is true of it.
  std::string name{};
  bool is_declared = false;  // A mapping of version 4 has named it.
  // These tell of its last table that has changed something. They are empty and 0 if none has.
  std::string last_table{};
  uint64_t last_ms = 0;
};

// Returns the acting office's sources of this type, without connectors. The one that has last changed something comes first. An
// unnamed source that has got a name is listed only by that name. It reads the whole list of publications.
absl::StatusOr<std::vector<OfficeSource>> SourcesOfOffice(Vault& vault, const identity::RecordType& type);

// The settings with which a mapping of version 4 continues the source of an older one.
struct Version4Lines {
  std::string source{};
  std::vector<std::string> former_sources{};

  // Returns the lines of TOML that replace the older mapping's lines `version` and `source`.
  std::string Text() const;
};

// `new_name` is used only if the older mapping's source has no name yet. Nothing is stored.
absl::StatusOr<Version4Lines> LinesForVersion4(Vault& vault, const Mapping& older,
                                               const std::string& new_name);

struct PublishOptions;

// Returns the name by which publications and cases call the table.
std::string NameOfTable(const PublishOptions& options);

// Not thread-safe.
class TableSource {
 public:
  // Identifies the source, and stores nothing. Fails with InvalidArgument (`unknown_source`) if the mapping has a
  // `former_source` that the office does not know, or that has another name already.
  static absl::StatusOr<TableSource> Find(Vault& vault, const PublishOptions& options,
                                          const Mapping& mapping);

  const Source& source() const { return source_; }
  const std::vector<std::string>& headings() const { return headings_; }
  // Call it if the table lists published records. At a source's first run, it warns if `former_source` may have been forgotten.
  absl::Status WarnOfUnnamedSources(const Mapping& mapping, std::vector<ReasonSum>& warnings) const;
  // Stores that this source is about to supply rows with this mapping.
  absl::Status Note() const;

  // Remembers that a row has not taken effect, because the source `other` has suspended or changed the record `id`.
  absl::Status NoteDisagreement(const std::string& other, RecordId id);
  // Returns a question for each such source that may really be this one under another mapping. None is asked about a
  // source of version 4.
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
