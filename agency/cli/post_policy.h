#pragma once
// The command-line options of `symbolon verify` and `symbolon desk` that set the verification policy of a post (a place
// that checks documents, such as a border crossing).

#include <CLI/CLI.hpp>
#include <cstdint>
#include <map>
#include <string>

#include "app/core/application.h"

namespace symbolon::cli {

inline void AddPostPolicy(CLI::App& command, app::PostOptions& policy) {
  constexpr uint64_t kHour = 3600, kDay = 24 * kHour;
  command
      .add_option("--max-age", policy.max_age,
                  "Accept a status of this age without the nodes: seconds, or as 12h or 7d (default: a "
                  "minute for a connected check, a day offline)")
      ->transform(CLI::AsNumberWithUnit(std::map<std::string, uint64_t>{{"s", 1}, {"h", kHour}, {"d", kDay}})
                      .description(""))
      ->check(CLI::Range(uint64_t{0}, kDay * 365 * 100));
  command
      .add_option("--distrust", policy.distrusted,
                  "A former voter whose signatures in a code do not count; repeatable")
      ->allow_extra_args(false);
  command.add_flag("--accept-expired", policy.accepts_expired,
                   "A genuine paper counts as verified if it has expired, or does not show its end");
  command.add_flag("--by-snapshot", policy.by_snapshot,
                   "Judge by a synced snapshot also online, so that no node learns which paper is checked");
}

}  // namespace symbolon::cli
