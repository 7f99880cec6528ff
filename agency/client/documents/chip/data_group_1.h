#pragma once
// Data group 1 of a passport's chip: the machine-readable zone (ICAO Doc 9303-10 section 4.7.1). It is the only one that is read
// here. Those with a face, fingerprints or irises are refused like any other file.

#include <absl/status/statusor.h>

#include "base/bytes.h"

namespace symbolon::documents {

// The lines, joined by U+000A as in the slot `mrz`. Their check digits may be wrong: a chip may be forged. InvalidArgument if the
// bytes are not data group 1.
absl::StatusOr<Bytes> ReadMrz(ByteView data_group_1);

// Whether these are bytes with which a chip or a reader fills a file to its size.
bool IsPadding(ByteView bytes);

// The file on the chip for the lines of ReadMrz.
Bytes DataGroup1(ByteView mrz);

// With the algorithm of Doc 9303 that gives so many bytes. Nothing if there is none.
Bytes HashOfLength(ByteView bytes, size_t length);

}  // namespace symbolon::documents
