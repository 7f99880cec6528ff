#pragma once
// Reads QR codes, with the library ZBar.

#include <absl/status/statusor.h>

#include <vector>

#include "office/pictures/picture.h"

namespace symbolon::office {

struct QrCodes {
  std::vector<Bytes> contents;  // the exact bytes of each distinct code
  bool has_unreadable = false;  // The picture also shows the corners of a code that could not be decoded.
  GreyPicture rest{};           // the picture without the codes that were read
};

// Fails with FailedPrecondition if ZBar is not installed. Thread-safe.
absl::StatusOr<QrCodes> ReadQrCodes(GreyPicture picture);

}  // namespace symbolon::office
