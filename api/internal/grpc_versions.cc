#include "api/internal/grpc_versions.h"

#include <grpc/grpc.h>
#include <grpc/grpc_security.h>
#include <grpc/slice.h>
#include <grpcpp/security/auth_metadata_processor.h>
#include <grpcpp/security/tls_certificate_provider.h>
#include <grpcpp/version_info.h>

#include <cstddef>
#include <type_traits>
#include <utility>
#include <vector>

#include "api/internal/server_credentials.h"
#include "api/internal/status_conversion.h"

namespace symbolon::api::internal {
namespace {

constexpr unsigned kRereadIdentitySeconds = 1;

grpc_ssl_client_certificate_request_type DemandOnClients(const LiveAuthorities& authorities,
                                                         const CallGate& gate) {
  if (gate) return GRPC_SSL_REQUEST_AND_REQUIRE_CLIENT_CERTIFICATE_AND_VERIFY;
  return authorities.Get()->empty() ? GRPC_SSL_DONT_REQUEST_CLIENT_CERTIFICATE
                                    : GRPC_SSL_REQUEST_CLIENT_CERTIFICATE_AND_VERIFY;
}

}  // namespace

#if GRPC_CPP_VERSION_MINOR >= 83

namespace {

class GateOfCalls final : public grpc::AuthMetadataProcessor {
 public:
  explicit GateOfCalls(CallGate gate) : gate_(std::move(gate)) {}

  bool IsBlocking() const override { return false; }

  grpc::Status Process(const InputMetadata& metadata, grpc::AuthContext* context,
                       OutputMetadata* /*consumed*/, OutputMetadata* /*response*/) override {
    const auto path = metadata.find(":path");
    const std::string_view method = path == metadata.end()
                                        ? std::string_view()
                                        : std::string_view(path->second.data(), path->second.size());
    return ToGrpc(gate_(method, CertificateOf(*context)));
  }

 private:
  const CallGate gate_;
};

// The callers have checked what they give. If gRPC refuses it nevertheless, every handshake fails.
void Provide(const TlsIdentity& identity, const std::string& roots,
             grpc::experimental::InMemoryCertificateProvider& provider) {
  using Pair = grpc::experimental::IdentityKeyOrSignerCertPair;
  provider.UpdateIdentityKeyCertPair(std::vector<Pair>{{identity.private_key, identity.certificate_chain}})
      .IgnoreError();
  // gRPC takes no empty list, and would keep the former roots.
  provider.UpdateRoot(roots.empty() ? identity.certificate_chain : roots).IgnoreError();
}

void UseProvider(const std::shared_ptr<grpc::experimental::CertificateProviderInterface>& provider,
                 grpc::experimental::TlsCredentialsOptions& options) {
  options.set_root_certificate_provider(provider);
  options.set_identity_certificate_provider(provider);
}

}  // namespace

PortCredentials MakeRenewableCredentials(LiveIdentity identity, LiveAuthorities authorities, CallGate gate) {
  const auto provider = std::make_shared<grpc::experimental::InMemoryCertificateProvider>();
  PortCredentials port;
  port.renew = [=, shown = std::shared_ptr<const TlsIdentity>(),
                trusted = std::shared_ptr<const std::string>()]() mutable {
    if (identity.Get() == shown && authorities.Get() == trusted) return;
    shown = identity.Get();
    trusted = authorities.Get();
    Provide(*shown, *trusted, *provider);
  };
  port.renew();
  auto options = grpc::experimental::TlsServerCredentialsOptions::Create(provider).value();
  const grpc_ssl_client_certificate_request_type demand = DemandOnClients(authorities, gate);
  options.set_cert_request_type(demand);
  if (demand != GRPC_SSL_DONT_REQUEST_CLIENT_CERTIFICATE) options.set_root_certificate_provider(provider);
  port.credentials = grpc::experimental::TlsServerCredentials(options);
  if (gate) port.credentials->SetAuthMetadataProcessor(std::make_shared<GateOfCalls>(std::move(gate)));
  return port;
}

void ShowIdentity(const TlsIdentity& identity, grpc::experimental::TlsCredentialsOptions& options) {
  const auto provider = std::make_shared<grpc::experimental::InMemoryCertificateProvider>();
  Provide(identity, identity.certificate_chain, *provider);
  UseProvider(provider, options);
}

#else

namespace {

std::string_view TextOf(const grpc_slice& slice) {
  return {reinterpret_cast<const char*>(GRPC_SLICE_START_PTR(slice)), GRPC_SLICE_LENGTH(slice)};
}

std::string_view MethodOf(const grpc_metadata* metadata, size_t count) {
  for (size_t i = 0; i < count; ++i) {
    if (TextOf(metadata[i].key) == ":path") return TextOf(metadata[i].value);
  }
  return {};
}

std::string_view CertificateIn(const grpc_auth_context* context) {
  auto found = grpc_auth_context_find_properties_by_name(context, GRPC_X509_PEM_CERT_PROPERTY_NAME);
  const grpc_auth_property* certificate = grpc_auth_property_iterator_next(&found);
  if (certificate == nullptr || grpc_auth_property_iterator_next(&found) != nullptr) return {};
  return {certificate->value, certificate->value_length};
}

// Makes credentials of gRPC's C library those of its C++ library, and owns them.
template <typename Base>
class OwnedCredentials : public Base {
 protected:
  explicit OwnedCredentials(grpc_server_credentials* credentials) : Base(credentials) {}
};

// In gRPC 1.51 the base class cannot hold them, and a private method must hand them over.
template <typename Base>
requires std::is_abstract_v<Base>
class OwnedCredentials<Base> : public Base {
 public:
  ~OwnedCredentials() override { grpc_server_credentials_release(credentials_); }
  void SetAuthMetadataProcessor(const std::shared_ptr<grpc::AuthMetadataProcessor>&) override {}

 protected:
  explicit OwnedCredentials(grpc_server_credentials* credentials) : credentials_(credentials) {}
  grpc_server_credentials* c_creds() const { return credentials_; }

 private:
  int AddPortToServer(const std::string& address, grpc_server* server) override {
    return grpc_server_add_http2_port(server, address.c_str(), credentials_);
  }

  grpc_server_credentials* const credentials_;
};

// gRPC's C library can renew the certificate of a running server. Its C++ library cannot, so this stands in for its class.
class RenewableCredentials final : public OwnedCredentials<grpc::ServerCredentials> {
 public:
  RenewableCredentials(LiveIdentity identity, LiveAuthorities authorities, CallGate gate)
      : OwnedCredentials(grpc_ssl_server_credentials_create_with_options(
            grpc_ssl_server_credentials_create_options_using_config_fetcher(
                DemandOnClients(authorities, gate), &FetchRenewed, this))),
        identity_(std::move(identity)),
        authorities_(std::move(authorities)),
        gate_(std::move(gate)) {
    if (gate_) grpc_server_credentials_set_auth_metadata_processor(c_creds(), {&Process, nullptr, this});
  }

 private:
  // Before each handshake. gRPC 1.51 replaces the certificate without regard to handshakes that begin on other threads. Here
  // all begin on the thread of the listener.
  static grpc_ssl_certificate_config_reload_status FetchRenewed(void* self,
                                                                grpc_ssl_server_certificate_config** out) {
    auto& me = *static_cast<RenewableCredentials*>(self);
    auto identity = me.identity_.Get();
    auto authorities = me.authorities_.Get();
    if (identity == me.shown_ && authorities == me.trusted_)
      return GRPC_SSL_CERTIFICATE_CONFIG_RELOAD_UNCHANGED;
    const grpc_ssl_pem_key_cert_pair pair = {identity->private_key.c_str(),
                                             identity->certificate_chain.c_str()};
    // gRPC aborts without roots, even if it asks no client for a certificate.
    const bool asks_nobody = !me.gate_ && authorities->empty();
    *out = grpc_ssl_server_certificate_config_create(asks_nobody ? pair.cert_chain : authorities->c_str(),
                                                     &pair, 1);
    me.shown_ = std::move(identity);
    me.trusted_ = std::move(authorities);
    return GRPC_SSL_CERTIFICATE_CONFIG_RELOAD_NEW;
  }

  static void Process(void* self, grpc_auth_context* context, const grpc_metadata* metadata, size_t count,
                      grpc_process_auth_metadata_done_cb done, void* user_data) {
    const auto& me = *static_cast<RenewableCredentials*>(self);
    const grpc::Status status = ToGrpc(me.gate_(MethodOf(metadata, count), CertificateIn(context)));
    done(user_data, nullptr, 0, nullptr, 0, static_cast<grpc_status_code>(status.error_code()),
         status.error_message().c_str());
  }

  const LiveIdentity identity_;
  const LiveAuthorities authorities_;
  const CallGate gate_;
  std::shared_ptr<const TlsIdentity> shown_;
  std::shared_ptr<const std::string> trusted_;
};

void UseProvider(const std::shared_ptr<grpc::experimental::CertificateProviderInterface>& provider,
                 grpc::experimental::TlsCredentialsOptions& options) {
  options.set_certificate_provider(provider);
  options.watch_root_certs();
  options.watch_identity_key_cert_pairs();
}

}  // namespace

PortCredentials MakeRenewableCredentials(LiveIdentity identity, LiveAuthorities authorities, CallGate gate) {
  return {
      std::make_shared<RenewableCredentials>(std::move(identity), std::move(authorities), std::move(gate))};
}

void ShowIdentity(const TlsIdentity& identity, grpc::experimental::TlsCredentialsOptions& options) {
  using Pair = grpc::experimental::IdentityKeyCertPair;
  UseProvider(
      std::make_shared<grpc::experimental::StaticDataCertificateProvider>(
          identity.certificate_chain, std::vector<Pair>{{identity.private_key, identity.certificate_chain}}),
      options);
}

#endif

void ShowIdentityOfFiles(const std::string& private_key_file, const std::string& certificate_file,
                         grpc::experimental::TlsCredentialsOptions& options) {
  UseProvider(std::make_shared<grpc::experimental::FileWatcherCertificateProvider>(
                  private_key_file, certificate_file, certificate_file, kRereadIdentitySeconds),
              options);
}

// The passive listener is the way that gRPC supports, but 1.51 lacks it.
Listener::Take AddHandover(grpc::ServerBuilder& builder, const PortCredentials& port) {
#if __has_include(<grpcpp/passive_listener.h>)
  std::unique_ptr<grpc::experimental::PassiveListener> passive;
  builder.experimental().AddPassiveListener(port.credentials, passive);
  return [renew = port.renew, server = std::shared_ptr(std::move(passive))](int connection) {
    renew();
    // It fails only once the server has stopped, and then closes the connection.
    server->AcceptConnectedFd(connection).IgnoreError();
  };
#else
  const std::shared_ptr<grpc::experimental::ExternalConnectionAcceptor> server =
      builder.experimental().AddExternalConnectionAcceptor(
          grpc::ServerBuilder::experimental_type::ExternalConnectionType::FROM_FD, port.credentials);
  return [server](int connection) {
    grpc::experimental::ExternalConnectionAcceptor::NewConnectionParameters parameters;
    parameters.fd = connection;
    server->HandleNewConnection(&parameters);
  };
#endif
}

}  // namespace symbolon::api::internal
