#include "tests/system/attacker/liar.h"

#include <fmt/format.h>
#include <grpcpp/client_context.h>

#include <chrono>
#include <thread>

#include "api/internal/connection.h"
#include "api/internal/consensus_conversion.h"
#include "api/internal/status_conversion.h"
#include "api/refusal.h"
#include "base/status_macros.h"
#include "ledger/entries/configuration.h"
#include "ledger/proofs/trust.h"
#include "node/agreement/peers.h"
#include "proto/consensus.grpc.pb.h"
#include "proto/ledger.grpc.pb.h"
#include "storage/store.h"

namespace symbolon::attacker {
namespace {

using Clock = std::chrono::steady_clock;

constexpr auto kQuietWithin = std::chrono::seconds(50);
constexpr auto kPoll = std::chrono::milliseconds(20);
constexpr auto kCallTimeout = std::chrono::seconds(10);

void SetDeadline(grpc::ClientContext* context) {
  context->set_deadline(std::chrono::system_clock::now() + kCallTimeout);
  context->set_wait_for_ready(true);
}

bool SameEnd(const std::optional<End>& a, const std::optional<End>& b) {
  return a && b && a->last == b->last;
}

// A node asks a member that it hears but cannot reach for an introduction (LV-29). Returns whether one was wanted and accepted.
bool IntroduceIfAsked(const std::shared_ptr<grpc::Channel>& channel, const absl::Status& refusal) {
  if (refusal.ToString().find(api::kUnknownClient) == std::string::npos) return false;
  grpc::ClientContext context;
  SetDeadline(&context);
  v1::IntroduceReply reply;
  return v1::ConsensusTransport::NewStub(channel)->Introduce(&context, {}, &reply).ok();
}

}  // namespace

absl::StatusOr<Liar> Liar::Open(const std::string& node_config) {
  ASSIGN_OR_RETURN(node::Config config, node::LoadConfig(node_config));
  ASSIGN_OR_RETURN(node::NodeFiles files, node::LoadNodeFiles(config));
  Liar liar(std::move(config), std::move(files));
  const ledger::Registry& registry = liar.files_.genesis.registry;
  for (const ledger::Member& member : ledger::MembersOf(registry)) {
    if (member.number == liar.config_.node_number) continue;
    const consensus::NodeId node(member.number);
    liar.others_.push_back(node);
    api::PeerOptions options = node::PeerOptionsFor(member, liar.files_);
    ASSIGN_OR_RETURN(liar.channels_[node], api::internal::Connect(options.connection, {}));
    // Whoever has not believed it wants to hear by which decisions it is a member. By none since the genesis.
    options.introduction = [] { return std::vector<Bytes>(); };
    ASSIGN_OR_RETURN(liar.peers_[node], api::Peer::Create(std::move(options)));
  }
  return liar;
}

absl::Status Liar::TakeNextIncarnation() {
  storage::Options options;
  options.dir = config_.data_dir;
  ASSIGN_OR_RETURN(const auto store, storage::Store::Open(options, {files_.network, config_.node_number}));
  incarnation_ = store->incarnation();
  return store->Close();
}

absl::Status Liar::Tell(consensus::NodeId to, const Next& next) const {
  grpc::ClientContext context;
  SetDeadline(&context);
  const auto stub = v1::ConsensusTransport::NewStub(channels_.at(to));
  const auto stream = stub->Deliver(&context);
  v1::DeliverReply welcome;
  const bool let_in = stream->Read(&welcome);
  while (let_in) {
    const std::optional<consensus::Message> message = next();
    if (!message || !stream->Write(api::internal::ToProto(*message, files_.network))) break;
  }
  stream->WritesDone();
  const grpc::Status end = stream->Finish();
  if (!let_in && IntroduceIfAsked(channels_.at(to), api::internal::FromGrpc(end))) return Tell(to, next);
  return let_in ? absl::OkStatus()
                : Annotate(api::internal::FromGrpc(end), fmt::format("node {} does not listen", to));
}

absl::Status Liar::Tell(consensus::NodeId to, consensus::Term term,
                        const std::vector<consensus::MessageBody>& bodies) const {
  return Tell(to, [&, i = size_t{0}]() mutable -> std::optional<consensus::Message> {
    if (i == bodies.size()) return std::nullopt;
    return Say(to, term, bodies[i++]);
  });
}

absl::Status Liar::TellAll(consensus::Term term, const std::vector<consensus::MessageBody>& bodies) const {
  for (const consensus::NodeId node : others_) RETURN_IF_ERROR(Tell(node, term, bodies));
  return absl::OkStatus();
}

absl::StatusOr<std::vector<ledger::EntryHeader>> Liar::Fetch(consensus::NodeId of, uint64_t first,
                                                             uint64_t last) const {
  grpc::ClientContext context;
  SetDeadline(&context);
  v1::ReadEntriesRequest request;
  request.set_first_index(first);
  request.set_last_index(last);
  const auto stub = v1::LedgerReading::NewStub(channels_.at(of));
  const auto stream = stub->ReadEntries(&context, request);
  std::vector<ledger::EntryHeader> out;
  for (v1::LedgerEntry entry; stream->Read(&entry);) {
    ASSIGN_OR_RETURN(out.emplace_back(), ledger::DecodeEntryHeader(entry.header()));
  }
  const absl::Status read = api::internal::FromGrpc(stream->Finish());
  if (IntroduceIfAsked(channels_.at(of), read)) return Fetch(of, first, last);
  RETURN_IF_ERROR(read);
  return out;
}

absl::StatusOr<std::optional<End>> Liar::EndAt(consensus::NodeId node) const {
  grpc::ClientContext context;
  SetDeadline(&context);
  v1::GetHeadReply reply;
  const auto stub = v1::LedgerReading::NewStub(channels_.at(node));
  const absl::Status read = api::internal::FromGrpc(stub->GetHead(&context, {}, &reply));
  if (IntroduceIfAsked(channels_.at(node), read)) return EndAt(node);
  RETURN_IF_ERROR(read);
  End end;
  end.network = files_.network;
  ASSIGN_OR_RETURN(end.head, ledger::DecodeSignedHead(reply.head(), files_.network));
  const uint64_t size = end.head.head.size;
  if (size < 2) return std::nullopt;
  ASSIGN_OR_RETURN(const std::vector<ledger::EntryHeader> newest, Fetch(node, size - 1, size));
  if (newest.size() != 2) return std::nullopt;
  end.before_last.index = size - 2;
  end.before_last.attestation_count = newest[0].first_attestation_number;
  end.before_last = ledger::After(end.before_last, newest[0]);
  end.last = ledger::After(end.before_last, newest[1]);
  return end;
}

absl::StatusOr<End> Liar::AwaitQuiet() const {
  const auto deadline = Clock::now() + kQuietWithin;
  while (true) {
    ASSIGN_OR_RETURN(const std::optional<End> first, EndAt(others_.front()));
    bool same = true;
    std::string ends;
    for (const consensus::NodeId node : others_) {
      ASSIGN_OR_RETURN(const std::optional<End> end, EndAt(node));
      same = same && SameEnd(first, end);
      ends += fmt::format(" {}: {}", node, end ? end->last.index : 0);
    }
    if (same) return *first;
    if (Clock::now() > deadline) {
      return absl::DeadlineExceededError("the nodes stay at different ends," + ends);
    }
    std::this_thread::sleep_for(kPoll);
  }
}

}  // namespace symbolon::attacker
