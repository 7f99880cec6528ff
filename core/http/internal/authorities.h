#pragma once
// The certificate authorities that a client trusts: OpenSSL's on this machine (SSL_CERT_FILE and SSL_CERT_DIR name others), and
// those that it is given. They are read once, at the first TLS connection. libcurl would read them for each connection, and
// would ignore the two variables.

#include <openssl/ssl.h>

#include <functional>
#include <memory>
#include <string>
#include <utility>

namespace symbolon::http::internal {

// Not thread-safe.
class Authorities {
 public:
  // `more`: PEM. What is no certificate in it is skipped. `also_trusted`: as for Connection::To.
  explicit Authorities(std::string more, std::function<bool(const std::string&)> also_trusted = {})
      : more_(std::move(more)), also_trusted_(std::move(also_trusted)) {}

  // Makes them the only ones of this context, which they must outlive. False: out of memory.
  [[nodiscard]] bool GiveTo(SSL_CTX* context);

 private:
  static int Verify(X509_STORE_CTX* shown, void* self);

  std::string more_;
  std::function<bool(const std::string&)> also_trusted_;
  std::unique_ptr<X509_STORE, decltype(&X509_STORE_free)> store_{nullptr, X509_STORE_free};
};

}  // namespace symbolon::http::internal
