#pragma once
// Places far from each other, on one machine. Each site is a network namespace. A relay carries IP packets between them, and delays,
// drops and limits them. So programs meet the kernel's real TCP under real loss. Needs CAP_SYS_ADMIN, CAP_NET_ADMIN and /dev/net/tun.

#include <absl/status/statusor.h>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "files/file_descriptor.h"

namespace symbolon::bench {

// Moves this process, and all that it starts, to a network namespace that has only a loopback device. Sites need that, and so never
// touch the machine's own network. Call it before there are threads. Without the privilege it does nothing.
void LeaveNetworkOfMachine();

class Sites {
 public:
  struct Conditions {
    std::chrono::milliseconds round_trip{};  // between any two sites
    double loss = 0;                         // of the packets, in each direction
    double slow_bits_per_s = 0;              // of the slow link, in each direction
    std::chrono::milliseconds slow_queue{};  // what would wait longer for the slow link is dropped
  };

  // This process reaches every site at once and without loss, as a client that stands there. PermissionDenied says what is missing.
  static absl::StatusOr<std::unique_ptr<Sites>> Make(size_t count, const Conditions& conditions);
  ~Sites();

  size_t size() const { return sites_.size(); }
  // Its IPv4 address.
  static std::string Host(size_t site);
  // Processes that `work` starts are at that site.
  absl::Status At(size_t site, const std::function<absl::Status()>& work) const;
  // From now on all traffic between this site and the others shares the slow link. At first no site is slow.
  void SetSlow(size_t site) { slow_ = site; }

 private:
  struct Site {
    files::FileDescriptor space, device;
  };

  explicit Sites(const Conditions& conditions) : conditions_(conditions) {}
  void Relay() const;

  const Conditions conditions_;
  std::vector<Site> sites_;
  files::FileDescriptor own_device_;
  std::atomic<size_t> slow_{SIZE_MAX};
  std::atomic<bool> stop_{false};
  std::thread relay_;
};

}  // namespace symbolon::bench
