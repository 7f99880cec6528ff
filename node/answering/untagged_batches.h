#pragma once
// Knows which look-ups in an agency's records can miss a record that is there: because its batch has no tags yet, or only tags that
// were made before the agency had a key for that look-up. It takes 16 bytes for each batch of the agency.

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "ledger/entries/decoded_entry.h"
#include "ledger/members/lookup_rules.h"

namespace symbolon::node {

// Not thread-safe.
class UntaggedBatches {
 public:
  // Whether all attestations of a batch are revoked. Nobody can tag one whose vault is lost, and nobody needs to find it.
  using IsEnded = std::function<bool(uint64_t first_number, uint32_t count)>;

  explicit UntaggedBatches(std::string agency) : agency_(std::move(agency)) {}

  // With each accepted entry, in order. Its body is not needed.
  void Take(const ledger::DecodedEntry& entry);

  // Whether a look-up by this profile finds every record of this type. True if there is no such look-up.
  bool FindsAll(uint16_t record_type, uint16_t profile, const IsEnded& is_ended);
  // The record types of which some look-up does not, ascending.
  std::vector<uint16_t> Types(const IsEnded& is_ended);

 private:
  // Counts the decisions that have brought new keys. 0: before the first, or never.
  using Era = uint16_t;
  struct Batch {
    uint64_t first_number;
    uint32_t count;
    uint16_t record_type;
    Era tagged_in;
  };

  const std::string agency_;
  Era era_ = 0;
  std::map<ledger::LookupKey, Era> keys_;  // the present ones, and when each came
  std::vector<Batch> batches_;
  // By record type and era: so many of the first batches are known to have tags of that era or a later one, or to need none.
  std::map<std::pair<uint16_t, Era>, size_t> settled_;
};

}  // namespace symbolon::node
