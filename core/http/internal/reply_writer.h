#pragma once
// Writes the response to one request, and finds out beforehand whether the client still waits for it.

#include <poll.h>

#include <boost/asio/awaitable.hpp>
#include <boost/asio/buffer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>

namespace symbolon::http::internal {

// Not thread-safe. Nothing else may use the stream during a call.
template <typename Stream>
class ReplyWriter {
 public:
  using Body = boost::beast::http::string_body;

  explicit ReplyWriter(Stream& stream) : stream_(stream) {}

  // Whether the client has closed the connection. It never blocks.
  //
  // A client that has only finished sending looks like one that has gone, until it is sent something. So it gets the
  // first byte of the response early, which is always the same. If it has gone, its machine resets the connection.
  bool ClientHasGone() {
    constexpr int kMayProbe = POLLRDHUP | POLLOUT;
    if (!has_begun_ && (Events() & kMayProbe) == kMayProbe) {
      boost::system::error_code error;
      has_begun_ = stream_.write_some(boost::asio::buffer("H", 1), error) == 1;
    }
    return (Events() & (POLLHUP | POLLERR)) != 0;
  }

  // Throws boost::system::system_error if the client has gone, or is too slow.
  boost::asio::awaitable<void> Write(boost::beast::http::response<Body> response) {
    boost::beast::http::response_serializer<Body> rest(response);
    if (has_begun_) {
      boost::system::error_code error;
      rest.next(error, [](boost::system::error_code&, const auto&) {});
      rest.consume(1);
    }
    co_await boost::beast::http::async_write(stream_, rest, boost::asio::use_awaitable);
  }

 private:
  int Events() {
    pollfd connection{.fd = boost::beast::get_lowest_layer(stream_).socket().native_handle(),
                      .events = POLLRDHUP | POLLOUT,
                      .revents = 0};
    return poll(&connection, 1, /*timeout=*/0) == 1 ? connection.revents : 0;
  }

  Stream& stream_;
  bool has_begun_ = false;  // The first byte was sent.
};

}  // namespace symbolon::http::internal
