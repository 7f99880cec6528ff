#include "api/client.h"

#include <fmt/format.h>
#include <grpcpp/grpcpp.h>

#include <algorithm>
#include <chrono>
#include <thread>

#include "api/cancel_scope.h"
#include "api/internal/connection.h"
#include "api/internal/conversion.h"
#include "api/internal/stall_guard.h"
#include "api/internal/verify_many.h"
#include "api/node_history.h"
#include "base/status_macros.h"
#include "proto/clients.grpc.pb.h"
#include "proto/governance.grpc.pb.h"
#include "proto/ledger.grpc.pb.h"
#include "proto/lookup.grpc.pb.h"
#include "proto/node.grpc.pb.h"
#include "proto/publishing.grpc.pb.h"
#include "proto/renewals.grpc.pb.h"
#include "proto/status.grpc.pb.h"
#include "proto/verification.grpc.pb.h"

namespace symbolon::api {
namespace {

using internal::Explain;
using internal::Read;
using internal::Write;

// A person or a script that tries again is not kept waiting by gRPC, whose own pauses grow to two minutes.
constexpr int kClientMinBackoffMs = 100;
constexpr int kClientMaxBackoffMs = 2000;
// A computer that is switched off does not refuse a connection.
constexpr int kClientConnectTimeoutMs = 5000;
// Three round trips by satellite, or the longest pause between two attempts.
constexpr auto kClientReconnectTime = std::chrono::seconds(2);
constexpr int kClientKeepaliveTimeMs = 10'000;
constexpr int kClientKeepaliveTimeoutMs = 10'000;
constexpr auto kClientRepeatPause = std::chrono::milliseconds(100);
constexpr int kClientRepeats = 20;

bool IsUnansweredPing(const grpc::Status& status) {
  return status.error_code() == grpc::StatusCode::UNAVAILABLE &&
         status.error_message().starts_with("keepalive watchdog");
}

class GrpcClient final : public Client, public NodeHistory {
 public:
  GrpcClient(ClientOptions options, const std::shared_ptr<grpc::Channel>& channel)
      : options_(std::move(options)),
        channel_(channel),
        publishing_(v1::Publishing::NewStub(channel)),
        status_register_(v1::StatusRegister::NewStub(channel)),
        verification_(v1::Verification::NewStub(channel)),
        ledger_(v1::LedgerReading::NewStub(channel)),
        node_(v1::NodeAdmin::NewStub(channel)),
        governance_(v1::Governance::NewStub(channel)),
        client_lists_(v1::ClientLists::NewStub(channel)),
        renewals_(v1::Renewals::NewStub(channel)),
        lookup_(v1::Lookup::NewStub(channel)) {}

  std::string NodeName() const override { return options_.node_name; }

  absl::StatusOr<Submitted> SubmitBatch(const Bytes& signed_batch, const Bytes& body) override {
    v1::SubmitBatchRequest request;
    request.set_signed_batch(signed_batch);
    request.set_body(body);
    v1::SubmitReply reply;
    RETURN_IF_ERROR(Call(*publishing_, &v1::Publishing::Stub::SubmitBatch, request, &reply));
    return Read(std::move(reply));
  }

  absl::StatusOr<Submitted> SubmitStatus(const Bytes& signed_transaction) override {
    v1::SubmitStatusRequest request;
    request.set_signed_transaction(signed_transaction);
    v1::SubmitReply reply;
    RETURN_IF_ERROR(Call(*status_register_, &v1::StatusRegister::Stub::SubmitStatus, request, &reply));
    return Read(std::move(reply));
  }

  absl::StatusOr<Submitted> SubmitTags(const Bytes& signed_transaction, const Bytes& body) override {
    v1::SubmitTagsRequest request;
    request.set_signed_transaction(signed_transaction);
    request.set_body(body);
    v1::SubmitReply reply;
    RETURN_IF_ERROR(Call(*publishing_, &v1::Publishing::Stub::SubmitTags, request, &reply));
    return Read(std::move(reply));
  }

  absl::StatusOr<uint64_t> NextSequence(const std::string& issuer, uint32_t key_id) override {
    v1::NextSequenceRequest request;
    request.set_issuer(issuer);
    request.set_key_id(key_id);
    v1::NextSequenceReply reply;
    RETURN_IF_ERROR(Call(*publishing_, &v1::Publishing::Stub::NextSequence, request, &reply));
    return reply.next_sequence();
  }

  absl::StatusOr<Verified> Verify(uint64_t number, Freshness freshness) override {
    v1::VerifyRequest request;
    request.set_attestation_number(number);
    Write(freshness, request.mutable_freshness());
    v1::VerifyReply reply;
    RETURN_IF_ERROR(Call(*verification_, &v1::Verification::Stub::Verify, request, &reply));
    return Read(std::move(reply));
  }

  absl::Status VerifyMany(const std::vector<uint64_t>& numbers, Freshness freshness,
                          const std::function<void(size_t, absl::StatusOr<Verified>)>& on_reply) override {
    Reconnect();
    return internal::VerifyMany(verification_.get(), options_, numbers, freshness, on_reply);
  }

  absl::StatusOr<std::vector<AttestationStatus>> GetStatus(const std::vector<uint64_t>& numbers,
                                                           Freshness freshness, AsOf* as_of) override {
    v1::GetStatusRequest request;
    request.mutable_attestation_numbers()->Add(numbers.begin(), numbers.end());
    Write(freshness, request.mutable_freshness());
    v1::GetStatusReply reply;
    RETURN_IF_ERROR(Call(*status_register_, &v1::StatusRegister::Stub::GetStatus, request, &reply));
    if (static_cast<size_t>(reply.statuses_size()) != numbers.size()) {
      return absl::DataLossError(fmt::format("the node at {} answered {} statuses for {} numbers",
                                             options_.address, reply.statuses_size(), numbers.size()));
    }
    std::vector<AttestationStatus> statuses;
    statuses.reserve(numbers.size());
    for (int i = 0; i < reply.statuses_size(); ++i) {
      ASSIGN_OR_RETURN(const AttestationStatus status, Read(reply.statuses(i)));
      statuses.push_back(status);
    }
    if (as_of != nullptr) *as_of = Read(reply.as_of());
    return statuses;
  }

  absl::StatusOr<Bytes> ReadSnapshot(SnapshotPart part) override {
    v1::GetSnapshotRequest request;
    if (part.kind == SnapshotPart::Kind::kSegment) {
      request.set_segment(part.number);
    } else if (part.kind == SnapshotPart::Kind::kStatusLists) {
      request.set_status_lists_from(part.number);
      request.set_known_status_lists(Bytes(part.known_lists));
    } else if (part.kind == SnapshotPart::Kind::kMissedChange) {
      v1::ListScope& scope = *request.mutable_missed_change();
      scope.set_agency(part.scope->agency);
      scope.set_office(part.scope->office);
      scope.set_first_attestation(part.scope->first);
      scope.set_end_attestation(part.scope->end);
      scope.set_entry_index(part.scope->entry);
    } else {
      request.set_update_since(part.number);
    }
    v1::GetSnapshotReply reply;
    RETURN_IF_ERROR(Call(*status_register_, &v1::StatusRegister::Stub::GetSnapshot, request, &reply));
    return std::move(*reply.mutable_data());
  }

  absl::Status PutStatusList(uint64_t list, const Bytes& token) override {
    v1::PutStatusListRequest request;
    request.set_list(list);
    request.set_token(token);
    v1::PutStatusListReply reply;
    return Call(*publishing_, &v1::Publishing::Stub::PutStatusList, request, &reply);
  }

  absl::StatusOr<std::vector<Bytes>> SignStatements(const std::vector<uint64_t>& numbers) override {
    v1::SignStatementsRequest request;
    request.mutable_attestation_numbers()->Add(numbers.begin(), numbers.end());
    v1::SignStatementsReply reply;
    RETURN_IF_ERROR(Call(*verification_, &v1::Verification::Stub::SignStatements, request, &reply));
    if (static_cast<size_t>(reply.statements_size()) != numbers.size()) {
      return absl::DataLossError(fmt::format("the node at {} made {} statements about {} attestations",
                                             options_.address, reply.statements_size(), numbers.size()));
    }
    return std::vector<Bytes>(reply.statements().begin(), reply.statements().end());
  }

  absl::StatusOr<LookupAnswer> Evaluate(const LookupQuestion& question) override {
    v1::EvaluateRequest request;
    Write(question, &request);
    v1::EvaluateReply reply;
    RETURN_IF_ERROR(Call(*lookup_, &v1::Lookup::Stub::Evaluate, request, &reply));
    return Read(std::move(reply));
  }

  absl::StatusOr<std::vector<TagMatch>> FindTags(const std::string& issuer,
                                                 const std::vector<ledger::LookupTag>& tags,
                                                 Freshness freshness, AsOf* as_of) override {
    v1::FindTagsRequest request;
    request.set_issuer(issuer);
    Write(tags, &request);
    Write(freshness, request.mutable_freshness());
    v1::FindTagsReply reply;
    const absl::Status status = Call(*lookup_, &v1::Lookup::Stub::FindTags, request, &reply);
    if (absl::IsOutOfRange(status) && tags.size() > 1) return FindHalves(issuer, tags, freshness, as_of);
    RETURN_IF_ERROR(status);
    if (as_of != nullptr) *as_of = Read(reply.as_of());
    return internal::ReadMatches(std::move(reply), tags.size());
  }

  absl::Status ReadJournal(uint32_t first_day, uint32_t last_day,
                           const std::function<absl::Status(JournalPage)>& on_page) override {
    v1::ReadJournalRequest request;
    request.set_first_day(first_day);
    request.set_last_day(last_day);
    Reconnect();
    grpc::ClientContext context;
    return ReadAll<v1::JournalPage>(&context, lookup_->ReadJournal(&context, request), on_page);
  }

  absl::StatusOr<Bytes> Genesis() override {
    v1::GetGenesisReply reply;
    RETURN_IF_ERROR(Call(*ledger_, &v1::LedgerReading::Stub::GetGenesis, v1::GetGenesisRequest(), &reply));
    return std::move(*reply.mutable_genesis());
  }

  absl::StatusOr<NewestHead> Head() override {
    v1::GetHeadReply reply;
    RETURN_IF_ERROR(Call(*ledger_, &v1::LedgerReading::Stub::GetHead, v1::GetHeadRequest(), &reply));
    return Read(std::move(reply));
  }

  absl::StatusOr<std::vector<Digest>> InclusionProof(uint64_t entry_index, uint64_t tree_size) override {
    v1::GetInclusionProofRequest request;
    request.set_entry_index(entry_index);
    request.set_tree_size(tree_size);
    v1::ProofReply reply;
    RETURN_IF_ERROR(Call(*ledger_, &v1::LedgerReading::Stub::GetInclusionProof, request, &reply));
    return Read(reply);
  }

  absl::StatusOr<std::vector<Digest>> ConsistencyProof(uint64_t first_size, uint64_t second_size) override {
    v1::GetConsistencyProofRequest request;
    request.set_first_size(first_size);
    request.set_second_size(second_size);
    v1::ProofReply reply;
    RETURN_IF_ERROR(Call(*ledger_, &v1::LedgerReading::Stub::GetConsistencyProof, request, &reply));
    return Read(reply);
  }

  absl::Status ReadEntries(uint64_t first_index, uint64_t last_index,
                           const std::function<absl::Status(LedgerEntry)>& on_entry) override {
    v1::ReadEntriesRequest request;
    request.set_first_index(first_index);
    request.set_last_index(last_index);
    Reconnect();
    grpc::ClientContext context;
    return ReadAll<v1::LedgerEntry>(&context, ledger_->ReadEntries(&context, request), on_entry);
  }

  absl::StatusOr<NodeState> State() override {
    v1::GetNodeStatusReply reply;
    RETURN_IF_ERROR(Call(*node_, &v1::NodeAdmin::Stub::GetNodeStatus, v1::GetNodeStatusRequest(), &reply));
    return Read(reply);
  }

  absl::StatusOr<std::vector<NodeSpan>> NodeSpans() override {
    v1::GetNodeStatusRequest request;
    request.set_with_history(true);
    v1::GetNodeStatusReply reply;
    RETURN_IF_ERROR(Call(*node_, &v1::NodeAdmin::Stub::GetNodeStatus, request, &reply));
    std::vector<NodeSpan> spans;
    for (const v1::NodeSpan& s : reply.history())
      spans.push_back({s.node(), s.condition(), s.from_ms(), s.until_ms()});
    return spans;
  }

  absl::StatusOr<Submitted> SubmitDecision(const Bytes& decision) override {
    v1::SubmitDecisionRequest request;
    request.set_decision(decision);
    v1::SubmitReply reply;
    RETURN_IF_ERROR(Call(*governance_, &v1::Governance::Stub::SubmitDecision, request, &reply));
    return Read(std::move(reply));
  }

  absl::StatusOr<MembershipState> Membership(uint64_t after_index) override {
    v1::GetMembershipRequest request;
    request.set_after_index(after_index);
    v1::GetMembershipReply reply;
    RETURN_IF_ERROR(Call(*governance_, &v1::Governance::Stub::GetMembership, request, &reply));
    return Read(std::move(reply));
  }

  absl::StatusOr<Bytes> ReadClientList(const Bytes& digest) override {
    v1::ReadClientListRequest request;
    request.set_digest(digest);
    v1::ReadClientListReply reply;
    RETURN_IF_ERROR(Call(*client_lists_, &v1::ClientLists::Stub::ReadClientList, request, &reply));
    return std::move(*reply.mutable_data());
  }

  absl::Status PutClientList(const Bytes& list) override {
    v1::PutClientListRequest request;
    request.set_list(list);
    v1::PutClientListReply reply;
    return Call(*client_lists_, &v1::ClientLists::Stub::PutClientList, request, &reply);
  }

  absl::StatusOr<std::string> RenewCertificate(const Renewal& own) override {
    v1::Renewal request;
    request.set_certificate(own.certificate);
    request.set_request(own.request);
    v1::RenewCertificateReply reply;
    RETURN_IF_ERROR(Call(*renewals_, &v1::Renewals::Stub::RenewCertificate, request, &reply));
    return std::move(*reply.mutable_certificate());
  }

  absl::StatusOr<std::vector<Renewal>> ListRenewals() override {
    v1::ListRenewalsReply reply;
    RETURN_IF_ERROR(Call(*renewals_, &v1::Renewals::Stub::ListRenewals, v1::ListRenewalsRequest(), &reply));
    std::vector<Renewal> all;
    all.reserve(static_cast<size_t>(reply.renewals_size()));
    for (const v1::Renewal& one : reply.renewals()) all.push_back({one.certificate(), one.request()});
    return all;
  }

  absl::Status PutCertificate(const std::string& chain) override {
    v1::PutCertificateRequest request;
    request.set_certificate(chain);
    v1::PutCertificateReply reply;
    return Call(*renewals_, &v1::Renewals::Stub::PutCertificate, request, &reply);
  }

 private:
  // All matches do not fit into one answer.
  absl::StatusOr<std::vector<TagMatch>> FindHalves(const std::string& issuer,
                                                   const std::vector<ledger::LookupTag>& tags,
                                                   Freshness freshness, AsOf* as_of) {
    const auto middle = tags.begin() + static_cast<ptrdiff_t>(tags.size() / 2);
    ASSIGN_OR_RETURN(std::vector<TagMatch> matches,
                     FindTags(issuer, {tags.begin(), middle}, freshness, as_of));
    ASSIGN_OR_RETURN(std::vector<TagMatch> others, FindTags(issuer, {middle, tags.end()}, freshness, as_of));
    for (TagMatch& match : others) {
      match.tag += static_cast<uint32_t>(tags.size() / 2);
      matches.push_back(std::move(match));
    }
    return matches;
  }

  template <typename Stub, typename Request, typename Reply>
  absl::Status Call(Stub& stub, grpc::Status (Stub::*method)(grpc::ClientContext*, const Request&, Reply*),
                    const Request& request, Reply* reply) {
    const bool was_connected = IsConnected();
    Reconnect();
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(options_.timeout_ms);
    const auto attempt = [&] {
      grpc::ClientContext context;
      // gRPC takes a time of the wall clock, which may be set between two attempts.
      context.set_deadline(std::chrono::system_clock::now() + (deadline - std::chrono::steady_clock::now()));
      const std::stop_callback cancel(CancelScope::token(), [&] { context.TryCancel(); });
      return (stub.*method)(&context, request, reply);
    };
    grpc::Status status = attempt();
    // A router that has forgotten a connection lets a new one pass.
    if (status.error_code() == grpc::StatusCode::UNAVAILABLE && was_connected && !IsConnected())
      status = attempt();
    // gRPC fails the calls of a silent connection before it drops that connection, so a quick repetition can meet it again.
    for (int left = kClientRepeats; left > 0 && IsUnansweredPing(status); --left) {
      std::this_thread::sleep_for(kClientRepeatPause);
      status = attempt();
    }
    return Explain(status, options_);
  }

  bool IsConnected() { return channel_->GetState(/*try_to_connect=*/false) == GRPC_CHANNEL_READY; }

  // Until the stream ends, or `on_message` returns an error.
  template <typename Message, typename OnMessage>
  absl::Status ReadAll(grpc::ClientContext* context, std::unique_ptr<grpc::ClientReader<Message>> stream,
                       const OnMessage& on_message) {
    absl::Status result;
    grpc::Status status;
    bool stalled = false;
    {
      internal::StallGuard guard(context, options_.timeout_ms);
      const std::stop_callback cancel(CancelScope::token(), [&] { context->TryCancel(); });
      Message message;
      while (result.ok() && stream->Read(&message)) {
        result = on_message(Read(std::move(message)));
        guard.Touch();
      }
      if (!result.ok()) context->TryCancel();
      status = stream->Finish();
      stalled = guard.Stalled();
    }
    if (!result.ok()) return result;
    if (stalled) status = {grpc::StatusCode::DEADLINE_EXCEEDED, ""};
    return Explain(status, options_);
  }

  // After a failure gRPC connects again by itself, but goes on with that only while somebody waits for something. Calls fail at
  // once until it is connected, and so would never wait.
  void Reconnect() {
    if (channel_->GetState(/*try_to_connect=*/true) != GRPC_CHANNEL_TRANSIENT_FAILURE) return;
    constexpr std::chrono::milliseconds kSlice(50);
    for (auto left = kClientReconnectTime / kSlice; left > 0 && !CancelScope::token().stop_requested();
         --left) {
      if (channel_->WaitForConnected(std::chrono::system_clock::now() + kSlice)) return;
    }
  }

  const ClientOptions options_;
  const std::shared_ptr<grpc::Channel> channel_;
  const std::unique_ptr<v1::Publishing::Stub> publishing_;
  const std::unique_ptr<v1::StatusRegister::Stub> status_register_;
  const std::unique_ptr<v1::Verification::Stub> verification_;
  const std::unique_ptr<v1::LedgerReading::Stub> ledger_;
  const std::unique_ptr<v1::NodeAdmin::Stub> node_;
  const std::unique_ptr<v1::Governance::Stub> governance_;
  const std::unique_ptr<v1::ClientLists::Stub> client_lists_;
  const std::unique_ptr<v1::Renewals::Stub> renewals_;
  const std::unique_ptr<v1::Lookup::Stub> lookup_;
};

}  // namespace

std::string ServerName(std::string_view node_name) {
  std::string name(node_name);
  std::transform(name.begin(), name.end(), name.begin(),
                 [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; });
  return name + ".node.symbolon";
}

absl::StatusOr<std::unique_ptr<Client>> Client::Create(ClientOptions options) {
  grpc::ChannelArguments arguments;
  arguments.SetInt(GRPC_ARG_INITIAL_RECONNECT_BACKOFF_MS, kClientMinBackoffMs);
  arguments.SetInt(GRPC_ARG_MAX_RECONNECT_BACKOFF_MS, kClientMaxBackoffMs);
  arguments.SetInt(GRPC_ARG_MIN_RECONNECT_BACKOFF_MS,
                   kClientConnectTimeoutMs);  // gRPC waits so long for a connection, too
  arguments.SetInt(GRPC_ARG_KEEPALIVE_TIME_MS, kClientKeepaliveTimeMs);
  arguments.SetInt(GRPC_ARG_KEEPALIVE_TIMEOUT_MS, kClientKeepaliveTimeoutMs);
  // Pings on an idle connection keep a NAT from forgetting it.
  arguments.SetInt(GRPC_ARG_KEEPALIVE_PERMIT_WITHOUT_CALLS, 1);
  arguments.SetInt(GRPC_ARG_HTTP2_MAX_PINGS_WITHOUT_DATA, 0);
  ASSIGN_OR_RETURN(const auto channel, internal::Connect(options, arguments));
  return std::make_unique<GrpcClient>(std::move(options), channel);
}

}  // namespace symbolon::api
