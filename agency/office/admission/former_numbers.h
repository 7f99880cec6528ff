// Compares a row with the records that had its number before a renumbering or a hand-over, or that have a part of it.
#pragma once

#include <vector>

#include "office/rules/match.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Extends `candidates` to the records with this number that the office has inherited. If several people have had the number,
// it keeps the best matches for the row's person. A renumbered candidate appears with the row's number.
absl::Status FollowFilings(Vault& vault, const identity::Record& row, ByteView number,
                           std::vector<Candidate>& candidates);

// Classifies a row whose number finds no record. The result is kUndecided if the row may repeat an erased or ended number of
// a former office, or a record whose number has other parts, and otherwise kNew. `by_number.returning` is no match.
absl::StatusOr<Comparison> CompareWithFormerNumbers(Vault& vault, const identity::Record& row,
                                                    ByteView number, const Comparison& by_number);

// Returns the number's other spellings, and the numbers with fewer parts or with a year that its record may have had.
std::vector<Bytes> RelatedNumbers(const identity::Record& row, ByteView number,
                                  const std::vector<Bytes>& shapes);
// Returns the index keys that a comparison tries besides the number's own. `shapes` come from KnownShapes.
std::vector<uint64_t> OtherNumberKeys(Vault& vault, const identity::Record& row, ByteView number,
                                      const std::vector<Bytes>& shapes);

}  // namespace symbolon::office
