#include "http/server.h"

#include <fmt/format.h>
#include <pthread.h>
#include <sys/resource.h>
#include <time.h>
#include <unistd.h>

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <boost/beast/ssl.hpp>
#include <chrono>
#include <list>
#include <optional>
#include <thread>
#include <type_traits>
#include <utility>

#include "base/status_macros.h"
#include "http/internal/read_request.h"
#include "http/internal/reply_writer.h"

namespace symbolon::http {
namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace wire = boost::beast::http;
using asio::use_awaitable;
using asio::ip::tcp;
using internal::kLeastBytesPerSecond;
using internal::kPatience;

// Answers that are on their way, together.
constexpr size_t kMaxAnswerBytes = 64 << 20;
// Who follows the ledger must not take the processor from the node's other work: this thread runs a twentieth of the
// time. What it leaves counts for a second, and nobody waits longer than that for its sake.
constexpr int kNiceness = 10;
constexpr int kRestForEachWork = 20;
constexpr auto kLongestRest = std::chrono::seconds(1);
// A connection rests once for so much work. If each of its files had to wait, a mirror would never have them all.
constexpr auto kWorkAtOnce = std::chrono::milliseconds(1);

using Clock = std::chrono::steady_clock;
using Asked = wire::request<wire::string_body>;
using Wire = wire::response<wire::string_body>;

// A mirror keeps two connections open. Most files that the process may open are for its other work.
size_t MaxConnections() {
  rlimit files = {};
  getrlimit(RLIMIT_NOFILE, &files);
  return std::clamp<rlim_t>(files.rlim_cur / 4, 256, 512);
}

std::string_view ViewOf(beast::string_view text) {
  return {text.data(), text.size()};
}

std::chrono::nanoseconds WorkOfThisThread() {
  timespec time = {};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
  return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

Wire ToWire(const Asked& request, Response response, const std::string& page_policy) {
  Wire out(static_cast<wire::status>(response.status), request.version());
  out.keep_alive(request.keep_alive());
  out.set(wire::field::content_type, beast::string_view(response.type.data(), response.type.size()));
  if (response.for_all_pages) out.set(wire::field::access_control_allow_origin, "*");
  out.set(wire::field::cache_control, response.is_final ? "public, max-age=31536000, immutable" : "no-cache");
  if (response.is_secret) out.set(wire::field::cache_control, "no-store");
  out.set("X-Content-Type-Options", "nosniff");
  out.set("Content-Security-Policy", page_policy);
  out.set("Referrer-Policy", "no-referrer");
  out.set("Cross-Origin-Opener-Policy", "same-origin");
  if (response.status == 405) out.set(wire::field::allow, response.allow);
  if (response.status == 401) out.set(wire::field::www_authenticate, "Bearer");
  if (response.status == 429) out.set(wire::field::retry_after, std::to_string(response.retry_after_s));
  const size_t size = response.body.size();
  if (request.method() != wire::verb::head) out.body() = std::move(response.body);
  out.content_length(size);
  return out;
}

absl::StatusOr<asio::ssl::context> MakeTls(const TlsIdentity& identity,
                                           const std::string& client_authorities) {
  asio::ssl::context tls(asio::ssl::context::tls_server);
  tls.set_options(asio::ssl::context::no_tlsv1 | asio::ssl::context::no_tlsv1_1);
  boost::system::error_code error;
  tls.use_certificate_chain(asio::buffer(identity.certificate_chain), error);
  if (!error) tls.use_private_key(asio::buffer(identity.private_key), asio::ssl::context::pem, error);
  if (error)
    return absl::InvalidArgumentError("the certificate or its key cannot be used: " + error.message());
  if (client_authorities.empty()) return tls;
  tls.add_certificate_authority(asio::buffer(client_authorities), error);
  if (error) return absl::InvalidArgumentError("the clients' authorities cannot be used: " + error.message());
  tls.set_verify_mode(asio::ssl::verify_peer);
  const unsigned char sessions =
      0;  // OpenSSL resumes no session of a verified client without a name for them
  SSL_CTX_set_session_id_context(tls.native_handle(), &sessions, 1);
  return tls;
}

Bytes ClientCertificateOf(SSL* connection) {
  const X509* const certificate = SSL_get0_peer_certificate(connection);
  if (certificate == nullptr) return {};
  Bytes der(static_cast<size_t>(i2d_X509(certificate, nullptr)), '\0');
  auto* out = reinterpret_cast<unsigned char*>(der.data());
  i2d_X509(certificate, &out);
  return der;
}

// A subscriber has a whole /64.
Bytes PeerOf(const tcp::socket& socket) {
  boost::system::error_code has_gone;
  const asio::ip::address address = socket.remote_endpoint(has_gone).address();
  const asio::ip::address_v6 wide =
      address.is_v6() ? address.to_v6() : asio::ip::make_address_v6(asio::ip::v4_mapped, address.to_v4());
  const auto bytes = wide.to_bytes();
  return wide.is_v4_mapped() ? Bytes(bytes.end() - 4, bytes.end()) : Bytes(bytes.begin(), bytes.begin() + 8);
}

Incoming IncomingOf(const Asked& asked, ByteView client_certificate, ByteView peer) {
  const std::string_view target = ViewOf(asked.target());
  return {ViewOf(asked.method_string()),
          target.substr(0, target.find('?')),
          ViewOf(asked[wire::field::authorization]),
          ViewOf(asked["Idempotency-Key"]),
          client_certificate,
          asked.body(),
          peer,
          ViewOf(asked[wire::field::content_encoding])};
}

class BeastServer final : public Server {
 public:
  BeastServer(Options options, Handler handler)
      : identity_(std::move(options.tls)),
        handler_(std::move(handler)),
        on_post_(std::move(options.on_post)),
        may_post_(std::move(options.may_post)),
        may_post_much_(std::move(options.may_post_much)),
        api_(std::move(options.api)),
        refusal_(std::move(options.refusal)),
        client_authorities_(std::move(options.client_authorities)),
        max_body_bytes_(on_post_ || api_ ? options.max_body_bytes : 0),
        uploads_(std::move(options.uploads)),
        page_policy_(std::move(options.page_policy)),
        every_minute_(std::move(options.every_minute)) {
    if (options.threads > 0) workers_.emplace(options.threads);
  }

  ~BeastServer() override {
    asio::post(context_, [this] { BeginToStop(); });
    if (thread_.joinable()) thread_.join();
    if (workers_) workers_->join();
  }

  // Before each connection: those that are open go on with the certificate that they have.
  absl::Status TakeRenewed() {
    auto identity = identity_.Get();
    if (identity == shown_ || identity->certificate_chain.empty()) return absl::OkStatus();
    ASSIGN_OR_RETURN(tls_, MakeTls(*identity, client_authorities_));
    shown_ = std::move(identity);
    return absl::OkStatus();
  }

  absl::Status Listen(const tcp::endpoint& endpoint) {
    boost::system::error_code error;
    acceptor_.open(endpoint.protocol(), error);
    if (!error) acceptor_.set_option(tcp::acceptor::reuse_address(true), error);
    if (!error) acceptor_.bind(endpoint, error);
    if (!error) acceptor_.listen(asio::socket_base::max_listen_connections, error);
    if (error) return absl::UnavailableError(error.message());
    const tcp::endpoint bound = acceptor_.local_endpoint();
    port_ = bound.port();
    const std::string host = bound.address().to_string();
    address_ = fmt::format("{}:{}", bound.address().is_v6() ? "[" + host + "]" : host, port_);
    asio::co_spawn(context_, Accept(), asio::detached);
    if (every_minute_) asio::co_spawn(context_, CountMinutes(), asio::detached);
    thread_ = std::thread([this] {
      pthread_setname_np(pthread_self(), "http");
      if (!api_) setpriority(PRIO_PROCESS, static_cast<id_t>(gettid()), kNiceness);
      const auto until_stopped = asio::make_work_guard(context_);
      context_.run();
    });
    return absl::OkStatus();
  }

  int port() const override { return port_; }
  std::string address() const override { return address_; }

 private:
  void BeginToStop() {
    is_stopping_ = true;
    boost::system::error_code ignored;
    acceptor_.close(ignored);
    for (Open& open : open_) {
      if (!open.is_call) open.Close();
    }
    StopIfAllAreAnswered();
  }

  void StopIfAllAreAnswered() {
    if (is_stopping_ && std::ranges::none_of(open_, &Open::is_call)) context_.stop();
  }

  asio::awaitable<void> Accept() {
    while (!is_stopping_) {
      boost::system::error_code error;
      tcp::socket socket = co_await acceptor_.async_accept(asio::redirect_error(use_awaitable, error));
      if (error) {  // too many open files, say
        asio::steady_timer pause(context_, std::chrono::milliseconds(100));
        co_await pause.async_wait(asio::redirect_error(use_awaitable, error));
        continue;
      }
      socket.set_option(tcp::no_delay(true), error);
      asio::co_spawn(context_, Talk(std::move(socket)), asio::detached);
    }
  }

  asio::awaitable<void> CountMinutes() {
    for (asio::steady_timer timer(context_);;) {
      timer.expires_after(std::chrono::minutes(1));
      co_await timer.async_wait(use_awaitable);
      every_minute_();
    }
  }

  asio::awaitable<void> Talk(tcp::socket socket) {
    if (is_stopping_) co_return;
    // The longest silent one makes room. It leaves the list in its own time, so the next one must find another at the front.
    if (open_.size() >= max_connections_) {
      const auto silent =
          std::find_if(open_.begin(), open_.end(), [](const Open& open) { return !open.is_answered; });
      if (silent == open_.end()) co_return;
      silent->Close();
      open_.splice(open_.end(), open_, silent);
    }
    TakeRenewed().IgnoreError();  // what was good yesterday is better than nothing
    try {
      if (tls_) {
        beast::ssl_stream<beast::tcp_stream> stream(std::move(socket), *tls_);
        co_await Serve(stream);
      } else {
        beast::tcp_stream stream(std::move(socket));
        co_await Serve(stream);
      }
    } catch (const boost::system::system_error&) {
      // The other end has gone, was too slow, or speaks something else.
    }
    StopIfAllAreAnswered();
  }

  struct Open {
    beast::tcp_stream* connection = nullptr;
    asio::steady_timer rest;
    size_t answer_bytes = 0;
    bool is_answered = false;  // somebody who may post waits for an answer
    bool is_call = false;      // its request may change something, so a stop waits for the answer
    std::chrono::nanoseconds work = kWorkAtOnce;  // since it rested; a new connection has no credit

    void Close() {
      connection->close();
      rest.cancel();
    }
  };

  template <typename Stream>
  asio::awaitable<void> Serve(Stream& stream) {
    beast::tcp_stream& connection = beast::get_lowest_layer(stream);
    const auto place = open_.insert(open_.end(), {&connection, asio::steady_timer(context_)});
    struct Leave {
      std::list<Open>* open;
      std::list<Open>::const_iterator place;
      ~Leave() { open->erase(place); }
    } const leave{&open_, place};
    const Bytes peer = PeerOf(connection.socket());
    Bytes client;
    if constexpr (!std::is_same_v<Stream, beast::tcp_stream>) {
      connection.expires_after(kPatience);
      co_await stream.async_handshake(asio::ssl::stream_base::server, use_awaitable);
      client = ClientCertificateOf(stream.native_handle());
    }
    internal::RequestReader reader(stream, max_body_bytes_, uploads_);
    for (bool goes_on = true; goes_on;) {
      std::optional<internal::Unread> unread = co_await reader.ReadHeader();
      std::optional<Response> refused;
      if (!unread) refused = Admit(IncomingOf(reader.request(), client, peer));
      if (!unread && !refused && IsTooMuch(reader.request())) refused = refusal_(413, "log in first");
      if (!unread && !refused) unread = co_await reader.ReadBody();
      if (unread) refused = refusal_(unread->status, unread->why);
      if (refused) {
        Wire last = ToWire(reader.request(), *std::move(refused), page_policy_);
        co_await reader.EndWith(std::move(last));
        co_return;
      }
      if (is_stopping_) co_return;  // The connection is closed, so nobody would learn the outcome.
      open_.splice(open_.end(), open_, place);
      const Asked request = std::move(reader.request());
      place->is_answered = api_ || (request.method() == wire::verb::post && may_post_);
      place->is_call = api_ || request.method() == wire::verb::post;
      if (place->work >= kWorkAtOnce) {
        co_await Rest(place->rest);
        place->work = {};
      }
      const auto before = WorkOfThisThread();
      internal::ReplyWriter writer(stream);
      Incoming incoming = IncomingOf(request, client, peer);
      incoming.has_gone = [&writer] { return writer.ClientHasGone(); };
      Wire response = ToWire(request, co_await AnswerOnItsThread(incoming), page_policy_);
      if (is_stopping_) response.keep_alive(false);
      goes_on = response.keep_alive();
      const size_t bytes = response.body().size();
      if (!place->is_answered) {
        MakeRoom(bytes);
        place->answer_bytes = bytes;
      }
      connection.expires_after(kPatience + std::chrono::seconds(bytes / kLeastBytesPerSecond));
      place->work += WorkOfThisThread() - before;
      co_await writer.Write(std::move(response));
      place->answer_bytes = 0;
      place->is_answered = place->is_call = false;
      goes_on = goes_on && !is_stopping_;
    }
  }

  asio::awaitable<Response> AnswerOnItsThread(Incoming request) {
    if (!workers_) co_return Answer(request);
    co_return co_await asio::co_spawn(
        *workers_, [&]() -> asio::awaitable<Response> { co_return Answer(request); }, use_awaitable);
  }

  // Throws when the connection was closed meanwhile.
  asio::awaitable<void> Rest(asio::steady_timer& rest) {
    if (workers_) co_return;
    const auto now = Clock::now();
    const auto work = WorkOfThisThread();
    rests_until_ =
        std::max(rests_until_, now - kLongestRest) + kRestForEachWork * (work - std::exchange(work_, work));
    rests_until_ = std::min<Clock::time_point>(rests_until_, now + kLongestRest);
    if (rests_until_ <= now) co_return;
    rest.expires_at(rests_until_);
    co_await rest.async_wait(use_awaitable);
  }

  // The answer that has been on its way longest is given up.
  void MakeRoom(size_t bytes) {
    for (const Open& open : open_) bytes += open.answer_bytes;
    for (Open& open : open_) {
      if (bytes <= kMaxAnswerBytes) return;
      if (open.answer_bytes == 0) continue;
      open.Close();
      bytes -= std::exchange(open.answer_bytes, 0);
    }
  }

  std::optional<Response> Admit(const Incoming& request) const {
    if (api_) return api_->admit(request);
    if (request.method != "POST" || !may_post_ || may_post_(request.authorization)) return std::nullopt;
    return Response{.status = 401, .body = "this needs the key\n"};
  }

  bool IsTooMuch(const Asked& asked) const {
    constexpr uint64_t kLittle = 16 << 10;
    const uint64_t size =
        std::strtoull(std::string(ViewOf(asked[wire::field::content_length])).c_str(), nullptr, 10);
    return may_post_much_ && (asked.chunked() || size > kLittle) &&
           !may_post_much_(ViewOf(asked[wire::field::authorization]));
  }

  Response Answer(const Incoming& request) const {
    if (api_) return api_->answer(request);
    if (on_post_ && request.method == "POST")
      return on_post_({request.path, request.authorization, request.body});
    if (request.method != "GET" && request.method != "HEAD") {
      return {.status = 405, .body = "this server only answers GET and HEAD\n"};
    }
    if (!request.path.starts_with('/')) return {.status = 400, .body = "a path begins with /\n"};
    return handler_(request.path);
  }

  const LiveIdentity identity_;
  std::shared_ptr<const TlsIdentity> shown_;
  std::optional<asio::ssl::context> tls_;  // of `shown_`
  const Handler handler_;
  const PostHandler on_post_;
  const std::function<bool(std::string_view)> may_post_;
  const std::function<bool(std::string_view)> may_post_much_;
  const std::optional<Api> api_;
  const std::function<Response(int, const std::string&)> refusal_;
  const std::string client_authorities_;
  const size_t max_body_bytes_;
  const Uploads uploads_;
  const size_t max_connections_ = MaxConnections();
  const std::string page_policy_;
  const std::function<void()> every_minute_;
  std::chrono::nanoseconds work_{0};  // of the thread, when it last rested
  Clock::time_point rests_until_{};
  bool is_stopping_ = false;
  int port_ = 0;
  std::string address_;
  std::list<Open> open_;  // the one that has been silent longest first
  asio::io_context context_{1};
  tcp::acceptor acceptor_{context_};
  std::optional<asio::thread_pool> workers_;
  std::thread thread_;
};

absl::StatusOr<tcp::endpoint> Resolve(const std::string& address) {
  const size_t colon = address.rfind(':');
  if (colon == std::string::npos) return absl::InvalidArgumentError(address + ": must be host:port");
  std::string host = address.substr(0, colon);
  if (host.size() > 2 && host.front() == '[' && host.back() == ']') host = host.substr(1, host.size() - 2);
  asio::io_context context;
  boost::system::error_code error;
  const auto found =
      tcp::resolver(context).resolve(host, address.substr(colon + 1), tcp::resolver::passive, error);
  if (error || found.empty()) {
    return absl::InvalidArgumentError(fmt::format("{}: {}", address, error.message()));
  }
  return found.begin()->endpoint();
}

}  // namespace

absl::Status CheckOptions(const Options& options) {
  ASSIGN_OR_RETURN(const tcp::endpoint endpoint, Resolve(options.listen_address));
  const bool needs_tls = !options.allows_plain_text && !endpoint.address().is_loopback();
  if (needs_tls && options.tls.Get()->certificate_chain.empty()) {
    return absl::InvalidArgumentError(
        fmt::format("{}: other machines could read and change what it says on the way: give it a "
                    "certificate, or listen on 127.0.0.1",
                    options.listen_address));
  }
  return absl::OkStatus();
}

absl::StatusOr<std::unique_ptr<Server>> Server::Start(Options options, Handler handler) {
  RETURN_IF_ERROR(CheckOptions(options));
  ASSIGN_OR_RETURN(const tcp::endpoint endpoint, Resolve(options.listen_address));
  const std::string address = options.listen_address;
  auto server = std::make_unique<BeastServer>(std::move(options), std::move(handler));
  RETURN_IF_ERROR(server->TakeRenewed());
  if (const absl::Status status = server->Listen(endpoint); !status.ok()) return Annotate(status, address);
  return server;
}

}  // namespace symbolon::http
