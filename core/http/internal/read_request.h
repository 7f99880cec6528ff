#pragma once
// Reads the requests of one connection, within limits of size and time.

#include <fmt/format.h>

#include <algorithm>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <chrono>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>

#include "http/server.h"

namespace symbolon::http::internal {

// The timeout for reading a header, for each pause in a body, and for writing a small response.
inline constexpr auto kPatience = std::chrono::seconds(10);
inline constexpr size_t kLeastBytesPerSecond = 32 << 10;
inline constexpr size_t kMaxHeaderBytes = 8 << 10;

// The HTTP status and message that tell the client why its request was not read.
struct Unread {
  int status = 400;
  std::string why;
};

// The methods throw boost::system::system_error if the connection is closed or idle, so that no response is needed.
template <typename Stream>
class RequestReader {
 public:
  using Body = boost::beast::http::string_body;

  // `uploads` must outlive the reader.
  RequestReader(Stream& stream, size_t max_body_bytes, const Uploads& uploads)
      : stream_(stream), usual_limit_(max_body_bytes), uploads_(uploads), timer_(stream.get_executor()) {}

  // Returns the request, as far as it was read.
  boost::beast::http::request<Body>& request() { return parser_->get(); }

  // Begins the next request.
  boost::asio::awaitable<std::optional<Unread>> ReadHeader() {
    parser_.emplace();
    parser_->header_limit(kMaxHeaderBytes);
    SetLimit(std::max(usual_limit_, uploads_.max_bytes));
    CancelAt(Clock::now() + kPatience);
    co_await boost::beast::http::async_read_header(stream_, buffer_, *parser_, KeepError());
    if (uploads_.path_prefix.empty() || !request().target().starts_with(uploads_.path_prefix))
      SetLimit(usual_limit_);
    if (!error_ && parser_->content_length().value_or(0) > max_body_bytes_)
      error_ = boost::beast::http::error::body_limit;
    co_return WhyUnread();
  }

  boost::asio::awaitable<std::optional<Unread>> ReadBody() {
    if (!parser_->is_done() && boost::beast::iequals(request()["Expect"], "100-continue")) {
      boost::beast::http::response<Body> go_on(boost::beast::http::status::continue_, request().version());
      Connection().expires_after(kPatience);
      co_await boost::beast::http::async_write(stream_, go_on, boost::asio::use_awaitable);
    }
    if (!parser_->is_done()) buffer_.reserve(kBodyReadBytes);
    const Clock::time_point start = Clock::now();
    while (!parser_->is_done() && !error_) {
      const std::chrono::seconds earned(request().body().size() / kLeastBytesPerSecond);
      CancelAt(std::min(Clock::now(), start + earned) + kPatience);
      co_await boost::beast::http::async_read_some(stream_, buffer_, *parser_, KeepError());
    }
    co_return WhyUnread();
  }

  // Sends the final response, and drains the input. Closing with unread input would reset the connection, and the
  // client could lose the response.
  boost::asio::awaitable<void> EndWith(boost::beast::http::response<Body> last) {
    last.keep_alive(false);
    Connection().expires_after(kPatience);
    co_await boost::beast::http::async_write(stream_, last, boost::asio::use_awaitable);
    Connection().socket().shutdown(boost::asio::socket_base::shutdown_send, error_);
    Connection().expires_after(kLinger);
    buffer_.clear();
    while (!error_) co_await Connection().async_read_some(buffer_.prepare(kBodyReadBytes), KeepError());
  }

 private:
  using Clock = std::chrono::steady_clock;
  static constexpr size_t kBodyReadBytes = 16 << 10;
  static constexpr auto kLinger = std::chrono::seconds(2);

  boost::beast::tcp_stream& Connection() { return boost::beast::get_lowest_layer(stream_); }
  auto KeepError() { return boost::asio::redirect_error(boost::asio::use_awaitable, error_); }

  void SetLimit(size_t bytes) {
    max_body_bytes_ = bytes;
    parser_->body_limit(bytes);
  }

  // Cancels the read at `time`. The stream's built-in timeout would close the socket before an error response is sent.
  void CancelAt(Clock::time_point time) {
    Connection().expires_never();
    reading_ = std::make_shared<bool>();
    timer_.expires_at(time);
    timer_.async_wait([this, reading = std::weak_ptr(reading_)](boost::system::error_code cancelled) {
      if (cancelled || reading.expired()) return;
      is_late_ = true;
      Connection().cancel();
    });
  }

  std::optional<Unread> WhyUnread() {
    using boost::beast::http::error;
    reading_.reset();
    if (!error_) return std::nullopt;
    if (is_late_ && parser_->got_some()) {
      return Unread{
          408, fmt::format("the request is too slow: it may pause for {} s, and must bring {} KiB a second",
                           kPatience.count(), kLeastBytesPerSecond >> 10)};
    }
    if (error_ == error::body_limit)
      return Unread{413, fmt::format("the request's body is longer than {} bytes", max_body_bytes_)};
    if (error_ == error::header_limit)
      return Unread{431, fmt::format("the request's header is longer than {} bytes", kMaxHeaderBytes)};
    const bool has_gone = error_ == error::end_of_stream || error_ == error::partial_message ||
                          error_.category() != make_error_code(error::bad_method).category();
    if (has_gone) throw boost::system::system_error(error_);
    return Unread{400, "this is no HTTP/1.1 request: " + error_.message()};
  }

  Stream& stream_;
  const size_t usual_limit_;
  const Uploads& uploads_;
  size_t max_body_bytes_ = 0;  // This limit applies to the present request.
  boost::beast::flat_buffer buffer_;
  std::optional<boost::beast::http::request_parser<Body>> parser_;
  boost::system::error_code error_;
  boost::asio::steady_timer timer_;
  std::shared_ptr<bool> reading_;  // reset when the read finishes, so that a late timer does nothing
  bool is_late_ = false;
};

}  // namespace symbolon::http::internal
