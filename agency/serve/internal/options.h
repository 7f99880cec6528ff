#pragma once
// The startup options of `symbolon serve`, the gRPC and HTTP API for other software.

#include <cstdint>
#include <string>
#include <vector>

#include "app/core/fields.h"

namespace symbolon::serve {

// The name under which the office's audit log records the actions of the service's callers.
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
  // Callers authenticate with a token or a client certificate, so at least one of these two files is required. A
  // missing token file is created with one new token.
  std::string token_file = {};
  std::string client_ca_file = {};
  // Allows starting without either file. Personal tokens from `symbolon clerk token` are accepted in any case.
  bool only_named_tokens = false;
  uint32_t calls_per_second = 2000;  // the rate limit for each caller

  // The code of the office on whose behalf callers without a personal log-in act.
  std::string for_office = {};

  // The country signing CAs and the revocation lists with which passport chips are verified.
  std::vector<app::File> csca = {}, crl = {};
  // Whether Verify takes PDF files and pictures. Reading them starts other programs.
  bool accepts_files = false;
  // How many years published records are retained. 0 means no limit.
  uint64_t keep_years = 0;
  // The folder with the office's own certificate templates.
  std::string templates = {};
};

}  // namespace symbolon::serve
