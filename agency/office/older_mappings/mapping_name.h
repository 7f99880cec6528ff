#pragma once
// Describes a mapping before version 4 by what it reads, because it need not name its source.

#include <set>
#include <string>
#include <vector>

#include "office/model/source.h"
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
// Tells whether a proposal has written this text, and nobody has deleted the line of an attribute from it since.
bool IsAsProposed(const Mapping& mapping, const std::string& text);

}  // namespace symbolon::office
