#include "api/peer.h"

#include <absl/base/thread_annotations.h>
#include <fmt/format.h>
#include <grpcpp/alarm.h>
#include <grpcpp/grpcpp.h>

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <optional>
#include <random>
#include <unordered_set>
#include <variant>

#include "api/internal/connection.h"
#include "api/internal/consensus_conversion.h"
#include "api/internal/conversion.h"
#include "api/internal/deliver_call.h"
#include "api/internal/link_backoff.h"
#include "api/internal/message_kinds.h"
#include "api/internal/peer_timing.h"
#include "api/internal/status_conversion.h"
#include "api/internal/stream_forwards.h"
#include "base/status_macros.h"
#include "proto/clients.grpc.pb.h"
#include "proto/governance.grpc.pb.h"
#include "proto/ledger.grpc.pb.h"

namespace symbolon::api {
namespace {

// What calls are made with. Those under way do not need it any more.
struct Stubs {
  std::shared_ptr<const TlsIdentity> identity;  // that the connection shows
  int connect_factor = 1;
  std::shared_ptr<grpc::Channel> channel;
  std::unique_ptr<v1::ConsensusTransport::Stub> transport;
  std::unique_ptr<v1::LedgerReading::Stub> ledger;
  std::unique_ptr<v1::Governance::Stub> governance;
  std::unique_ptr<v1::ClientLists::Stub> client_lists;
};

absl::StatusOr<std::shared_ptr<const Stubs>> MakeStubs(const ClientOptions& connection, int connect_factor) {
  grpc::ChannelArguments arguments;
  arguments.SetInt(GRPC_ARG_INITIAL_RECONNECT_BACKOFF_MS, internal::kPeerMinBackoffMs);
  arguments.SetInt(GRPC_ARG_MAX_RECONNECT_BACKOFF_MS, internal::kPeerMaxBackoffMs);
  // This is gRPC's name for the connect timeout.
  arguments.SetInt(GRPC_ARG_MIN_RECONNECT_BACKOFF_MS, connect_factor * internal::kConnectTimeoutMs);
  arguments.SetInt(GRPC_ARG_KEEPALIVE_TIME_MS, internal::kPeerKeepaliveTimeMs);
  arguments.SetInt(GRPC_ARG_KEEPALIVE_TIMEOUT_MS, internal::kPeerKeepaliveTimeoutMs);
  arguments.SetInt(GRPC_ARG_HTTP2_MAX_PINGS_WITHOUT_DATA, 0);
  auto identity = connection.identity.Get();
  ASSIGN_OR_RETURN(const auto channel, internal::Connect(connection, arguments));
  return std::make_shared<const Stubs>(
      Stubs{std::move(identity), connect_factor, channel, v1::ConsensusTransport::NewStub(channel),
            v1::LedgerReading::NewStub(channel), v1::Governance::NewStub(channel),
            v1::ClientLists::NewStub(channel)});
}

uint64_t WallMs() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return static_cast<uint64_t>(std::chrono::duration_cast<std::chrono::milliseconds>(now).count());
}

Forwarded ReadForwarded(const v1::ForwardReply& reply) {
  return {reply.index(), reply.term(), reply.existing()};
}

struct LinkOptions {
  bool pings = false;                                         // on the stream
  std::shared_ptr<internal::LinkBackoff> backoff;             // shared by both connections to a peer
  bool may_dial = true;                                       // until MayDial says otherwise
  std::function<void(bool is_open)> on_change = [](bool) {};  // the stream has opened or ended
  // The connection of an open stream broke. `is_slow` says that an earlier one had missed a ping.
  std::function<void(bool is_slow)> on_lost = [](bool) {};
};

class GrpcPeer final : public Peer {
 public:
  GrpcPeer(PeerOptions options, LinkOptions link, std::shared_ptr<const Stubs> stubs)
      : options_(std::move(options)), link_(std::move(link)), stubs_(std::move(stubs)) {
    const std::lock_guard lock(mutex_);
    may_dial_ = link_.may_dial;
    StartCall();
  }

  ~GrpcPeer() override {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
    if (call_) call_->Cancel();
    if (alarm_) alarm_->Cancel();
    if (forward_alarm_) forward_alarm_->Cancel();
    if (ping_alarm_) ping_alarm_->Cancel();
    for (grpc::ClientContext* context : running_) context->TryCancel();
    while (call_ || alarm_set_ || forward_alarm_set_ || ping_alarm_set_ || !running_.empty())
      idle_.wait(mutex_);
  }

  // Ends all calls, and goes on with a new connection. But a slow link misses pings again and again, and would never
  // finish a large message. It is left to gRPC's keepalive while it writes one.
  void GiveUpConnection(bool is_slow) {
    const std::lock_guard lock(mutex_);
    if (open_ && !(is_slow && writing_)) CancelCalls();
  }

  // While this is false, an ended stream is not opened again.
  void MayDial(bool may) {
    const std::lock_guard lock(mutex_);
    may_dial_ = may;
    if (may && !stopping_ && is_parked_) StartCall();
  }

  // False, and `done` is untouched, if the stream does not take the transaction.
  bool ForwardOnStream(const Transaction& transaction, Done<Forwarded>& done);

  void FlushForwards() override {
    {
      const std::lock_guard lock(mutex_);
      forwards_.Hurry();
    }
    WriteNext();
  }

  void Send(const consensus::Message& message) override {
    Enqueue(message);
    WriteNext();
  }

  // It leaves with the next message that is sent, at the latest.
  void Enqueue(const consensus::Message& message) {
    const size_t weight = internal::Weight(message);
    const std::lock_guard lock(mutex_);
    if (!open_ || queued_bytes_ + weight > options_.max_queued_bytes || IsRepeated(message)) return;
    queue_.push_back(message);
    queued_bytes_ += weight;
  }

  bool Reachable() const override {
    const std::lock_guard lock(mutex_);
    return open_;
  }

  uint64_t LastContactMs() const override {
    const std::lock_guard lock(mutex_);
    return open_ ? WallMs() : last_contact_ms_;
  }

  absl::Status LinkStatus() const override {
    const std::lock_guard lock(mutex_);
    return link_status_;
  }

  void Forward(const Transaction& transaction, Done<Forwarded> done) override;
  void FetchHead(Done<NewestHead> done) override;
  void FetchMembers(uint64_t after_index, const Done<MembershipState>& done) override;
  void ReadClientList(const Bytes& digest, const Done<Bytes>& done) override;

 private:
  bool IsRepeated(const consensus::Message& message) const ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_) {
    return !queue_.empty() && internal::IsSameAppend(queue_.back(), message);
  }
  void CancelCalls() ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_) {
    given_up_ = true;
    call_->Cancel();
    for (grpc::ClientContext* context : running_) context->TryCancel();
  }
  void StartCall() ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_) {
    // gRPC goes on dialling by itself, and a new channel is the only way to stop it or to hurry it.
    if (is_parked_ || !may_dial_) {
      const grpc_connectivity_state state = stubs_->channel->GetState(/*try_to_connect=*/false);
      given_up_ |= state == GRPC_CHANNEL_CONNECTING || state == GRPC_CHANNEL_TRANSIENT_FAILURE;
    }
    const int connect_factor = link_.backoff->factors().connect;
    if (std::exchange(given_up_, false) || options_.connection.identity.Get() != stubs_->identity ||
        connect_factor != stubs_->connect_factor) {
      auto renewed = MakeStubs(options_.connection, connect_factor);
      if (renewed.ok()) stubs_ = *std::move(renewed);
    }
    is_parked_ = !may_dial_;
    if (is_parked_) return;
    call_ = std::make_unique<internal::DeliverCall>(internal::DeliverCall::Events{
        [this](const v1::DeliverReply& reply) { Replied(reply); }, [this] { Written(); },
        [this](const grpc::Status& status) { Ended(status); }});
    call_->Start(stubs_->transport.get());
  }

  void Replied(const v1::DeliverReply& reply);
  void WatchSilence() ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  void WatchForwards() ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  void EndForwards(std::chrono::steady_clock::time_point due, std::string_view why);

  void Written() {
    {
      const std::lock_guard lock(mutex_);
      writing_ = false;
    }
    WriteNext();
  }

  void WriteNext() {
    internal::DeliverCall* call = nullptr;
    std::optional<consensus::Message> message;
    std::vector<v1::ForwardRequest> forwards;
    bool waits_for_next = false;
    {
      const std::lock_guard lock(mutex_);
      if (!open_ || writing_ || (queue_.empty() && !forwards_.IsDue() && !is_ping_due_)) return;
      if (!queue_.empty()) {
        message = std::move(queue_.front());
        queue_.pop_front();
        queued_bytes_ -= internal::Weight(*message);
        waits_for_next =
            !internal::IsAppend(*message) && (!queue_.empty() || internal::IsOnlyProof(*message));
      }
      forwards = forwards_.TakeUnsent();
      // The ping is an empty transaction, which every release that takes forwards answers at once.
      if (std::exchange(is_ping_due_, false)) {
        forwards.emplace_back();
        waits_for_next = false;
      }
      writing_ = true;
      ++writers_;
      call = call_.get();
    }
    v1::ConsensusMessage written =
        message ? internal::ToProto(*message, options_.network) : v1::ConsensusMessage();
    for (v1::ForwardRequest& forward : forwards) *written.add_forwards() = std::move(forward);
    call->Write(std::move(written), waits_for_next);
    const std::lock_guard lock(mutex_);
    --writers_;
    idle_.notify_all();
  }

  template <typename Async, typename Request, typename Reply>
  using AsyncMethod = void (Async::*)(grpc::ClientContext*, const Request*, Reply*,
                                      std::function<void(grpc::Status)>);
  // A call that ends in exactly one `done`; without an answer as UNAVAILABLE.
  template <typename Async, typename Request, typename Reply, typename T>
  void Ask(Async* service, AsyncMethod<Async, Request, Reply> method, int timeout_ms, Request request,
           T (*read)(Reply&&), Done<T> done);

  // A context keeps its channel alive, and gRPC crashes if one of its own threads destroys the last channel (its issue
  // 37858). So a finished call gives up its context before the destructor may go on.
  void Release(std::optional<grpc::ClientContext>& context) ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_) {
    running_.erase(&*context);
    context.reset();
  }

  void Ended(grpc::Status status);
  void Introduce() ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  void ReconnectLater() ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  void Reconnect(bool due);

  std::shared_ptr<const Stubs> stubs() const {
    const std::lock_guard lock(mutex_);
    return stubs_;
  }

  const PeerOptions options_;
  const LinkOptions link_;
  using Transport = v1::ConsensusTransport::StubInterface::async_interface;
  using Ledger = v1::LedgerReading::StubInterface::async_interface;

  mutable std::mutex mutex_;
  std::shared_ptr<const Stubs> stubs_ ABSL_GUARDED_BY(mutex_);
  std::condition_variable_any idle_;
  bool stopping_ ABSL_GUARDED_BY(mutex_) = false;
  bool open_ ABSL_GUARDED_BY(mutex_) = false;
  std::chrono::steady_clock::time_point opened_ ABSL_GUARDED_BY(mutex_);
  bool may_dial_ ABSL_GUARDED_BY(mutex_) = true;
  bool is_parked_ ABSL_GUARDED_BY(mutex_) = false;  // no stream is tried until MayDial
  bool given_up_ ABSL_GUARDED_BY(mutex_) = false;
  uint64_t last_contact_ms_ ABSL_GUARDED_BY(mutex_) = 0;  // before the link broke
  bool writing_ ABSL_GUARDED_BY(mutex_) = false;
  int writers_ ABSL_GUARDED_BY(mutex_) = 0;  // threads inside call_->Write
  std::deque<consensus::Message> queue_ ABSL_GUARDED_BY(mutex_);
  size_t queued_bytes_ ABSL_GUARDED_BY(mutex_) = 0;
  absl::Status link_status_ ABSL_GUARDED_BY(mutex_) = absl::UnavailableError("not connected yet");
  int backoff_ms_ ABSL_GUARDED_BY(mutex_) = internal::kPeerMinBackoffMs;
  std::minstd_rand jitter_{std::random_device()()};
  std::unique_ptr<internal::DeliverCall> call_ ABSL_GUARDED_BY(mutex_);
  std::unique_ptr<grpc::Alarm> alarm_ ABSL_GUARDED_BY(mutex_);
  bool alarm_set_ ABSL_GUARDED_BY(mutex_) = false;
  std::unique_ptr<grpc::Alarm> ping_alarm_ ABSL_GUARDED_BY(mutex_);
  bool ping_alarm_set_ ABSL_GUARDED_BY(mutex_) = false;
  bool is_ping_due_ ABSL_GUARDED_BY(mutex_) = false;
  int silent_periods_ ABSL_GUARDED_BY(mutex_) = 0;  // since the last reply
  internal::StreamForwards forwards_ ABSL_GUARDED_BY(mutex_);
  std::unique_ptr<grpc::Alarm> forward_alarm_ ABSL_GUARDED_BY(mutex_);
  bool forward_alarm_set_ ABSL_GUARDED_BY(mutex_) = false;
  std::unordered_set<grpc::ClientContext*> running_
      ABSL_GUARDED_BY(mutex_);  // forwards, introductions and reads
};

void GrpcPeer::Replied(const v1::DeliverReply& reply) {
  std::vector<std::pair<Done<Forwarded>, const v1::ForwardReply*>> answered;
  bool has_opened = false;
  {
    const std::lock_guard lock(mutex_);
    has_opened = !std::exchange(open_, true);
    if (has_opened) {
      opened_ = std::chrono::steady_clock::now();
      if (!ping_alarm_set_) WatchSilence();
    }
    silent_periods_ = 0;
    backoff_ms_ = internal::kPeerMinBackoffMs;
    link_status_ = absl::OkStatus();
    for (const v1::ForwardReply& answer : reply.answers()) {
      if (auto done = forwards_.TakeAnswered(answer.id())) answered.emplace_back(*std::move(done), &answer);
    }
  }
  if (has_opened) link_.on_change(true);
  WriteNext();
  for (const auto& [done, answer] : answered) {
    if (answer->code() == 0) {
      done(ReadForwarded(*answer));
    } else {
      const absl::Status refusal = internal::FromCode(answer->code(), answer->refusal());
      done(internal::Explain({static_cast<grpc::StatusCode>(refusal.code()), std::string(refusal.message())},
                             options_.connection));
    }
  }
}

void GrpcPeer::WatchSilence() {
  ping_alarm_set_ = link_.pings && open_ && !stopping_;
  if (!ping_alarm_set_) return idle_.notify_all();
  const int period_ms = link_.backoff->factors().ping * internal::kPingPeriodMs;
  ping_alarm_ = std::make_unique<grpc::Alarm>();
  const gpr_timespec due =
      gpr_time_add(gpr_now(GPR_CLOCK_MONOTONIC), gpr_time_from_millis(period_ms, GPR_TIMESPAN));
  ping_alarm_->Set(due, [this](bool) {
    {
      const std::lock_guard lock(mutex_);
      if (open_ && ++silent_periods_ == 1) is_ping_due_ = true;
      if (open_ && silent_periods_ == internal::kMostSilentPeriods) CancelCalls();
    }
    WriteNext();
    const std::lock_guard lock(mutex_);
    WatchSilence();
  });
}

bool GrpcPeer::ForwardOnStream(const Transaction& transaction, Done<Forwarded>& done) {
  {
    const std::lock_guard lock(mutex_);
    if (!open_ || !forwards_.HasRoomFor(transaction)) return false;
    const std::chrono::milliseconds timeout(options_.forward_timeout_ms);
    forwards_.Add(transaction, std::chrono::steady_clock::now() + timeout, std::move(done));
    if (!forward_alarm_set_) WatchForwards();
  }
  WriteNext();
  return true;
}

void GrpcPeer::WatchForwards() {
  forward_alarm_set_ = !stopping_ && !forwards_.empty();
  if (!forward_alarm_set_) return idle_.notify_all();
  forward_alarm_ = std::make_unique<grpc::Alarm>();
  const gpr_timespec due = gpr_time_add(gpr_now(GPR_CLOCK_MONOTONIC),
                                        gpr_time_from_millis(internal::kForwardPause.count(), GPR_TIMESPAN));
  forward_alarm_->Set(due, [this](bool) {
    EndForwards(std::chrono::steady_clock::now(), "did not answer in time");
    FlushForwards();
    const std::lock_guard lock(mutex_);
    WatchForwards();
  });
}

void GrpcPeer::EndForwards(std::chrono::steady_clock::time_point due, std::string_view why) {
  std::vector<Done<Forwarded>> late;
  {
    const std::lock_guard lock(mutex_);
    late = forwards_.TakeLate(due);
  }
  for (const Done<Forwarded>& done : late) {
    done(absl::UnavailableError(fmt::format(
        "the node at {} {}; whether it did what was asked is not known: ask again with the same bytes",
        options_.connection.address, why)));
  }
}

void GrpcPeer::Ended(grpc::Status status) {
  const bool is_slow = link_.backoff->factors().ping > 1;
  bool was_open = false;
  {
    const std::lock_guard lock(mutex_);
    if (std::exchange(silent_periods_, 0) >= internal::kMostSilentPeriods)
      status = {grpc::UNAVAILABLE, "ping timeout"};
    was_open = std::exchange(open_, false);
    if (was_open) last_contact_ms_ = WallMs();
    link_.backoff->Ended(status,
                         was_open ? std::chrono::steady_clock::now() - opened_ : std::chrono::seconds(0));
    link_status_ = internal::Explain(status, options_.connection);
    if (link_status_.ok()) link_status_ = absl::UnavailableError("the other node ended the stream");
  }
  if (was_open) link_.on_change(false);
  if (was_open && status.error_code() == grpc::StatusCode::UNAVAILABLE) link_.on_lost(is_slow);
  EndForwards(std::chrono::steady_clock::time_point::max(), "is no longer connected");
  const std::lock_guard lock(mutex_);
  queue_.clear();
  queued_bytes_ = 0;
  while (writers_ > 0) idle_.wait(mutex_);  // no longer than it takes to start a write
  writing_ = false;
  call_.reset();
  if (absl::IsPermissionDenied(link_status_) && options_.introduction && !stopping_) {
    Introduce();
  } else {
    ReconnectLater();
  }
  idle_.notify_all();
}

// The other node does not know this one, or not any more. The next try comes after its
// answer.
void GrpcPeer::Introduce() {
  struct Call {
    std::optional<grpc::ClientContext> context{std::in_place};
    v1::IntroduceRequest request;
    v1::IntroduceReply reply;
  };
  const auto call = std::make_shared<Call>();
  for (Bytes& header : options_.introduction()) call->request.add_headers(std::move(header));
  call->context->set_deadline(std::chrono::system_clock::now() +
                              std::chrono::milliseconds(options_.forward_timeout_ms));
  running_.insert(&*call->context);
  stubs_->transport->async()->Introduce(&*call->context, &call->request, &call->reply,
                                        [this, call](const grpc::Status& status) {
                                          const std::lock_guard lock(mutex_);
                                          if (!status.ok()) {
                                            link_status_ = internal::Explain(status, options_.connection);
                                          }
                                          Release(call->context);
                                          ReconnectLater();
                                          idle_.notify_all();
                                        });
}

void GrpcPeer::ReconnectLater() {
  if (stopping_) return;
  const int delay = std::uniform_int_distribution<int>(backoff_ms_ / 2, backoff_ms_)(jitter_);
  backoff_ms_ = std::min(2 * backoff_ms_, internal::kPeerMaxBackoffMs);
  alarm_set_ = true;
  alarm_ = std::make_unique<grpc::Alarm>();  // a new one: the last may still be in its callback
  alarm_->Set(std::chrono::system_clock::now() + std::chrono::milliseconds(delay),
              [this](bool due) { Reconnect(due); });
}

void GrpcPeer::Reconnect(bool due) {
  const std::lock_guard lock(mutex_);
  alarm_set_ = false;
  if (due && !stopping_) StartCall();
  idle_.notify_all();
}

template <typename Async, typename Request, typename Reply, typename T>
void GrpcPeer::Ask(Async* service, AsyncMethod<Async, Request, Reply> method, int timeout_ms, Request request,
                   T (*read)(Reply&&), Done<T> done) {
  struct Call {
    std::optional<grpc::ClientContext> context{std::in_place};
    Request request;
    Reply reply;
    Done<T> done;
  };
  const auto call = std::make_shared<Call>();
  call->request = std::move(request);
  call->done = std::move(done);
  call->context->set_deadline(std::chrono::system_clock::now() + std::chrono::milliseconds(timeout_ms));
  {
    const std::lock_guard lock(mutex_);
    running_.insert(&*call->context);
  }
  (service->*method)(
      &*call->context, &call->request, &call->reply, [this, call, read](const grpc::Status& status) {
        if (status.ok()) {
          call->done(read(std::move(call->reply)));
        } else {
          const absl::Status reason = internal::Explain(status, options_.connection);
          call->done(absl::IsDeadlineExceeded(reason) ? absl::UnavailableError(reason.message()) : reason);
        }
        const std::lock_guard lock(mutex_);
        Release(call->context);
        idle_.notify_all();
      });
}

void GrpcPeer::Forward(const Transaction& transaction, Done<Forwarded> done) {
  v1::ForwardRequest request;
  internal::Write(transaction, &request);
  Ask<Transport, v1::ForwardRequest, v1::ForwardReply, Forwarded>(
      stubs()->transport->async(), &Transport::Forward, options_.forward_timeout_ms, std::move(request),
      [](v1::ForwardReply&& reply) { return ReadForwarded(reply); }, std::move(done));
}

void GrpcPeer::FetchHead(Done<NewestHead> done) {
  Ask<Ledger, v1::GetHeadRequest, v1::GetHeadReply, NewestHead>(
      stubs()->ledger->async(), &Ledger::GetHead, options_.forward_timeout_ms, {},
      [](v1::GetHeadReply&& reply) { return internal::Read(std::move(reply)); }, std::move(done));
}

void GrpcPeer::FetchMembers(uint64_t after_index, const Done<MembershipState>& done) {
  using Governance = v1::Governance::StubInterface::async_interface;
  v1::GetMembershipRequest request;
  request.set_after_index(after_index);
  Ask<Governance, v1::GetMembershipRequest, v1::GetMembershipReply, MembershipState>(
      stubs()->governance->async(), &Governance::GetMembership, options_.forward_timeout_ms,
      std::move(request), [](v1::GetMembershipReply&& reply) { return internal::Read(std::move(reply)); },
      done);
}

void GrpcPeer::ReadClientList(const Bytes& digest, const Done<Bytes>& done) {
  using Lists = v1::ClientLists::StubInterface::async_interface;
  constexpr int kListTimeoutMs = 30'000;  // megabytes
  v1::ReadClientListRequest request;
  request.set_digest(digest);
  Ask<Lists, v1::ReadClientListRequest, v1::ReadClientListReply, Bytes>(
      stubs()->client_lists->async(), &Lists::ReadClientList, kListTimeoutMs, std::move(request),
      [](v1::ReadClientListReply&& reply) { return std::move(*reply.mutable_data()); }, done);
}

absl::StatusOr<std::unique_ptr<GrpcPeer>> CreateLink(PeerOptions options, LinkOptions link) {
  ASSIGN_OR_RETURN(auto stubs, MakeStubs(options.connection, /*connect_factor=*/1));
  return std::make_unique<GrpcPeer>(std::move(options), std::move(link), std::move(stubs));
}

// Heartbeats, votes and all answers have a connection of their own. Behind megabytes of entries, on a slow line, they would
// come too late, and the leader would lose its office.
class TwoLinks final : public Peer {
 public:
  TwoLinks(std::unique_ptr<GrpcPeer> urgent, std::unique_ptr<GrpcPeer> bulk)
      : bulk_(std::move(bulk)), urgent_(std::move(urgent)) {}

  void Send(const consensus::Message& message) override {
    // Appends without entries, too: they must not overtake the others.
    (internal::IsAppend(message) ? bulk_ : urgent_)->Send(message);
  }
  // A packet costs both sides more than the messages in it.
  void SendBefore(const consensus::Message& message, const consensus::Message& next) override {
    if (internal::AsksOnlyAbout(message, next)) return bulk_->Enqueue(message);
    if (!internal::IsAppend(message) && !internal::IsAppend(next)) return urgent_->Enqueue(message);
    Send(message);
  }
  bool Reachable() const override { return urgent_->Reachable() && bulk_->Reachable(); }
  uint64_t LastContactMs() const override {
    return std::min(urgent_->LastContactMs(), bulk_->LastContactMs());
  }
  absl::Status LinkStatus() const override {
    const absl::Status status = urgent_->LinkStatus();
    return status.ok() ? bulk_->LinkStatus() : status;
  }
  void Forward(const Transaction& transaction, Done<Forwarded> done) override {
    if (!urgent_->ForwardOnStream(transaction, done)) bulk_->Forward(transaction, std::move(done));
  }
  void FlushForwards() override { urgent_->FlushForwards(); }
  void FetchHead(Done<NewestHead> done) override { bulk_->FetchHead(std::move(done)); }
  void FetchMembers(uint64_t after_index, const Done<MembershipState>& done) override {
    bulk_->FetchMembers(after_index, done);
  }
  void ReadClientList(const Bytes& digest, const Done<Bytes>& done) override {
    bulk_->ReadClientList(digest, done);
  }

 private:
  const std::unique_ptr<GrpcPeer> bulk_, urgent_;  // the urgent one refers to the other
};

}  // namespace

absl::StatusOr<std::unique_ptr<Peer>> Peer::Create(PeerOptions options) {
  // The connection for entries is dialled only while the urgent one is open. That halves the handshakes of a start.
  const auto backoff = std::make_shared<internal::LinkBackoff>();
  ASSIGN_OR_RETURN(auto bulk, CreateLink(options, {/*pings=*/false, backoff, /*may_dial=*/false}));
  const LinkOptions watchful{/*pings=*/true, backoff, /*may_dial=*/true,
                             [link = bulk.get()](bool is_open) { link->MayDial(is_open); },
                             [link = bulk.get()](bool is_slow) { link->GiveUpConnection(is_slow); }};
  ASSIGN_OR_RETURN(auto urgent, CreateLink(std::move(options), watchful));
  return std::make_unique<TwoLinks>(std::move(urgent), std::move(bulk));
}

}  // namespace symbolon::api
