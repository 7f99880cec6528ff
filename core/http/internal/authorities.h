#pragma once
// The CAs that the HTTP client trusts: OpenSSL's system CAs, which SSL_CERT_FILE and SSL_CERT_DIR override, and any CAs
// from the caller. They are loaded once, at the first TLS connection. libcurl would load them for each connection, and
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
  // `more` holds further CAs in PEM; other content is skipped. A server is trusted too if `also_trusted` returns true
  // for its certificate chain (PEM).
  explicit Authorities(std::string more, std::function<bool(const std::string&)> also_trusted = {})
      : more_(std::move(more)), also_trusted_(std::move(also_trusted)) {}

  // Makes the context trust only these CAs. This object must outlive the context. Returns false if memory runs out.
  [[nodiscard]] bool GiveTo(SSL_CTX* context);

 private:
  static int Verify(X509_STORE_CTX* shown, void* self);

  std::string more_;
  std::function<bool(const std::string&)> also_trusted_;
  std::unique_ptr<X509_STORE, decltype(&X509_STORE_free)> store_{nullptr, X509_STORE_free};
};

}  // namespace symbolon::http::internal
