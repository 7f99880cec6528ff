#include "api/internal/connection.h"

#include <fmt/format.h>
#include <grpcpp/create_channel.h>
#include <grpcpp/security/credentials.h>
#include <grpcpp/security/tls_credentials_options.h>

#include <ctime>

#include "api/certificate_checks.h"
#include "api/internal/grpc_versions.h"
#include "api/internal/openssl.h"
#include "api/internal/status_conversion.h"
#include "base/error_reason.h"
#include "base/status_macros.h"

namespace symbolon::api::internal {
namespace {

constexpr int kMaxMessageBytes = 32 << 20;  // past what a server sends by default

// Takes the place of gRPC's own check, which knows only authorities, and only those that the channel was made with. TLS has
// proved by then that the server holds the key of the first certificate.
class ServerVerifier final : public grpc::experimental::ExternalCertificateVerifier {
 public:
  explicit ServerVerifier(const ClientOptions& options)
      : name_(ServerName(options.node_name)),
        authorities_(options.trusted_authority),
        is_trusted_(options.is_trusted) {}

  bool Verify(grpc::experimental::TlsCustomVerificationCheckRequest* request,
              std::function<void(grpc::Status)> /*later*/, grpc::Status* verdict) override {
    const grpc::string_ref first = request->peer_cert(), all = request->peer_cert_full_chain();
    const absl::Status checked =
        Check(std::string(first.begin(), first.end()).append(all.begin(), all.end()));
    *verdict = checked.ok() ? grpc::Status::OK
                            : grpc::Status(grpc::StatusCode::UNAUTHENTICATED, std::string(checked.message()));
    return true;  // decided at once
  }
  void Cancel(grpc::experimental::TlsCustomVerificationCheckRequest* /*request*/) override {}

 private:
  absl::Status Check(const std::string& chain) const {
    const int64_t now_s = std::time(nullptr);
    RETURN_IF_ERROR(CheckServerName(chain, name_, now_s));
    return is_trusted_ ? is_trusted_(chain) : CheckServerCertificate(chain, authorities_, now_s);
  }

  const std::string name_, authorities_;
  const std::function<absl::Status(const std::string&)> is_trusted_;
};

std::shared_ptr<grpc::ChannelCredentials> CredentialsFor(const ClientOptions& options,
                                                         const TlsIdentity& identity) {
  namespace tls = grpc::experimental;
  tls::TlsChannelCredentialsOptions credentials;
  if (options.certificate_file.empty()) {
    ShowIdentity(identity, credentials);
  } else {
    ShowIdentityOfFiles(options.private_key_file, options.certificate_file, credentials);
  }
  credentials.set_verify_server_certs(false);
  credentials.set_check_call_host(false);
  credentials.set_certificate_verifier(tls::ExternalCertificateVerifier::Create<ServerVerifier>(options));
  return tls::TlsCredentials(credentials);
}

bool Mentions(const std::string& message, std::initializer_list<const char*> words) {
  for (const char* word : words) {
    if (message.find(word) != std::string::npos) return true;
  }
  return false;
}

bool HasNoRoute(const std::string& message) {
  return Mentions(message, {"Connection refused", "No route to host", "Network is unreachable",
                            "DNS resolution failed", "Domain name not found", "Connection timed out"});
}

// gRPC tells a refused certificate from an unreachable address by nothing but its message.
absl::Status Unreachable(const std::string& message, const ClientOptions& options) {
  const std::string& address = options.address;
  const auto refused = [](const std::string& why) {
    return WithReason(absl::UnavailableError(why), kHandshakeFailed);
  };
  if (Mentions(message, {"Custom verification check failed"})) {
    return refused(fmt::format(
        "{} shows a certificate that this side does not trust as {}: check that the address is that node's, "
        "and "
        "that its certificate is valid, has the registered key and comes from the CA of the node's agency",
        address, options.node_name));
  }
  if (HasNoRoute(message)) {
    return absl::UnavailableError(
        fmt::format("cannot reach the node at {}: check the address, that symbolond runs there and that no "
                    "firewall is between",
                    address));
  }
  if (Mentions(message, {"handshaker shutdown"})) {
    return refused(fmt::format(
        "{} did not finish the TLS handshake in time: check whether that machine or this one is overloaded",
        address));
  }
  if (Mentions(message, {"Ssl handshake failed", "SSL_ERROR", "handshake", "Socket closed",
                         "Connection reset", "Broken pipe"})) {
    return refused(fmt::format(
        "{} ended the connection: it stopped, or it does not accept this side's certificate; check that "
        "the certificate is of a member agency's CA and has not expired",
        address));
  }
  return absl::UnavailableError(fmt::format("the node at {} is not available", address));
}

}  // namespace

absl::StatusOr<std::shared_ptr<grpc::Channel>> Connect(const ClientOptions& options,
                                                       grpc::ChannelArguments arguments) {
  if (options.address.empty())
    return absl::InvalidArgumentError("the address of the node (host:port) is missing");
  if (options.node_name.empty()) return absl::InvalidArgumentError("the name of the node is missing");
  if (options.timeout_ms < 1) return absl::InvalidArgumentError("the timeout must be at least 1 ms");
  const std::shared_ptr<const TlsIdentity> identity = options.identity.Get();
  RETURN_IF_ERROR(Annotate(CheckKeyBelongsTo(*identity), "this side's TLS certificate and key"));
  if (!options.is_trusted) {
    RETURN_IF_ERROR(
        Annotate(ReadCertificate(options.trusted_authority).status(), "the CA of the node's agency"));
  }
  arguments.SetSslTargetNameOverride(ServerName(options.node_name));
  arguments.SetMaxReceiveMessageSize(kMaxMessageBytes);
  arguments.SetMaxSendMessageSize(kMaxMessageBytes);
  // A node's address is meant as it stands; proxies of the environment are for web traffic.
  arguments.SetInt(GRPC_ARG_ENABLE_HTTP_PROXY, 0);
  // Connections are not shared with other clients of this process, which may carry another certificate.
  arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL, 1);
  return grpc::CreateCustomChannel(options.address, CredentialsFor(options, *identity), arguments);
}

bool HasFailedInHandshake(const grpc::Status& status) {
  return Mentions(status.error_message(), {"failed to connect"}) && !HasNoRoute(status.error_message());
}

bool HasMissedPing(const grpc::Status& status) {
  return Mentions(status.error_message(), {"keepalive watchdog timeout", "ping timeout"});
}

absl::Status Explain(const grpc::Status& status, const ClientOptions& options) {
  const absl::Status plain = FromGrpc(status);
  const std::string message(plain.message().data(), plain.message().size());
  switch (plain.code()) {
    case absl::StatusCode::kOk:
      return plain;
    case absl::StatusCode::kUnavailable: {
      const absl::Status why = Unreachable(status.error_message(), options);
      const absl::Status said =
          absl::UnavailableError(fmt::format("{} ({})", std::string(why.message()), message));
      return ReasonOf(why).empty() ? said : WithReason(said, ReasonOf(why));
    }
    case absl::StatusCode::kDeadlineExceeded:
      return absl::DeadlineExceededError(fmt::format(
          "the node at {} did not answer within {} ms; whether it did what was asked is not known: ask "
          "again with the same bytes",
          options.address, options.timeout_ms));
    case absl::StatusCode::kCancelled:  // this side cancels only what it does not want to know any more
      return absl::UnavailableError(fmt::format(
          "the node at {} gave up the call, as when it stops; whether it did what was asked is not known: "
          "ask again with the same bytes ({})",
          options.address, message));
    default:
      return Annotate(plain, options.address);
  }
}

}  // namespace symbolon::api::internal
