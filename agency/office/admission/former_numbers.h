// Matches an imported row with records whose register number has changed: records that were renumbered or transferred
// from another office, or whose number is a part of the row's number.
#pragma once

#include <vector>

#include "office/rules/match.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Adds to `candidates` the records with this number that the office has inherited from other offices. If several people
// have had the number, it keeps the best matches for the row's person. A renumbered candidate appears with the row's
// number.
absl::Status FollowFilings(Vault& vault, const identity::Record& row, ByteView number,
                           std::vector<Candidate>& candidates);

// Classifies a row whose number matches no record. The result is kUndecided if the row may repeat an erased or revoked
// record of a former office, or a record whose number has more or fewer parts. Otherwise it is kNew. If the row would
// republish a revoked version (`by_number.returning`), that version does not count as a match.
absl::StatusOr<Comparison> CompareWithFormerNumbers(Vault& vault, const identity::Record& row,
                                                    ByteView number, const Comparison& by_number);

// Returns the numbers that the row's record may have had: other spellings of `number`, and variants with fewer parts or
// with a year. `shapes` are the separator patterns of the vault's numbers (KnownShapes).
std::vector<Bytes> RelatedNumbers(const identity::Record& row, ByteView number,
                                  const std::vector<Bytes>& shapes);
// Returns the index keys that a comparison tries in addition to the key of `number`.
std::vector<uint64_t> OtherNumberKeys(Vault& vault, const identity::Record& row, ByteView number,
                                      const std::vector<Bytes>& shapes);

}  // namespace symbolon::office
