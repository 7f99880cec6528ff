#pragma once
// `symbolon serve`: the client library and an office, for other software over gRPC and HTTP (docs/reference/service.md).

#include <absl/status/statusor.h>

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "client/observer.h"
#include "client/verify/paper_checker.h"
#include "office/vault/vault.h"

namespace symbolon::serve {

// The name under which the office's log has what callers do.
inline constexpr char kConnector[] = "serve";

struct ServiceOptions {
  std::string profile = "client.toml";
  std::string version = {};
  Note note = NoNote;  // from any thread; it never gets personal data

  // host:port; at least one of the two.
  std::string grpc = {};
  std::string http = {};
  // PEM. Without them it listens on loopback only.
  std::string certificate_file = {};
  std::string private_key_file = {};
  // Who may call; at least one of the two. A token file that does not exist is made, with one new token.
  std::string token_file = {};
  std::string client_ca_file = {};
  bool only_named_tokens = false;    // instead; those of the vault count in any case
  uint32_t calls_per_second = 2000;  // of each caller

  CheckOptions check = {};  // the limits, the distrusted voters, and the files for chips
  bool by_snapshot = false;

  uint64_t keep_years = 0;  // then the office erases what callers publish; 0: never
  std::string templates = {};
};

// What Start refuses before it makes any file.
absl::Status CheckServiceOptions(const ServiceOptions& options);

// Thread-safe.
class Service {
 public:
  // `vault` is that of a registrar's profile, or else null. InvalidArgument: the options. Unavailable: an address is in use.
  static absl::StatusOr<std::unique_ptr<Service>> Start(const ServiceOptions& options,
                                                        std::unique_ptr<office::Vault> vault);
  // Gives calls a few seconds, and then waits for those that are at work.
  virtual ~Service() = default;

  // host:port, with the port that was chosen for 0. Empty: not served.
  virtual std::string grpc_address() const = 0;
  virtual std::string http_address() const = 0;
};

// The OpenAPI 3 description of the HTTP routes.
std::string OpenApiText(const std::string& version);

}  // namespace symbolon::serve
