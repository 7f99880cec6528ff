#pragma once
// Runs one HTTP request through libcurl, and follows its redirects. libcurl's redirect handling is not used, because it
// would resend the body to any server, and cannot forbid only the redirects from https to http.

#include <absl/status/statusor.h>

#include <array>
#include <memory>
#include <string>

#include "http/client.h"
#include "http/internal/authorities.h"
#include "http/internal/libcurl.h"
#include "http/internal/url.h"

namespace symbolon::http::internal {

// Not thread-safe.
class Transfer {
 public:
  // Starts the request, which progresses while the caller drives `multi`. All arguments must outlive the transfer.
  // Fails with InvalidArgument if the request cannot be sent.
  static absl::StatusOr<std::unique_ptr<Transfer>> Start(CURLM* multi, Authorities* authorities,
                                                         const Request* request);
  ~Transfer();
  Transfer(const Transfer&) = delete;
  Transfer& operator=(const Transfer&) = delete;

  CURL* handle() const { return easy_.get(); }
  // Call it when `multi` reports the handle as done. Returns true if the answer has arrived, and false if the transfer
  // follows a redirect. Fails with Unavailable if there will be no answer.
  absl::StatusOr<bool> OnDone(CURLcode result);
  Answer& answer() { return answer_; }
  // Whether more of the body has come since the last call.
  bool HasProgressed();
  // Returns an Unavailable error that names the current server.
  absl::Status Failure(const std::string& why) const;

 private:
  Transfer(CURLM* multi, const Request* request, Url url);
  absl::Status Send();
  absl::Status Redirect(const std::string& location);
  absl::Status NoAnswer(CURLcode result) const;
  static size_t OnBody(char* bytes, size_t size, size_t count, void* self);

  CURLM* const multi_;
  const Request* const request_;
  Url url_;
  bool post_;
  int redirects_ = 0;
  Answer answer_;
  bool is_running_ = false;
  bool progressed_ = false;
  bool too_large_ = false;
  std::array<char, CURL_ERROR_SIZE> detail_{};
  std::unique_ptr<curl_slist, ReleaseList> headers_;
  std::unique_ptr<CURL, ReleaseEasy> easy_;
};

}  // namespace symbolon::http::internal
