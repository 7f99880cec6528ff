#include <fmt/format.h>

#include "api/internal/submitting.h"
#include "base/status_macros.h"
#include "proto/status.pb.h"

namespace symbolon::api::internal {
namespace {

class StatusService final : public Service {
 public:
  explicit StatusService(Runtime* runtime) : runtime_(runtime) {
    Unary("/symbolon.v1.StatusRegister/SubmitStatus", &StatusService::SubmitStatus);
    Unary("/symbolon.v1.StatusRegister/GetStatus", &StatusService::GetStatus);
    Unary("/symbolon.v1.StatusRegister/GetSnapshot", &StatusService::GetSnapshot);
  }

  grpc::ServerUnaryReactor* SubmitStatus(grpc::CallbackServerContext* context,
                                         v1::SubmitStatusRequest* request, v1::SubmitReply* reply) {
    return StartSubmission(runtime_, context, request, reply);
  }

  grpc::ServerUnaryReactor* GetStatus(grpc::CallbackServerContext* context, v1::GetStatusRequest* request,
                                      v1::GetStatusReply* reply) {
    if (request->attestation_numbers_size() > kMaxStatusNumbers) {
      return Answer(context, {grpc::StatusCode::INVALID_ARGUMENT,
                              fmt::format("at most {} attestation numbers in one call", kMaxStatusNumbers)});
    }
    const auto freshness = Read(request->freshness());
    if (!freshness.ok()) return Answer(context, ToGrpc(freshness.status()));
    const auto call = PendingCall::Start();
    WhenFresh(*runtime_, *context, *freshness, call->abandoned(),
              [this, call, request, reply](const absl::Status& fresh) {
                call->End([&] { return ToGrpc(fresh.ok() ? Fill(*request, reply) : fresh); });
              });
    return call.get();
  }

  grpc::ServerUnaryReactor* GetSnapshot(grpc::CallbackServerContext* context, v1::GetSnapshotRequest* request,
                                        v1::GetSnapshotReply* reply) {
    if (request->part_case() == v1::GetSnapshotRequest::PART_NOT_SET) {
      return Answer(context, {grpc::StatusCode::INVALID_ARGUMENT, "name a segment or an update"});
    }
    SnapshotPart part{SnapshotPart::Kind::kSegment, request->segment()};
    if (request->has_update_since()) part = {SnapshotPart::Kind::kUpdate, request->update_since()};
    if (request->has_status_lists_from())
      part = {SnapshotPart::Kind::kStatusLists, request->status_lists_from()};
    if (request->has_missed_change()) part.kind = SnapshotPart::Kind::kMissedChange;
    const v1::ListScope& list = request->missed_change();
    const ListScope scope{list.agency(), list.office(), list.first_attestation(), list.end_attestation(),
                          list.entry_index()};
    // A part may have a megabyte, so the caller has its slot until it has taken the answer.
    auto slot = runtime_->Take(snapshot_slots_, *context);
    if (!slot.ok()) return Answer(context, ToGrpc(slot.status()));
    const auto call = PendingCall::Start();
    call->Keep(*std::move(slot));
    const absl::Status begun = runtime_->Read(
        *context, [runtime = runtime_, call, part, scope, reply, known = request->known_status_lists()] {
          if (*call->abandoned()) return;
          auto data = runtime->backend->ReadSnapshot({part.kind, part.number, known, &scope});
          call->End([&] {
            if (data.ok()) reply->set_data(*std::move(data));
            return ToGrpc(data.status());
          });
        });
    if (!begun.ok()) call->End([&] { return ToGrpc(begun); });
    return call.get();
  }

 private:
  absl::Status Fill(const v1::GetStatusRequest& request, v1::GetStatusReply* reply) {
    AsOf as_of;
    const std::vector<uint64_t> numbers(request.attestation_numbers().begin(),
                                        request.attestation_numbers().end());
    ASSIGN_OR_RETURN(const auto statuses, runtime_->backend->Statuses(numbers, &as_of));
    for (const AttestationStatus status : statuses) {
      reply->add_statuses(static_cast<v1::AttestationStatus>(status));
    }
    Write(as_of, reply->mutable_as_of());
    return absl::OkStatus();
  }

  Runtime* runtime_;
  Slots snapshot_slots_{"parts of the status snapshot under way", 64};
};

}  // namespace

std::unique_ptr<grpc::Service> MakeStatusService(Runtime* runtime) {
  return std::make_unique<StatusService>(runtime);
}

}  // namespace symbolon::api::internal
