#pragma once
// Reads the Data Matrix codes of visas and emergency travel documents, with the library libdmtx.

#include <absl/status/statusor.h>

#include <vector>

#include "office/pictures/picture.h"

namespace symbolon::office {

// Returns the exact bytes of each distinct code. If some codes are digital seals, it returns only the seals. The search
// in a large picture gives up after a few seconds. Fails with FailedPrecondition if libdmtx is not installed.
// Thread-safe.
absl::StatusOr<std::vector<Bytes>> ReadDataMatrices(GreyPicture picture);
// A quicker search for a page that has other codes too. It finds only seals, of at least a twenty-fifth of the page's length.
absl::StatusOr<std::vector<Bytes>> ReadSealsOnPage(const GreyPicture& page);

}  // namespace symbolon::office
