#pragma once
// Finds the source of a table, which is the register or list that exports it, and which its mapping names.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "office/model/source.h"
#include "office/model/table_outcome.h"
#include "office/vault/vault.h"
#include "tables/mapping.h"

namespace symbolon::office {

// A source whose tables the acting office has published.
struct OfficeSource {
  // A mapping continues the source by stating this as `source`, or as `former_source` if IsUnnamed is true of it.
  std::string name{};
  std::string last_table{};  // the name of its last table that has changed something, if any
};

// Returns the acting office's sources of this type, without connectors. The one that has last changed something comes first. An
// unnamed source that has got a name is listed only by that name. It reads the whole list of publications.
absl::StatusOr<std::vector<OfficeSource>> SourcesOfOffice(Vault& vault, const identity::RecordType& type);

// Returns the names with which a new mapping continues the source of `earlier`. That is either one name for `source`, or
// any number of unnamed sources for `former_source`.
absl::StatusOr<std::vector<std::string>> NamesToContinue(Vault& vault, const Mapping& earlier);

// Returns the mapping's source, and stores nothing. Fails with InvalidArgument (`unknown_source`) if the mapping has a
// `former_source` that the office does not know, or that has another name already.
absl::StatusOr<Source> FindSource(Vault& vault, const Mapping& mapping);

// These store what the mapping says of the source of the vault's author, and also that this source is about to supply rows.
absl::Status DeclareSource(Vault& vault, const Mapping& mapping);
absl::Status NoteSource(Vault& vault, const Mapping& mapping);

// Call it if the table lists published records. At a source's first run, it warns if `former_source` may have been forgotten.
absl::Status WarnOfUnnamedSources(Vault& vault, const Mapping& mapping, std::vector<ReasonSum>& warnings);

}  // namespace symbolon::office
