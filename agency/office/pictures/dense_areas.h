#pragma once
// Finds the areas of a page that may hold a two-dimensional barcode, so that a slow decoder can skip the page's text.

#include <vector>

#include "office/pictures/picture.h"

namespace symbolon::office {

// Returns crops, with a margin, of at most 16 areas in which dark and light are evenly mixed. It misses codes smaller
// than 1/25 of the picture's length, and may split codes larger than 1/5 of that length.
std::vector<GreyPicture> DenseAreasOf(const GreyPicture& picture);

}  // namespace symbolon::office
