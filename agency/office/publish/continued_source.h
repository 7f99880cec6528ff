#pragma once
// Lets a job that proposes its mapping every night stay one source (docs/specification/office.md#sources).

#include <vector>

#include "office/older_mappings/identify_source.h"
#include "office/publish/remembered.h"

namespace symbolon::office {

// Returns the remembered mappings of the proposal's type whose columns are all in its table.
std::vector<Remembered> MappingsThatFit(const StoredMappings& stored, const Proposal& proposal);

// Chooses no attribute for the columns that `guess` reads, but that the tables of `earlier` have left unread.
// Otherwise all their records would count as corrected.
void KeepColumnsUnread(const std::vector<Remembered>& earlier, const Proposal& guess,
                       ProposalOptions& options);

// Calls AddAnsweredWords. If exactly one source in `earlier` then has the same words, the
// proposal gets its name. Otherwise it gets none of theirs. `has_same_headings` says that `earlier` is the mapping of this very layout.
// The proposal gets version 4 only if it continues a mapping of that version.
void ContinueSource(KnownSources known_sources, const std::vector<Remembered>& earlier,
                    bool has_same_headings, const Answers& answers, Proposal& proposal);

}  // namespace symbolon::office
