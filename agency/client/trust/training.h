#pragma once
// Tells training networks apart from production networks.

#include <absl/status/status.h>

#include <string>

#include "ledger/members/genesis.h"

namespace symbolon {

// Writes a marker file next to the genesis (the network's founding file). The marker names this network, so it has no
// effect on any other network.
absl::Status MarkAsTraining(const std::string& genesis_file, ByteView genesis);

// Returns true if the network has the marker file, or was founded as training.symbolon.example with all nodes on
// 127.0.0.1. Being created by `network init` is not enough, because version 0.1.0 also created production networks that
// way.
bool IsTrainingNetwork(const std::string& genesis_file);
// Like IsTrainingNetwork, but ignores the marker file, for callers that have only a trust bundle.
bool IsTrainingGenesis(const ledger::Genesis& genesis);

}  // namespace symbolon
