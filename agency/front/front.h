#pragma once
// The wallet front is an agency's only public server for wallets (docs/specification/wallets.md). Offices connect to it
// to issue credentials, and posts (such as border crossings) to check them. It stores no records, has no signing key,
// and keeps its sessions in memory.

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
  std::string url;  // the public URL for wallets, without a path; defaults to `listen`, without TLS
  LiveIdentity tls = {};
  std::vector<std::string> tokens;  // the bearer tokens of offices and posts
  std::string name;                 // the agency's name, as wallets show it
  std::vector<std::string> languages = {"en"};
  uint32_t requests_per_second = 50;  // the limit for each address without a token
  size_t sessions_of_token = 1000;    // the most sessions for each bearer token
};

class Front {
 public:
  static absl::StatusOr<std::unique_ptr<Front>> Start(FrontOptions options);
  virtual ~Front() = default;
  virtual std::string url() const = 0;
};

}  // namespace symbolon::front
