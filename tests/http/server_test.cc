#include "http/server.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/asio/connect.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <ctime>
#include <filesystem>
#include <list>

#include "api/tls.h"

namespace symbolon::http {
namespace {

namespace asio = boost::asio;
namespace wire = boost::beast::http;
using asio::ip::tcp;
using testing::HasSubstr;

class HttpServerTest : public testing::Test {
 protected:
  void Start(Options options = {.listen_address = "127.0.0.1:0"}) {
    auto started = Server::Start(std::move(options), [](std::string_view path) -> Response {
      if (path == "/large") return {.body = Bytes(size_t{4} << 20, 'l')};
      if (path != "/page") return {.status = 404};
      return {.body = "page", .is_final = true};
    });
    ASSERT_TRUE(started.ok()) << started.status();
    server_ = *std::move(started);
  }
  tcp::socket Connect() {
    tcp::socket socket(context_);
    socket.connect({asio::ip::make_address("127.0.0.1"), static_cast<uint16_t>(server_->port())});
    return socket;
  }
  template <typename Stream>
  static wire::response<wire::string_body> Ask(Stream& stream, wire::verb method, const char* path) {
    wire::write(stream, wire::request<wire::empty_body>(method, path, 11));
    boost::beast::flat_buffer buffer;
    wire::response_parser<wire::string_body> parser;
    parser.skip(method == wire::verb::head);
    parser.body_limit(size_t{8} << 20);
    wire::read(stream, buffer, parser);
    return parser.release();
  }

  asio::io_context context_;
  std::unique_ptr<Server> server_;
};

TEST_F(HttpServerTest, AnswersOnOneConnectionAndSaysWhatMayBeKept) {
  Start();
  tcp::socket socket = Connect();
  const auto page = Ask(socket, wire::verb::get, "/page?any=thing");
  EXPECT_EQ(page.result_int(), 200u);
  EXPECT_EQ(page.body(), "page");
  EXPECT_THAT(std::string(page[wire::field::cache_control]), HasSubstr("immutable"));
  EXPECT_EQ(Ask(socket, wire::verb::head, "/page")[wire::field::content_length], "4");
  EXPECT_EQ(Ask(socket, wire::verb::get, "/other").result_int(), 404u);
  EXPECT_EQ(Ask(socket, wire::verb::post, "/page").result_int(), 405u);
  EXPECT_EQ(Ask(socket, wire::verb::get, "?page").result_int(), 400u);
  EXPECT_EQ(Ask(socket, wire::verb::get, "/large").body().size(), size_t{4} << 20);
}

TEST_F(HttpServerTest, WithoutACertificateItListensOnThisMachineOnly) {
  const auto open =
      Server::Start({.listen_address = "0.0.0.0:0"}, [](std::string_view) { return Response(); });
  EXPECT_TRUE(absl::IsInvalidArgument(open.status()));
  EXPECT_THAT(std::string(open.status().message()), HasSubstr("give it a certificate"));
}

TEST_F(HttpServerTest, SilentAndSlowClientsKeepNobodyWaiting) {
  Start();
  std::list<tcp::socket> silent;
  for (int i = 0; i < 600; ++i) {
    silent.push_back(Connect());
    if (i % 2 == 0) asio::write(silent.back(), asio::buffer("GET /pa", 7));
    if (i % 10 == 0) asio::write(silent.back(), asio::buffer(std::string("GET /large HTTP/1.1\r\n\r\n")));
  }
  tcp::socket socket = Connect();
  EXPECT_EQ(Ask(socket, wire::verb::get, "/page").body(), "page");
}

// Each open connection costs a file, and a node without files ends.
TEST_F(HttpServerTest, HasFewOpenFilesHoweverManyAsk) {
  Start();
  const auto open_files = [] {
    const std::filesystem::directory_iterator files("/proc/self/fd");
    return std::distance(begin(files), end(files));
  };
  const auto before = open_files();
  std::list<tcp::socket> clients;
  for (int i = 0; i < 600; ++i) {
    clients.push_back(Connect());
    asio::write(clients.back(), asio::buffer(std::string("GET /large HTTP/1.1\r\n\r\n")));
  }
  tcp::socket socket = Connect();
  EXPECT_EQ(Ask(socket, wire::verb::get, "/page").body(), "page");
  EXPECT_LT(open_files() - before - 601, 550);
}

TEST_F(HttpServerTest, OnlyUploadsMayBeLongerThanOtherBodies) {
  Start({.listen_address = "127.0.0.1:0",
         .on_post = [](const Post&) { return Response(); },
         .max_body_bytes = 10,
         .uploads = {"/file/", 100}});
  const auto status_of = [&](const char* path, size_t bytes, bool is_chunked) {
    wire::request<wire::string_body> request(wire::verb::post, path, 11, std::string(bytes, 'b'));
    is_chunked ? request.chunked(true) : request.prepare_payload();
    tcp::socket socket = Connect();
    wire::write(socket, request);
    boost::beast::flat_buffer buffer;
    wire::response<wire::string_body> response;
    wire::read(socket, buffer, response);
    return response.result_int();
  };
  for (const bool is_chunked : {false, true}) {
    EXPECT_EQ(status_of("/other", 10, is_chunked), 200u);
    EXPECT_EQ(status_of("/other", 11, is_chunked), 413u);
    EXPECT_EQ(status_of("/file/a", 100, is_chunked), 200u);
    EXPECT_EQ(status_of("/file/a", 101, is_chunked), 413u);
  }
}

TEST_F(HttpServerTest, TakesWhatProgramsSendIfItIsNotTooLong) {
  Start({.listen_address = "127.0.0.1:0", .on_post = [](const Post& post) -> Response {
           return {.body = Bytes(post.path) + " " + Bytes(post.authorization) + " " + Bytes(post.body)};
         }});
  const auto send = [](tcp::socket socket, const std::string& body) {
    wire::request<wire::string_body> request(wire::verb::post, "/in?a", 11, body);
    request.set(wire::field::authorization, "Bearer x");
    request.prepare_payload();
    boost::system::error_code error;
    wire::write(socket, request, error);
    boost::beast::flat_buffer buffer;
    wire::response<wire::string_body> response;
    wire::read(socket, buffer, response, error);
    return error ? "closed" : response.body();
  };
  EXPECT_EQ(send(Connect(), "text"), "/in Bearer x text");
  EXPECT_EQ(send(Connect(), std::string((1 << 20) + 1, 'l')),
            "the request's body is longer than 1048576 bytes\n");
  tcp::socket socket = Connect();
  EXPECT_EQ(Ask(socket, wire::verb::get, "/page").body(), "page");
}

TEST_F(HttpServerTest, SpeaksTls) {
  const auto now = static_cast<int64_t>(std::time(nullptr));
  const auto authority = api::CreateAuthority("THA-DOPA", now, 1);
  ASSERT_TRUE(authority.ok());
  const auto certificate = api::IssueCertificate(
      *authority,
      {.common_name = "web", .dns_names = {"localhost"}, .server = true, .now_s = now, .days = 1});
  ASSERT_TRUE(certificate.ok());
  Start({"127.0.0.1:0", certificate->identity});
  asio::ssl::context tls(asio::ssl::context::tls_client);
  tls.add_certificate_authority(asio::buffer(authority->certificate));
  tls.set_verify_mode(asio::ssl::verify_peer);
  asio::ssl::stream<tcp::socket> stream(Connect(), tls);
  stream.handshake(asio::ssl::stream_base::client);
  EXPECT_EQ(Ask(stream, wire::verb::get, "/page").body(), "page");
}

}  // namespace
}  // namespace symbolon::http
