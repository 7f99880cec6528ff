#include <optional>

#include "api/internal/chunk_stream.h"
#include "api/internal/conversion.h"
#include "api/internal/runtime.h"
#include "api/internal/service.h"
#include "proto/lookup.pb.h"

namespace symbolon::api::internal {
namespace {

class LookupService final : public Service {
 public:
  explicit LookupService(Runtime* runtime) : runtime_(runtime) {
    Unary("/symbolon.v1.Lookup/Evaluate", &LookupService::Evaluate);
    Unary("/symbolon.v1.Lookup/FindTags", &LookupService::FindTags);
    ServerStream("/symbolon.v1.Lookup/ReadJournal", &LookupService::ReadJournal);
  }

  grpc::ServerUnaryReactor* Evaluate(grpc::CallbackServerContext* context, v1::EvaluateRequest* request,
                                     v1::EvaluateReply* reply) {
    const auto question = Read(*request);
    if (!question.ok()) return Answer(context, ToGrpc(question.status()));
    const auto caller = runtime_->CallerOf(*context);
    if (!caller.ok()) return Answer(context, ToGrpc(caller.status()));
    const auto client = runtime_->KeyDigestOf(*context);
    if (!client.ok()) return Answer(context, ToGrpc(client.status()));
    const auto call = PendingCall::Start();
    const absl::Status begun = runtime_->LookUp(
        *context, *call,
        [backend = runtime_->backend, call, reply, question = *question, caller = *caller, client = *client] {
          if (*call->abandoned()) return;
          auto answer = backend->Evaluate(caller, client, question);
          call->End([&] {
            if (answer.ok()) Write(*std::move(answer), reply);
            return ToGrpc(answer.status());
          });
        });
    if (!begun.ok()) call->End([&] { return ToGrpc(begun); });
    return call.get();
  }

  grpc::ServerUnaryReactor* FindTags(grpc::CallbackServerContext* context, v1::FindTagsRequest* request,
                                     v1::FindTagsReply* reply) {
    const auto tags = ReadTags(*request);
    if (!tags.ok()) return Answer(context, ToGrpc(tags.status()));
    // The proofs of a list repeat one head, and on a new connection each doubling of the bytes costs a round trip.
    constexpr size_t kWorthCompressing = 16;
    if (tags->size() >= kWorthCompressing) context->set_compression_level(GRPC_COMPRESS_LEVEL_LOW);
    const auto freshness = Read(request->freshness());
    if (!freshness.ok()) return Answer(context, ToGrpc(freshness.status()));
    const auto call = PendingCall::Start();
    WhenFresh(*runtime_, *context, *freshness, call->abandoned(),
              [runtime = runtime_, context, call, reply, issuer = request->issuer(),
               tags = *tags](const absl::Status& fresh) {
                call->End([&]() -> std::optional<grpc::Status> {
                  if (!fresh.ok()) return ToGrpc(fresh);
                  const absl::Status begun =
                      runtime->LookUp(*context, *call, [runtime, call, reply, issuer, tags] {
                        if (!*call->abandoned()) AnswerMatches(runtime->backend, *call, issuer, tags, reply);
                      });
                  if (begun.ok()) return std::nullopt;
                  return ToGrpc(begun);
                });
              });
    return call.get();
  }

  grpc::ServerWriteReactor<v1::JournalPage>* ReadJournal(grpc::CallbackServerContext* context,
                                                         v1::ReadJournalRequest* request) {
    const auto refuse = [](const absl::Status& why) { return new EndedStream<v1::JournalPage>(ToGrpc(why)); };
    const auto caller = runtime_->CallerOf(*context);
    if (!caller.ok()) return refuse(caller.status());
    const auto pages = runtime_->backend->ReadJournal(*caller, request->first_day(), request->last_day());
    if (!pages.ok()) return refuse(pages.status());
    auto slot = runtime_->Take(runtime_->ledger_streams, *context);
    if (!slot.ok()) return refuse(slot.status());
    return new ChunkStream<v1::JournalPage>(
        runtime_, context, *std::move(slot),
        [pages = *pages](const std::atomic<bool>&, std::deque<v1::JournalPage>* chunk) {
          auto page = pages();
          if (page.ok() && *page) Write(**std::move(page), &chunk->emplace_back());
          return page.status();
        });
  }

 private:
  static void AnswerMatches(Backend* backend, PendingCall& call, const std::string& issuer,
                            const std::vector<ledger::LookupTag>& tags, v1::FindTagsReply* reply) {
    AsOf as_of;
    auto matches = backend->FindTags(issuer, tags, &as_of);
    call.End([&] {
      if (matches.ok()) Write(*std::move(matches), reply);
      Write(as_of, reply->mutable_as_of());
      return ToGrpc(matches.status());
    });
  }

  Runtime* runtime_;
};

}  // namespace

std::unique_ptr<grpc::Service> MakeLookupService(Runtime* runtime) {
  return std::make_unique<LookupService>(runtime);
}

}  // namespace symbolon::api::internal
