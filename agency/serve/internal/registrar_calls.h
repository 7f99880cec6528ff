#pragma once
// Handlers for the methods of the gRPC service Registrar (proto/service/service.proto) whose messages cannot be
// converted just by matching field names.

#include <absl/status/statusor.h>

#include <vector>

#include "serve/internal/call.h"
#include "serve/internal/limits.h"
#include "serve/internal/messages.h"
#include "serve/internal/turns.h"

namespace symbolon::serve::internal {

// Thread-safe. Concurrent calls are published in one batch.
class RegistrarCalls {
 public:
  explicit RegistrarCalls(ServiceOptions options) : options_(std::move(options)) {}

  absl::Status Publish(Call& call, const pb::PublishRequest& request, pb::RecordReply& reply);
  absl::Status PublishMany(Call& call, const pb::PublishManyRequest& request, pb::PublishManyReply& reply);
  absl::Status CheckVisas(Call& call, const pb::CheckVisasRequest& request, pb::CheckVisasReply& reply);
  absl::Status Find(Call& call, const pb::FindRequest& request, pb::RecordReply& reply);
  absl::Status GetCertificate(Call& call, const pb::GetCertificateRequest& request, pb::RecordReply& reply);
  absl::Status Correct(Call& call, const pb::CorrectRequest& request, pb::RecordReply& reply);
  absl::Status Suspend(Call& call, const pb::ChangeRequest& request, pb::RecordReply& reply);
  absl::Status Reinstate(Call& call, const pb::ChangeRequest& request, pb::RecordReply& reply);
  absl::Status Revoke(Call& call, const pb::ChangeRequest& request, pb::RecordReply& reply);
  absl::Status Offer(Call& call, const pb::OfferRequest& request, pb::WalletInvitation& reply);
  absl::Status FinishOffer(Call& call, const pb::WalletTicket& request, pb::FinishOfferReply& reply);
  absl::Status DeliverNotice(Call& call, const pb::DeliverNoticeRequest& request,
                             pb::DeliverNoticeReply& reply);

 private:
  absl::StatusOr<app::ReportWithCertificates> CertificatesOf(const pb::CertificateOptions& wanted) const;

  const ServiceOptions options_;
  // Separate concurrency limits, so that neither partner agencies nor the agency's public wallet server can keep the
  // office's other callers waiting.
  Turns finds_{"searches by number", kFindsAtOnce, kMaxOfficeCalls};
  Turns notices_{"notices", 2, kMaxSlowWaiting};
  Turns offers_{"offers to wallets", kWalletCallsAtOnce, kMaxSlowWaiting};
};

}  // namespace symbolon::serve::internal
