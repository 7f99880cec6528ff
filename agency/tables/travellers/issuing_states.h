#pragma once
// Resolves the issuing states on a passenger or crew list from two-letter codes, three-letter codes and names.

#include <absl/status/status.h>

#include "tables/travellers/traveller.h"

namespace symbolon::office {

// Sets each document's `state` from its `written_state`. Adds the question "state:TEXT" for a name that is ambiguous or
// only resembles a state's name. Adds the question "nationality" if the traveller's nationality could replace a missing
// state; by default the nationality is not used.
absl::Status SettleIssuingStates(const Answers& answers, TravellerList& list);

}  // namespace symbolon::office
