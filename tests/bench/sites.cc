#include "tests/bench/sites.h"

#include <arpa/inet.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <poll.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <map>
#include <random>
#include <string_view>
#include <system_error>
#include <utility>

#include "base/status_macros.h"

namespace symbolon::bench {
namespace {

using Clock = std::chrono::steady_clock;
using files::FileDescriptor;

constexpr size_t kMtu = 1500;
constexpr size_t kLastByteOfDestination = 19;  // in an IPv4 header
constexpr int kDeviceQueuePackets = 8192;      // so that a late relay loses nothing by itself
constexpr auto kLongestSleep = std::chrono::milliseconds(50);

// Why this process has no network namespace of its own; 0: it has one.
int why_not_left = EPERM;

absl::Status Lacks(std::string_view what, int error) {
  return absl::PermissionDeniedError(fmt::format("cannot {} ({}): this stage needs root and /dev/net/tun",
                                                 what, std::generic_category().message(error)));
}

// Of a device in this thread's namespace.
bool Control(std::string_view device, uint64_t command, ifreq request) {
  const FileDescriptor control(socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  device.copy(request.ifr_name, IFNAMSIZ - 1);
  return ioctl(control.get(), command, &request) == 0;
}

bool BringUp(std::string_view device) {
  ifreq request = {};
  request.ifr_flags = IFF_UP;
  return Control(device, SIOCSIFFLAGS, request);
}

bool SetAddress(std::string_view device, uint64_t command, const std::string& host) {
  sockaddr_in address = {};
  address.sin_family = AF_INET;
  inet_pton(AF_INET, host.c_str(), &address.sin_addr);
  ifreq request = {};
  std::memcpy(&request.ifr_addr, &address, sizeof address);
  return Control(device, command, request);
}

absl::StatusOr<FileDescriptor> MakeDevice(const std::string& host) {
  constexpr std::string_view kName = "sites";
  FileDescriptor device(open("/dev/net/tun", O_RDWR | O_NONBLOCK | O_CLOEXEC));
  ifreq kind = {}, queue = {};
  kName.copy(kind.ifr_name, IFNAMSIZ - 1);
  kind.ifr_flags = IFF_TUN | IFF_NO_PI;
  queue.ifr_qlen = kDeviceQueuePackets;
  const bool made = device.valid() && ioctl(device.get(), TUNSETIFF, &kind) == 0 &&
                    Control(kName, SIOCSIFTXQLEN, queue) && SetAddress(kName, SIOCSIFADDR, host) &&
                    SetAddress(kName, SIOCSIFNETMASK, "255.255.255.0") && BringUp(kName) && BringUp("lo");
  if (!made) return Lacks("make a network device", errno);
  return device;
}

// A thread's namespace is its own, and ends with it.
absl::Status OnOwnThread(const std::function<absl::Status()>& work) {
  absl::Status status;
  std::thread([&] { status = work(); }).join();
  return status;
}

// The packets on their way between sites.
class Wires {
 public:
  explicit Wires(const Sites::Conditions& conditions) : conditions_(conditions), lost_(conditions.loss) {}

  void Send(size_t from, size_t to, size_t slow, std::string_view packet) {
    Clock::time_point leaves = Clock::now();
    if (from == slow || to == slow) {
      Clock::time_point& free = slow_is_free_[from == slow ? 0 : 1];
      if (free > leaves + conditions_.slow_queue) return;
      const std::chrono::duration<double> takes(8 * static_cast<double>(packet.size()) /
                                                conditions_.slow_bits_per_s);
      leaves = free = std::max(free, leaves) + std::chrono::duration_cast<Clock::duration>(takes);
    }
    if (!lost_(random_))
      packets_.emplace(leaves + conditions_.round_trip / 2, std::pair(to, std::string(packet)));
  }

  // Hands over what has arrived. Returns when the next packet does.
  Clock::time_point Deliver(const std::function<void(size_t to, std::string_view packet)>& take) {
    for (auto it = packets_.begin(); it != packets_.end(); it = packets_.erase(it)) {
      if (it->first > Clock::now()) return it->first;
      take(it->second.first, it->second.second);
    }
    return Clock::time_point::max();
  }

 private:
  const Sites::Conditions conditions_;
  std::mt19937_64 random_{std::random_device()()};
  std::bernoulli_distribution lost_;
  std::array<Clock::time_point, 2> slow_is_free_ = {};  // out, in
  std::multimap<Clock::time_point, std::pair<size_t, std::string>> packets_;
};

}  // namespace

void LeaveNetworkOfMachine() {
  why_not_left = unshare(CLONE_NEWNET) == 0 && BringUp("lo") ? 0 : errno;
}

std::string Sites::Host(size_t site) {
  return fmt::format("192.0.2.{}", site + 1);  // for examples only: RFC 5737
}

absl::StatusOr<std::unique_ptr<Sites>> Sites::Make(size_t count, const Conditions& conditions) {
  if (why_not_left != 0) return Lacks("make a network namespace", why_not_left);
  std::unique_ptr<Sites> sites(new Sites(conditions));
  sites->sites_.resize(count);
  for (size_t i = 0; i < count; ++i) {
    RETURN_IF_ERROR(OnOwnThread([i, &site = sites->sites_[i]]() -> absl::Status {
      if (unshare(CLONE_NEWNET) != 0) return Lacks("make a network namespace", errno);
      site.space = FileDescriptor(open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC));
      ASSIGN_OR_RETURN(site.device, MakeDevice(Host(i)));
      return absl::OkStatus();
    }));
  }
  ASSIGN_OR_RETURN(sites->own_device_, MakeDevice(Host(count)));
  sites->relay_ = std::thread(&Sites::Relay, sites.get());
  return sites;
}

Sites::~Sites() {
  stop_ = true;
  if (relay_.joinable()) relay_.join();
}

absl::Status Sites::At(size_t site, const std::function<absl::Status()>& work) const {
  return OnOwnThread([&] {
    return setns(sites_[site].space.get(), CLONE_NEWNET) == 0 ? work()
                                                              : Lacks("enter a network namespace", errno);
  });
}

void Sites::Relay() const {
  const size_t own = size();
  std::vector<pollfd> devices(own + 1, {own_device_.get(), POLLIN, 0});
  for (size_t i = 0; i < own; ++i) devices[i].fd = sites_[i].device.get();
  const auto hand_over = [&](size_t to, std::string_view packet) {
    [[maybe_unused]] const ssize_t lost_if_negative = write(devices[to].fd, packet.data(), packet.size());
  };
  Wires wires(conditions_);
  std::array<char, kMtu> buffer = {};
  while (!stop_) {
    const Clock::time_point next = std::min(wires.Deliver(hand_over), Clock::now() + kLongestSleep);
    const auto sleep = std::chrono::ceil<std::chrono::milliseconds>(next - Clock::now());
    if (poll(devices.data(), devices.size(), std::max(static_cast<int>(sleep.count()), 0)) <= 0) continue;
    for (size_t from = 0; from <= own; ++from) {
      while (devices[from].revents != 0) {
        const ssize_t bytes = read(devices[from].fd, buffer.data(), buffer.size());
        if (bytes <= 0) break;
        const std::string_view packet(buffer.data(), static_cast<size_t>(bytes));
        if (packet.size() <= kLastByteOfDestination || packet[0] >> 4 != 4) continue;  // not IPv4
        const size_t to = static_cast<uint8_t>(packet[kLastByteOfDestination] - 1);
        if (to > own) continue;
        if (from == own || to == own) {
          hand_over(to, packet);
        } else {
          wires.Send(from, to, slow_, packet);
        }
      }
    }
  }
}

}  // namespace symbolon::bench
