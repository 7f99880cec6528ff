#include "serve/service.h"

#include <optional>
#include <utility>

#include "base/status_macros.h"
#include "client/files.h"
#include "client/nodes/patience.h"
#include "client/profile/bearer_tokens.h"
#include "client/profile/web_certificate.h"
#include "files/atomic_file.h"
#include "serve/internal/callers.h"
#include "serve/internal/grpc_front.h"
#include "serve/internal/http_front.h"
#include "serve/internal/methods.h"

namespace symbolon::serve {
namespace {

absl::StatusOr<internal::Tls> ReadTls(const ServiceOptions& o) {
  internal::Tls tls;
  ASSIGN_OR_RETURN(tls.identity, ReadWebCertificate(o.certificate_file, o.private_key_file));
  if (o.client_ca_file.empty()) return tls;
  ASSIGN_OR_RETURN(tls.client_authorities, files::ReadWholeFile(o.client_ca_file, kMaxPemBytes));
  if (!tls.client_authorities.contains("-----BEGIN CERTIFICATE-----"))
    return absl::InvalidArgumentError(o.client_ca_file + ": has no certificate in PEM");
  return tls;
}

class RunningService final : public Service {
 public:
  // Otherwise it would go on taking calls while those over HTTP are finished.
  ~RunningService() override {
    if (grpc_) grpc_->StopTakingCalls();
  }

  absl::Status Start(const ServiceOptions& o, app::Application& application) {
    RETURN_IF_ERROR(CheckServiceOptions(o));
    ASSIGN_OR_RETURN(const internal::Tls tls, ReadTls(o));
    ASSIGN_OR_RETURN(renewal_, FollowWebCertificate(o.certificate_file, o.private_key_file, tls.identity,
                                                    application.options().note));
    ASSIGN_OR_RETURN(const std::vector<std::string> tokens,
                     ReadTokens(o.token_file, application.options().note));
    ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(application.options().profile_file));
    callers_.emplace(tokens, o.calls_per_second);
    if (profile.batch_key_id != 0) {
      RETURN_IF_ERROR(callers_->FollowVault(application, o.for_office));
    } else if (o.only_named_tokens) {
      return absl::InvalidArgumentError(
          "named tokens are in a vault: --named-tokens needs a registrar's profile");
    }
    ASSIGN_OR_RETURN(methods_, internal::Methods::Open(o, profile, application));
    // So that a first start with a network is healthy when it listens.
    constexpr int kFirstSyncMs = 3000;
    for (Patience patience(kFirstSyncMs); !methods_->IsServing() && patience.Wait();) {
    }
    if (!o.grpc.empty()) {
      ASSIGN_OR_RETURN(grpc_, internal::GrpcFront::Start(o.grpc, tls, *callers_, *methods_));
    }
    if (!o.http.empty()) {
      ASSIGN_OR_RETURN(http_,
                       internal::StartHttpFront(o.http, tls, *callers_, *methods_, OpenApiText(o.version)));
    }
    return absl::OkStatus();
  }

  std::string grpc_address() const override { return grpc_ ? grpc_->address() : ""; }
  std::string http_address() const override { return http_ ? http_->address() : ""; }

 private:
  std::unique_ptr<PeriodicTask> renewal_;
  std::optional<internal::Callers> callers_;
  std::unique_ptr<internal::Methods> methods_;
  std::unique_ptr<internal::GrpcFront> grpc_;
  std::unique_ptr<http::Server> http_;
};

}  // namespace

absl::Status CheckServiceOptions(const ServiceOptions& o) {
  if (o.grpc.empty() && o.http.empty())
    return absl::InvalidArgumentError("say where to listen: --http HOST:PORT, --grpc HOST:PORT, or both");
  if (o.token_file.empty() && o.client_ca_file.empty() && !o.only_named_tokens)
    return absl::InvalidArgumentError(
        "every caller must authenticate: give --token-file, --client-ca, or both; or --named-tokens");
  if (!o.client_ca_file.empty() && o.certificate_file.empty())
    return absl::InvalidArgumentError("client certificates need TLS: give --certificate and --private-key");
  ASSIGN_OR_RETURN(const internal::Tls tls, ReadTls(o));
  for (const std::string& address : {o.grpc, o.http}) {
    if (!address.empty())
      RETURN_IF_ERROR(http::CheckOptions({.listen_address = address, .tls = tls.identity}));
  }
  return absl::OkStatus();
}

absl::StatusOr<std::unique_ptr<Service>> Service::Start(const ServiceOptions& options,
                                                        app::Application& application) {
  auto service = std::make_unique<RunningService>();
  RETURN_IF_ERROR(service->Start(options, application));
  return service;
}

}  // namespace symbolon::serve
