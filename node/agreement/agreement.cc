#include "node/agreement/agreement.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>
#include <variant>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "files/token.h"
#include "ledger/index.h"
#include "node/agreement/certifying.h"
#include "node/agreement/entry_kind.h"

namespace symbolon::node {
namespace {

// An entry is acknowledged only with the body that its header asks for.
absl::Status CheckEntry(const consensus::Entry& entry, const ledger::DecodedEntry& decoded) {
  const auto refused = [&](std::string_view why) {
    return absl::InvalidArgumentError(fmt::format("entry {}: {}", entry.index, why));
  };
  if (!decoded.header_ok && !entry.data->body.empty()) return refused("a body without a header");
  // Raft counts with an entry by its kind; the ledger by what is in it.
  const auto kind = decoded.header_ok ? EntryKindOf(decoded.header.kind) : consensus::EntryKind::kNormal;
  if (entry.kind != kind) return refused("of another kind for Raft than for the ledger");
  // A root covers the header alone.
  if (decoded.header_ok && decoded.header.term != entry.term.value())
    return refused("its header names another term");
  if (decoded.body_fault() != ledger::Verdict::kAccepted) return refused(VerdictName(decoded.body_fault()));
  // Leaders write only what they can read themselves.
  if (decoded.header_ok && decoded.payload.fault != ledger::Verdict::kAccepted) {
    return refused(VerdictName(decoded.payload.fault));
  }
  const ledger::SignedBatch* batch = decoded.payload.batch();
  if (batch != nullptr && batch->header.count != decoded.header.attestation_count) {
    return refused(VerdictName(ledger::Verdict::kCountMismatch));
  }
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<std::unique_ptr<Agreement>> Agreement::Open(Context* context, storage::Store* store,
                                                           storage::RaftLog* log, Applying* applying,
                                                           Proposing* proposing) {
  std::unique_ptr<Agreement> agreement(new Agreement(context, store, applying, proposing));
  ASSIGN_OR_RETURN(auto raft,
                   context->options.make_raft(agreement->MakeOptions(*log), log->hard_state(), log));
  RETURN_IF_ERROR(agreement->PrepareProofs(*log));
  const Config& config = context->config;
  agreement->loop_ = std::make_unique<EventLoop>(
      EventLoop::Options{.tick = std::chrono::milliseconds(config.consensus.tick_ms),
                         .max_inbox_bytes = config.memory.inbox_bytes,
                         .silent_after_ticks = 2 * static_cast<uint64_t>(config.consensus.election_ticks),
                         .written =
                             [metrics = &context->metrics](size_t entries, double seconds) {
                               metrics->log_write_entries.Observe(static_cast<double>(entries));
                               metrics->log_sync_seconds.Observe(seconds);
                             }},
      context->runtime, std::move(raft), log, static_cast<LoopListener*>(agreement.get()),
      [peers = &agreement->peers_](std::span<const consensus::Message> messages) {
        peers->SendAll(messages);
      });
  return agreement;
}

Agreement::Agreement(Context* context, storage::Store* store, Applying* applying, Proposing* proposing)
    : context_(context),
      store_(store),
      applying_(applying),
      proposing_(proposing),
      guard_(MessageGuard::Options{
          .election_ticks = static_cast<uint64_t>(context->config.consensus.election_ticks),
          .was_removed = [this] { return WasRemoved(); }}),
      peers_(
          context->self, context->runtime,
          Peers::Callbacks{
              .connect = [this](const ledger::Member& member) { return Connect(member); },
              .find = [this](consensus::NodeId node) { return FindOtherNode(node); },
              .changed = [this] { events_.reconcile(); },
              .failed =
                  [context](const ledger::Member& member, const absl::Status& why) {
                    context->log->Error("cannot_connect", {{"node", member.name}, {"reason", why.message()}});
                  }}) {
  view_.standing = store->report().standing;
}

Agreement::~Agreement() {
  if (loop_) loop_->Stop();
  peers_.Stop();
}

consensus::Options Agreement::MakeOptions(const storage::RaftLog& log) {
  const Config::Consensus& config = context_->config.consensus;
  consensus::Options options;
  options.id = context_->self;
  options.genesis = ToRaft(ledger::MembersOf(context_->files.genesis.registry));
  options.read_configuration = [network = context_->files.network](const consensus::EntryData& data) {
    return ReadConfiguration(data, network);
  };
  options.standing = store_->report().standing;
  options.promised = store_->report().promised;
  options.incarnation = store_->incarnation();
  options.applied = consensus::Index(applying_->view()->applied_index);
  options.committed = log.committed();
  options.announces_commit = false;  // the size that is named for a head says it
  options.certifying = MakeCertifying(
      context_->files.network, &context_->files.log_key, [this] { return KnownMembersNow(); },
      &proposing_->tail(), applying_->ledger());
  log_end_ = log.LastIndex();
  options.locks = log.locks();
  options.needs_proofs = config.needs_proofs;
  options.no_op = [this](consensus::Index index, consensus::Term term) {
    first_own_entry_ = index.value();
    return proposing_->MakeNoOp(index, term);
  };
  options.random = [runtime = context_->runtime] { return runtime->Random(); };
  options.election_ticks = static_cast<uint64_t>(config.election_ticks);
  options.election_delay_ticks = static_cast<uint64_t>(config.election_delay_ticks);
  options.heartbeat_ticks = static_cast<uint64_t>(config.heartbeat_ticks);
  options.max_append_bytes = config.max_append_bytes;
  options.max_inflight_bytes = config.max_inflight_bytes;
  options.max_uncommitted_bytes = config.max_uncommitted_bytes;
  if (const int64_t per_second = config.learner_bytes_per_s; per_second != 0) {
    options.learner_bytes_per_tick =
        static_cast<size_t>(std::max<int64_t>(per_second * config.tick_ms / 1000, 1));
  }
  options.read_timeout_ticks = 5 * options.election_ticks;
  options.proposal_timeout_ticks = 10 * options.election_ticks;
  return options;
}

absl::Status Agreement::PrepareProofs(const storage::RaftLog& log) {
  ASSIGN_OR_RETURN(auto stored, consensus::DecodeVoteProof(log.hard_state().proof));
  proofs_ = std::make_unique<consensus::VoteProofs>(
      VoteSigning(context_->files.network, &context_->files.log_key, [this] { return KnownMembersNow(); }),
      static_cast<uint64_t>(context_->config.consensus.election_ticks), std::move(stored),
      [this](consensus::Message message) {
        message.incarnation = store_->incarnation();
        peers_.Send(message);
      });
  return absl::OkStatus();
}

KnownMembers Agreement::KnownMembersNow() const {
  const MembershipViewPtr applied = applying_->membership();
  return {applied, callers_.Shown(*applied), &callers_};
}

bool Agreement::WasRemoved() const {
  const MembershipView newest{.membership = KnownMembersNow().newest(), .headers = {}, .under_way = {}};
  return newest.IsRemoved(context_->self.value());
}

void Agreement::Start(Events events) {
  events_ = std::move(events);
  FollowMembership();
  Reconcile();
  loop_->Start();
}

std::optional<consensus::NodeId> Agreement::leader() const {
  const uint64_t leader = leader_;
  if (leader == 0) return std::nullopt;
  return consensus::NodeId(leader);
}

ConsensusView Agreement::view() const {
  const std::lock_guard lock(mutex_);
  return view_;
}

// ---- from and to other nodes

void Agreement::Deliver(consensus::Message message) {
  context_->metrics.peer_messages.Increment();
  if (context_->failed() || context_->rolled_back.Get()->contains(message.from.value())) return;
  const auto warn = [&](RateLimit& limit, const char* event, const absl::Status& why) {
    if (!limit.Allow(context_->runtime->Now())) return;
    context_->log->Warning(event, {{"from", message.from.value()}, {"reason", why.message()}});
  };
  if (const auto* about_heads = std::get_if<consensus::ApplicationMessage>(&message.body)) {
    {
      const std::lock_guard lock(mutex_);
      rules_known_by_[message.from] = about_heads->rules;
    }
    if (clocks_.Take(message.from, about_heads->bytes)) return;
    if (const auto leader = DecodeComplaint(about_heads->bytes)) {
      return context_->complaints.Hear(message.from, consensus::NodeId(*leader), context_->runtime->Now());
    }
    auto read = DecodeHeadMessage(about_heads->bytes, context_->files.network);
    if (!read.ok()) return warn(refused_heads_, "head_refused", read.status());
    const auto* news = std::get_if<HeadNews>(&*read);
    const consensus::LogPosition named{consensus::Index(news == nullptr ? 0 : news->named_size),
                                       message.term};
    applying_->Deliver(message.from.value(), *std::move(read));
    // A leader names only what is committed. So it need not send that news in a message of its own.
    if (named.index == consensus::Index() || message.from != leader() || uses_locks_) return;
    loop_->Post([this, from = message.from, named](consensus::Raft* raft) {
      if (raft != nullptr && raft->leader() == from && !guard_.IsDistrusted(from)) named_ = named;
    });
    return;
  }
  // A removed node is a leader to nobody who knows that: a thief of its keys speaks, or the node was never told. (It may
  // have been elected by those who do not know it yet. They are enough to let it commit, and it steps aside then.)
  if (consensus::IsOfLeader(message.body) && applying_->membership()->IsRemoved(message.from.value())) return;
  if (const auto* append = std::get_if<consensus::AppendRequest>(&message.body)) {
    if (const absl::Status status = CheckAppend(*append); !status.ok()) {
      warn(refused_appends_, "append_refused", status);
      if (absl::IsUnimplemented(status)) context_->NoteError(status);  // its operator must do something
      loop_->Post([this, from = message.from](consensus::Raft*) { guard_.Distrust(from); });
      return;
    }
  }
  loop_->Deliver(std::move(message));
}

// On the thread that received the message. What was taken apart is kept for apply.
absl::Status Agreement::CheckAppend(const consensus::AppendRequest& append) {
  for (const consensus::Entry& entry : append.entries) {
    if (entry.data == nullptr) return absl::InvalidArgumentError("an entry without data");
    RETURN_IF_ERROR(ledger::CheckRules(entry.data->header));
    auto decoded =
        std::make_shared<ledger::DecodedEntry>(ledger::DecodeEntry(entry.data->header, entry.data->body));
    RETURN_IF_ERROR(CheckEntry(entry, *decoded));
    applying_->decoded().Put(entry.data, std::move(decoded));
  }
  return absl::OkStatus();
}

void Agreement::SendAboutHeads(uint64_t node, const HeadMessage& message) {
  const auto* news = std::get_if<HeadNews>(&message);
  SendBytes(consensus::NodeId(node), EncodeHeadMessage(message, context_->files.network),
            consensus::Term(news == nullptr ? 0 : news->named_term));
}

void Agreement::SendBytes(consensus::NodeId node, Bytes bytes, consensus::Term term) {
  peers_.Send({.from = context_->self,
               .to = node,
               .term = term,
               .body = consensus::ApplicationMessage{std::move(bytes), ledger::kNewestRules},
               .incarnation = store_->incarnation()});
}

void Agreement::DistrustLeader() {
  const consensus::NodeId leader(leader_);
  context_->log->Warning(
      "no_new_heads",
      {{"leader", leader.value()}, {"consequence", "this node does not follow the leader for a while"}});
  // Each voter's minute ends at another time, and to elect another leader enough of them must distrust this one at once.
  constexpr uint64_t kLong = 4 * MessageGuard::kDistrustFor;
  loop_->Post([this, leader](consensus::Raft*) {
    guard_.Distrust(leader, kLong);
    withholds_heads_ = leader;
  });
}

absl::StatusOr<std::unique_ptr<api::Peer>> Agreement::Connect(const ledger::Member& member) {
  api::PeerOptions options = PeerOptionsFor(member, context_->files);
  // Also what is committed and under no final head yet: that head may need a voter who lags, and does not know who signs by now.
  options.introduction = [this] {
    std::map<uint64_t, Bytes> later;
    {
      const std::lock_guard lock(mutex_);
      later = steps_committed_;
    }
    return IntroductionOf(*applying_->membership(), later);
  };
  return context_->options.make_peer(std::move(options));
}

std::optional<ledger::Member> Agreement::FindOtherNode(consensus::NodeId node) const {
  const MembershipViewPtr members = applying_->membership();
  const auto found = members->registry().FindNode(node.value());
  if (auto introduced = callers_.FindIntroduced(node.value()); introduced || !found) return introduced;
  return ledger::Member{.number = node.value(),
                        .kind = ledger::NodeKind::kLearner,
                        .agency = found->agency->id,
                        .name = found->node->name,
                        .address = found->node->address,
                        .tls_spki = found->node->tls_spki};
}

bool Agreement::IsOutdated(consensus::NodeId node) const {
  const std::lock_guard lock(mutex_);
  const auto known = rules_known_by_.find(node);
  return known != rules_known_by_.end() && known->second < ledger::kNewestRules;
}

std::optional<api::Caller> Agreement::FindCaller(const Digest& spki_digest) const {
  return callers_.Find(*applying_->membership(), spki_digest);
}

absl::Status Agreement::Introduce(const Digest& spki_digest, const std::vector<Bytes>& headers) {
  const bool known = FindCaller(spki_digest).has_value();
  const absl::Status status = callers_.Introduce(*applying_->membership(), spki_digest, headers);
  // Not each time: a node may introduce itself as often as it likes.
  if (status.ok() && !known) context_->log->Info("introduced", {{"key", ToHex(spki_digest)}});
  return status;
}

// In the turns (and before they begin). Connections follow the log, committed or not, as Raft does.
void Agreement::FollowMembership() {
  const MembershipViewPtr members = applying_->membership();
  const ledger::Configuration* in_log = proposing_->tail().NewestConfiguration();
  std::vector<ledger::Member> peers = (in_log != nullptr ? *in_log : members->membership.in_force).members;
  // Each node speaks only for its own address. A liar could show a decision that was signed, but never submitted.
  for (ledger::Member& peer : peers) {
    if (const auto introduced = callers_.FindIntroduced(peer.number)) peer.address = introduced->address;
  }
  peers_.SetMembers(peers);
  if (members == followed_) return;
  const bool first = followed_ == nullptr;
  followed_ = members;
  callers_.OnMembership(*members);
  const absl::Status self = CheckSelf(context_->config, context_->files, members->registry());
  if (!self.ok()) return context_->Fail(self);
  if (first) return;
  const ledger::Membership& now = members->membership;
  context_->log->Info("members", {{"registry_version", now.version},
                                  {"decided_at", now.decided_at},
                                  {"in_force_at", now.in_force_at},
                                  {"in_force", ToRaft(now.in_force).ToString()},
                                  {"under_way", members->under_way}});
}

// LV-29: a node that is heard, but cannot be reached, may have moved by a decision that this log lacks. Its introduction proves
// the new address. That interrupts its stream, so it is asked for seldom.
void Agreement::FindMovedPeers(const consensus::Raft& raft) {
  constexpr int64_t kAskAfter = 3, kAskEvery = 20;  // election timeouts
  const int64_t timeout = context_->config.consensus.election_ticks;
  const auto leader = raft.leader();
  std::set<consensus::NodeId> nodes;
  if (leader) nodes.insert(*leader);
  for (const auto& member : followed_->registry().members()) nodes.emplace(member.node->number);
  for (const consensus::NodeId node : nodes) {
    int64_t& ticks = unanswered_[node.value()];
    ticks = guard_.WasHeardLately(node) && !peers_.IsReachable(node) ? ticks + 1 : 0;
    if (ticks % (kAskEvery * timeout) == kAskAfter * timeout)
      callers_.AskForIntroduction(node.value(), context_->runtime->Now());
  }
  context_->cannot_answer_leader = leader && unanswered_[leader->value()] > 2 * kAskAfter * timeout;
}

// ---- the turns of consensus

absl::StatusOr<bool> Agreement::OnMessage(consensus::Raft& raft, consensus::Message& message) {
  RETURN_IF_ERROR(guard_.CheckLife(message));
  RETURN_IF_ERROR(proofs_->Admit(raft, message));
  if (std::holds_alternative<consensus::PreVoteRequest>(message.body))
    context_->complaints.OnCampaign(message.from, context_->runtime->Now());
  const auto admitted = guard_.Admit(raft, proposing_->tail(), message);
  RETURN_IF_ERROR(admitted.status());
  return *admitted != 0 && !applying_->has_backlog();
}

// A leader dates its first entry as it wins. So a candidate's requests are lost until it has read the voters' clocks.
void Agreement::OnEffects(const consensus::Raft& raft, consensus::Effects& effects) {
  proofs_->Complete(raft, effects);
  if (raft.role() != consensus::Role::kCandidate || context_->clock.IsSettled()) return;
  for (auto* messages : {&effects.messages_now, &effects.messages_after_persist}) {
    std::erase_if(*messages, [](const consensus::Message& message) {
      return std::holds_alternative<consensus::VoteRequest>(message.body);
    });
  }
}

void Agreement::OnAppend(const std::vector<consensus::Entry>& entries) {
  const consensus::Index first = entries.front().index;
  if (first <= std::exchange(log_end_, entries.back().index))
    context_->log->Info("entries_cut", {{"from", first.value()}});
  proposing_->OnAppend(entries);
  applying_->OnAppend(entries);
}

void Agreement::OnApplied(consensus::Raft& raft, consensus::Index) {
  proposing_->OnApplied(raft);
}

void Agreement::OnRole(const consensus::RoleChange& change) {
  const bool leading = change.role == consensus::Role::kLeader;
  leader_ = change.leader ? change.leader->value() : 0;
  named_.reset();
  {
    const std::lock_guard lock(mutex_);
    view_.role = change.role;
    view_.term = change.term.value();
  }
  applying_->OnLeadership({.leading = leading,
                           .leader = leader_,
                           .term = change.term.value(),
                           .first_own_entry = first_own_entry_});
  proposing_->OnRole(leading);
  // A member that counts up the terms could fill the disk. A follower learns its leader a moment after the term.
  RateLimit& limit = change.leader ? new_leaders_ : role_changes_;
  if (!leading && !limit.Allow(context_->runtime->Now())) return;
  context_->log->Info("role", {{"role", leading                                     ? "leader"
                                        : change.role == consensus::Role::kFollower ? "follower"
                                                                                    : "candidate"},
                               {"term", change.term.value()},
                               {"leader", leader_.load()}});
}

void Agreement::OnRemoved(consensus::LogPosition position) {
  removed_ = true;
  context_->log->Warning("removed",
                         {{"index", position.index.value()},
                          {"consequence", "the node takes no more part; it can be stopped for good"}});
}

void Agreement::OnTick(consensus::Raft& raft) {
  guard_.Tick();
  WeighComplaints(raft);
  proofs_->Tick();
  clocks_.Tick(raft.configuration());
  proposing_->OnTick(raft, RulesKnownToVoters(raft));
  FollowMembership();
  FindMovedPeers(raft);
  raft.SetDiskFull(context_->disk_low);
  removed_ = raft.removed().has_value();  // a leader that is heard afterwards takes it back
  if (raft.role() == consensus::Role::kLeader) StepAsideIfUnfit(raft);
  ConsensusView view{.role = raft.role(),
                     .term = raft.term().value(),
                     .last_index = raft.last().index.value(),
                     .commit_index = raft.commit().value(),
                     .configuration = raft.configuration(),
                     .standing = raft.standing(),
                     .peers = {},
                     .source = {}};
  for (const auto& peer : raft.Peers()) view.peers.emplace(peer.node.value(), peer);
  applying_->SetMaySign(view.standing == consensus::Standing::kMember);
  {
    const std::lock_guard lock(mutex_);
    std::swap(view, view_);
    steps_committed_ = proposing_->tail().StepsUpTo(raft.commit());
  }
  if (view.standing != raft.standing() && raft.standing() == consensus::Standing::kMember) {
    context_->log->Info("recovered", {{"last_index", raft.last().index.value()}});
  }
  events_.tick(raft);
}

void Agreement::Complain(const consensus::Raft& raft, consensus::NodeId leader) {
  context_->complaints.Hear(raft.id(), leader, context_->runtime->Now());
  for (const consensus::NodeId voter : raft.configuration().voters()) {
    if (voter != raft.id() && voter != leader) SendBytes(voter, EncodeComplaint(leader.value()));
  }
}

// All voters hear the second complaint at the same time. So they give the leader up together, and can elect another one.
void Agreement::WeighComplaints(const consensus::Raft& raft) {
  // A voter that has to catch up misses no heads, and the leader can keep it behind for ever. So the others tell it.
  if (withholds_heads_ && !guard_.IsDistrusted(*withholds_heads_)) withholds_heads_.reset();
  if (withholds_heads_) Complain(raft, *withholds_heads_);
  const MonotonicTime now = context_->runtime->Now();
  Complaints& complaints = context_->complaints;
  if (raft.leader()) complaints.OnLeader(*raft.leader(), now);
  const consensus::NodeId leader = complaints.leader();
  if (leader == raft.id() || guard_.IsDistrusted(leader)) return;
  if (complaints.Complains(leader, now)) Complain(raft, leader);
  const std::vector<consensus::NodeId> ignored =
      complaints.Uphold(raft.id(), leader, raft.configuration(), now);
  if (ignored.empty()) return;
  for (const consensus::NodeId node : ignored) guard_.Distrust(node);
  context_->log->Warning(
      "leader_does_not_serve",
      {{"leader", leader.value()},
       {"consequence", "it fails the clients of other voters, so they elect another leader"}});
}

// A voter takes no entry whose rules it does not know. So new rules wait for all voters, and for a change of them. A voter that
// is away may come back with an older program.
uint8_t Agreement::RulesKnownToVoters(const consensus::Raft& raft) {
  const bool members_change =
      !applying_->membership()->carried_out() || proposing_->tail().HasMembershipEntry();
  if (raft.role() != consensus::Role::kLeader || members_change) return 0;
  std::set<consensus::NodeId> away;
  for (const auto& peer : raft.Peers()) {
    if (!peer.active) away.insert(peer.node);
  }
  const std::lock_guard lock(mutex_);
  uint32_t rules = ledger::kNewestRules;
  for (const consensus::NodeId voter : raft.configuration().voters()) {
    if (voter == context_->self) continue;
    const auto known = rules_known_by_.find(voter);
    if (known == rules_known_by_.end() || away.contains(voter)) return 0;
    rules = std::min(rules, known->second);
  }
  return static_cast<uint8_t>(rules);
}

void Agreement::OnStandstill(bool stands_still) {
  if (stands_still && files::IsTokenSigning()) {
    context_->log->Error(
        "token_stands_still",
        {{"consequence", "the node is silent, as if it were down, until its PKCS #11 token answers"}});
  } else if (stands_still) {
    context_->log->Error(
        "storage_stands_still",
        {{"consequence", "the node is silent, as if it were down, until its disk moves again"}});
  } else {
    context_->log->Info("storage_moves", {});
  }
}

void Agreement::OnTurn(consensus::Raft& raft) {
  // Entries take another connection, and may come after their size is named.
  if (named_ && named_->index <= raft.last().index) {
    if (const absl::Status status = raft.Committed(*named_); !status.ok()) return context_->Fail(status);
    named_.reset();
  }
  uses_locks_ = raft.uses_locks();
  applying_->OnApplicable(std::min(raft.commit(), raft.durable()));
}

void Agreement::OnLeaderLies(consensus::NodeId leader, consensus::Term term) {
  guard_.Distrust(leader);
  const absl::Status lies = absl::DataLossError(
      fmt::format("node {}, which leads in term {}, has sent this node other entries than the others. "
                  "See docs/operating/runbooks.md#a-byzantine-leader",
                  leader, term));
  context_->NoteError(lies);
  context_->metrics.leader_lies.Increment();
  if (lying_leaders_.Allow(context_->runtime->Now())) {
    context_->log->Error("leader_lies", {{"leader", leader.value()}, {"reason", lies.message()}});
  }
}

void Agreement::OnRefused(consensus::NodeId from, const absl::Status& why) {
  if (consensus::IsTwoLogs(why)) {
    OnLeaderLies(from, loop_->raft().term());
    withholds_heads_ = from;  // this node complains as long as it distrusts
  }
  if (const std::string reason = ReasonOf(why);
      reason == consensus::kEntriesLost || reason == consensus::kOldIncarnation) {
    context_->old_copies.OnSign((reason == consensus::kEntriesLost ? context_->self : from).value(),
                                context_->runtime->Now());
  }
  if (absl::IsFailedPrecondition(why)) callers_.AskForIntroduction(from.value(), context_->runtime->Now());
  if (!refused_messages_.Allow(context_->runtime->Now())) return;
  context_->log->Warning("message_refused", {{"from", from.value()}, {"reason", why.message()}});
}

}  // namespace symbolon::node
