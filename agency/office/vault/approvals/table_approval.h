#pragma once
// An approval of a table covers any part of what it has approved. A table may do less by the time it is published,
// because others have made some of its changes, or because a newer release leaves some values alone.

#include "office/model/approval.h"

namespace symbolon::office {

// Returns whether both intents publish the same file, and `approved` includes each change of `wanted`. An intent has
// only one hash of all its values. So if the hashes differ, both must show each value that `wanted` attests.
bool IsPartOfTable(const Intent& wanted, const Intent& approved);

}  // namespace symbolon::office
