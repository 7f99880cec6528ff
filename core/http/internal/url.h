#pragma once
// Validates the HTTP client's URLs, and parses them with libcurl.

#include <absl/status/statusor.h>

#include <string>

namespace symbolon::http::internal {

struct Url {
  std::string text;
  bool tls = false;
  std::string server;     // host:port, in lower case
  bool loopback = false;  // localhost, a subdomain of localhost, 127.0.0.0/8 or ::1

  bool HasOriginOf(const Url& other) const { return tls == other.tls && server == other.server; }
};

// Fails with InvalidArgument unless the text begins with https:// or http:// and has only visible ASCII characters.
absl::Status CheckUrlText(const std::string& text);

// Fails if CheckUrlText rejects the text, or if the URL is malformed or contains a user name. Errors never quote the
// text. libcurl must be loaded.
absl::StatusOr<Url> ParseUrl(const std::string& text);

}  // namespace symbolon::http::internal
