#include "http/internal/libcurl.h"

#include <dlfcn.h>

#include <cstdlib>

namespace symbolon::http::internal {
namespace {

// Debian has libcurl for three TLS libraries. This name is that for OpenSSL.
void* Libcurl() {
  static void* const library = dlopen("libcurl.so.4", RTLD_LAZY);
  return library;
}

}  // namespace

absl::Status LoadLibcurl() {
  static const bool loaded =
      Libcurl() != nullptr && SYMBOLON_CURL(global_init)(CURL_GLOBAL_DEFAULT) == CURLE_OK;
  if (loaded) return absl::OkStatus();
  return absl::FailedPreconditionError("requests to web servers need libcurl: install the package libcurl4");
}

void* FindInLibcurl(const char* name) {
  void* const function = dlsym(Libcurl(), name);
  // The name of a library file changes when a function of it goes away.
  if (function == nullptr) std::abort();
  return function;
}

}  // namespace symbolon::http::internal
