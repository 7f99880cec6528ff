#include "tests/simulation/schemer.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/sha256.h"
#include "node/agreement/vote_signing.h"

namespace symbolon::simulation {
namespace {

using consensus::Ballot;
using consensus::Message;
using consensus::NodeId;

constexpr Time kCampaignEvery = 800 * kMillisecond;  // less than an election timeout
constexpr size_t kHoard = 300;                       // lasts longer than clients may have to wait
constexpr Time kTurn = 20 * kSecond, kFavourEvery = 5 * kSecond;

api::Transaction BatchOf(const Founders& founders, uint64_t agency, uint64_t sequence) {
  const ledger::BatchBody body({Sha256(fmt::format("second office {} {}", agency, sequence))});
  ledger::BatchHeader header;
  header.network = founders.network();
  header.issuer = Founders::AgencyName(agency);
  header.key_id = Founders::kSecondOffice;
  header.sequence = sequence;
  header.record_type = 1;
  header.version = 1;
  header.count = 1;
  header.commitment_root = ledger::CommitmentRoot(body);
  header.issue_time_s = 1'700'000'000;
  return {api::Transaction::Kind::kBatch, ledger::SignBatch(header, Founders::SecondOfficeKeyOf(agency)),
          ledger::EncodeBatchBody(body)};
}

}  // namespace

Schemer::Schemer(Office* office, uint64_t number)
    : office_(office),
      self_(number),
      scheme_(static_cast<Scheme>(office->plan->scheme)),
      files_(office->founders->FilesOf(number)),
      signing_(node::VoteSigning(office->founders->network(), &files_.log_key, nullptr)) {}

void Schemer::Start() {
  running_ = scheme_ != Scheme::kNone;
  leads_since_ = office_->world->now();
  Step();
}

bool Schemer::Leads() const {
  return led_at_ && office_->world->now() < *led_at_ + 500 * kMillisecond;
}

void Schemer::Step() {
  if (!running_) return;
  World& world = *office_->world;
  world.After(100 * kMillisecond, [this] { Step(); });
  if (campaigns_) return Campaign();
  if (!Leads()) return;
  if (scheme_ == Scheme::kHoardedElections) {
    campaigns_ = !hoard_.empty() && (hoard_.size() >= kHoard || world.now() >= leads_since_ + kHoardFor);
    return Publish(self_.value());
  }
  if (scheme_ == Scheme::kTakingTurns && world.now() >= leads_since_ + kTurn) return HandOver();
  if (world.now() < next_act_) return;
  next_act_ = world.now() + kFavourEvery;
  world.Count("lie: favours for some offices");
  for (uint64_t agency = 1; agency <= office_->founders->founding_nodes(); ++agency) {
    if (scheme_ == Scheme::kFavours || agency == self_.value()) Publish(agency);
  }
}

// The bytes follow from the sequence, so it does not matter which of them are in the ledger already.
void Schemer::Publish(uint64_t agency) {
  const uint64_t sequence = taken_[agency] + 1;
  const api::Transaction batch = BatchOf(*office_->founders, agency, sequence);
  const ByteView bytes = batch.signed_bytes;
  office_->history->Begin({.agency = Founders::AgencyName(agency),
                           .sequence = sequence,
                           .signed_digest = Sha256(bytes.substr(0, bytes.size() - sizeof(Signature))),
                           .acknowledged = {}});
  api::Backend* const backend = office_->network->backend(self_.value());
  if (backend == nullptr) return;
  backend->Forward(batch, [this, agency, sequence](const absl::StatusOr<api::Forwarded>& placed) {
    if (placed.ok()) taken_[agency] = std::max(taken_[agency], sequence);
    if (absl::IsOutOfRange(placed.status())) taken_[agency] = 0;
  });
}

void Schemer::HandOver() {
  const Plan& plan = *office_->plan;
  const NodeId other(self_.value() == plan.dishonest ? plan.accomplice : plan.dishonest);
  office_->world->Count("lie: taking turns");
  office_->network->Transmit({self_, other, term_, consensus::TimeoutNow{}, incarnation_, nullptr,
                              signing_.sign({Ballot::Kind::kHandOver, Next(term_), other, {}})});
}

void Schemer::Campaign() {
  World& world = *office_->world;
  if (world.now() < next_act_) return;
  next_act_ = world.now() + kCampaignEvery;
  if (hoard_.size() == 1) return End();
  SendToAll(consensus::Term(0), consensus::ProofNotice{hoard_.front()});
  hoard_.pop_front();
  pre_votes_ = {{self_, signing_.sign({Ballot::Kind::kPreVote, Next(term_), self_, last_})}};
  SendToAll(Next(term_), consensus::PreVoteRequest{last_, lock()});
}

void Schemer::TakePreVote(const Message& message) {
  pre_votes_[message.from] = message.signature;
  if (pre_votes_.size() < hoard_.back()->claim.voters.Majority()) return;
  auto proof = std::make_shared<consensus::VoteProof>();
  proof->ballot = {Ballot::Kind::kPreVote, message.term, self_, last_};
  for (const auto& [voter, signature] : pre_votes_) proof->signatures.push_back({voter, signature});
  SendToAll(message.term, consensus::VoteRequest{last_, true, lock()}, proof);
  term_ = message.term;
  office_->world->Count("lie: an election for nothing");
}

void Schemer::SendToAll(consensus::Term term, const consensus::MessageBody& body,
                        const std::shared_ptr<const consensus::VoteProof>& proof) {
  for (uint64_t node = 1; node <= office_->network->nodes(); ++node) {
    if (node != self_.value())
      office_->network->Transmit({self_, NodeId(node), term, body, incarnation_, proof});
  }
}

bool Schemer::Say(Message& message) {
  if (running_ && campaigns_) return false;
  incarnation_ = message.incarnation;
  if (!consensus::IsOfLeader(message.body)) return true;
  if (message.term != term_) {
    leads_since_ = office_->world->now();
    next_act_ = 0;
    hoard_.clear();
  }
  term_ = message.term;
  led_at_ = office_->world->now();
  if (const auto* append = std::get_if<consensus::AppendRequest>(&message.body);
      append != nullptr && !append->entries.empty() && append->entries.back().term == term_ &&
      (last_.term != term_ || append->entries.back().index > last_.index)) {
    last_ = append->entries.back().position();
  }
  auto* request = std::get_if<consensus::SignRequest>(&message.body);
  if (!running_ || scheme_ != Scheme::kHoardedElections || request == nullptr) return true;
  const consensus::CertificatePtr proof = std::exchange(request->proof, nullptr);
  request->path.clear();
  request->held = consensus::Index();
  if (proof != nullptr && (hoard_.empty() || IsAbove(proof->position(), hoard_.back()->position()))) {
    hoard_.push_back(proof);
    office_->world->At(office_->world->now(), [this] { Publish(self_.value()); });
  }
  return true;
}

bool Schemer::Hear(const Message& message) {
  if (!running_ || !campaigns_) return true;
  if (consensus::IsOfLeader(message.body)) End();  // the others have a leader again
  const auto* reply = std::get_if<consensus::PreVoteReply>(&message.body);
  if (reply != nullptr && reply->granted && message.term == Next(term_)) TakePreVote(message);
  return !running_;
}

}  // namespace symbolon::simulation
