#pragma once
// Owners of OpenSSL's objects, and its error queue as a Status.

#include <absl/status/status.h>
#include <openssl/err.h>

#include <memory>
#include <string>

namespace symbolon {

template <auto Free>
struct FreeWith {
  template <typename T>
  void operator()(T* p) const {
    Free(p);
  }
};
template <typename T, auto Free>
using Owned = std::unique_ptr<T, FreeWith<Free>>;

// `what` and OpenSSL's own reason.
inline absl::Status OpenSslError(const std::string& what) {
  char reason[128] = "no reason given";
  if (const unsigned long code = ERR_get_error(); code != 0) ERR_error_string_n(code, reason, sizeof reason);
  ERR_clear_error();
  return absl::InternalError(what + ": " + reason);
}

}  // namespace symbolon
