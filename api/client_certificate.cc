#include "api/client_certificate.h"

#include <fmt/format.h>
#include <openssl/err.h>
#include <openssl/x509v3.h>

#include "api/internal/openssl.h"
#include "base/status_macros.h"

namespace symbolon::api {

struct ClientIssuer::Store {
  Owned<X509_STORE, X509_STORE_free> trusted{X509_STORE_new()};
};

absl::StatusOr<ClientIssuer> ClientIssuer::Of(const std::string& authorities) {
  ASSIGN_OR_RETURN(const internal::ChainPtr all, internal::ReadChain(authorities));
  auto store = std::make_shared<Store>();
  for (int i = 0; i < sk_X509_num(all.get()); ++i) {
    if (!store->trusted || X509_STORE_add_cert(store->trusted.get(), sk_X509_value(all.get(), i)) != 1) {
      return OpenSslError("trusting an authority");
    }
  }
  ClientIssuer issuer;
  issuer.store_ = std::move(store);
  return issuer;
}

absl::StatusOr<IssuedClient> ClientIssuer::Check(const std::string& certificate,
                                                 std::optional<int64_t> now_s) const {
  ASSIGN_OR_RETURN(const internal::X509Ptr own, internal::ReadCertificate(certificate));
  if (X509_check_ca(own.get()) != 0) {
    return absl::InvalidArgumentError("this is the certificate of an authority, not of a client");
  }
  const Owned<X509_STORE_CTX, X509_STORE_CTX_free> check(X509_STORE_CTX_new());
  if (!check || X509_STORE_CTX_init(check.get(), store_->trusted.get(), own.get(), nullptr) != 1 ||
      X509_STORE_CTX_set_purpose(check.get(), X509_PURPOSE_SSL_CLIENT) != 1) {
    return OpenSslError("checking a certificate");
  }
  X509_STORE_CTX_set_flags(check.get(), X509_V_FLAG_PARTIAL_CHAIN | (now_s ? 0 : X509_V_FLAG_NO_CHECK_TIME));
  X509_VERIFY_PARAM_set_auth_level(X509_STORE_CTX_get0_param(check.get()), 2);  // 112 bits, as TLS demands
  if (now_s) X509_STORE_CTX_set_time(check.get(), 0, *now_s);
  if (X509_verify_cert(check.get()) != 1) {
    ERR_clear_error();
    const int error = X509_STORE_CTX_get_error(check.get());
    const bool foreign = error == X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY ||
                         error == X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT;
    return absl::InvalidArgumentError(
        foreign
            ? std::string("the agency's authority has not issued this certificate")
            : fmt::format("no client can use this certificate: {}", X509_verify_cert_error_string(error)));
  }
  IssuedClient client{.common_name = internal::CommonNameIn(X509_get_subject_name(own.get())).value_or("")};
  ASSIGN_OR_RETURN(client.spki_digest, internal::SpkiDigestOf(own.get()));
  ASSIGN_OR_RETURN(client.expires_s, internal::ReadTime(X509_get0_notAfter(own.get())));
  return client;
}

}  // namespace symbolon::api
