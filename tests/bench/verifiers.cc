#include "tests/bench/verifiers.h"

#include <chrono>
#include <random>

#include "base/status_macros.h"

namespace symbolon::bench {
namespace {

constexpr auto kSlow = std::chrono::milliseconds(100);

uint64_t RandomBelow(uint64_t end) {
  static thread_local std::mt19937_64 random{std::random_device{}()};
  return random() % end;
}

}  // namespace

absl::StatusOr<std::unique_ptr<Verifiers>> Verifiers::Connect(const SymbolonNetwork& network,
                                                              const std::string& agency, int count) {
  auto verifiers = std::make_unique<Verifiers>();
  for (int i = 0; i < count; ++i) {
    ASSIGN_OR_RETURN(auto client, network.Connect(agency, "verifier"));
    verifiers->connections_.push_back(std::move(client));
  }
  return verifiers;
}

absl::StatusOr<Load> Verifiers::Ask(uint64_t attestations, double seconds) {
  std::vector<Client> load;
  for (const auto& connection : connections_) {
    load.push_back([this, &connection, attestations](uint64_t) {
      const auto begin = std::chrono::steady_clock::now();
      const absl::Status status = connection->Verify(RandomBelow(attestations), {}).status();
      if (std::chrono::steady_clock::now() - begin > kSlow) ++slow_;
      ++requests_;
      return status;
    });
  }
  return RunSeconds(load, seconds);
}

absl::StatusOr<uint64_t> Verifiers::AskInStreams(uint64_t attestations, uint64_t each) {
  constexpr size_t kStreams = 4, kNumbers = 4096;
  std::vector<Client> load(kStreams);
  for (size_t i = 0; i < kStreams; ++i) {
    load[i] = [&connection = connections_[i % connections_.size()], attestations](uint64_t) -> absl::Status {
      std::vector<uint64_t> numbers(kNumbers);
      for (uint64_t& number : numbers) number = RandomBelow(attestations);
      absl::Status first;
      const auto on_reply = [&](size_t, const absl::StatusOr<api::Verified>& reply) {
        first.Update(reply.status());
      };
      RETURN_IF_ERROR(connection->VerifyMany(numbers, {}, on_reply));
      return first;
    };
  }
  ASSIGN_OR_RETURN(const Load done, RunCount(load, each));
  return done.requests * kNumbers;
}

double Verifiers::percent_slow() const {
  return requests_ == 0 ? 0 : 100 * static_cast<double>(slow_) / static_cast<double>(requests_);
}

}  // namespace symbolon::bench
