#pragma once
// What an elected leader does that no single message shows to be a lie.

#include <absl/status/status.h>

#include "tests/system/attacker/liar.h"

namespace symbolon::attacker {

// Drops each transaction that another node hands over. Answers that it is bad, or names the place of another entry. Gives up after
// three minutes.
absl::Status FalseReceipt(Liar& liar);

// Takes no transaction, and lets nothing new become final. Some of the others hear of no head at all. The others are shown the
// last one again and again, newly signed by themselves. Has itself elected again every 20 seconds. Gives up after three minutes.
absl::Status NoNewHeads(Liar& liar);

// Asks for the same vote again and again, then for the next term, and is never heard as a leader. Ends when the others elect somebody
// else.
absl::Status NeverLeads(Liar& liar);

// Sends all of the others the same entries for a while. Then each gets a different one, which is said to be committed, and is asked to
// sign it.
absl::Status DifferentEntries(Liar& liar);

// Sends one half of the others some entries, and asks them to sign these. Then the other half gets fewer and different ones.
absl::Status TwoHistories(Liar& liar);

// Sends all of the others an entry, and then another one in its place.
absl::Status SecondEntry(Liar& liar);

// Sends one of the others an entry that nobody else gets, and says that it is committed.
absl::Status CommitAlone(Liar& liar);

}  // namespace symbolon::attacker
