#include "client/documents/token.h"

#include <openssl/engine.h>

#include "base/openssl.h"

// OpenSSL 3 prefers providers to engines, but Debian 12 has no provider for PKCS #11.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"

namespace symbolon::documents {
namespace {

// Started once, and kept until the program ends: a token is slow to open.
ENGINE* TokenEngine() {
  static ENGINE* const engine = [] {
    ENGINE* found = ENGINE_by_id("pkcs11");
    // Otherwise it prints the URI of a key that it cannot find, and the PIN in it.
    if (found != nullptr) ENGINE_ctrl_cmd_string(found, "QUIET", nullptr, 0);
    if (found != nullptr && ENGINE_init(found) != 1) {
      ENGINE_free(found);
      found = nullptr;
    }
    return found;
  }();
  return engine;
}

}  // namespace

absl::StatusOr<EVP_PKEY*> LoadTokenKey(const std::string& uri) {
  ENGINE* engine = TokenEngine();
  if (engine == nullptr) {
    ERR_clear_error();
    return absl::FailedPreconditionError(
        "OpenSSL cannot use PKCS #11 tokens here: install libengine-pkcs11-openssl");
  }
  EVP_PKEY* key = ENGINE_load_private_key(engine, uri.c_str(), nullptr, nullptr);
  ERR_clear_error();
  if (key == nullptr) {
    return absl::FailedPreconditionError(
        "no token has this key, or the PIN is wrong; `p11tool --list-tokens` shows the tokens, and the URI "
        "needs "
        "pin-source=file:PATH");
  }
  return key;
}

}  // namespace symbolon::documents

#pragma GCC diagnostic pop
