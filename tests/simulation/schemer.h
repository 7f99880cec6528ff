#pragma once
// A dishonest leader that follows a plan, and tells no other lie. Each scheme keeps its defence from noticing it:
//
// - kHoardedElections: it makes many commit proofs and shows none. Then it wins term after term without leading, and shows one
//   proof each time, so that something is always committed.
// - kFavours: it answers "busy" to every forwarded transaction, and takes those of each agency's second office.
// - kTakingTurns: the same for its own agency alone, and it hands over to its accomplice before the others' patience ends.

#include <cstdint>
#include <deque>
#include <map>
#include <optional>

#include "consensus/message.h"
#include "tests/simulation/clients.h"

namespace symbolon::simulation {

class Schemer {
 public:
  static constexpr Time kHoardFor = 40 * kSecond;  // at most

  // `office` must outlive it.
  Schemer(Office* office, uint64_t number);

  void Start();
  void End() { running_ = false; }

  // False: its node is not heard, or is not to hear it.
  bool Say(consensus::Message& message);
  bool Hear(const consensus::Message& message);
  bool Censors() const { return running_ && scheme_ != Scheme::kHoardedElections; }

 private:
  bool Leads() const;
  void Step();
  void Publish(uint64_t agency);
  void HandOver();
  void Campaign();
  void TakePreVote(const consensus::Message& message);
  void SendToAll(consensus::Term term, const consensus::MessageBody& body,
                 const std::shared_ptr<const consensus::VoteProof>& proof = nullptr);
  consensus::LogPosition lock() const { return {last_.index + 1000, term_}; }

  Office* const office_;
  const consensus::NodeId self_;
  const Scheme scheme_;
  const node::NodeFiles files_;
  const consensus::Signing signing_;

  bool running_ = false;
  uint64_t incarnation_ = 0;
  consensus::Term term_;
  consensus::LogPosition last_;
  std::optional<Time> led_at_;  // when its node last spoke as leader
  Time leads_since_ = 0, next_act_ = 0;
  std::map<uint64_t, uint64_t> taken_;  // the last sequence of each agency's second office

  std::deque<consensus::CertificatePtr> hoard_;
  bool campaigns_ = false;
  std::map<consensus::NodeId, Signature> pre_votes_;
};

}  // namespace symbolon::simulation
