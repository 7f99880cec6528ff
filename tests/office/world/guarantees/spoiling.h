#pragma once
// The ways in which an export is spoilt as a whole. Most of them leave rows that look sound.

#include "tests/office/world/guarantees/town.h"

namespace symbolon::world::guarantees {

// Both spoil the lines, of which there is at least one, in a way that they draw. They keep each row's number and mark.
void SpoilValues(Town& town, std::vector<Line>& lines);
void SpoilStatuses(Town& town, std::vector<Line>& lines);

}  // namespace symbolon::world::guarantees
