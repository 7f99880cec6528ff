#include "tests/simulation/dishonest_member.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "ledger/proofs/head.h"
#include "ledger/proofs/statement.h"
#include "node/agreement/vote_signing.h"
#include "node/applying/head_message.h"

namespace symbolon::simulation {
namespace {

using consensus::AppendReply;
using consensus::AppendRequest;
using consensus::Ballot;
using consensus::Heartbeat;
using consensus::HeartbeatReply;
using consensus::Index;
using consensus::LogPosition;
using consensus::Message;
using consensus::NodeId;
using consensus::PreVoteReply;
using consensus::PreVoteRequest;
using consensus::Term;
using consensus::VoteProof;
using consensus::VoteReply;
using consensus::VoteRequest;

constexpr size_t kRemembered = 16;  // messages and proofs, to repeat them

constexpr std::array<const char*, static_cast<size_t>(Lie::kCount)> kLieNames = {
    "a later term",
    "leadership of another's term",
    "requests for another candidate's votes",
    "a removal",
    "noise",
    "silence",
    "withheld commits and heads",
    "entries that do not follow",
    "false places of transactions",
    "refusals of good transactions",
    "censorship",
    "contradictions that it signs",
    "false commits",
    "two histories",
    "false matches",
    "old reads",
    "certificates kept back",
    "false certificates",
    "false locks",
    "false staging"};

constexpr uint64_t Bit(Lie lie) {
  return uint64_t{1} << static_cast<int>(lie);
}

// The same entry with something else in its header.
template <typename F>
void ChangeHeader(consensus::Entry& entry, F&& change) {
  auto header = ledger::DecodeEntryHeader(entry.data->header);
  if (!header.ok()) return;
  change(*header);
  entry.data = std::make_shared<const consensus::EntryData>(
      consensus::EntryData{ledger::EncodeEntryHeader(*header), entry.data->body});
}

// Replaces any when there are many.
template <typename T>
void Remember(std::vector<T>& list, T item, Random& chance) {
  if (list.size() < kRemembered) return list.push_back(std::move(item));
  list[chance.Below(list.size())] = std::move(item);
}

}  // namespace

DishonestMember::DishonestMember(Office* office, uint64_t number)
    : world_(office->world),
      founders_(office->founders),
      network_(office->network),
      self_(number),
      may_tell_(office->plan->lies),
      has_twin_(office->plan->twins && office->plan->dishonest == number),
      files_(founders_->FilesOf(number)),
      signing_(node::VoteSigning(founders_->network(), &files_.log_key, nullptr)),
      chance_(world_->Chance(number == office->plan->dishonest ? "dishonest member" : "accomplice")),
      schemer_(office, number) {}

void DishonestMember::Start() {
  started_ = true;
  Speak();
}

void DishonestMember::End() {
  ended_ = true;
  schemer_.End();
  lies_ = 0;
  mute_ = MayFork() || chance_.Chance(0.5);  // its own log may be worth nothing
}

bool DishonestMember::Tells(Lie lie, double often) {
  if ((lies_ & Bit(lie)) == 0 || !chance_.Chance(often)) return false;
  world_->Count(fmt::format("lie: {}", kLieNames[static_cast<size_t>(lie)]));
  return true;
}

// Honest for a while, too: that is how it comes to lead.
void DishonestMember::ChooseLies() {
  const double share = chance_.Pick(std::array{0.0, 0.15, 0.5, 1.0});
  lies_ = 0;
  for (uint64_t bit = 1; bit <= may_tell_; bit <<= 1) {
    if (chance_.Chance(share)) lies_ |= bit & may_tell_;
  }
  silent_to_.clear();
  for (uint64_t node = 1; node <= founders_->founding_nodes(); ++node) {
    if (chance_.Chance(0.4)) silent_to_.insert(node);
  }
  until_ = world_->now() + chance_.Pick(std::array<Time, 4>{500, 3000, 15'000, 200'000}) * kMillisecond;
  if (world_->tracing()) world_->Trace(fmt::format("--- node {} tells the lies {:#x}", self_, lies_));
}

void DishonestMember::Speak() {
  if (ended_) return;
  if (world_->now() >= until_) ChooseLies();
  if (Tells(Lie::kLaterTerm, 0.3)) {
    const Term later(term_.value() + chance_.Between(1, 3));
    Send(AnyOther(), later, chance_.Chance(0.5) ? AnyReply() : VoteRequest{{last_, term_}, true});
  }
  if (leader_said_ && Tells(Lie::kLeadership, 0.3)) ClaimLeadership();
  if (Tells(Lie::kRemoval, 0.1)) {
    Send(AnyOther(), Term(0), consensus::Removed{{Next(AnyIndex()), Next(AnyTerm())}});
  }
  if (Tells(Lie::kNoise, 0.2)) MakeNoise();
  if (!commit_proofs_.empty() && Tells(Lie::kHoarding, 0.1)) ShowHoarded();
  world_->After(chance_.Between(1, 200) * kMillisecond, [this] { Speak(); });
}

void DishonestMember::Learn(const Message& message) {
  const auto* pre_vote = std::get_if<PreVoteReply>(&message.body);
  const bool proposes =
      std::holds_alternative<PreVoteRequest>(message.body) || (pre_vote != nullptr && pre_vote->granted);
  if (!proposes) term_ = std::max(term_, message.term);
  LearnCertificates(message);
  if (message.proof != nullptr && !message.proof->signatures.empty())
    Remember(proofs_, message.proof, chance_);
  const auto* append = std::get_if<AppendRequest>(&message.body);
  if (append == nullptr || append->entries.empty()) return;
  last_ = append->entries.back().index;
  if (message.from != self_) leader_said_ = message;
}

// ---- what its node says

void DishonestMember::Say(Message message) {
  message.incarnation = incarnation_ =
      std::max(incarnation_, message.incarnation);  // twins must not differ in it
  Learn(message);
  if (!schemer_.Say(message)) return;
  if (const auto* request = std::get_if<consensus::SignRequest>(&message.body))
    proved_ = std::max(proved_, PositionOf(request->proof).index);
  if (mute_ || (silent_to_.contains(message.to.value()) && Tells(Lie::kSilence, 1))) return;
  if (std::holds_alternative<consensus::ApplicationMessage>(message.body) && !ChangeHeads(message)) return;
  if (auto* append = std::get_if<AppendRequest>(&message.body)) ChangeAppend(message, *append);
  if (auto* heartbeat = std::get_if<Heartbeat>(&message.body)) ChangeHeartbeat(*heartbeat);
  ChangeLocks(message);
  if (std::holds_alternative<consensus::ReadReply>(message.body) && Tells(Lie::kCensorship, 1)) return;
  if (auto* read = std::get_if<consensus::ReadReply>(&message.body); read && Tells(Lie::kOldReads, 0.5)) {
    *read = {read->id, true, Index(chance_.Below(read->index.value() + 1))};
    misled_at_[message.to.value()] = world_->now();
  } else if (read != nullptr && read->confirmed && read->index < proved_ && has_twin_) {
    misled_at_[message.to.value()] = world_->now();  // the same lie, by the twin that lags
  }
  network_->Transmit(message);
}

bool DishonestMember::ChangeHeads(Message& message) {
  auto& about_heads = std::get<consensus::ApplicationMessage>(message.body);
  Remember(about_heads_, about_heads, chance_);
  if (!Tells(Lie::kWithholding, 0.6)) return true;
  if (chance_.Chance(0.4)) return false;
  about_heads = chance_.Pick(about_heads_);
  auto read = node::DecodeHeadMessage(about_heads.bytes, founders_->network());
  auto* news = read.ok() ? std::get_if<node::HeadNews>(&*read) : nullptr;
  if (news != nullptr && chance_.Chance(0.3)) {
    news->named_size = chance_.Below((Tells(Lie::kFalseCommits, 1) ? 2 : 1) * (news->named_size + 1));
    about_heads.bytes = node::EncodeHeadMessage(*read, founders_->network());
  }
  return true;
}

void DishonestMember::ChangeAppend(const Message& message, AppendRequest& append) {
  if (Tells(Lie::kWithholding, 0.5)) append.commit = Index(chance_.Below(append.commit.value() + 1));
  if (Tells(Lie::kFalseCommits, 0.5)) append.commit = append.prev.index + append.entries.size();
  if (Tells(Lie::kFalseMatches, 0.1)) append.match = AnyIndex();
  // The same for one node as long as the term lasts: each history is valid in itself.
  const uint64_t node_and_term = message.term.value() * 100 + message.to.value();
  if (started_ && MayFork() && world_->Chance("history", node_and_term).Chance(0.3)) {
    for (consensus::Entry& entry : append.entries) {
      if (entry.term != message.term) continue;
      ChangeHeader(entry, [](ledger::EntryHeader& header) { ++header.time_ms; });
      world_->Count(fmt::format("lie: {}", kLieNames[static_cast<size_t>(Lie::kTwoHistories)]));
    }
  }
  if (!append.entries.empty() && Tells(Lie::kFalseEntries, 0.3)) {
    Falsify(append.entries[chance_.Below(append.entries.size())]);
    if (chance_.Chance(0.5)) append.root[0] ^= 1;  // as if they were of another branch
  }
}

void DishonestMember::ChangeHeartbeat(Heartbeat& heartbeat) {
  if (Tells(Lie::kWithholding, 0.5)) heartbeat.commit = Index(chance_.Below(heartbeat.commit.value() + 1));
  if (Tells(Lie::kFalseMatches, 0.1)) heartbeat.match = AnyIndex();
}

void DishonestMember::Falsify(consensus::Entry& entry) {
  const uint64_t how = chance_.Below(5);
  if (how == 4) entry.kind = consensus::EntryKind::kConfiguration;
  ChangeHeader(entry, [how](ledger::EntryHeader& header) {
    if (how == 0) ++header.index;
    if (how == 1) ++header.term;
    if (how == 2) ++header.first_attestation_number;
    if (how == 3) header.rules = 255;
  });
}

api::Done<api::Forwarded> DishonestMember::Answer(api::Done<api::Forwarded> done) {
  absl::StatusOr<api::Forwarded> answer;
  if (Tells(Lie::kFalsePlaces, 0.5)) {
    answer = api::Forwarded{Next(AnyIndex()).value(), AnyTerm().value(), chance_.Chance(0.5)};
  } else if (Tells(Lie::kRefusals, 0.5)) {
    answer = absl::FailedPreconditionError(fmt::format("{}bad_signature", api::kRejected));
    if (chance_.Chance(0.5)) answer = api::Forwarded{};  // entry 0: there is none
  } else if (schemer_.Censors() || Tells(Lie::kCensorship, 1)) {
    answer =
        chance_.Chance(0.5) ? absl::UnavailableError("later, perhaps") : absl::ResourceExhaustedError("busy");
  } else {
    return done;
  }
  done(std::move(answer));
  if (schemer_.Censors() || (lies_ & Bit(Lie::kCensorship)) != 0) return nullptr;
  return [](const absl::StatusOr<api::Forwarded>&) {};  // its node takes the transaction all the same
}

api::Done<api::NewestHead> DishonestMember::Answer(api::Done<api::NewestHead> done) {
  return [this, done = std::move(done)](absl::StatusOr<api::NewestHead> answer) {
    if (answer.ok() && Tells(Lie::kContradiction, 0.1)) answer->head = OtherHead(answer->head);
    if (answer.ok() && Tells(Lie::kWithholding, 0.2)) answer->evidence = {answer->head};  // is none
    done(std::move(answer));
  };
}

// The true statement: with the other's signature, or with that signature under its own number.
Bytes DishonestMember::FalseStatement(const Bytes& honest) {
  auto statement = ledger::DecodeSignedStatement(honest, founders_->network());
  world_->Count("lie: false signatures of statements");
  if (!statement.ok() || chance_.Chance(0.5)) return honest;
  statement->signatures.at(0).node = self_.value();
  return ledger::EncodeSignedStatement(founders_->network(), *statement);
}

// Over another ledger of that size, which it alone has signed.
Bytes DishonestMember::OtherHead(const Bytes& signed_head) const {
  auto other = ledger::DecodeSignedHead(signed_head, founders_->network());
  if (!other.ok()) return signed_head;
  other->head.ledger_root[0] ^= 1;
  const uint64_t time_ms = other->signatures.front().time_ms;
  const Bytes head = ledger::EncodeHead(founders_->network(), other->head);
  other->signatures = {ledger::SignHead(head, self_.value(), time_ms, files_.log_key)};
  return ledger::EncodeSignedHead(founders_->network(), *other);
}

// ---- what it says by itself

void DishonestMember::Send(uint64_t to, Term term, consensus::MessageBody body,
                           std::shared_ptr<const VoteProof> proof, const Signature& signature) {
  // Whoever names a huge number is not heard for a while afterwards.
  const uint64_t incarnation = chance_.Chance(0.0005) ? chance_.Next() : incarnation_;
  network_->Transmit({self_, NodeId(to), term, std::move(body), incarnation, std::move(proof), signature});
}

// Of the term of a leader that it hears, or of one that will never be: its node never leads these, so nobody may believe
// a word.
void DishonestMember::ClaimLeadership() {
  const Term term = chance_.Chance(0.7) ? leader_said_->term : Term(term_.value() + 1'000'000);
  AppendRequest append = std::get<AppendRequest>(leader_said_->body);
  const Index end = append.prev.index + append.entries.size();
  append.commit = end;
  append.match = Index();
  if (chance_.Chance(0.5)) return Send(AnyOther(), term, std::move(append), AnyProof());
  Send(AnyOther(), term, Heartbeat{end, append.round, end}, AnyProof());
}

// The others vote once in a term. Its own node does not count what they give it.
void DishonestMember::AskForVotes(const Message& candidate) {
  for (uint64_t node = 1; node <= founders_->founding_nodes(); ++node) {
    if (node == self_.value() || node == candidate.from.value()) continue;
    Send(node, candidate.term, VoteRequest{{last_ + 100, candidate.term}, true}, candidate.proof);
  }
}

bool DishonestMember::Hear(const Message& message) {
  Learn(message);
  if (!schemer_.Hear(message)) return false;
  if (std::holds_alternative<VoteRequest>(message.body) && Tells(Lie::kVotes, 0.5)) AskForVotes(message);
  const bool asks = std::holds_alternative<PreVoteRequest>(message.body) ||
                    std::holds_alternative<VoteRequest>(message.body) ||
                    std::holds_alternative<AppendRequest>(message.body) ||
                    std::holds_alternative<Heartbeat>(message.body);
  if (asks && Tells(Lie::kContradiction, 0.8)) Agree(message);
  if (const auto* request = std::get_if<consensus::SignRequest>(&message.body);
      request != nullptr && Tells(Lie::kContradiction, 0.8)) {
    SignAnything(message, *request);
  }
  return !std::holds_alternative<consensus::ProofNotice>(message.body) || !Tells(Lie::kFalseLocks, 1);
}

// With a good signature, whatever it has told others.
void DishonestMember::Agree(const Message& message) {
  const uint64_t to = message.from.value();
  const auto sign = [&](Ballot::Kind kind, LogPosition last) {
    return signing_.sign({kind, message.term, message.from, last});
  };
  if (const auto* pre_vote = std::get_if<PreVoteRequest>(&message.body)) {
    Send(to, message.term, PreVoteReply{true}, nullptr, sign(Ballot::Kind::kPreVote, pre_vote->last));
  }
  if (const auto* vote = std::get_if<VoteRequest>(&message.body)) {
    Send(to, message.term, VoteReply{true}, nullptr, sign(Ballot::Kind::kVote, vote->last));
  }
  if (const auto* append = std::get_if<AppendRequest>(&message.body)) {
    const Index end = append->prev.index + append->entries.size();
    Send(to, message.term, AppendReply{.accepted = true, .last = end, .round = append->round});
  }
  if (const auto* heartbeat = std::get_if<Heartbeat>(&message.body)) {
    Send(to, message.term, HeartbeatReply{heartbeat->round});
  }
}

void DishonestMember::MakeNoise() {
  for (uint64_t left = chance_.Below(40); left > 0; --left) {
    const uint64_t to = AnyOther();
    const Term term = AnyTerm();
    consensus::MessageBody body = AnyReply();
    Signature signature{};
    signature[0] = static_cast<uint8_t>(chance_.Next());
    switch (chance_.Below(10)) {
      case 0:
        body = PreVoteRequest{{AnyIndex(), AnyTerm()}};
        break;
      case 1:
        body = VoteRequest{{AnyIndex(), AnyTerm()}, chance_.Chance(0.5)};
        break;
      case 2:
        body = consensus::ProofRequest{};
        break;
      case 3:
        body = consensus::ReadRequest{chance_.Next()};
        break;
      case 4:
        body = consensus::ReadReply{chance_.Next(), true, AnyIndex()};
        break;
      case 5:  // in a term that it leads this counts
        body = consensus::TimeoutNow{};
        signature = signing_.sign({Ballot::Kind::kHandOver, Next(term), NodeId(to), {}});
        break;
      case 6: {
        const node::HeadVote vote{AnyIndex().value(), {self_.value(), chance_.Next(), signature}};
        body = consensus::ApplicationMessage{node::EncodeHeadMessage(vote, founders_->network()),
                                             ledger::kNewestRules};
        break;
      }
      case 7:
        body = consensus::ApplicationMessage{node::EncodeComplaint(AnyOther()), ledger::kNewestRules};
        break;
      default:
        break;
    }
    Send(to, term, std::move(body), AnyProof(), signature);
  }
}

// Where that would contradict what it has signed for others, a reply confirms no reads and acknowledges nothing.
consensus::MessageBody DishonestMember::AnyReply() {
  const bool binds = (may_tell_ & Bit(Lie::kContradiction)) == 0;
  const uint64_t round = binds ? 0 : chance_.Below(1000);
  switch (chance_.Below(4)) {
    case 0:
      return PreVoteReply{chance_.Chance(0.5)};
    case 1:
      return VoteReply{chance_.Chance(0.5)};
    case 2:
      return HeartbeatReply{round};
    default:
      return AppendReply{.accepted = !binds && chance_.Chance(0.5),
                         .last = AnyIndex(),
                         .partial = chance_.Chance(0.2),
                         .prev = AnyIndex(),
                         .hint = {AnyIndex(), AnyTerm()},
                         .round = round,
                         .recovering = chance_.Chance(0.2),
                         .full = chance_.Chance(0.2)};
  }
}

// An old one, a changed one, or none.
std::shared_ptr<const VoteProof> DishonestMember::AnyProof() {
  if (proofs_.empty() || chance_.Chance(0.3)) return nullptr;
  const auto proof = chance_.Pick(proofs_);
  if (chance_.Chance(0.5)) return proof;
  auto changed = std::make_shared<VoteProof>(*proof);
  switch (chance_.Below(4)) {
    case 0:
      changed->ballot.term = Next(term_);
      break;
    case 1:
      changed->ballot.candidate = self_;
      break;
    case 2:
      changed->signatures.pop_back();
      break;
    default:
      changed->signatures.back().signature[0] ^= 1;
  }
  return changed;
}

Index DishonestMember::AnyIndex() {
  return Index(chance_.Chance(0.05) ? chance_.Next() >> 2 : chance_.Below(last_.value() + 10));
}

Term DishonestMember::AnyTerm() {
  if (chance_.Chance(0.05)) return Term(chance_.Next() >> 2);
  return Term(std::max<uint64_t>(term_.value() + chance_.Below(6), 3) - 3);
}

uint64_t DishonestMember::AnyOther() {
  const uint64_t node = chance_.Between(1, founders_->founding_nodes() - 1);
  return node < self_.value() ? node : node + 1;
}

}  // namespace symbolon::simulation
