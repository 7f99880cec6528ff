#pragma once
// The certificate authorities that a client trusts: OpenSSL's on this machine (SSL_CERT_FILE and SSL_CERT_DIR name others), and
// those that it is given. They are read once, at the first TLS connection. libcurl would read them for each connection, and
// would ignore the two variables.

#include <openssl/ssl.h>

#include <memory>
#include <string>
#include <utility>

namespace symbolon::http::internal {

// Not thread-safe.
class Authorities {
 public:
  // `more`: PEM. What is no certificate in it is skipped.
  explicit Authorities(std::string more) : more_(std::move(more)) {}

  // Makes them the only ones of this context. False: out of memory.
  [[nodiscard]] bool GiveTo(SSL_CTX* context);

 private:
  const std::string more_;
  std::unique_ptr<X509_STORE, decltype(&X509_STORE_free)> store_{nullptr, X509_STORE_free};
};

}  // namespace symbolon::http::internal
