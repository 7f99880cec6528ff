#pragma once
// A Raft that writes one line of text for each of its inputs (tests/model/trace-format.md), from which an
// independent model can judge every step.

#include <absl/status/statusor.h>

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "consensus/log_view.h"
#include "consensus/message.h"
#include "consensus/options.h"
#include "consensus/raft.h"

namespace symbolon::consensus {

// Gets each line, without its end.
using TraceSink = std::function<void(std::string_view)>;

// The first line of a trace file. `closed`: the file holds every node of its network, so each message that is
// delivered was handed out earlier in the file, and each node finds at its start what its last life wrote.
// `proven`: what its nodes believe only with proof: "terms".
std::string TraceHeader(bool closed, const std::vector<std::string_view>& proven = {});

// The line for a message that arrives with a proof. Raft may get the message later, or never.
std::string TraceProof(const Message& message);

// Raft::Create, with a line for the start (also for one that is refused) and for each later input. An empty
// `sink` gives an ordinary Raft.
absl::StatusOr<std::unique_ptr<Raft>> CreateTraced(const TraceSink& sink, Options options,
                                                   HardState hard_state, const LogView* view);

}  // namespace symbolon::consensus
