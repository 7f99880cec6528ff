// verifier-oracle: what `symbolon --json verify --offline` says, for many trust bundles in one process and at any time.
// Each line of standard input is a post in JSON, with its `texts`. Each line of standard output has the verdicts of one.

#include <chrono>
#include <cstdint>
#include <exception>
#include <iostream>
#include <map>
#include <string>
#include <vector>

#include "client/json.h"
#include "client/verify/paper_checker.h"

namespace symbolon {
namespace {

uint64_t post_time_ms = 0;

template <typename Compute>
int Once(const std::string& input, Compute compute) {
  static std::map<std::string, int> known;
  const auto [found, is_new] = known.try_emplace(input);
  if (is_new) found->second = compute();
  return found->second;
}

Json CheckAtPost(const Json& post) {
  post_time_ms = post.at("now");
  Json answer = {{"notes", Json::array()}, {"results", Json::array()}};
  PaperChecker checker({.bundle = post.at("bundle")},
                       [&](const std::string& note) { answer["notes"].push_back(note); });
  if (const absl::Status ready = checker.Refresh(); !ready.ok()) return ErrorJson(ready);
  CheckOptions options;
  options.distrusted = post.value("distrust", std::vector<std::string>());
  options.accepts_expired = post.value("acceptExpired", false);
  identity::VerifyOptions& limits = options.limits;
  limits.signatures = post.value("signatures", limits.signatures);
  limits.max_status_age_ms = post.value("maxAgeSeconds", limits.max_status_age_ms / 1000) * 1000;
  limits.max_trust_age_ms = post.value("maxTrustAgeSeconds", limits.max_trust_age_ms / 1000) * 1000;
  for (const Json& text : post.at("texts")) {
    const auto paper = checker.Check(text.get_ref<const std::string&>(), options);
    answer["results"].push_back(paper.ok() ? PaperJson(*paper) : ErrorJson(paper.status()));
  }
  return answer;
}

}  // namespace

// Its symbol is that of std::chrono::system_clock::now, so it takes the place of the standard library's.
std::chrono::system_clock::time_point PostTime() asm("_ZNSt6chrono3_V212system_clock3nowEv");
std::chrono::system_clock::time_point PostTime() {
  return std::chrono::system_clock::time_point(std::chrono::milliseconds(post_time_ms));
}

// Bundles repeat the same decisions, and checking them again would be most of the test's time. So the linker sends this call of
// libsodium here, which asks it once for each input.
int Verify(const char* signature, const char* message, uint64_t size,
           const char* key) asm("__real_crypto_sign_verify_detached");
int VerifyOnce(const char* signature, const char* message, uint64_t size,
               const char* key) asm("__wrap_crypto_sign_verify_detached");
int VerifyOnce(const char* signature, const char* message, uint64_t size, const char* key) {
  return Once(std::string(signature, sizeof(Signature)).append(key, sizeof(PublicKey)).append(message, size),
              [&] { return Verify(signature, message, size, key); });
}

}  // namespace symbolon

int main() try {
  using symbolon::Json;
  std::ios::sync_with_stdio(false);
  for (std::string line; std::getline(std::cin, line);) {
    std::cout << symbolon::CheckAtPost(Json::parse(line)).dump(-1, ' ', false, Json::error_handler_t::replace)
              << '\n';
  }
  return 0;
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
