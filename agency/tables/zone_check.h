#pragma once
// Compares a record's machine-readable zone (MRZ) with its other attributes. Check digits cannot reveal that an MRZ
// belongs to another row, which happens when only some columns of a table are sorted.

#include <vector>

#include "identity/record.h"

namespace symbolon::office {

struct ZoneDifferences {
  // The attributes whose values clearly conflict with the MRZ.
  std::vector<const identity::Slot*> contradicted;
  // The family name or the given name, if only that name does not match the MRZ. It may just be spelt differently.
  std::vector<const identity::Slot*> doubtful;
};

// Returns the MRZ with line breaks, even if the cell joins its lines with spaces or with nothing.
Bytes ZoneInLines(ByteView cell);

// Extracts one of kAttributesInZone from a canonical MRZ. Returns an empty string for any other attribute.
Bytes ValueInZone(const Bytes& mrz, std::string_view attribute);
inline constexpr std::string_view kAttributesInZone[] = {"nationality", "document_code", "issuing_state",
                                                         "document_number", "mrz_format"};

// Returns the attributes that differ from the record's MRZ, if it has one. Values that are unknown on either side are
// ignored.
ZoneDifferences CompareWithZone(const identity::Record& record);

}  // namespace symbolon::office
