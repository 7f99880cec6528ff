#include "http/internal/url.h"

#include <absl/strings/ascii.h>
#include <arpa/inet.h>
#include <fmt/format.h>

#include <algorithm>
#include <memory>

#include "base/status_macros.h"
#include "http/internal/libcurl.h"

namespace symbolon::http::internal {
namespace {

std::string PartOf(CURLU* url, CURLUPart which) {
  char* part = nullptr;
  if (SYMBOLON_CURL(url_get)(url, which, &part, CURLU_DEFAULT_PORT) != CURLUE_OK) return "";
  std::string text = part;
  SYMBOLON_CURL(free)(part);
  return text;
}

// libcurl has turned other spellings of an IPv4 address, such as 127.1, into the usual one.
bool IsLoopback(std::string host) {
  if (host.ends_with('.')) host.pop_back();
  if (host == "localhost" || host.ends_with(".localhost")) return true;
  const std::string as_v6 = host.starts_with('[') ? host.substr(1, host.size() - 2) : "::ffff:" + host;
  in6_addr address{};
  if (inet_pton(AF_INET6, as_v6.c_str(), &address) != 1) return false;
  return IN6_IS_ADDR_LOOPBACK(&address) || (IN6_IS_ADDR_V4MAPPED(&address) && address.s6_addr[12] == 127);
}

}  // namespace

absl::Status CheckUrlText(const std::string& text) {
  if (!text.starts_with("https://") && !text.starts_with("http://")) {
    return absl::InvalidArgumentError("a URL begins with https:// or http://");
  }
  // It may come from a document, and must not add lines to the request.
  if (!std::all_of(text.begin(), text.end(), absl::ascii_isgraph)) {
    return absl::InvalidArgumentError("a URL has only visible characters of ASCII");
  }
  return absl::OkStatus();
}

absl::StatusOr<Url> ParseUrl(const std::string& text) {
  RETURN_IF_ERROR(CheckUrlText(text));
  const std::unique_ptr<CURLU, ReleaseUrl> url(SYMBOLON_CURL(url)());
  const CURLUcode code = SYMBOLON_CURL(url_set)(url.get(), CURLUPART_URL, text.c_str(), CURLU_DISALLOW_USER);
  if (code != CURLUE_OK) {
    return absl::InvalidArgumentError(
        fmt::format("the URL cannot be used: {}", SYMBOLON_CURL(url_strerror)(code)));
  }
  const std::string host = absl::AsciiStrToLower(PartOf(url.get(), CURLUPART_HOST));
  return Url{.text = text,
             .tls = text.starts_with("https://"),
             .server = host + ":" + PartOf(url.get(), CURLUPART_PORT),
             .loopback = IsLoopback(host)};
}

}  // namespace symbolon::http::internal
