#pragma once
// Compares a machine-readable zone with the other attributes of its record. Its check digits do not show that it belongs
// to another row, as after a table was sorted by only some of its columns.

#include <vector>

#include "identity/record.h"

namespace symbolon::identity {

struct ZoneDifferences {
  std::vector<const Slot*> contradicted;
  // One of the two names has nothing in common with the zone. It may be another spelling.
  std::vector<const Slot*> doubtful;
};

// Nothing for a record without a zone. What either side leaves unknown is no difference.
ZoneDifferences CompareWithZone(const Record& record);

}  // namespace symbolon::identity
