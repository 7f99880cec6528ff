#pragma once
// A web server, or a proxy, on loopback that sends exactly the bytes that a test chooses.

#include <arpa/inet.h>
#include <fmt/format.h>
#include <gtest/gtest.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <csignal>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "base/tls_identity.h"

namespace symbolon::http {

// `headers`: lines, each with its CR LF.
inline std::string Reply(int status, const std::string& body = "", const std::string& headers = "") {
  return fmt::format("HTTP/1.1 {} -\r\nContent-Length: {}\r\n{}\r\n{}", status, body.size(), headers, body);
}

class ScriptedServer {
 public:
  // Gets the second word of the request. Each connection has a thread. An empty answer ends the connection.
  using Script = std::function<std::string(const std::string& target)>;

  // `host`: 127.0.0.1 or [::1]. With an identity it speaks TLS, and a proxy does so after CONNECT, as if it were the far end.
  explicit ScriptedServer(Script script, const TlsIdentity& identity = {}, std::string host = "127.0.0.1")
      : script_(std::move(script)), host_(std::move(host)) {
    std::signal(SIGPIPE, SIG_IGN);
    if (!identity.private_key.empty()) UseIdentity(identity);
    sockaddr_in v4{};
    v4.sin_family = AF_INET;
    v4.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    sockaddr_in6 v6{};
    v6.sin6_family = AF_INET6;
    v6.sin6_addr = in6addr_loopback;
    const bool is_v6 = host_.starts_with('[');
    auto* const address = is_v6 ? reinterpret_cast<sockaddr*>(&v6) : reinterpret_cast<sockaddr*>(&v4);
    socklen_t size = is_v6 ? sizeof v6 : sizeof v4;
    listener_ = socket(address->sa_family, SOCK_STREAM, 0);
    if (listener_ < 0 || bind(listener_, address, size) != 0 || listen(listener_, 64) != 0) return;
    getsockname(listener_, address, &size);
    port_ = ntohs(is_v6 ? v6.sin6_port : v4.sin_port);
    acceptor_ = std::thread([this] {
      for (int peer = 0; (peer = accept(listener_, nullptr, nullptr)) >= 0;) {
        const std::lock_guard lock(mutex_);
        talks_.emplace_back(peer, std::thread([this, peer] { Talk(peer); }));
      }
    });
  }
  ~ScriptedServer() {
    shutdown(listener_, SHUT_RDWR);
    if (acceptor_.joinable()) acceptor_.join();
    close(listener_);
    for (auto& [peer, thread] : talks_) {
      shutdown(peer, SHUT_RDWR);
      thread.join();
      close(peer);
    }
  }

  int port() const { return port_; }  // 0: it cannot listen
  std::string Url(const std::string& path = "") const {
    return tls_ ? fmt::format("https://localhost:{}{}", port_, path)
                : fmt::format("http://{}:{}{}", host_, port_, path);
  }
  // With headers and bodies.
  std::vector<std::string> requests() const {
    const std::lock_guard lock(mutex_);
    return requests_;
  }
  size_t connections() const {
    const std::lock_guard lock(mutex_);
    return talks_.size();
  }

 private:
  using Bio = std::unique_ptr<BIO, decltype(&BIO_free_all)>;

  void UseIdentity(const TlsIdentity& identity) {
    tls_.reset(SSL_CTX_new(TLS_server_method()));
    const std::string text = identity.certificate_chain + identity.private_key;
    const Bio pem(BIO_new_mem_buf(text.c_str(), -1), BIO_free_all);
    X509* const certificate = PEM_read_bio_X509(pem.get(), nullptr, nullptr, nullptr);
    EVP_PKEY* const key = PEM_read_bio_PrivateKey(pem.get(), nullptr, nullptr, nullptr);
    EXPECT_EQ(SSL_CTX_use_cert_and_key(tls_.get(), certificate, key, nullptr, 1), 1);
    X509_free(certificate);
    EVP_PKEY_free(key);
  }

  // Empty: the other end has gone.
  std::string ReadRequest(BIO* stream) {
    std::string request;
    for (size_t size = std::string::npos; request.size() < size;) {
      char c = 0;
      if (BIO_read(stream, &c, 1) != 1) return "";
      request += c;
      if (size != std::string::npos || !request.ends_with("\r\n\r\n")) continue;
      const size_t length = request.find("Content-Length:");
      size = request.size() + (length == std::string::npos ? 0 : std::stoul(request.substr(length + 15)));
    }
    const std::lock_guard lock(mutex_);
    return requests_.emplace_back(std::move(request));
  }

  void Talk(int peer) {
    Bio stream(BIO_new_socket(peer, BIO_NOCLOSE), BIO_free_all);
    if (tls_) {
      if (char first = 0; recv(peer, &first, 1, MSG_PEEK) == 1 && first == 'C') {
        ReadRequest(stream.get());
        BIO_puts(stream.get(), "HTTP/1.1 200 -\r\n\r\n");
      }
      BIO* const below = stream.release();
      stream.reset(BIO_push(BIO_new_ssl(tls_.get(), 0), below));
    }
    for (std::string request; !(request = ReadRequest(stream.get())).empty();) {
      const size_t start = request.find(' ') + 1;
      const std::string answer = script_(request.substr(start, request.find(' ', start) - start));
      if (BIO_write(stream.get(), answer.data(), static_cast<int>(answer.size())) <= 0) break;
    }
    shutdown(peer, SHUT_RDWR);
  }

  const Script script_;
  const std::string host_;
  std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> tls_{nullptr, SSL_CTX_free};
  int listener_ = -1;
  int port_ = 0;
  mutable std::mutex mutex_;
  std::vector<std::string> requests_;
  std::vector<std::pair<int, std::thread>> talks_;
  std::thread acceptor_;
};

}  // namespace symbolon::http
