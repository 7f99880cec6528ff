#pragma once
// Closed-loop load on several systems by turns. The machine's speed drifts, and so it drifts for all alike.

#include <sys/types.h>

#include <span>

#include "tests/bench/load.h"

namespace symbolon::bench {

// A running system. Its clients get each request number once, from 0.
struct Contender {
  std::vector<Client> clients;
  std::vector<pid_t> nodes;
};

struct Outcome {
  Load load;          // requests and seconds of all turns, and the median turn's latencies
  Load alone;         // the same of one client, so that nothing is shared
  double cpu_us = 0;  // processor time of the nodes per request
  double client_cpu_us = 0;
};

// How many requests a client must have, to send `each` of them beside the others.
uint64_t RequestsForTurns(uint64_t each);

// One outcome for each contender.
absl::StatusOr<std::vector<Outcome>> RunByTurns(std::span<const Contender> contenders, uint64_t each);

}  // namespace symbolon::bench
