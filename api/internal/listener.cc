#include "api/internal/listener.h"

#include <arpa/inet.h>
#include <fmt/format.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

namespace symbolon::api::internal {
namespace {

// Each may take some 50 KB before anybody knows who is at the other end.
constexpr rlim_t kMaxConnections = 4096;
constexpr int kPauseMs = 100;

size_t MaxConnections() {
  rlimit files = {};
  getrlimit(RLIMIT_NOFILE, &files);
  return std::min(files.rlim_cur / 2, kMaxConnections);
}

// What one machine cannot change at will: an IPv4 address, or the network part of an IPv6 address.
std::string HostOf(const sockaddr_storage& address) {
  if (address.ss_family == AF_INET) {
    const auto& v4 = reinterpret_cast<const sockaddr_in&>(address).sin_addr;
    return {reinterpret_cast<const char*>(&v4), sizeof(v4)};
  }
  const auto& v6 = reinterpret_cast<const sockaddr_in6&>(address).sin6_addr;
  const char* bytes = reinterpret_cast<const char*>(&v6);
  return IN6_IS_ADDR_V4MAPPED(&v6) ? std::string(bytes + 12, 4) : std::string(bytes, 8);
}

// As gRPC names it.
std::string NameOf(const sockaddr_storage& address) {
  char text[INET6_ADDRSTRLEN] = {};
  const auto& v4 = reinterpret_cast<const sockaddr_in&>(address);
  const auto& v6 = reinterpret_cast<const sockaddr_in6&>(address);
  const int port = ntohs(v4.sin_port);  // at the same place for both families
  const bool mapped = address.ss_family == AF_INET6 && IN6_IS_ADDR_V4MAPPED(&v6.sin6_addr);
  if (address.ss_family == AF_INET || mapped) {
    const void* bytes = mapped ? static_cast<const void*>(v6.sin6_addr.s6_addr + 12) : &v4.sin_addr;
    return fmt::format("ipv4:{}:{}", inet_ntop(AF_INET, bytes, text, sizeof(text)), port);
  }
  return fmt::format("ipv6:%5B{}%5D:{}", inet_ntop(AF_INET6, &v6.sin6_addr, text, sizeof(text)), port);
}

bool IsOpen(int connection, const sockaddr_storage& peer) {
  sockaddr_storage now = {};
  socklen_t length = sizeof(now);
  return getpeername(connection, reinterpret_cast<sockaddr*>(&now), &length) == 0 &&
         std::memcmp(&now, &peer, sizeof(now)) == 0;
}

}  // namespace

absl::StatusOr<std::unique_ptr<Listener>> Listener::Listen(const std::string& address) {
  const absl::Status failed = absl::UnavailableError(fmt::format(
      "cannot listen on {}: is another process using the port, is the address one of this machine's, "
      "and is the form host:port?",
      address));
  const size_t colon = address.rfind(':');
  if (colon == std::string::npos) return failed;
  std::string host = address.substr(0, colon);
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  addrinfo hints = {};
  hints.ai_flags = AI_PASSIVE;
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (getaddrinfo(host.c_str(), address.c_str() + colon + 1, &hints, &found) != 0) return failed;
  std::unique_ptr<Listener> listener(new Listener());
  bool open = false;
  for (const addrinfo* a = found; a != nullptr; a = a->ai_next) {
    open = listener->Open(a->ai_addr, a->ai_addrlen) || open;
  }
  freeaddrinfo(found);
  listener->stop_ = eventfd(0, EFD_CLOEXEC);
  if (!open || listener->stop_ < 0) return failed;
  return listener;
}

bool Listener::Open(const sockaddr* address, socklen_t length) {
  sockaddr_storage bound = {};
  std::memcpy(&bound, address, length);
  // A name with several addresses has the same port at all of them. Both families keep it at the same place.
  if (port_ != 0) reinterpret_cast<sockaddr_in&>(bound).sin_port = htons(static_cast<uint16_t>(port_));
  const int fd = socket(bound.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
  if (fd < 0) return false;
  const int on = 1;
  setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on));
  setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on));  // accepted connections inherit it
  if (bind(fd, reinterpret_cast<const sockaddr*>(&bound), length) != 0 || listen(fd, SOMAXCONN) != 0) {
    close(fd);
    return false;
  }
  sockets_.push_back(fd);
  getsockname(fd, reinterpret_cast<sockaddr*>(&bound), &length);
  port_ = ntohs(reinterpret_cast<const sockaddr_in&>(bound).sin_port);
  return true;
}

Listener::~Listener() {
  Stop();
  if (stop_ >= 0) close(stop_);
}

void Listener::Start(Take take) {
  take_ = std::move(take);
  thread_ = std::thread([this] { Run(); });
}

void Listener::Stop() {
  if (thread_.joinable()) {
    eventfd_write(stop_, 1);
    thread_.join();
  }
  take_ = nullptr;  // It may keep a part of its server alive.
  for (const int socket : sockets_) close(socket);
  sockets_.clear();
}

void Listener::Run() {
  std::vector<pollfd> events = {{stop_, POLLIN, 0}};
  for (const int socket : sockets_) events.push_back({socket, POLLIN, 0});
  while (true) {
    poll(events.data(), events.size(), -1);
    if (events.front().revents != 0) return;
    for (const pollfd& event : events) {
      if (event.revents != 0) Accept(event.fd);
    }
  }
}

void Listener::Accept(int socket) {
  Peer peer;
  socklen_t length = sizeof(peer.address);
  const int connection =
      accept4(socket, reinterpret_cast<sockaddr*>(&peer.address), &length, SOCK_NONBLOCK | SOCK_CLOEXEC);
  if (connection < 0) {
    // The other end has gone, or the system lacks something. Then the connection waits in the kernel.
    pollfd stop = {stop_, POLLIN, 0};
    if (errno != EAGAIN && errno != ECONNABORTED) poll(&stop, 1, kPauseMs);
    return;
  }
  peer.host = HostOf(peer.address);
  {
    const std::lock_guard lock(mutex_);
    if (!HasShare(peer)) {
      close(connection);
      return;
    }
    peers_.insert_or_assign(connection, std::move(peer));
  }
  take_(connection);
}

void Listener::End(const std::string& peer) {
  const std::lock_guard lock(mutex_);
  for (const auto& [connection, other] : peers_) {
    if (NameOf(other.address) != peer || !IsOpen(connection, other.address)) continue;
    shutdown(connection, SHUT_RDWR);  // gRPC closes it
  }
}

bool Listener::HasShare(const Peer& peer) {
  const size_t most = MaxConnections();
  const auto has_share = [&]() ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_) {
    const auto same = std::count_if(peers_.begin(), peers_.end(),
                                    [&](const auto& item) { return item.second.host == peer.host; });
    return peers_.size() < most && static_cast<size_t>(same) < most / 2;
  };
  if (has_share()) return true;
  std::erase_if(peers_, [](const auto& item) { return !IsOpen(item.first, item.second.address); });
  return has_share();
}

}  // namespace symbolon::api::internal
