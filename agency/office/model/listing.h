#pragma once
// The records that a source's tables have listed. If they have changed none, nothing else shows that it has stated their values.

#include <cstdint>
#include <map>

#include "office/model/act.h"

namespace symbolon::office {

struct Listing {
  IdRanges versions{};
  // By slot, these are the versions that had a value there that the row did not state, as with an empty cell.
  std::map<uint8_t, IdRanges> with_empty_cell{};
  // Under a slot plus this number, `with_empty_cell` has the versions whose value a later row has stated after all.
  static constexpr uint8_t kStatedLater = 128;
};

}  // namespace symbolon::office
