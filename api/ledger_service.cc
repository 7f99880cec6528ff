#include <fmt/format.h>

#include "api/internal/chunk_stream.h"
#include "api/internal/conversion.h"
#include "api/internal/runtime.h"
#include "api/internal/service.h"
#include "proto/ledger.pb.h"

namespace symbolon::api::internal {
namespace {

// How much of the ledger is read ahead of a slow client, per stream.
constexpr size_t kChunkEntries = 256;
constexpr size_t kChunkBytes = 1 << 20;

// Of the entries from `next` to `last`.
ChunkStream<v1::LedgerEntry>::Fill EntriesOf(Backend* backend, uint64_t next, uint64_t last) {
  return [backend, next, last](const std::atomic<bool>& cancelled,
                               std::deque<v1::LedgerEntry>* chunk) mutable -> absl::Status {
    size_t bytes = 0;
    while (next <= last && chunk->size() < kChunkEntries && bytes < kChunkBytes && !cancelled) {
      auto entry = backend->ReadEntry(next);
      if (!entry.ok()) return entry.status();
      bytes += entry->header.size() + entry->body.size();
      Write(*std::move(entry), &chunk->emplace_back());
      ++next;
    }
    return absl::OkStatus();
  };
}

class LedgerService final : public Service {
 public:
  explicit LedgerService(Runtime* runtime) : runtime_(runtime) {
    Unary("/symbolon.v1.LedgerReading/GetGenesis", &LedgerService::GetGenesis);
    Unary("/symbolon.v1.LedgerReading/GetHead", &LedgerService::GetHead);
    Unary("/symbolon.v1.LedgerReading/GetCheckpoint", &LedgerService::GetCheckpoint);
    Unary("/symbolon.v1.LedgerReading/GetInclusionProof", &LedgerService::GetInclusionProof);
    Unary("/symbolon.v1.LedgerReading/GetConsistencyProof", &LedgerService::GetConsistencyProof);
    ServerStream("/symbolon.v1.LedgerReading/ReadEntries", &LedgerService::ReadEntries);
  }

  grpc::ServerUnaryReactor* GetGenesis(grpc::CallbackServerContext* context, v1::GetGenesisRequest*,
                                       v1::GetGenesisReply* reply) {
    reply->set_genesis(runtime_->backend->Genesis());
    return Answer(context, grpc::Status::OK);
  }

  grpc::ServerUnaryReactor* GetHead(grpc::CallbackServerContext* context, v1::GetHeadRequest*,
                                    v1::GetHeadReply* reply) {
    auto newest = runtime_->backend->Head();
    if (newest.ok()) Write(*std::move(newest), reply);
    return Answer(context, ToGrpc(newest.status()));
  }

  grpc::ServerUnaryReactor* GetCheckpoint(grpc::CallbackServerContext* context, v1::GetCheckpointRequest*,
                                          v1::GetCheckpointReply* reply) {
    auto newest = runtime_->backend->Head();
    if (newest.ok() && newest->checkpoint.empty())
      newest = absl::UnavailableError("no checkpoint yet: ask again");
    if (newest.ok()) reply->set_checkpoint(std::move(newest->checkpoint));
    return Answer(context, ToGrpc(newest.status()));
  }

  grpc::ServerUnaryReactor* GetInclusionProof(grpc::CallbackServerContext* context,
                                              v1::GetInclusionProofRequest* request, v1::ProofReply* reply) {
    return AnswerProof(*context, reply,
                       [backend = runtime_->backend, index = request->entry_index(),
                        size = request->tree_size()] { return backend->InclusionProof(index, size); });
  }

  grpc::ServerUnaryReactor* GetConsistencyProof(grpc::CallbackServerContext* context,
                                                v1::GetConsistencyProofRequest* request,
                                                v1::ProofReply* reply) {
    return AnswerProof(
        *context, reply,
        [backend = runtime_->backend, first = request->first_size(), second = request->second_size()] {
          return backend->ConsistencyProof(first, second);
        });
  }

  grpc::ServerWriteReactor<v1::LedgerEntry>* ReadEntries(grpc::CallbackServerContext* context,
                                                         v1::ReadEntriesRequest* request) {
    const uint64_t applied = runtime_->backend->AppliedIndex();
    const uint64_t first = request->first_index();
    const uint64_t last = request->last_index() == 0 ? applied : request->last_index();
    if (first == 0)
      return new EndedStream<v1::LedgerEntry>(
          {grpc::StatusCode::INVALID_ARGUMENT, "entries are numbered from 1"});
    if (last > applied) {
      return new EndedStream<v1::LedgerEntry>(
          {grpc::StatusCode::OUT_OF_RANGE,
           fmt::format("last_index is past the last entry applied here ({})", applied)});
    }
    if (request->last_index() != 0 && first > last) {
      return new EndedStream<v1::LedgerEntry>(
          {grpc::StatusCode::INVALID_ARGUMENT, "first_index is past last_index"});
    }
    if (first > last) return new EndedStream<v1::LedgerEntry>(grpc::Status::OK);  // up to date
    auto slot = runtime_->Take(runtime_->ledger_streams, *context);
    if (!slot.ok()) return new EndedStream<v1::LedgerEntry>(ToGrpc(slot.status()));
    return new ChunkStream<v1::LedgerEntry>(runtime_, context, *std::move(slot),
                                            EntriesOf(runtime_->backend, first, last));
  }

 private:
  template <typename Find>
  grpc::ServerUnaryReactor* AnswerProof(const grpc::CallbackServerContext& context, v1::ProofReply* reply,
                                        Find find) {
    const auto call = PendingCall::Start();
    const absl::Status begun = runtime_->Read(context, [call, reply, find = std::move(find)] {
      if (*call->abandoned()) return;
      const absl::StatusOr<std::vector<Digest>> proof = find();
      call->End([&] {
        if (proof.ok()) Write(*proof, reply);
        return ToGrpc(proof.status());
      });
    });
    if (!begun.ok()) call->End([&] { return ToGrpc(begun); });
    return call.get();
  }

  Runtime* runtime_;
};

}  // namespace

std::unique_ptr<grpc::Service> MakeLedgerService(Runtime* runtime) {
  return std::make_unique<LedgerService>(runtime);
}

}  // namespace symbolon::api::internal
