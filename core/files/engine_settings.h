#pragma once
// Reads what openssl.cnf says about OpenSSL's engine for PKCS #11. Releases before 0.4.0 opened document signers with that
// engine.

#include <string>

namespace symbolon::files {

// Returns a setting such as PIN or MODULE_PATH, or an empty text.
std::string Pkcs11EngineSetting(const char* name);

}  // namespace symbolon::files
