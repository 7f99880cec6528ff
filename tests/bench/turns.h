#pragma once
// Closed-loop load on several systems by turns. The machine's speed drifts, and so it drifts for all alike.

#include <sys/types.h>

#include <span>

#include "tests/bench/load.h"
#include "tests/bench/options.h"
#include "tests/bench/table.h"

namespace symbolon::bench {

using Figures = std::vector<double>;

// A running system. Its clients get each request number once, from 0.
struct Contender {
  std::vector<Client> clients;
  std::vector<pid_t> nodes;
  // Returns the present values of counters that only grow.
  std::function<absl::StatusOr<Figures>()> counters = [] { return Figures(); };
};

struct Outcome {
  Load load;          // requests and seconds of all turns, and the median turn's latencies
  Load alone;         // the same of one client, so that nothing is shared
  double cpu_us = 0;  // processor time of the nodes per request
  double client_cpu_us = 0;
  std::vector<double> rates, waits_ms;  // of each turn: requests a second, and the median of the lone client
  Figures counts, counts_alone;         // how much each counter has grown per request
};

// How many requests a client must have, to send `each` of them beside the others.
uint64_t RequestsForTurns(uint64_t each);

// One outcome for each contender.
absl::StatusOr<std::vector<Outcome>> RunByTurns(std::span<const Contender> contenders, uint64_t each);

// Fills in the medians of both sides, and the ratio of each turn.
Row WithTurns(Row row, const std::vector<double>& values, const std::vector<double>& references);

enum Side : uint8_t { kMeasured, kReference };
// Measures one side once, and gives a figure for each row. Turns count from 0.
using Turn = std::function<absl::StatusOr<Figures>(Side side, uint64_t turn)>;

// Lets the sides take turns, each going first every other time, and reports the rows. A failure is reported in their place.
void Compare(uint64_t turns, const std::vector<Row>& rows, Report& report, const Turn& measure);

// Runs a part of a stage if it is wanted, and reports its failure.
void RunPart(const Options& options, const std::string& name, Report& report,
             const std::function<absl::Status()>& part);

}  // namespace symbolon::bench
