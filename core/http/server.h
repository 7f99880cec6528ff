#pragma once
// A small web server: for what anybody may read, and for what other programs of an office send.

#include <absl/status/statusor.h>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/bytes.h"
#include "base/tls_identity.h"

namespace symbolon::http {

struct Response {
  int status = 200;
  std::string_view type = "text/plain; charset=utf-8";
  Bytes body = {};
  // Will never change, so that others may keep it. Else they ask each time.
  bool is_final = false;
  // Pages of others may read it in a browser (CORS).
  bool for_all_pages = false;
  const char* allow = "GET, HEAD";  // with 405
  bool is_secret = false;           // no cache may store it
  uint64_t retry_after_s = 1;       // With 429, the client is told to wait so long.
};

// Answers a GET request by its path. It may wait for the disk.
using Handler = std::function<Response(std::string_view path)>;

// A POST request. The views are valid during the call.
struct Post {
  std::string_view path;
  std::string_view authorization;  // the header's value
  ByteView body;                   // within the limits of the Options
};
using PostHandler = std::function<Response(const Post&)>;

// A request of any method. The views are valid during the call.
struct Incoming {
  std::string_view method;
  std::string_view path;
  std::string_view authorization;    // the headers' values
  std::string_view idempotency_key;  // likewise
  ByteView client_certificate;       // DER, as TLS has verified it; empty: none
  ByteView body;
  ByteView peer = {};                      // its IPv4 address, or the first half of its IPv6 address
  std::string_view content_encoding = {};  // the header's value; the server unpacks nothing
  // Tells whether the client has closed the connection. Only Api::answer may call it, on its own thread.
  std::function<bool()> has_gone = {};
};

// For a server that programs call: it decides on each request itself.
struct Api {
  // Called on the server's own thread, before the body is read. A response refuses the request.
  std::function<std::optional<Response>(const Incoming&)> admit;
  std::function<Response(const Incoming&)> answer;  // in place of the handlers
};

// The routes that take files, and so have a limit of their own in place of Options::max_body_bytes.
struct Uploads {
  std::string path_prefix;  // empty: there are none
  size_t max_bytes = 0;
};

struct Options {
  std::string listen_address;  // host:port
  // Empty: the server listens on this machine only.
  LiveIdentity tls = {};
  // Called once a minute, on the same thread as the handler.
  std::function<void()> every_minute = {};
  // Called as the handler is. Without it the server refuses POST requests.
  PostHandler on_post = {};
  // Whose body is read at all, by the header Authorization; called on the server's own thread. Others get 401. Without it everybody's.
  std::function<bool(std::string_view authorization)> may_post = {};
  // Likewise: whose body may have more than 16 KiB. Others get 413. Without it everybody's.
  std::function<bool(std::string_view authorization)> may_post_much = {};
  size_t max_body_bytes = 1 << 20;
  Uploads uploads = {};
  // 0: the handlers are called on the server's own thread, one at a time, and get a twentieth of a processor. Otherwise so many
  // are called at the same time, and get all that they need.
  int threads = 0;
  // What pages may load and do (Content-Security-Policy).
  std::string page_policy = "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'";
  std::optional<Api> api = {};
  // PEM. With `tls`, clients may show a certificate of these authorities. Another one fails the handshake.
  std::string client_authorities = {};
  // The answer to a request that is malformed (400), too slow (408) or too large (413, 431).
  std::function<Response(int status, const std::string& why)> refusal =
      [](int status, const std::string& why) { return Response{.status = status, .body = why + "\n"}; };
  // Lets a server without `tls` listen on any address. This is only for made-up data.
  bool allows_plain_text = false;
};

// What Start refuses whatever the machine does now: an address that is none, or that other machines can reach without a
// certificate.
absl::Status CheckOptions(const Options& options);

// Thread-safe.
class Server {
 public:
  // InvalidArgument: CheckOptions, or a certificate that cannot be used. Unavailable: the address is in use.
  static absl::StatusOr<std::unique_ptr<Server>> Start(Options options, Handler handler);
  // Takes no more requests, answers the calls that it has read, and ends all connections. It does not finish sending a page.
  virtual ~Server() = default;
  virtual int port() const = 0;
  // "127.0.0.1:8443": what it listens on, as a number. A name could lead a browser elsewhere.
  virtual std::string address() const = 0;
};

}  // namespace symbolon::http
