#pragma once
// The lines of a certificate without a code that the look-up profile `certificate` confirms (docs/specification/records.md
// section 2.9). Pure.

#include <string>
#include <vector>

#include "identity/record.h"

namespace symbolon::identity {

// Returns the attributes: number, names, and last the date of the event. None for a type that has no such certificate.
std::vector<std::string> CertificateLines(const RecordType& type);

// Returns the profile's fields for each spelling of number and names: at most four, the likeliest first. `number` has its
// separators. Personal data.
std::vector<std::vector<Bytes>> CertificateSpellings(const Record& record, ByteView number);

}  // namespace symbolon::identity
