#pragma once
// Which networks are for training.

#include <absl/status/status.h>

#include <string>

#include "ledger/members/genesis.h"

namespace symbolon {

// Writes a file beside the genesis, which names this network and so means nothing for another.
absl::Status MarkAsTraining(const std::string& genesis_file, ByteView genesis);

// True if the network has the mark of MarkAsTraining, or was founded as training.symbolon.example with all nodes on
// 127.0.0.1. In doubt it is false: version 0.1.0 made real networks with `network init`, too.
bool IsTrainingNetwork(const std::string& genesis_file);
// Like IsTrainingNetwork, but ignores the mark, for callers that have only a trust bundle.
bool IsTrainingGenesis(const ledger::Genesis& genesis);

}  // namespace symbolon
