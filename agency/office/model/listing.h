#pragma once
// The records that a source's tables have listed. If they have changed none, nothing else shows that it has stated their values.

#include <cstdint>
#include <map>
#include <span>
#include <vector>

#include "office/model/act.h"
#include "office/model/source.h"

namespace symbolon::office {

struct Listing {
  IdRanges versions{};
  // By slot, these are the versions that had a value there that the row did not state, as with an empty cell.
  std::map<uint8_t, IdRanges> with_empty_cell{};
  // Under a slot plus this number, `with_empty_cell` has the versions whose value a later row has stated after all.
  static constexpr uint8_t kStatedLater = 128;
  SlotSet unmapped{};  // The tables' mapping has not read these attributes.

  // Tells whether it has the record with these versions.
  bool Has(std::span<const RecordId> record) const;
  // Returns the attributes of that record for which the tables have stated a value.
  SlotSet StatedOf(std::span<const RecordId> record) const;
};

// All that is known of what a source has listed.
struct Listings {
  Listing present{};               // with the attributes that it reads now
  std::vector<Listing> earlier{};  // with other attributes, or under other names
  // It has run under a release that kept no listings, so it may have listed any record that was published before this time.
  uint64_t unlisted_until_ms = 0;
};

}  // namespace symbolon::office
