#pragma once
// Verifiers that ask one node for random attestations, each from a connection of its own.

#include <absl/status/statusor.h>

#include <atomic>
#include <memory>
#include <string>
#include <vector>

#include "tests/bench/load.h"
#include "tests/bench/symbolon_network.h"

namespace symbolon::bench {

class Verifiers {
 public:
  static absl::StatusOr<std::unique_ptr<Verifiers>> Connect(const SymbolonNetwork& network,
                                                            const std::string& agency, int count);

  // For so many seconds. There are `attestations` in the ledger.
  absl::StatusOr<Load> Ask(uint64_t attestations, double seconds);
  // Four of them each ask `each` times for 4,096 numbers with VerifyMany. Returns the number of answers.
  absl::StatusOr<uint64_t> AskInStreams(uint64_t attestations, uint64_t each);

  // Of all that were asked.
  uint64_t requests() const { return requests_; }
  double percent_slow() const;  // took longer than 100 ms

 private:
  std::vector<std::unique_ptr<api::Client>> connections_;
  std::atomic<uint64_t> requests_{0};
  std::atomic<uint64_t> slow_{0};
};

}  // namespace symbolon::bench
