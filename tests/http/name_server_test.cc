// While the name server does not answer, requests are given up, and their look-ups do not pile up.

#include <dlfcn.h>
#include <gtest/gtest.h>
#include <netdb.h>

#include <atomic>
#include <chrono>
#include <string_view>
#include <thread>
#include <vector>

#include "http/client.h"

namespace {

std::atomic<bool> outage_is_over = false;
std::atomic<int> waiting_look_ups = 0;

template <typename Condition>
void SleepUntil(const Condition& condition) {
  while (!condition()) std::this_thread::sleep_for(std::chrono::milliseconds(5));
}

}  // namespace

// NOLINTNEXTLINE(readability-identifier-naming,readability-inconsistent-declaration-parameter-name)
extern "C" int getaddrinfo(const char* name, const char* service, const addrinfo* hints, addrinfo** found) {
  if (name == nullptr || std::string_view(name) != "outage.test")
    return reinterpret_cast<decltype(&getaddrinfo)>(dlsym(RTLD_NEXT, "getaddrinfo"))(name, service, hints,
                                                                                     found);
  // A current libcurl asks for IPv6 addresses in a call of its own, which belongs to the same look-up.
  const int look_ups = hints != nullptr && hints->ai_family == AF_INET6 ? 0 : 1;
  waiting_look_ups += look_ups;
  SleepUntil([] { return outage_is_over.load(); });
  waiting_look_ups -= look_ups;
  return EAI_AGAIN;
}

namespace symbolon::http {
namespace {

TEST(NameServer, AnOutageLeavesABoundedNumberOfLookUps) {
  constexpr int kAskers = 8, kMostLeft = 32;
  std::atomic<int> given_up = 0;
  std::vector<std::jthread> askers;
  askers.reserve(kAskers);
  for (int i = 0; i < kAskers; ++i) {
    askers.emplace_back([&] {
      while (!outage_is_over)
        given_up += !Ask({.url = "http://outage.test/",
                          .content_type = "text/plain",
                          .within = std::chrono::seconds(1)})
                         .ok();
    });
  }
  SleepUntil([&] { return given_up > kMostLeft - kAskers; });
  std::this_thread::sleep_for(std::chrono::milliseconds(2500));
  EXPECT_LE(waiting_look_ups, kMostLeft + kAskers);
  outage_is_over = true;
  SleepUntil([] { return waiting_look_ups == 0; });
}

}  // namespace
}  // namespace symbolon::http
