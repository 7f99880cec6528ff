#pragma once
// One request on its way through libcurl, with the redirects that it follows. libcurl does not follow them itself: it would
// send a body on to any server, and cannot be told that only the step from https to http is forbidden.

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
  // The request goes on while `multi` is driven. All arguments must outlive the transfer. InvalidArgument: the request
  // cannot be sent.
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
  // Returns unavailable, with the name of the server that is being asked.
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
