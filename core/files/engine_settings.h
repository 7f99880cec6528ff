#pragma once
// Reads the settings of OpenSSL's PKCS #11 engine from openssl.cnf. Releases before 0.4.0 used that engine to open the
// keys that sign documents.

#include <string>

namespace symbolon::files {

// Returns a setting such as PIN or MODULE_PATH, or an empty text.
std::string Pkcs11EngineSetting(const char* name);

}  // namespace symbolon::files
