#pragma once
// A printed certificate without a QR code is verified by looking up some of its attributes at the issuer. These pure
// functions define that query, the look-up profile `certificate` (docs/specification/records.md section 2.9).

#include <string>
#include <vector>

#include "identity/record.h"

namespace symbolon::identity {

// Returns the attributes to look up, in order: the number, the names, and the date of the event. The result is empty
// for a record type without such a certificate.
std::vector<std::string> CertificateLines(const RecordType& type);

// Returns the query's fields for up to four spellings of the number and the names, the likeliest first. `number` must
// include its separators. The result is personal data.
std::vector<std::vector<Bytes>> CertificateSpellings(const Record& record, ByteView number);

}  // namespace symbolon::identity
