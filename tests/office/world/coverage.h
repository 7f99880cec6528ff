#pragma once
// Counts which operations that change records were called, and in which order on one person.

#include <array>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace symbolon::world {

// The operations of app/table.inc that may change records, by their policies.
const std::set<std::string>& ChangingOperations();

// Situations that no count of operations shows, and that a run must meet.
enum class Hazard : uint8_t {
  kTheft,
  kWrongClock,
  kRound,
  kWaitingRequest,
  kDryRun,
  kLateNotice,
  kDueNotice,
  kRevokedDeath,
  kLateRetry,
  kLateApproval,
  kOldCopy,
};
inline constexpr std::array kHazardNames = {"a theft",
                                            "a refusal for a wrong clock",
                                            "calls that arrive together",
                                            "a request that waits while its record changes",
                                            "a dry run",
                                            "a late or repeated notice",
                                            "a notice that must have arrived",
                                            "a confirmed death that is revoked",
                                            "a late retry",
                                            "a late approval",
                                            "an old copy of a vault"};

struct Coverage {
  using Pair = std::pair<std::string, std::string>;
  struct Counts {
    uint64_t done = 0, refused = 0, cut = 0;
  };

  std::map<std::string, Counts> calls;
  // A pair is done if both calls have succeeded. Other calls may lie between them.
  std::map<Pair, Counts> pairs;
  std::array<uint64_t, kHazardNames.size()> hazards{};  // by Hazard
};

}  // namespace symbolon::world
