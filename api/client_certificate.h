#pragma once
// Checks client certificates in bulk. Parsing is most of the work, so each certificate and the CA are parsed only once.

#include <absl/status/statusor.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "base/bytes.h"

namespace symbolon::api {

struct IssuedClient {
  std::string common_name;  // UTF-8; empty if the certificate has no common name
  Digest spki_digest{};
  int64_t expires_s = 0;
};

// Thread-safe.
class ClientIssuer {
 public:
  // `authorities` holds one or more CA certificates in PEM. They need not be roots.
  static absl::StatusOr<ClientIssuer> Of(const std::string& authorities);

  // Checks and describes the first certificate in the text. Fails with InvalidArgument unless it is a client
  // certificate that one of the CAs issued directly. Its dates are checked only if `now_s` is given.
  absl::StatusOr<IssuedClient> Check(const std::string& certificate, std::optional<int64_t> now_s) const;

 private:
  struct Store;
  std::shared_ptr<const Store> store_;
};

}  // namespace symbolon::api
