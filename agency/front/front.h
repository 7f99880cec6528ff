#pragma once
// The wallet front: an agency's one public server for wallets (docs/specification/wallets.md). Offices and posts connect to
// it. It has no vault and no signing key, and keeps its sessions in memory.

#include <absl/status/statusor.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/tls_identity.h"

namespace symbolon::front {

struct FrontOptions {
  std::string listen;
  std::string url;  // the public URL for wallets, without a path; empty: `listen`, without TLS
  LiveIdentity tls = {};
  std::vector<std::string> tokens;  // the bearer tokens of offices and posts
  std::string name;                 // the agency's name, as wallets show it
  std::vector<std::string> languages = {"en"};
  uint32_t requests_per_second = 50;  // the limit for each address without a token
  size_t sessions_of_token = 1000;
};

class Front {
 public:
  static absl::StatusOr<std::unique_ptr<Front>> Start(FrontOptions options);
  virtual ~Front() = default;
  virtual std::string url() const = 0;
};

}  // namespace symbolon::front
