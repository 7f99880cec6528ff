#pragma once
// Lets a job that proposes its mapping every night stay one source (docs/specification/office.md#proposed-mappings).

#include <vector>

#include "office/older_mappings/identify_source.h"
#include "tables/proposal/proposal.h"

namespace symbolon::office {

// Adds the answered status words that the table lacks. If exactly one source in `earlier` then has the same words, the
// proposal gets its name. Otherwise it gets none of theirs. `has_same_headings` says that `earlier` is the mapping of this very layout.
void ContinueSource(const KnownSources& known_sources, const std::vector<Remembered>& earlier,
                    bool has_same_headings, const Answers& answers, Proposal& proposal);

}  // namespace symbolon::office
