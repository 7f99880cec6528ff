#pragma once
// What the benchmark is asked to do.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>

namespace symbolon::bench {

struct Options {
  std::string dir;        // where nodes keep their data; empty: the system's folder for temporary files
  std::string json_file;  // empty: none
  std::string only;       // rows to measure, comma-separated group names; empty: all
  int clients = 32;       // connections with one request in flight each, the same for both sides
  uint64_t single_requests = 16000;           // one attestation, or one put, each
  uint64_t attestations = uint64_t{1} << 20;  // in batches, and keys in etcd
  int read_seconds = 10;                      // for each way of reading
  int failovers = 7;
  int sustained_seconds = 60;
  uint64_t grow_to = 50'000'000;  // attestations
  uint64_t rows = 1'000'000;      // of the table that the office publishes
  int borders_seconds = 600;      // of batches over slow links
  int borders_kbit = 2000;        // what the slow link carries in a second
  std::string
      before;  // one with the programs that `locks`, `people`, `national` and `versions` compare with; empty: these
  uint64_t turns = 5;         // of each side of a comparison
  uint64_t turn_seconds = 2;  // of a turn that is a load
  uint64_t age = 200'000;     // ledger entries of the older state
  uint64_t own_percent = 25;  // of those entries; the rest are another agency's
  std::string aged;           // a folder that keeps the aged states between runs; empty: none
  bool aged_on_postgres = false;
  bool tiny = false;  // only show that each stage works: a stage shrinks its own constants too

  // Whether a group of rows, or a part such as "aged.audit", is wanted. kUsage lists them.
  bool Wants(const std::string& group) const;
};

// InvalidArgument names the argument. `--quick` and `--tiny` come first in effect, whatever their place.
absl::StatusOr<Options> ParseOptions(int argc, char** argv);

extern const char kUsage[];

}  // namespace symbolon::bench
