// The tests' vaults are static, so gRPC's threads may end only after OpenSSL's own clean-up at exit. OpenSSL could then
// no longer free their state, and LeakSanitizer would report it.

#include <openssl/crypto.h>

namespace {

[[maybe_unused]] const int kKeepsOpenSslAtExit = OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);

}  // namespace
