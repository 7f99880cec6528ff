// What the client sends, and what it makes of the answers of other people's servers and proxies.

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <zlib.h>

#include <atomic>
#include <cstdlib>
#include <ctime>
#include <filesystem>
#include <fstream>
#include <latch>
#include <map>

#include "api/tls.h"
#include "http/client.h"
#include "tests/http/scripted_server.h"

namespace symbolon::http {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::EndsWith;
using testing::HasSubstr;
using testing::Not;
using testing::SizeIs;
using testing::StartsWith;

// The body, or why there is none.
std::string Outcome(const Request& request) {
  const absl::StatusOr<Answer> answer = Ask(request);
  return answer.ok() ? answer->body : answer.status().ToString();
}

std::string Echo(const std::string& target) {
  return Reply(200, target);
}

// /307/LOCATION redirects with this status; everything else is echoed.
std::string Redirecting(const std::string& target) {
  if (!target.starts_with("/30")) return Echo(target);
  return Reply(std::stoi(target.substr(1, 3)), "moved", "Location: " + target.substr(5) + "\r\n");
}

std::string Gzip(std::string text) {
  z_stream stream{};
  deflateInit2(&stream, Z_BEST_SPEED, Z_DEFLATED, 16 + MAX_WBITS, 8, Z_DEFAULT_STRATEGY);
  std::string packed(deflateBound(&stream, text.size()), '\0');
  stream.next_in = reinterpret_cast<Bytef*>(text.data());
  stream.avail_in = text.size();
  stream.next_out = reinterpret_cast<Bytef*>(packed.data());
  stream.avail_out = packed.size();
  deflate(&stream, Z_FINISH);
  packed.resize(stream.total_out);
  deflateEnd(&stream);
  return packed;
}

class RequestTest : public testing::Test {
 public:
  RequestTest() {
    for (const char* name :
         {"http_proxy", "https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY", "no_proxy", "NO_PROXY"}) {
      Set(name, "");
    }
    std::ofstream(authority_file_) << authority_.certificate;
    Set("SSL_CERT_FILE", authority_file_);
  }
  ~RequestTest() override {
    for (const auto& [name, value] : before_) setenv(name.c_str(), value.c_str(), 1);
    if (before_["SSL_CERT_FILE"].empty()) unsetenv("SSL_CERT_FILE");
    std::filesystem::remove(authority_file_);
  }

 protected:
  void Set(const char* name, const std::string& value) {
    const char* const before = std::getenv(name);
    before_.try_emplace(name, before != nullptr ? before : "");
    setenv(name, value.c_str(), 1);
  }
  TlsIdentity IdentityOf(const std::string& name) const {
    return api::IssueCertificate(
               authority_,
               {.common_name = "web", .dns_names = {name}, .server = true, .now_s = now_, .days = 1})
        ->identity;
  }
  // To the client this is no loopback address, and yet it leads to no other machine.
  static std::string FarUrlOf(const ScriptedServer& server, const char* scheme = "http") {
    return fmt::format("{}://0.0.0.0:{}/list", scheme, server.port());
  }

  const int64_t now_ = std::time(nullptr);
  const api::GeneratedAuthority authority_ = *api::CreateAuthority("THA-DOPA", now_, 1);
  const std::string authority_file_ = fmt::format("{}symbolon-authority-{}", testing::TempDir(), getpid());
  std::map<std::string, std::string> before_;
  ScriptedServer server_{Redirecting};
};

TEST_F(RequestTest, SaysWhoAsksAndForWhat) {
  EXPECT_EQ(Outcome({.url = server_.Url("/a?b"), .accept = "text/x"}), "/a?b");
  EXPECT_THAT(
      server_.requests(),
      ElementsAre(AllOf(StartsWith("GET /a?b HTTP/1.1\r\n"), HasSubstr("\r\nAccept: text/x\r\n"),
                        HasSubstr("\r\nUser-Agent: symbolon/"), HasSubstr("\r\nAccept-Encoding: gzip\r\n"),
                        Not(HasSubstr("Authorization")), Not(HasSubstr("Content-Type")))));
}

TEST_F(RequestTest, NamesAnIpv6HostInBrackets) {
  const ScriptedServer server(Echo, {}, "[::1]");
  if (server.port() == 0) GTEST_SKIP() << "this machine has no IPv6";
  Set("http_proxy", server_.Url());  // not for loopback
  EXPECT_EQ(Outcome({.url = server.Url("/a")}), "/a");
  EXPECT_THAT(server.requests(),
              ElementsAre(HasSubstr(fmt::format("\r\nHost: [::1]:{}\r\n", server.port()))));
}

TEST_F(RequestTest, SendsNothingThatCouldAddLinesOrIsNoHttp) {
  const std::string server = server_.Url().substr(7);
  for (const Request& request :
       std::initializer_list<Request>{{.url = server_.Url("/a\r\nX: y")},
                                      {.url = server_.Url("/a"), .authorization = "Bearer a\r\nX: y"},
                                      {.url = "http://user:secret@" + server},
                                      {.url = "gopher://" + server},
                                      {.url = "file://" + authority_file_}}) {
    EXPECT_THAT(Outcome(request), AllOf(StartsWith("INVALID_ARGUMENT"), Not(HasSubstr("secret"))))
        << request.url;
  }
  EXPECT_EQ(server_.connections(), 0u);
}

TEST_F(RequestTest, FollowsFiveRedirects) {
  const ScriptedServer other(Redirecting, IdentityOf("localhost"));
  const std::string five = "/301//302//303/" + other.Url("/307//308//there");
  EXPECT_EQ(Outcome({.url = server_.Url(five)}), "/there");
  EXPECT_THAT(Outcome({.url = server_.Url("/301/" + five)}), HasSubstr("more than 5 redirects"));
}

TEST_F(RequestTest, FollowsNoRedirectToLessThanItHas) {
  const ScriptedServer safe(Redirecting, IdentityOf("localhost"));
  const ScriptedServer plain(Echo);
  // Also when it has begun with http.
  for (const std::string& start : {std::string(), server_.Url("/301/")}) {
    EXPECT_THAT(Outcome({.url = start + safe.Url("/301/" + plain.Url("/a"))}),
                HasSubstr("from https to http"));
  }
  for (const std::string& target : {"ftp" + plain.Url("/a").substr(4), "file://" + authority_file_}) {
    EXPECT_THAT(Outcome({.url = server_.Url("/301/" + target)}),
                AllOf(StartsWith("UNAVAILABLE"), HasSubstr("redirect is not followed")));
  }
  EXPECT_EQ(plain.connections(), 0u);
}

TEST_F(RequestTest, CredentialsAndBodiesStayWithTheirOrigin) {
  const ScriptedServer other(Echo);
  const std::string other_name = fmt::format("http://localhost:{}/a", server_.port());
  for (const std::string& target : {other.Url("/a"), other_name}) {
    for (const std::string status : {"/301/", "/303/", "/307/"}) {
      const std::string url = server_.Url(status + target);
      EXPECT_THAT(Outcome({.url = url, .authorization = "Bearer secret"}), HasSubstr("credentials and data"));
      EXPECT_THAT(Outcome({.url = url, .content_type = "text/plain", .body = "secret"}),
                  HasSubstr("credentials and data"));
    }
  }
  EXPECT_EQ(other.connections(), 0u);

  Request post{server_.Url("/308//new"), "Bearer secret", "text/plain", Bytes("a\0b", 3)};
  EXPECT_EQ(Outcome(post), "/new");
  EXPECT_THAT(server_.requests().back(),
              AllOf(StartsWith("POST /new "), HasSubstr("Authorization: Bearer secret"),
                    HasSubstr("Content-Type: text/plain"), EndsWith(post.body)));
  post.url = server_.Url("/303//result");
  EXPECT_EQ(Outcome(post), "/result");
  EXPECT_THAT(server_.requests().back(), AllOf(StartsWith("GET /result "), Not(HasSubstr("Content-"))));
}

TEST_F(RequestTest, BelievesOnlyACertificateOfAKnownAuthorityForThisName) {
  const ScriptedServer right(Echo, IdentityOf("localhost")), wrong(Echo, IdentityOf("other.example"));
  EXPECT_EQ(Outcome({.url = right.Url("/a")}), "/a");
  EXPECT_THAT(Outcome({.url = wrong.Url("/a")}), HasSubstr("subject name"));
  unsetenv("SSL_CERT_FILE");
  EXPECT_THAT(Outcome({.url = right.Url("/a")}), HasSubstr("issuer certificate"));
}

TEST_F(RequestTest, AsksThroughTheProxyUnlessTheHostIsExceptedOrLoopback) {
  const ScriptedServer proxy([](const std::string& target) {
    return target.ends_with("/moved") ? Reply(301, "", "Location: /list\r\n")
                                      : Reply(200, "proxy: " + target);
  });
  Set("http_proxy", proxy.Url());
  const std::string far = FarUrlOf(server_);
  EXPECT_EQ(Outcome({.url = far + "/moved"}), "proxy: " + far);
  EXPECT_EQ(Outcome({.url = server_.Url("/301/" + far)}), "proxy: " + far);
  for (const char* host : {"127.0.0.1", "127.1", "localhost", "LocalHost", "office.localhost"}) {
    EXPECT_EQ(Outcome({.url = fmt::format("http://{}:{}/list", host, server_.port())}), "/list") << host;
  }
  Set("no_proxy", "other.example,0.0.0.0");
  EXPECT_EQ(Outcome({.url = far}), "/list");
}

TEST_F(RequestTest, GivesAProxyNoCredentialsOrDataInClear) {
  const ScriptedServer proxy(Echo);
  const std::string far = FarUrlOf(server_);
  for (const char* variable : {"http_proxy", "all_proxy"}) {
    Set(variable, proxy.Url());
    EXPECT_EQ(Outcome({.url = far, .authorization = "Bearer secret"}), "/list");
    EXPECT_EQ(Outcome({.url = far, .content_type = "text/plain", .body = "secret"}), "/list");
    Set(variable, "");
  }
  EXPECT_TRUE(proxy.requests().empty());
}

TEST_F(RequestTest, HttpsGoesThroughATunnel) {
  const ScriptedServer proxy(Echo, IdentityOf("lists.example"));
  Set("https_proxy", fmt::format("http://127.0.0.1:{}", proxy.port()));
  // The far end is checked as without a proxy.
  EXPECT_THAT(Outcome({.url = FarUrlOf(server_, "https"), .authorization = "Bearer secret"}),
              HasSubstr("subject name"));
  EXPECT_THAT(proxy.requests(), ElementsAre(AllOf(StartsWith("CONNECT 0.0.0.0:"), Not(HasSubstr("secret")))));
  const ScriptedServer to_the_right_one(
      Echo,
      api::IssueCertificate(
          authority_, {.common_name = "0.0.0.0", .dns_names = {}, .server = true, .now_s = now_, .days = 1})
          ->identity);
  Set("https_proxy", fmt::format("http://127.0.0.1:{}", to_the_right_one.port()));
  EXPECT_EQ(Outcome({.url = FarUrlOf(server_, "https")}), "/list");
  EXPECT_EQ(server_.connections(), 0u);
}

TEST_F(RequestTest, NamesAProxyThatRefusesButNotItsPassword) {
  const ScriptedServer proxy([](const std::string&) { return Reply(407); });
  Set("https_proxy", fmt::format("http://user:secret@127.0.0.1:{}", proxy.port()));
  EXPECT_THAT(Outcome({.url = FarUrlOf(server_, "https")}),
              HasSubstr("proxy refuses the connection with HTTP status 407"));
  Set("https_proxy", fmt::format("unknown://user:secret@127.0.0.1:{}", proxy.port()));
  EXPECT_THAT(Outcome({.url = FarUrlOf(server_, "https")}),
              AllOf(HasSubstr("https_proxy"), Not(HasSubstr("secret")), Not(HasSubstr("/list"))));
}

TEST_F(RequestTest, TheLimitOfSizeIsForTheUnpackedAnswer) {
  const ScriptedServer server([](const std::string& target) {
    return Reply(200, Gzip(std::string(std::stoul(target.substr(1)), 'a')), "Content-Encoding: gzip\r\n");
  });
  EXPECT_TRUE(Outcome({.url = server.Url("/16777216")}) == std::string(16 << 20, 'a'));
  EXPECT_THAT(Outcome({.url = server.Url("/16777217")}).substr(0, 200), HasSubstr("more than 16 MiB"));
}

TEST_F(RequestTest, GivesUpOnAnAnswerThatDoesNotEnd) {
  const ScriptedServer server(
      [](const std::string&) { return "HTTP/1.1 200 -\r\nContent-Length: 9\r\n\r\nhalf"; });
  EXPECT_THAT(Outcome({.url = server.Url("/a"), .within = std::chrono::seconds(1)}),
              AllOf(StartsWith("UNAVAILABLE"), HasSubstr("within 1 s")));
}

std::vector<std::string> Numbers(int count) {
  std::vector<std::string> names(count);
  for (int i = 0; i < count; ++i) names[i] = std::to_string(i);
  return names;
}

void ExpectAllFiles(Connection& connection, const std::vector<std::string>& names) {
  const auto answers = connection.Get(names);
  ASSERT_TRUE(answers.ok()) << answers.status();
  ASSERT_THAT(*answers, SizeIs(names.size()));
  for (size_t i = 0; i < names.size(); ++i) EXPECT_EQ((*answers)[i].body, "/" + names[i]);
}

TEST_F(RequestTest, SixteenFilesAreOnTheirWayAtOnceAndTheirConnectionsAreKept) {
  std::atomic<int> asked = 0;
  std::latch all(16);
  const ScriptedServer server([&](const std::string& target) {
    if (++asked <= 16) all.arrive_and_wait();
    return Echo(target);
  });
  const auto connection = *Connection::To(server.Url(), "");
  for (int round = 0; round < 2; ++round) ExpectAllFiles(*connection, Numbers(40));
  EXPECT_EQ(server.connections(), 16u);
}

TEST_F(RequestTest, FilesThatAServerDoesNotGiveAtOnceAreAskedForAgain) {
  for (const std::string& refusal :
       {Reply(503), Reply(429), std::string("HTTP/1.1 200 -\r\nContent-Length: x\r\n\r\n")}) {
    std::atomic<bool> refused = false;
    const ScriptedServer server([&](const std::string& target) {
      return target == "/7" && !refused.exchange(true) ? refusal : Echo(target);
    });
    ExpectAllFiles(**Connection::To(server.Url(), ""), Numbers(20));
  }
}

TEST_F(RequestTest, AMirrorFollowsASourceThatHasMoved) {
  const ScriptedServer moved(Echo, IdentityOf("localhost"));
  unsetenv("SSL_CERT_FILE");
  const std::string damaged = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
  ExpectAllFiles(**Connection::To(server_.Url("/301/" + moved.Url()), damaged + authority_.certificate),
                 Numbers(20));
}

TEST_F(RequestTest, CancelEndsAWaitForAnAnswer) {
  std::unique_ptr<Connection> connection;
  const ScriptedServer server([&](const std::string&) {
    connection->Cancel();
    return "HTTP/1.1 200";
  });
  connection = *Connection::To(server.Url(), "");
  EXPECT_EQ(connection->Get(Numbers(1)).status(), absl::UnavailableError("cancelled"));
}

}  // namespace
}  // namespace symbolon::http
