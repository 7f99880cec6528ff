#pragma once
// Knows which look-ups in an agency's records can miss a record that is there: because its batch has no tags yet, or only tags that
// were made while the agency had no key for that look-up. It takes 16 bytes for each batch of the agency.

#include <cstdint>
#include <functional>
#include <map>
#include <set>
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
  using Keys = std::set<ledger::LookupKey>;
  struct Batch {
    uint64_t first_number;
    uint32_t count;
    uint16_t record_type;
    uint16_t tagged_with;  // a place in `key_sets_`
  };

  // The place of that set together with the present keys.
  uint16_t WithPresentKeys(uint16_t set);

  const std::string agency_;
  Keys keys_;  // the present ones
  std::vector<Keys> key_sets_ = {{}};
  std::vector<Batch> batches_;
  // These two hold until the keys change.
  std::map<uint16_t, uint16_t> with_present_keys_;
  // By record type and profile: so many of the first batches are known to have such tags, or to need none.
  std::map<std::pair<uint16_t, uint16_t>, size_t> settled_;
};

}  // namespace symbolon::node
