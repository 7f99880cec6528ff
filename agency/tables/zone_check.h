#pragma once
// Compares a machine-readable zone with the other attributes of its record. Its check digits do not show that it belongs
// to another row, as after a table was sorted by only some of its columns.

#include <vector>

#include "identity/record.h"

namespace symbolon::office {

struct ZoneDifferences {
  std::vector<const identity::Slot*> contradicted;
  // One of the two names has nothing in common with the zone. It may be another spelling.
  std::vector<const identity::Slot*> doubtful;
};

// Returns the MRZ with line breaks, even if the cell joins its lines with spaces or with nothing.
Bytes ZoneInLines(ByteView cell);

// Returns what a canonical zone says about document_code, issuing_state, document_number, nationality or mrz_format. Empty
// for any other attribute.
Bytes ValueInZone(const Bytes& mrz, std::string_view attribute);
inline constexpr std::string_view kAttributesInZone[] = {"nationality", "document_code", "issuing_state",
                                                         "document_number", "mrz_format"};

// A record without a zone has no differences. What either side leaves unknown is no difference.
ZoneDifferences CompareWithZone(const identity::Record& record);

}  // namespace symbolon::office
