#pragma once
// A leader that is elected twice: while one part of the others still follows it in the first term, the rest follows it in the second.

#include <absl/status/status.h>

#include "tests/system/attacker/liar.h"

namespace symbolon::attacker {

// One half signs a head over entries that the other half never gets. Then that half is asked to sign a head over other ones.
absl::Status TwoHeads(Liar& liar);

// Has one half sign a head, and shows it to the other half without the entries. Then sends only heartbeats, for three minutes.
absl::Status KeptBehind(Liar& liar);

}  // namespace symbolon::attacker
