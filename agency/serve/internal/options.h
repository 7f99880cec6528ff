#pragma once
// What a service is started with, besides its application.

#include <cstdint>
#include <string>
#include <vector>

#include "app/core/fields.h"

namespace symbolon::serve {

// The name under which the office's log has what callers do.
inline constexpr char kConnector[] = "serve";
// How long a change is retried while the network is unreachable.
inline constexpr int kOfficeRetryMs = 20'000;

struct ServiceOptions {
  std::string version = {};

  // The addresses to listen on, as host:port. At least one is required.
  std::string grpc = {};
  std::string http = {};
  // The TLS certificate and key, in PEM. Without them, the service listens on loopback only.
  std::string certificate_file = {};
  std::string private_key_file = {};
  // These say who may call; at least one is required. A token file that does not exist is made, with one new token.
  std::string token_file = {};
  std::string client_ca_file = {};
  bool only_named_tokens = false;    // needs neither file; the vault's named tokens count in any case
  uint32_t calls_per_second = 2000;  // the rate limit for each caller

  std::string for_office = {};  // the code of the office for which callers without a name act

  std::vector<app::File> csca = {}, crl = {};  // for chips
  uint64_t keep_years = 0;                     // the retention period of what callers publish; 0: unlimited
  std::string templates = {};
};

}  // namespace symbolon::serve
