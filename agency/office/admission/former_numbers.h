// Compares a row with the records that had its number before a renumbering or a hand-over, or that have a part of it.
#pragma once

#include <vector>

#include "office/rules/match.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Completes the candidates of a row's own number with those that its office has inherited. Where several people have had the
// number, the row's person remains. A renumbered candidate looks as if it had been published with the row's number.
absl::Status FollowFilings(Vault& vault, const identity::Record& row, ByteView number,
                           std::vector<Candidate>& candidates);

// Judges a row whose number finds nothing. It is kUndecided if it may repeat an erased or ended number of a former office, or a
// record whose number has other parts. Otherwise it is kNew. The record that returns in `by_number` does not count.
absl::StatusOr<Comparison> CompareWithFormerNumbers(Vault& vault, const identity::Record& row,
                                                    ByteView number, const Comparison& by_number);

// Returns the number's other spellings, and the numbers with fewer parts or with a year that its record may have had.
std::vector<Bytes> RelatedNumbers(const identity::Record& row, ByteView number,
                                  const std::vector<Bytes>& shapes);
// Returns the keys that comparisons try beside the number's own. `shapes` are the vault's.
std::vector<uint64_t> OtherNumberKeys(Vault& vault, const identity::Record& row, ByteView number,
                                      const std::vector<Bytes>& shapes);

}  // namespace symbolon::office
