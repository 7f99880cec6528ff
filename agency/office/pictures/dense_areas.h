#pragma once
// Finds the places on a page where a two-dimensional code may be, so that a slow reader need not search the text.

#include <vector>

#include "office/pictures/picture.h"

namespace symbolon::office {

// Returns cut-outs, with a margin, of at most 16 areas in which dark and light are evenly mixed. It misses a code that is
// smaller than a 25th of the picture's length, and may cut up one that is larger than a fifth.
std::vector<GreyPicture> DenseAreasOf(const GreyPicture& picture);

}  // namespace symbolon::office
