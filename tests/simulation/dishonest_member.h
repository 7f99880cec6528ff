#pragma once
// A voter in dishonest hands: the most that somebody who has one node's machine and keys can say to the others.
//
// Its node runs like all others. But whatever it says passes through here, and is changed, repeated or withheld. More is
// said in its name at any time, also while the node is down. It has no other member's key.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "api/backend.h"
#include "consensus/message.h"
#include "node/config.h"
#include "tests/simulation/founders.h"
#include "tests/simulation/network.h"
#include "tests/simulation/plan.h"
#include "tests/simulation/schemer.h"
#include "tests/simulation/world.h"

namespace symbolon::simulation {

enum class Lie : uint8_t {
  kLaterTerm,     // claims a term that nobody has begun
  kLeadership,    // claims to lead while another node does
  kVotes,         // asks for the votes that another candidate needs
  kRemoval,       // tells members that they were removed
  kNoise,         // says anything, often, with old proofs, changed ones or none
  kSilence,       // says nothing to some or all
  kWithholding,   // as leader: names old commits and other sizes, keeps heads back or repeats them
  kFalseEntries,  // as leader: sends entries that do not follow
  kFalsePlaces,   // as leader: says that transactions stand where they do not
  kRefusals,      // as leader: says that good transactions are bad
  kCensorship,    // as leader: takes no transaction from others, and confirms none of their reads
  // More than signed votes withstand:
  kContradiction,  // votes for everybody, acknowledges everything, signs two heads of one size
  kFalseCommits,   // as leader: says that everything is committed
  kTwoHistories,   // as leader: sends valid entries that are not the same for all
  kFalseMatches,   // as leader: says that nodes have acknowledged what they never had
  kOldReads,       // as leader: answers reads with an old index
  // Against locks:
  kHoarding,           // keeps certificates and commit proofs from some nodes, and shows them later
  kFalseCertificates,  // shows changed ones, and some that it alone has signed
  kFalseLocks,    // claims a higher lock than it has, or another end of its log, and forgets what it is shown
  kFalseStaging,  // says that it waits for the rest of a certificate's entries
  kCount
};

// Plan::lies: a bit for each.
inline constexpr uint64_t kAllLies = (uint64_t{1} << static_cast<int>(Lie::kCount)) - 1;
inline constexpr uint64_t kLiesThatRaftSurvives = (uint64_t{1} << static_cast<int>(Lie::kContradiction)) - 1;

class DishonestMember {
 public:
  // `office` must outlive it.
  DishonestMember(Office* office, uint64_t number);

  uint64_t number() const { return self_.value(); }
  // The latest term that has begun, as far as it knows.
  consensus::Term term() const { return term_; }
  bool MayFork() const { return (may_tell_ & uint64_t{1} << static_cast<int>(Lie::kTwoHistories)) != 0; }
  // Whether it has answered a read of this node with an old index, at that time or later.
  bool HasMisled(uint64_t node, Time since) const {
    const auto at = misled_at_.find(node);
    return at != misled_at_.end() && at->second >= since;
  }
  // Until then it is honest.
  void Start();
  void StartScheme() { schemer_.Start(); }
  // From now on it is honest, or silent.
  void End();

  // Its node sends a message, or gets one. False: its node is not to hear it.
  void Say(consensus::Message message);
  bool Hear(const consensus::Message& message);
  // Its node answers other nodes through what these return. Null: the answer is given, and its node is not asked.
  api::Done<api::Forwarded> Answer(api::Done<api::Forwarded> done);
  api::Done<api::NewestHead> Answer(api::Done<api::NewestHead> done);
  // Its answer to who asks the voters for a signed statement, given an honest voter's.
  Bytes FalseStatement(const Bytes& honest);

 private:
  // Whether it tells this lie now. It is counted, so the lie must follow.
  bool Tells(Lie lie, double often);
  void ChooseLies();
  void Speak();
  void Learn(const consensus::Message& message);

  // What its node says.
  bool ChangeHeads(consensus::Message& message);  // false: nothing is said
  void ChangeAppend(const consensus::Message& message, consensus::AppendRequest& append);
  void ChangeHeartbeat(consensus::Heartbeat& heartbeat);
  void Falsify(consensus::Entry& entry);
  Bytes OtherHead(const Bytes& signed_head) const;

  // What it says by itself.
  void Send(uint64_t to, consensus::Term term, consensus::MessageBody body,
            std::shared_ptr<const consensus::VoteProof> proof = nullptr, const Signature& signature = {});
  void ClaimLeadership();
  void AskForVotes(const consensus::Message& candidate);
  void Agree(const consensus::Message& message);
  void MakeNoise();
  consensus::MessageBody AnyReply();
  std::shared_ptr<const consensus::VoteProof> AnyProof();
  consensus::Index AnyIndex();
  consensus::Term AnyTerm();
  uint64_t AnyOther();

  // dishonest_locks.cc
  void LearnCertificates(const consensus::Message& message);
  void ChangeLocks(consensus::Message& message);
  void ShowHoarded();
  void FeignStaging(consensus::AppendReply& reply);
  void SignAnything(const consensus::Message& message, const consensus::SignRequest& request);
  consensus::CertificatePtr Falsified(const consensus::CertificatePtr& certificate,
                                      const consensus::Position& named);

  World* const world_;
  const Founders* const founders_;
  Network* const network_;
  const consensus::NodeId self_;
  const uint64_t may_tell_;
  const bool has_twin_;
  const node::NodeFiles files_;
  const consensus::Signing signing_;
  Random chance_;
  Schemer schemer_;

  uint64_t lies_ = 0;  // that it tells for now
  Time until_ = 0;
  std::set<uint64_t> silent_to_;
  std::map<uint64_t, Time> misled_at_;
  bool started_ = false, ended_ = false, mute_ = false;

  // What it knows.
  uint64_t incarnation_ = 0;
  consensus::Term term_;
  consensus::Index last_;
  consensus::Index proved_;  // the highest commit proof that it has shown as leader
  std::vector<std::shared_ptr<const consensus::VoteProof>> proofs_;
  std::vector<consensus::ApplicationMessage> about_heads_;               // said by its node
  std::vector<consensus::CertificatePtr> certificates_, commit_proofs_;  // the newest ones
  std::optional<consensus::Message> leader_said_;                        // last, with entries
};

}  // namespace symbolon::simulation
