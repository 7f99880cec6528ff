#pragma once
// The leader's part in making heads final: when it names a size, and whose signatures are there.
//
// One head is in progress at a time. The leader names the next size when all voters that respond have signed, or at
// the latest after twice the time that the majority needed: some verifiers want more signatures than a majority.
// Without a majority it goes on after an election timeout. A new size does not wait for new signatures over an old one.

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>

#include "base/ed25519.h"
#include "ledger/members/membership.h"
#include "ledger/proofs/head.h"
#include "node/runtime.h"

namespace symbolon::node {

// The log keys of those who vote at some size, by node number.
struct HeadVoters : std::map<uint64_t, PublicKey> {
  size_t liars = 0;

  // So many signatures make a head final: any two such sets share an honest voter.
  size_t quorum() const { return (size() + liars) / 2 + 1; }
};
std::shared_ptr<const HeadVoters> HeadVotersOf(const ledger::Membership& membership);

// Whether a quorum of the voters has signed these bytes, and nobody else has. `known`: signatures over the same bytes that need
// no check.
bool IsSignedByMajority(ByteView head, const std::vector<ledger::HeadSignature>& signatures,
                        const HeadVoters& voters, const std::vector<ledger::HeadSignature>& known = {});
// The latest time at or after which a majority signed. The head must be signed by one.
uint64_t TimeOfMajority(const std::vector<ledger::HeadSignature>& signatures, const HeadVoters& voters);

// The voter that alone makes a head look old: the majority needs its signature, which is more than a minute older than all others.
std::optional<uint64_t> FindBackdater(const std::vector<ledger::HeadSignature>& signatures,
                                      const HeadVoters& voters);

// Pure: time is an argument. Not thread-safe.
class HeadRounds {
 public:
  // An idle ledger's head is signed anew this often, which keeps its proofs fresh.
  static constexpr std::chrono::seconds kRefresh{10};

  HeadRounds(const Digest& network, std::chrono::milliseconds election_timeout)
      : network_(network), election_timeout_(election_timeout) {}

  // Whether the leader should name this size, which it has applied.
  bool ShouldName(uint64_t applied, MonotonicTime now) const;
  // When ShouldName may become true by time alone.
  MonotonicTime NextTime(uint64_t applied) const;

  // Whether the leader waits for no more signatures over the head in progress.
  bool IsOver(MonotonicTime now) const;
  // Whether the size in progress was named before.
  bool names_again() const { return names_again_; }

  // The head in progress, and who may sign it. After Begin.
  const ledger::Head& head() const { return head_; }
  const HeadVoters& voters() const { return *voters_; }

  void Begin(const ledger::Head& head, std::shared_ptr<const HeadVoters> voters, MonotonicTime now);
  // Counts a signature over the head in progress, if it is good and new.
  void Add(uint64_t size, const ledger::HeadSignature& signature, MonotonicTime now);
  // The head in progress with all signatures so far, when they are a majority. If one voter backdates it, it first waits
  // up to an election timeout for one more signature.
  std::optional<ledger::SignedHead> Final(MonotonicTime now) const;

 private:
  bool HasEnoughSignatures() const;
  // There are enough signatures, and none of them backdates the head.
  bool IsMajority() const { return majority_after_.has_value(); }
  std::vector<ledger::HeadSignature> Signatures() const;
  // When the round ends at the latest.
  MonotonicTime Deadline() const;

  Digest network_;
  std::chrono::milliseconds election_timeout_;

  ledger::Head head_;  // in progress; size 0: none yet
  bool names_again_ = false;
  Bytes bytes_;
  std::shared_ptr<const HeadVoters> voters_;
  MonotonicTime begun_;
  std::optional<MonotonicTime::duration> majority_after_;  // since begun_
  std::map<uint64_t, ledger::HeadSignature> signatures_;
  std::set<uint64_t> responding_;  // whoever has signed this head or the one before it
};

}  // namespace symbolon::node
