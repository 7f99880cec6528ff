#pragma once
// Reads a table on all cores. It holds 8,192 rows in memory, or fewer if they are long.

#include <absl/status/status.h>
#include <unistd.h>

#include <algorithm>
#include <functional>
#include <memory>
#include <span>
#include <thread>
#include <vector>

#include "base/in_order.h"
#include "base/status_macros.h"
#include "tables/importer.h"

namespace symbolon::office {

// `Row` must derive from RowInWork. Row objects are reused for later rows.
template <typename Row>
struct RowPipeline {
  // Tells whether to convert the row at this position.
  std::function<bool(uint64_t place)> wants = [](uint64_t) { return true; };
  // Gets each converted row, on any thread.
  std::function<void(Row&)> prepare;
  // Gets the rows in the order of the file, on the calling thread. An error ends the reading.
  std::function<absl::Status(std::span<Row>)> take;

  absl::Status Run(RecordReader& records) const {
    InOrder<std::shared_ptr<Chunk>> work(
        std::max(2u, kChunksUnderWay / std::max(1u, std::thread::hardware_concurrency())));
    std::shared_ptr<Chunk> spare;
    for (bool more = true; more || !work.empty();) {
      while (more && !work.full()) {
        const std::shared_ptr<Chunk> chunk = spare ? std::move(spare) : std::make_shared<Chunk>();
        ASSIGN_OR_RETURN(more, Fill(records, *chunk));
        work.Add([this, &records, chunk] {
          // The calling thread handles every row, so it must never wait for a core. On Linux, nice() lowers the
          // priority of this worker thread only.
          [[maybe_unused]] static thread_local const int niceness = nice(kNicerWorkers);
          for (Row& row : std::span(chunk->rows).first(chunk->count)) {
            records.Convert(row);
            prepare(row);
          }
          return std::shared_ptr<Chunk>(chunk);
        });
      }
      spare = work.Take();
      RETURN_IF_ERROR(take(std::span(spare->rows).first(spare->count)));
      if (spare->count < kRowsInChunk) spare.reset();  // long cells would keep their memory
    }
    return absl::OkStatus();
  }

 private:
  // This many chunks hold two ledger batches, so that one batch is prepared while the other is being sent.
  static constexpr unsigned kChunksUnderWay = 32;
  static constexpr int kNicerWorkers = 10;
  static constexpr size_t kRowsInChunk = 256, kBytesInChunk = 1 << 19;

  struct Chunk {
    std::vector<Row> rows;
    size_t count = 0;
  };

  // Reads the next rows into `chunk`. Returns false at the end of the file.
  absl::StatusOr<bool> Fill(RecordReader& records, Chunk& chunk) const {
    chunk.count = 0;
    chunk.rows.reserve(kRowsInChunk);
    for (size_t bytes = 0; chunk.count < kRowsInChunk && bytes < kBytesInChunk;) {
      Row& row = chunk.count < chunk.rows.size() ? chunk.rows[chunk.count] : chunk.rows.emplace_back();
      ASSIGN_OR_RETURN(const bool more, records.Cut(row));
      if (!more) return false;
      if (!wants(row.place)) continue;
      ++chunk.count;
      for (const std::string& cell : row.cells.fields) bytes += sizeof(std::string) + cell.size();
    }
    return true;
  }
};

}  // namespace symbolon::office
