#include "node/answering/answering.h"

#include <fmt/format.h>

#include <chrono>
#include <utility>

#include "api/revoked_signer.h"
#include "api/status_list_numbers.h"
#include "base/status_macros.h"
#include "ledger/entries/entry_header.h"
#include "node/status_lists.h"
#include "storage/disk/memory_only.h"

namespace symbolon::node {
namespace {

constexpr std::string_view kDiskLow =
    "this node's disk is almost full: until space is freed, it takes no entries, and cannot replace a node "
    "that fails";

std::function<Bytes(uint64_t)> PassedOn(const Context& context, const Others* others) {
  if (!context.config.is_mirror()) return nullptr;
  return [others](uint64_t size) { return others->CheckpointOf(size); };
}

absl::Status AskVoter() {
  return absl::FailedPreconditionError(
      fmt::format("{}: it only shows what others have signed. Ask a voter", api::kMirror));
}

}  // namespace

Answering::Answering(Context* context, Applying* applying, Proposing* proposing, Others* others,
                     NamedClients* clients)
    : context_(context),
      applying_(applying),
      proposing_(proposing),
      others_(others),
      clients_(clients),
      queries_(
          &applying->state(), applying->ledger(),
          Queries::CheckpointKeys{context->files.genesis.origin,
                                  ledger::CosigningName(context->files.genesis, context->files.node_name),
                                  &context->files.log_key, &context->files.cosigning_key,
                                  context->self.value(), PassedOn(*context, others)}),
      snapshots_(&applying->state(), applying->ledger(), context->runtime, context->files.network),
      lookups_(context, applying),
      witnesses_(context, &queries_),
      files_(context, applying, &queries_, &witnesses_, clients, &snapshots_, [this] { return MayServe(); }),
      reads_([others](EventLoop::Task task) { return others->Post(std::move(task)); }),
      submissions_(context->self, context->runtime,
                   std::chrono::milliseconds(context->config.limits.submission_timeout_ms), MakeCallbacks()),
      answers_(context->runtime),
      to_read_(context->runtime) {}

Submissions::Callbacks Answering::MakeCallbacks() {
  return {.leader = [this] { return others_->leader(); },
          .propose_here = [this](const api::Transaction& transaction,
                                 PlacementDone done) { proposing_->Propose(transaction, std::move(done)); },
          .forward = [this](consensus::NodeId leader, const api::Transaction& transaction,
                            PlacementDone done) { ForwardTo(leader, transaction, std::move(done)); },
          .judge = [this](const auto& transaction, auto done) { Judge(transaction, std::move(done)); },
          .find_applied = [this](uint64_t index) { return FindApplied(index); },
          .receipt = [this](uint64_t index) { return queries_.Receipt(index); },
          .flush =
              [this](consensus::NodeId leader) {
                if (const auto peer = others_->FindPeer(leader)) peer->FlushForwards();
              }};
}

absl::Status Answering::Listen() {
  answers_.Start();
  to_read_.Start();
  lookups_.Open();
  api::ServerOptions options;
  options.listen_address = context_->config.listen_address;
  options.identity = context_->files.tls;
  options.trusted_authorities = context_->authorities.of_callers();
  options.network = context_->files.network;
  options.node_number = context_->self.value();
  const Config::Limits& limits = context_->config.limits;
  options.max_submissions_in_flight = limits.max_submissions_in_flight;
  options.max_fresh_waits_in_flight = limits.max_fresh_waits_in_flight;
  options.max_ledger_streams = limits.max_ledger_streams;
  options.max_verify_streams = limits.max_verify_streams;
  options.memory_quota_bytes = limits.grpc_memory_bytes;
  ASSIGN_OR_RETURN(server_, context_->options.make_server(std::move(options), this));
  server_->SetServing(false);  // until a leader is known
  ASSIGN_OR_RETURN(web_, Web::Start(context_, &files_,
                                    {.state = [this] { return State(); },
                                     .in_flight = [this] { return server_->in_flight(); },
                                     .is_ready = [this] { return serving_.load(); }}));
  witnesses_.Start();
  return absl::OkStatus();
}

void Answering::EndWaits() {
  submissions_.Stop();
  reads_.Stop();
  waits_.Stop();
}

void Answering::Stop(int grace_ms) {
  web_.reset();
  witnesses_.Stop();
  EndWaits();
  answers_.Stop();
  to_read_.Stop();
  if (server_) server_->Shutdown(grace_ms);
  server_.reset();
}

// No deadline waits for a disk, nor do those of clients that wait for one.
void Answering::OnTick(consensus::Raft* raft) {
  const MonotonicTime now = context_->runtime->Now();
  if (raft != nullptr) reads_.OnTick(*raft, now);
  waits_.Sweep(now);
  submissions_.EndLate(now);
  if (submissions_.HasParked()) answers_.Post([this] { submissions_.RouteParked(); });
  if (lookups_.HasBackgroundWork() && !context_->stopping && !reads_batches_.exchange(true)) {
    to_read_.Post([this] {
      lookups_.DoBackgroundWork();
      reads_batches_ = false;
    });
  }
  UpdateServing();
  if (raft != nullptr && now >= next_look_) NoteConditions(now);
}

// A node lags when it lacks what was committed ten looks ago. So long a node that has just started waits for its links, too.
void Answering::NoteConditions(MonotonicTime now) {
  constexpr size_t kLooks = 10;
  next_look_ = now + std::chrono::seconds(1);
  const ConsensusView raft = others_->view();
  looks_.push_back({raft.term, raft.commit_index});
  const bool is_settled = looks_.size() > kLooks;
  const Look before = is_settled ? looks_.front() : Look{};
  if (is_settled) looks_.pop_front();
  // A new leader has yet to learn what the others have.
  const bool sees_all = raft.role == consensus::Role::kLeader && before.term == raft.term;
  const std::optional<consensus::NodeId> leader = others_->leader();
  const MembershipViewPtr members = applying_->membership();
  std::map<std::string, std::string> conditions;
  for (const auto& ref : members->registry().members()) {
    const consensus::NodeId number(ref.node->number);
    bool answers = !context_->failed();
    bool lags = applying_->view()->applied_index < before.commit_index;
    if (number != context_->self) {
      const auto peer = others_->FindPeer(number);
      const auto progress = raft.peers.find(number.value());
      answers = peer && peer->Reachable() && !context_->troubled_peers.Get()->contains(number.value());
      if (!is_settled && (!peer || peer->LastContactMs() == 0)) continue;
      lags = sees_all && progress != raft.peers.end() && progress->second.match.value() < before.commit_index;
    }
    conditions[ref.node->name] = !answers           ? "away"
                                 : lags             ? "lagging"
                                 : leader == number ? "leading"
                                                    : "answering";
  }
  spans_.Note(conditions, context_->clock.NowMs());
}

// Serving once a leader was known: reads go on without one, and writes wait for the next. A mirror serves what is proved.
void Answering::UpdateServing() {
  if (!server_) return;
  const bool is_mirror = context_->config.is_mirror();
  const bool may_serve = !context_->failed() && !context_->stopping && !others_->removed() &&
                         (is_mirror || applying_->membership()->IsMember(context_->self.value()));
  if (!may_serve && serving_.exchange(false)) server_->SetServing(false);
  if (!may_serve || serving_ || !(is_mirror ? applying_->view()->is_proved() : others_->leader().has_value()))
    return;
  serving_ = true;
  server_->SetServing(true);
  context_->log->Info("serving", {{"port", server_->port()}});
}

void Answering::OnPublished(const ReadView& view) {
  waits_.OnPublished(view);
  submissions_.OnPublished(view.head_size());
}

absl::Status Answering::MayServe() const {
  if (!others_->removed() && !applying_->membership()->IsRemoved(context_->self.value())) {
    return absl::OkStatus();
  }
  return absl::FailedPreconditionError(
      fmt::format("node {} was removed from the network, and does not learn what happens there any more: ask "
                  "another node",
                  context_->files.node_name));
}

void Answering::Submit(const api::Caller& caller, api::Transaction transaction,
                       api::Done<api::Submitted> done) {
  if (context_->stopping || context_->failed()) return done(NodeIsStopping());
  if (context_->config.is_mirror()) return done(AskVoter());
  if (const absl::Status status = MayServe(); !status.ok()) return done(status);
  const auto owner = OwnerOf(transaction);
  if (!owner.ok()) return done(owner.status());
  // A decision is the stewards', whoever hands it in.
  const bool decision = transaction.kind == api::Transaction::Kind::kGovernance;
  if (!decision && owner->issuer != caller.agency) {
    return done(absl::PermissionDeniedError(
        fmt::format("a registrar of {} may not submit for {}", caller.agency, owner->issuer)));
  }
  done = [counter = &CounterOf(transaction.kind),
          done = std::move(done)](absl::StatusOr<api::Submitted> submitted) {
    if (submitted.ok()) counter->Increment();
    done(std::move(submitted));
  };
  if (!ReadsDisk(transaction.kind, *owner)) {
    return SubmitOwned(caller.agency, *owner, std::move(transaction), std::move(done));
  }
  to_read_.Post([this, agency = caller.agency, owner = *owner, transaction = std::move(transaction),
                 done = std::move(done)]() mutable {
    SubmitOwned(agency, owner, std::move(transaction), std::move(done));
  });
}

void Answering::SubmitOwned(const std::string& agency, const TransactionOwner& owner,
                            api::Transaction transaction, api::Done<api::Submitted> done) {
  const auto existing = proposing_->FindInLedger(owner);
  if (!existing.ok()) return done(existing.status());
  if (*existing) return submissions_.AwaitExisting(owner.signed_digest, **existing, std::move(done));
  // Another node may have room.
  if (context_->disk_low) return done(absl::UnavailableError(std::string(kDiskLow)));
  const auto shared = std::make_shared<const api::Transaction>(std::move(transaction));
  submissions_.Submit(
      owner.signed_digest, shared,
      [this, agency, owner, shared, done = std::move(done)](absl::StatusOr<api::Submitted> result) {
        if (!result.ok()) result = NoteFailure(agency, owner, shared, result.status());
        done(std::move(result));
      });
}

std::optional<consensus::NodeId> Answering::LeaderToBlame() const {
  const consensus::NodeId leader = context_->complaints.leader();
  const bool in_trouble = context_->stopping || context_->disk_low || applying_->is_behind();
  return in_trouble || leader == context_->self || leader == consensus::NodeId() ? std::nullopt
                                                                                 : std::optional(leader);
}

absl::Status Answering::NoteFailure(const std::string& agency, const TransactionOwner& owner,
                                    std::shared_ptr<const api::Transaction> transaction,
                                    const absl::Status& why) {
  const auto leader = LeaderToBlame();
  if (!leader || !(absl::IsUnavailable(why) || absl::IsResourceExhausted(why))) return why;
  const MonotonicTime now = context_->runtime->Now();
  const auto failure = IsFalseAnswer(why) ? Complaints::Failure::kFalseAnswer : Complaints::Failure::kDelay;
  if (context_->complaints.MayJudge(agency, now)) {
    to_read_.Post([this, leader, owner, transaction = std::move(transaction), failure, now] {
      if (!proposing_->IsOwed(*transaction)) return;
      context_->complaints.OnFailed(*leader, {{owner.issuer, owner.key_id}, owner.signed_digest}, failure,
                                    context_->free_disk_bytes, now);
    });
  }
  // A client that is told to wait stays with this node. But a second node must see it fail.
  return context_->complaints.Complains(*leader, now) ? absl::UnavailableError(why.message()) : why;
}

// A registrar reads before it publishes or revokes. So a leader that confirms no reads stops these, too.
void Answering::NoteRead(const absl::Status& outcome) {
  if (outcome.ok()) return context_->complaints.OnReadAnswered();
  const auto leader = LeaderToBlame();
  if (leader && absl::IsUnavailable(outcome))
    context_->complaints.OnReadFailed(*leader, context_->runtime->Now());
}

prometheus::Counter& Answering::CounterOf(api::Transaction::Kind kind) const {
  Metrics& metrics = context_->metrics;
  switch (kind) {
    case api::Transaction::Kind::kStatus:
      return metrics.status_changes;
    case api::Transaction::Kind::kGovernance:
      return metrics.decisions;
    case api::Transaction::Kind::kTags:
      return metrics.tags;
    case api::Transaction::Kind::kBatch:
      break;
  }
  return metrics.batches;
}

// Status changes and tags name attestations. A transaction that was sent before is looked for.
bool Answering::ReadsDisk(api::Transaction::Kind kind, const TransactionOwner& owner) const {
  return kind != api::Transaction::Kind::kBatch || proposing_->IsUsed(owner);
}

absl::StatusOr<uint64_t> Answering::NextSequence(const api::Caller& caller, const std::string& issuer,
                                                 uint32_t key_id) {
  if (issuer != caller.agency) {
    return absl::PermissionDeniedError(
        fmt::format("a registrar of {} may not ask for the keys of {}", caller.agency, issuer));
  }
  if (context_->config.is_mirror()) return AskVoter();  // what is on its way counts
  const MembershipViewPtr members = applying_->membership();
  const ledger::Agency* agency = members->registry().FindAgency(issuer);
  if (agency == nullptr || agency->FindBatchKey(key_id) == nullptr) {
    return absl::NotFoundError(fmt::format("{} has no key {}", issuer, key_id));
  }
  return applying_->state().Read(
      [&](const ledger::State& state, const ReadViewPtr&) { return state.ExpectedSequence(issuer, key_id); });
}

void Answering::WaitFor(api::Freshness freshness, api::Abandoned abandoned, api::Done<api::AsOf> done) {
  const auto deadline =
      context_->runtime->Now() + std::chrono::milliseconds(context_->config.limits.fresh_wait_timeout_ms);
  const auto answer = [this, done](const absl::StatusOr<api::AsOf>& as_of) {
    answers_.Post([done, as_of] { done(as_of); });
  };
  switch (freshness.mode) {
    case api::Freshness::Mode::kAny: {
      const ReadViewPtr view = applying_->view();
      return done(api::AsOf{view->applied_index, view->applied_time_ms});
    }
    case api::Freshness::Mode::kAtLeast:
      return waits_.Add(freshness.index, std::move(abandoned), deadline, answer);
    case api::Freshness::Mode::kLinearizable:
      break;
  }
  if (context_->config.is_mirror()) return done(AskVoter());
  reads_.Add(abandoned, deadline, [this, abandoned, deadline, answer](absl::StatusOr<uint64_t> index) {
    NoteRead(index.status());
    if (!index.ok()) return answer(index.status());
    // A client is told what a final head covers.
    waits_.Add(*index, abandoned, deadline, answer);
  });
}

absl::StatusOr<api::Verified> Answering::Verify(uint64_t attestation_number, api::MayRead may_read) {
  RETURN_IF_ERROR(MayServe());
  std::optional<storage::MemoryOnly> memory_only;
  if (may_read == api::MayRead::kMemory) memory_only.emplace();
  auto verified = queries_.Verify(attestation_number);
  if (verified.ok()) context_->metrics.verifications.Increment();
  return verified;
}

absl::Status Answering::PutStatusList(const api::Caller& caller, uint64_t list, const Bytes& token) {
  if (list >= api::kFirstRevokedSigner && api::IsRevokedSigner(token))
    return KeepRevokedSigner(*context_, token);
  const ledger::Registry& registry = applying_->membership()->registry();
  const auto self = registry.FindNode(context_->self.value());
  const std::string agency = self                           ? self->agency->id
                             : context_->config.is_mirror() ? context_->config.agency
                                                            : "";
  if (agency != caller.agency) {
    return absl::PermissionDeniedError("a node serves the status lists of its own agency only");
  }
  const ledger::Agency* const own = registry.FindAgency(agency);
  if (own == nullptr || !api::IsListOf(*own, list) || token.empty() ||
      token.size() > api::kMaxStatusListBytes) {
    return absl::InvalidArgumentError(
        "a status list has 1 to 131072 bytes, and a number below 4096 or one of a registered office");
  }
  const std::string file = context_->PathInData(api::StatusListFile(list));
  // Posts would take the former list for the current one.
  return context_->data.WriteOrKeep(file, token, DataFolder::Former::kIsRemoved);
}

absl::StatusOr<Bytes> Answering::SignStatement(uint64_t attestation_number) {
  RETURN_IF_ERROR(MayServe());
  if (context_->signing_stopped) {
    return absl::FailedPreconditionError("this node vouches for nothing any more: its operator knows why");
  }
  auto statement = queries_.SignStatement(attestation_number);
  if (statement.ok()) context_->metrics.verifications.Increment();
  return statement;
}

absl::StatusOr<std::vector<api::AttestationStatus>> Answering::Statuses(const std::vector<uint64_t>& numbers,
                                                                        api::AsOf* as_of) {
  RETURN_IF_ERROR(MayServe());
  return queries_.Statuses(numbers, as_of);
}

absl::StatusOr<Bytes> Answering::ReadSnapshot(api::SnapshotPart part) {
  if (part.kind == api::SnapshotPart::Kind::kStatusLists)
    return ReadStatusLists(*context_, part.number, part.known_lists);
  RETURN_IF_ERROR(MayServe());
  return snapshots_.Part(part);
}

absl::StatusOr<api::LookupAnswer> Answering::Evaluate(const api::Caller& caller, const Digest& client,
                                                      const api::LookupQuestion& question) {
  RETURN_IF_ERROR(MayServe());
  return lookups_.Evaluate(caller, client, question);
}

absl::StatusOr<std::vector<api::TagMatch>> Answering::FindTags(const std::string& issuer,
                                                               const std::vector<ledger::LookupTag>& tags,
                                                               api::AsOf* as_of) {
  RETURN_IF_ERROR(MayServe());
  return queries_.FindTags(issuer, tags, as_of);
}

void Answering::Forward(api::Transaction transaction, api::Done<api::Forwarded> done) {
  if (context_->config.is_mirror()) return done(AskVoter());
  const auto owner = OwnerOf(transaction);
  if (!owner.ok()) return done(owner.status());
  auto placed = [done = std::move(done)](const absl::StatusOr<Placement>& placement) {
    if (!placement.ok()) return done(placement.status());
    done(api::Forwarded{.index = placement->position.index.value(),
                        .term = placement->position.term.value(),
                        .existing = placement->existing});
  };
  if (!ReadsDisk(transaction.kind, *owner)) {
    return proposing_->Propose(std::move(transaction), std::move(placed));
  }
  to_read_.Post([this, transaction = std::move(transaction), placed = std::move(placed)]() mutable {
    proposing_->Propose(std::move(transaction), std::move(placed));
  });
}

void Answering::ForwardTo(consensus::NodeId leader, const api::Transaction& transaction, PlacementDone done) {
  const auto peer = others_->FindPeer(leader);
  if (!peer) return done(absl::UnavailableError("the leader is not connected yet: send again"));
  peer->Forward(transaction, [done = std::move(done)](const absl::StatusOr<api::Forwarded>& forwarded) {
    // A leader that lags behind does not know a new node yet. The caller has been let in, here.
    if (absl::IsPermissionDenied(forwarded.status())) {
      return done(
          absl::UnavailableError(fmt::format("the leader does not know this node yet ({}): send again",
                                             std::string(forwarded.status().message()))));
    }
    if (!forwarded.ok()) return done(forwarded.status());
    done(Placement{{consensus::Index(forwarded->index), consensus::Term(forwarded->term)},
                   forwarded->existing});
  });
}

void Answering::Judge(const std::shared_ptr<const api::Transaction>& transaction,
                      std::function<void(const absl::Status&)> done) {
  const auto deadline =
      context_->runtime->Now() + std::chrono::milliseconds(context_->config.limits.fresh_wait_timeout_ms);
  reads_.Add(nullptr, deadline,
             [this, transaction, done = std::move(done)](const absl::StatusOr<uint64_t>& applied) {
               if (!applied.ok()) return done(applied.status());
               to_read_.Post([this, transaction, done] { done(proposing_->Judge(*transaction)); });
             });
}

absl::StatusOr<std::optional<AppliedEntry>> Answering::FindApplied(uint64_t index) const {
  if (index > applying_->view()->head_size()) return std::nullopt;
  const storage::LedgerStore& ledger = *applying_->ledger();
  ASSIGN_OR_RETURN(const Bytes bytes, ledger.Header(index));
  ASSIGN_OR_RETURN(const ledger::EntryHeader header, ledger::DecodeEntryHeader(bytes));
  ASSIGN_OR_RETURN(const ledger::Verdict verdict, ledger.VerdictOf(index));
  AppliedEntry entry{.index = index,
                     .term = header.term,
                     .verdict = verdict,
                     .first_attestation = header.first_attestation_number,
                     .attestation_count = header.attestation_count,
                     .signed_digest = {}};
  const ledger::DecodedPayload payload = ledger::DecodePayload(header, {});
  if (const auto place = ledger::SequencePlaceOf(payload)) entry.signed_digest = place->signed_digest;
  return entry;
}

}  // namespace symbolon::node
