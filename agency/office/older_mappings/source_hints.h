#pragma once
// These pure rules compare a mapping before version 4 with the office's earlier mappings and tables, for IdentifySource.

#include <optional>
#include <string>
#include <vector>

#include "office/model/publication.h"
#include "office/older_mappings/identify_source.h"
#include "tables/mapping.h"

namespace symbolon::office {

// A mapping, with a hash of the headings of its table.
struct MappingOfLayout {
  const Mapping& mapping;
  std::string layout;

  KnownMapping Described() const;
};

// `remembered` has the office's mappings, and `last` is the one for the present table's headings. Release 0.5.0 knew its
// sources only by their ids, so this also adds those that matter to `known`.
SourceHints CompareWithRemembered(const Mapping& mapping, const std::vector<MappingOfLayout>& remembered,
                                  const std::optional<MappingOfLayout>& last, KnownSources& known);

// Tells whether the mapping may have lost a column. Only then does IdentifySource need SourceHints::senders.
bool MayHaveLostColumn(const Mapping& mapping, const KnownSources& known, const SourceHints& hints);
// So many of the newest publications count for SendersOfTable.
inline constexpr size_t kPublicationsForSenders = 200;
// Returns the sources that have published a table of this name, apart from its digits.
std::set<SourceId> SendersOfTable(const std::string& table, const std::vector<Publication>& publications);

}  // namespace symbolon::office
