#pragma once
// Detects that a picture has a QR code, even an unreadable code. The ZBar library reports only codes that it can
// decode.

#include "office/pictures/picture.h"

namespace symbolon::office {

// Tells whether the picture shows at least two of the nested squares that a QR code has in three of its corners.
bool HasFinderPatterns(const GreyPicture& picture);

}  // namespace symbolon::office
