#pragma once
// Detects QR codes without decoding them, which ZBar cannot do.

#include "office/pictures/picture.h"

namespace symbolon::office {

// Tells whether the picture shows at least two of the nested squares that a QR code has in three of its corners.
bool HasFinderPatterns(const GreyPicture& picture);

}  // namespace symbolon::office
