#pragma once
// Writes and reads the tag that states a travel document's trait (docs/specification/formats.md section 15). A trait is
// one of identity::kTraits, or the expiry date of a document whose zone has none.

#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "ledger/proofs/tag_proof.h"

namespace symbolon {

Digest TagOfTrait(const Digest& trait_key, std::string_view trait);
// Returns the trait that one of a record's tags states, or an empty text. The result stays valid for ever.
std::string_view TraitInTags(const Digest& trait_key, const std::vector<ledger::LookupTag>& tags);

}  // namespace symbolon
