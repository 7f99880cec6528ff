#pragma once
// What a leader must know of its own log, applied or not, before it can make the next entry: the place after the last
// one, and the sequences that are taken. A new leader computes them from its log, not from its applied state.

#include <absl/container/flat_hash_map.h>
#include <absl/status/statusor.h>

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/bytes.h"
#include "consensus/entry.h"
#include "consensus/message.h"
#include "ledger/entries/decoded_entry.h"
#include "ledger/entries/entry_header.h"
#include "ledger/members/membership.h"
#include "ledger/merkle/compact_range.h"
#include "ledger/state/place.h"

namespace symbolon::node {

// Not thread-safe: belongs to the event loop.
class LogTail {
 public:
  // The members after what is applied by now. Asked only for decisions and configurations.
  using Members = std::function<ledger::Membership()>;

  // `applied`: the place after the last entry that readers see, and the ledger's tree up to there.
  LogTail(ledger::Place applied, Members members, ledger::CompactRange tree = {})
      : base_(applied), base_tree_(std::move(tree)), applied_members_(std::move(members)) {}

  // The log is cut at the entry's index, if it has another one there, and grows by this. Nothing happens for
  // an entry that is here already.
  void Append(const consensus::Entry& entry);
  // Entries up to `index` are applied: the state knows of them.
  void DropThrough(uint64_t index);

  uint64_t applied_index() const { return base_.index; }
  uint64_t last_index() const { return place().index; }
  // After the last entry of the log.
  const ledger::Place& place() const { return items_.empty() ? base_ : items_.back().place; }
  bool empty() const { return items_.empty(); }
  // Whether a decision or a configuration is in the log and not applied yet.
  bool HasMembershipEntry() const { return membership_entries_ != 0; }
  // The newest configuration in the log that is not applied yet; null when there is none.
  const ledger::Configuration* NewestConfiguration() const;

  // The ledger's root up to there. nullopt: past the end, or before what is applied.
  // `more` are taken to follow.
  std::optional<Digest> RootAt(consensus::Index index, std::span<const consensus::Entry> more = {}) const;
  // The hash of an entry that is not applied yet, in the ledger's tree.
  std::optional<Digest> LeafAt(consensus::Index index) const;

  // How many entries of that term, the newest in the log, are not applied yet.
  size_t CountOf(consensus::Term term) const;

  // Where the leader's log is another one than this.
  struct Parting {
    consensus::Index at;   // the first entry that differs; if that is `prev`, an earlier one may, too
    bool by_term = false;  // Raft sees it. Otherwise a leader has written two entries for one place.
  };
  // nullopt: the append shows no difference.
  std::optional<Parting> FindParting(const consensus::AppendRequest& append) const;

  // Whether the append's entries may follow this log. Each header must fit its place, and each configuration the decisions before
  // it, applied or not. InvalidArgument: an entry is false, which no honest leader's is. Gaps and other branches are left to
  // Raft.
  absl::Status CheckFollows(const consensus::AppendRequest& append) const;

  // Where the transaction with these signed bytes stands, if it is in the log and not applied yet.
  std::optional<consensus::LogPosition> Find(const Digest& signed_digest) const;
  // The last sequence of the key that is in the log and not applied yet.
  std::optional<uint64_t> LastSequence(const std::string& issuer, uint32_t key_id) const;

  // By index, the headers of the entries up to `index` that change the members and are not applied yet.
  std::map<uint64_t, Bytes> StepsUpTo(consensus::Index index) const;

 private:
  using Key = std::pair<std::string, uint32_t>;

  struct Item {
    uint64_t term = 0;
    Digest leaf{};              // the entry's in the ledger's tree
    ledger::CompactRange tree;  // up to this entry
    ledger::Place place;        // after this entry
    bool membership = false;    // a decision or a configuration
    std::optional<ledger::Configuration> configuration;
    // Of a transaction:
    std::optional<Key> key;
    uint64_t sequence = 0;
    Digest signed_digest{};
  };

  // An accepted decision, or a configuration that changes something.
  struct Step {
    Bytes header;
    ledger::Membership after;
  };

  ledger::Membership MembersAfter(consensus::Index index) const;
  // Null for what is applied or past the end.
  const Item* Find(consensus::Index index) const;
  Item Describe(const consensus::Entry& entry) const;
  void PopBack();
  void Forget(const Item& item);

  ledger::Place base_;
  ledger::CompactRange base_tree_;
  Members applied_members_;
  std::deque<Item> items_;
  std::map<uint64_t, Step> steps_;  // of items_, by index
  absl::flat_hash_map<Digest, consensus::LogPosition> by_digest_;
  absl::flat_hash_map<Key, std::deque<uint64_t>> sequences_;  // of items_, in order of the log
  size_t membership_entries_ = 0;
};

}  // namespace symbolon::node
