#pragma once

#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <deque>
#include <optional>
#include <vector>

#include "consensus/entry.h"
#include "consensus/log/configuration_history.h"
#include "consensus/log/term_map.h"
#include "consensus/log/writes_in_flight.h"
#include "consensus/log_view.h"
#include "consensus/types.h"

namespace symbolon::consensus {

// The log of one node, with all that follows from the log alone: the terms of its entries, the configurations
// in it, and the writes on their way to the disk. What is persisted is read through a LogView; a tail in
// memory holds the rest. Three marks divide the log:
//
//     1 ........ durable ........ handed ........ last
//     persisted  | being written  | not handed out |
//
// The tail may begin before durable + 1: the surplus is a cache for followers that lag a little.
class Log {
 public:
  // Opens the persisted log. `view` must outlive the Log. `genesis` is in force before the first
  // configuration entry, and `read` reads those entries. The tail keeps up to `cache_bytes` of
  // what is persisted.
  static absl::StatusOr<Log> Open(const LogView* view, Configuration genesis, ConfigurationReader read,
                                  size_t cache_bytes);

  // Another view of the same persisted log from now on.
  void ReadFrom(const LogView* view) { view_ = view; }

  // --- entries ---

  LogPosition last() const { return terms_.last(); }

  // The term at `index`; 0 for index 0, nullopt past the end.
  std::optional<Term> TermAt(Index index) const { return terms_.At(index); }
  const TermMap& terms() const { return terms_; }

  // Log matching (Raft paper 5.3): if this holds, the entry here and the one meant are the same, and so are
  // all entries before them.
  bool Holds(LogPosition position) const { return terms_.At(position.index) == position.term; }

  // Where a leader whose log has `prev` should probe next (Raft paper 5.3, last paragraph): the last
  // position here at or before prev.index whose term is at most prev.term. Every later entry here surely
  // differs from the leader's.
  LogPosition HintFor(LogPosition prev) const { return terms_.LastAtMost(prev.index, prev.term); }

  // The entry at `index` if the tail has it, otherwise null.
  const Entry* InTail(Index index) const;

  // Entries from `first` on, up to `last`: as many as fit in `max_bytes`, at least one. Requires
  // 1 <= first <= last <= last().index. DataLoss when the view does not give what the log must hold.
  absl::StatusOr<std::vector<Entry>> Read(Index first, Index last, size_t max_bytes) const;

  // Appends `entry` at last().index + 1. A configuration entry is in force at once (thesis 4.1); the error of
  // ReadConfiguration if it cannot be read.
  absl::Status Append(Entry entry);

  // Cuts `first` and everything after it, with the configurations there. Writes under way prove nothing about
  // these places any more.
  void TruncateFrom(Index first);

  // --- configurations ---

  const ConfigurationHistory& configurations() const { return configurations_; }

  // What a configuration entry says. An error names the entry.
  absl::StatusOr<Configuration> ReadConfiguration(const Entry& entry) const;

  // Can all configuration entries among `entries` be read?
  absl::Status CheckReadable(const std::vector<Entry>& entries) const;

  // May `entries` follow the entry at `prev`? A leader changes at most one voter at a time (thesis 4.1): the
  // majorities of two sets that differ by more need not meet.
  absl::Status CheckChanges(Index prev, const std::vector<Entry>& entries) const;

  // --- persistence ---

  // All entries up to here are persisted.
  Index durable() const { return durable_; }

  struct Batch {
    std::vector<Entry> entries;  // consecutive; the write cuts the persisted log where they begin
    PersistToken token;          // 0: there is nothing to write and nothing to wait for
  };
  // The entries appended since the last call, as a write that is under way from now on. `hard_state`: term
  // and vote are part of it. `awaited`: messages wait for it and for all writes before it. `locks`: they are part of it.
  Batch HandOut(bool hard_state, bool awaited, uint64_t tick, bool locks = false);
  Index handed() const { return handed_; }
  bool HasUnhanded() const { return handed_ < last().index; }

  // The writes up to `token` are durable. False for a token that was never handed out.
  bool Persisted(PersistToken token);
  const WritesInFlight& writes() const { return writes_; }

  // Bytes of all entries in memory, and of those past the durable mark.
  size_t tail_bytes() const { return tail_bytes_; }
  size_t unpersisted_bytes() const { return unpersisted_bytes_; }

 private:
  friend class Fingerprint;

  Log(const LogView* view, Configuration genesis, ConfigurationReader read, size_t cache_bytes,
      TermMap terms);
  absl::Status LoadConfigurations();
  Index TailBegin() const { return tail_.empty() ? Next(last().index) : tail_.front().index; }
  void TrimCache();

  const LogView* view_;
  ConfigurationReader read_configuration_;
  size_t cache_bytes_;
  TermMap terms_;
  ConfigurationHistory configurations_;
  WritesInFlight writes_;
  std::deque<Entry> tail_;  // always a suffix of the log
  size_t tail_bytes_ = 0;
  size_t unpersisted_bytes_ = 0;
  Index durable_;
  Index handed_;
};

}  // namespace symbolon::consensus
