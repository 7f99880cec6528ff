#pragma once
// Reads QR codes, with the library ZBar.

#include <absl/status/statusor.h>

#include <vector>

#include "office/pictures/picture.h"

namespace symbolon::office {

// Returns the exact bytes of each code that can be read. Equal codes come once. FailedPrecondition if ZBar is not installed.
// Thread-safe.
absl::StatusOr<std::vector<Bytes>> ReadQrCodes(GreyPicture picture);

}  // namespace symbolon::office
