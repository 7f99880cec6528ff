#pragma once
// Describes a mapping by what it reads.

#include <bitset>
#include <string>

#include "base/bytes.h"
#include "tables/mapping.h"

namespace symbolon::office {

// Hashes the parts of a mapping that say which rows are revoked, and where their attributes come from. Comments and the
// retention do not count.
Digest HashOfMeaning(const Mapping& mapping);

// Returns the name of the source of a mapping that states none: kUnnamedSource with a hash of what it reads.
std::string NameOfUnnamedSource(Mapping mapping);

// Returns the attributes that the mapping reads.
std::bitset<identity::kSlotCount> SlotsOf(const Mapping& mapping);

}  // namespace symbolon::office
