#pragma once
// Which networks are for training, and how their certificates say so.

#include <absl/status/status.h>

#include <string>

#include "base/bytes.h"
#include "office/certificate/words.h"

namespace symbolon::office {

// Writes a file beside the genesis, which names this network and so means nothing for another.
absl::Status MarkAsTraining(const std::string& genesis_file, ByteView genesis);

// True if it has that mark, or was founded as training.symbolon.example with all nodes on 127.0.0.1. In doubt it is false:
// version 0.1.0 made real networks with `network init`, too.
bool IsTrainingNetwork(const std::string& genesis_file);

// An SVG picture to lay over a sheet whose top left corner is at (x, y): "specimen" in the language and in English.
std::string SpecimenMark(const Language& language, double x, double y);

}  // namespace symbolon::office
