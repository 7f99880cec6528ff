#pragma once
// Reads QR codes, with the library ZBar.

#include <absl/status/statusor.h>

#include <vector>

#include "office/pictures/picture.h"

namespace symbolon::office {

struct QrCodes {
  std::vector<Bytes> contents;  // These are the exact bytes. Equal codes come once.
  bool has_unreadable = false;  // The picture shows the corners of a further code.
};

// Fails with FailedPrecondition if ZBar is not installed. Thread-safe.
absl::StatusOr<QrCodes> ReadQrCodes(GreyPicture picture);

}  // namespace symbolon::office
