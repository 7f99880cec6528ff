#include "node/node.h"

#include <chrono>
#include <ctime>
#include <future>
#include <thread>
#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "consensus/errors.h"
#include "http/server.h"
#include "node/certificates.h"
#include "node/mirroring/follower.h"
#include "node/running_node.h"
#include "node/stored_ledger.h"
#include "storage/lost_data.h"
#include "storage/place.h"

namespace symbolon::node {
namespace {

// A disk has so long to take what is still in memory. After a crash the next start does the same work.
constexpr int kGracesToClose = 4;
// One for each step, and some time. More are needed only when consensus itself waits for the disk.
constexpr int kGracesToDrain = 3;

}  // namespace

absl::StatusOr<std::unique_ptr<Node>> Node::Start(NodeOptions options) {
  ASSIGN_OR_RETURN(NodeFiles files, LoadNodeFiles(options.config));
  const auto now_s = static_cast<int64_t>(options.runtime->WallMilliseconds() / 1000);
  RETURN_IF_ERROR(CheckCertificates(options.config, files, now_s));
  auto node = std::make_unique<RunningNode>(std::move(options), std::move(files));
  RETURN_IF_ERROR(node->Begin());
  return node;
}

absl::Status Node::CheckConfig(const std::string& file) {
  ASSIGN_OR_RETURN(const Config config, LoadConfig(file));
  RETURN_IF_ERROR(storage::CheckFormat(config.data_dir));
  ASSIGN_OR_RETURN(const NodeFiles files, LoadNodeFiles(config));
  RETURN_IF_ERROR(CheckCertificates(config, files, std::time(nullptr)));
  if (config.http.listen_address.empty()) return absl::OkStatus();
  return http::CheckOptions({config.http.listen_address, files.http_tls});
}

RunningNode::RunningNode(NodeOptions options, NodeFiles files)
    : context_(std::move(options), std::move(files),
               [this](const absl::Status& status) { OnFailure(status); }) {}

RunningNode::~RunningNode() {
  context_.stopping = true;
  if (closing_.joinable()) closing_.join();
  StopObjects(/*grace_ms=*/0);
}

absl::Status RunningNode::Begin() {
  ASSIGN_OR_RETURN(ledger::State state, OpenStore());
  const bool is_whole = store_->report().standing == storage::Standing::kMember;
  auto applying =
      Applying::Open(&context_, raft_log_.get(), ledger_.get(), std::move(state), /*may_sign=*/is_whole);
  store_->NoteDamage(applying.status());
  ASSIGN_OR_RETURN(applying_, std::move(applying));
  ASSIGN_OR_RETURN(proposing_,
                   Proposing::Open(&context_, applying_.get(), *raft_log_, [this](ProposalGate::Task task) {
                     return others_->Post(std::move(task));
                   }));
  FollowAuthorities();
  RETURN_IF_ERROR(OpenOthers());
  clients_ = std::make_unique<NamedClients>(&context_, applying_.get());
  RETURN_IF_ERROR(clients_->Load());
  answering_ = std::make_unique<Answering>(&context_, applying_.get(), proposing_.get(), others_.get(),
                                           clients_.get());
  upkeep_ = std::make_unique<Upkeep>(&context_, store_.get(), applying_.get(), proposing_.get(),
                                     others_.get(), clients_.get());
  context_.log->Info("started", {{"applied_index", applying_->view()->applied_index},
                                 {"last_index", raft_log_->LastIndex().value()},
                                 {"term", raft_log_->hard_state().term.value()},
                                 {"attestations", applying_->view()->attestation_count}});
  return Start();
}

absl::Status RunningNode::OpenOthers() {
  if (context_.config.is_mirror()) {
    ASSIGN_OR_RETURN(others_, Follower::Open(&context_, raft_log_.get(), applying_.get()));
    return absl::OkStatus();
  }
  ASSIGN_OR_RETURN(auto agreement, Agreement::Open(&context_, store_.get(), raft_log_.get(), applying_.get(),
                                                   proposing_.get()));
  agreement_ = agreement.get();
  others_ = std::move(agreement);
  return absl::OkStatus();
}

absl::Status RunningNode::Start() {
  applying_->Start({.applied = [this](consensus::Index index) { others_->OnApplied(index); },
                    .published = [this](const ReadViewPtr& view) { OnPublished(view); },
                    .send = [this](uint64_t node,
                                   const HeadMessage& message) { agreement_->SendAboutHeads(node, message); },
                    .no_heads = [this] { agreement_->DistrustLeader(); }});
  proposing_->Start();
  RETURN_IF_ERROR(answering_->Listen());
  if (agreement_ == nullptr) {
    static_cast<Follower&>(*others_).Start([this] { OnTick(nullptr); });
    for (const std::string& url : context_.config.mirror.sources) {
      ASSIGN_OR_RETURN(list_sources_.emplace_back(), ListsFromSource::Start(&context_, clients_.get(), url));
    }
  } else {
    agreement_->Start(
        {.tick = [this](consensus::Raft& raft) { OnTick(&raft); },
         .read = [this](const consensus::ReadState& read) { answering_->OnRead(read); },
         .proposal = [this](const consensus::ProposalOutcome& outcome) { answering_->OnProposal(outcome); },
         .reconcile = [this] { upkeep_->Wake(); }});
  }
  upkeep_->Start();
  return absl::OkStatus();
}

void RunningNode::OnTick(consensus::Raft* raft) {
  FollowAuthorities();
  answering_->OnTick(raft);
  if (context_.stopping) return AdvanceDrain();
  peer_watch_.Turn(applying_->membership()->registry(), others_->leader().has_value(),
                   context_.runtime->Now());
}

void RunningNode::FollowAuthorities() {
  const MembershipViewPtr members = applying_->membership();
  context_.authorities.Follow(members->membership, members->headers);
}

void RunningNode::OnPublished(const ReadViewPtr& view) {
  answering_->OnPublished(*view);
  others_->OnApplied(consensus::Index(applying_->applied()));  // what is proposed is judged by the view
  proposing_->OnHead(view->head_size());
}

absl::StatusOr<ledger::State> RunningNode::OpenStore() {
  ASSIGN_OR_RETURN(StoredLedger stored, OpenStoredLedger(context_));
  store_ = std::move(stored.store);
  raft_log_ = std::move(stored.log);
  ledger_ = std::move(stored.ledger);
  return std::move(stored.state);
}

void RunningNode::OnFailure(const absl::Status& status) {
  // With f >= 1 the leader's word is no proof, so consensus only refuses its message, and the node does not fail.
  if (ReasonOf(status) == consensus::kEntriesLost) {
    const absl::Status marked = storage::MarkLostData(*context_.options.disk, context_.config.data_dir,
                                                      std::string(status.message()));
    if (!marked.ok()) context_.log->Error("storage", {{"message", marked.message()}});
  }
  store_->NoteDamage(status);  // whatever could not be read: the next start looks everywhere
  context_.log->Error(
      "fatal",
      {{"reason", status.message()},
       {"consequence", "the node ends: nothing more is acknowledged; see docs/operating/runbooks.md"}});
  if (context_.options.on_fatal) context_.options.on_fatal(status);
  if (others_) others_->OnFailure();
  if (answering_) answering_->EndWaits();
  EndDrain();
}

void RunningNode::Drain(std::function<void()> drained) {
  context_.log->Info("stopping");
  {
    const std::lock_guard lock(mutex_);
    drained_ = std::move(drained);
  }
  context_.stopping = true;
  if (context_.failed()) EndDrain();  // there are no more turns
}

void RunningNode::AdvanceDrain() {
  const MonotonicTime now = context_.runtime->Now();
  const auto begin = [&](DrainStep step) {
    drain_step_ = step;
    drain_deadline_ = now + std::chrono::milliseconds(context_.config.limits.stop_grace_ms);
  };
  if (drain_step_ == DrainStep::kBegin) begin(DrainStep::kSubmissions);
  if (drain_step_ == DrainStep::kSubmissions) {
    if (!answering_->IsIdle() && now < drain_deadline_) return;
    begin(DrainStep::kLeadership);
    handing_over_ = agreement_ != nullptr && agreement_->leads();
    if (handing_over_) agreement_->HandOver([this] { handing_over_ = false; });
  }
  if (drain_step_ == DrainStep::kLeadership) {
    if (handing_over_ && now < drain_deadline_) return;  // the successor may need this vote
    begin(DrainStep::kDone);
    EndDrain();
  }
}

void RunningNode::EndDrain() {
  std::function<void()> drained;
  {
    const std::lock_guard lock(mutex_);
    drained.swap(drained_);
  }
  if (drained) drained();
}

void RunningNode::StopObjects(int grace_ms) {
  if (answering_) answering_->EndWaits();
  if (upkeep_) upkeep_->Stop();
  list_sources_.clear();
  if (others_) others_->Stop();
  if (proposing_) proposing_->Stop();
  if (applying_) applying_->Stop();
  if (answering_) answering_->Stop(grace_ms);
  if (others_) others_->Disconnect();
}

absl::Status RunningNode::Stop() {
  {
    const std::lock_guard lock(mutex_);
    if (stopped_) return absl::OkStatus();
    stopped_ = true;
  }
  const auto drained = std::make_shared<std::promise<void>>();
  Drain([drained] { drained->set_value(); });
  const std::chrono::milliseconds grace(context_.config.limits.stop_grace_ms);
  drained->get_future().wait_for(kGracesToDrain * grace);
  // A thread that waits for a disk cannot be ended.
  std::promise<absl::Status> closed;
  auto status = closed.get_future();
  closing_ = std::thread([this, closed = std::move(closed)]() mutable { closed.set_value(Close()); });
  if (status.wait_for(kGracesToClose * grace) == std::future_status::ready) return status.get();
  context_.log->Error("stopped", {{"reason", "the disk does not answer"},
                                  {"consequence", "files are not closed; the next start takes longer"}});
  return absl::DeadlineExceededError("the disk does not answer");
}

absl::Status RunningNode::Close() {
  StopObjects(static_cast<int>(context_.config.limits.stop_grace_ms));
  const absl::Status status = store_->Close();
  if (status.ok()) {
    context_.log->Info("stopped");
  } else {
    context_.log->Error("stopped", {{"reason", status.message()}});
  }
  return status;
}

}  // namespace symbolon::node
