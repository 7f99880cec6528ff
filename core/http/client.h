#pragma once
// Requests to other web servers: those of an office's other programs, and those that have the ledger.
//
// Up to five redirects are followed, never from https to http or to another protocol. A request with credentials or a body is
// not sent on to another origin. https_proxy, http_proxy, all_proxy and no_proxy count as they do for curl, but no proxy gets a
// request for loopback, or a plain-http one with credentials or a body. Answers in gzip are unpacked.

#include <absl/status/statusor.h>

#include <chrono>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "base/bytes.h"

namespace symbolon::http {

inline constexpr size_t kUsualAnswerBytes = size_t{16} << 20;

struct Request {
  std::string url;  // http:// or https://
  std::string authorization = {};
  std::string content_type = {};  // empty: a GET request without a body
  Bytes body = {};
  std::chrono::seconds within = std::chrono::seconds(20);  // the whole answer must be there
  std::string accept = "*/*";
  // If it is above the usual limit, each 32 KiB that arrive also add a second to `within`.
  size_t max_answer_bytes = kUsualAnswerBytes;
};

struct Answer {
  int status = 0;
  Bytes body;  // It is unpacked.
};

// Asks once. Servers with https:// need a certificate that this machine trusts. Unavailable when
// there is no answer; messages have no more of the URL than the server. Thread-safe.
absl::StatusOr<Answer> Ask(const Request& request);

// Many files of one server. Up to 16 requests are on their way at the same time, and their connections stay open in between.
// Not thread-safe but for Cancel.
class Connection {
 public:
  // `folder`: the beginning of every URL. Authorities in `more_authorities` (PEM) are trusted beside those of this machine.
  // So is a server whose chain (PEM) `also_trusted` accepts; it is asked within Get, at each new connection. The server's name is
  // checked in any case.
  static absl::StatusOr<std::unique_ptr<Connection>> To(
      const std::string& folder, const std::string& more_authorities,
      std::function<bool(const std::string&)> also_trusted = {});
  virtual ~Connection() = default;

  // Answers in the order of the names. Unavailable when the server is silent for 20 seconds, or needs more than that for
  // each file that is on its way.
  absl::StatusOr<std::vector<Answer>> Get(std::span<const std::string> names) {
    return Get(names, kUsualAnswerBytes);
  }
  // Works like Get, with another Request::max_answer_bytes.
  virtual absl::StatusOr<std::vector<Answer>> Get(std::span<const std::string> names,
                                                  size_t max_answer_bytes) = 0;
  // Ends what is under way, and everything that comes later at once.
  virtual void Cancel() = 0;
};

}  // namespace symbolon::http
