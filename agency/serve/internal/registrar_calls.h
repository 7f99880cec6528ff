#pragma once
// The service Registrar of proto/service/service.proto.

#include <absl/status/statusor.h>

#include <functional>
#include <memory>
#include <vector>

#include "office/certificate/printer.h"
#include "office/registry/given_records.h"
#include "serve/internal/messages.h"
#include "serve/internal/stored_replies.h"
#include "serve/internal/turns.h"
#include "serve/service.h"

namespace symbolon::serve::internal {

// Thread-safe: one call works at a time. It holds the batch key only while it publishes, so commands and desks work beside it.
class RegistrarCalls {
 public:
  // Without a vault, every call is refused. `replies` must outlive this.
  RegistrarCalls(ServiceOptions options, std::unique_ptr<office::Vault> vault, StoredReplies& replies);

  absl::Status Publish(const pb::PublishRequest& request, pb::RecordReply& reply);
  absl::Status PublishMany(const pb::PublishManyRequest& request, pb::PublishManyReply& reply);
  absl::Status Find(const pb::FindRequest& request, pb::RecordReply& reply);
  absl::Status GetCertificate(const pb::GetCertificateRequest& request, pb::RecordReply& reply);
  absl::Status Correct(const pb::CorrectRequest& request, pb::RecordReply& reply);
  absl::Status Suspend(const pb::ChangeRequest& request, pb::RecordReply& reply);
  absl::Status Reinstate(const pb::ChangeRequest& request, pb::RecordReply& reply);
  absl::Status Revoke(const pb::ChangeRequest& request, pb::RecordReply& reply);

 private:
  absl::StatusOr<Turns::Turn> TakeTurn(const office::Why& why = {});
  absl::StatusOr<std::unique_ptr<office::Registrar>> OpenRegistrar();
  absl::StatusOr<std::vector<office::RecordOutcome>> PublishAll(
      const std::vector<office::GivenRecord>& records);
  template <typename Request>
  absl::Status Change(office::Act act, const Request& request, const office::GivenAttributes& corrected,
                      pb::RecordReply& reply);
  office::PrinterOptions PrinterFor(const pb::CertificateOptions& wanted) const;
  // Adds what the vault says now about the records that are not refused. With `wanted`, their certificates, too.
  absl::Status Describe(const std::vector<pb::RecordReply*>& records, const pb::CertificateOptions* wanted);

  const ServiceOptions options_;
  const std::unique_ptr<office::Vault> vault_;  // for whoever has the turn
  StoredReplies& replies_;
  Turns turns_{"calls to the office", 1, kMaxSlowWaiting};
};

}  // namespace symbolon::serve::internal
