#include "client/governance/country_votes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "client/governance/founding.h"

namespace symbolon {

std::string DominantCountry::Danger() const {
  return fmt::format("{} holds {} of the {} votes ({}), so that state alone may halt or fork the network",
                     country, agencies.size(), all_votes, fmt::join(agencies, ", "));
}

std::string DominantCountry::Remedy() const {
  return fmt::format(
      "Let at most {} of its agencies vote. If too few voters remain, add a neutral one that issues nothing",
      safe_votes);
}

std::string DominantCountry::Warning() const {
  return fmt::format("{}. {}", Danger(), Remedy());
}

std::optional<DominantCountry> FindDominantCountry(const ledger::Registry& registry, size_t liars) {
  const auto voters = registry.voters();
  std::map<std::string, std::vector<std::string>> by_country;
  for (const auto& voter : voters) {
    const std::string& id = voter.agency->id;
    by_country[id.substr(0, id.find('-'))].push_back(id);
  }
  const size_t safe_votes = std::max<size_t>(liars, 1);
  const auto most =
      std::ranges::max_element(by_country, {}, [](const auto& one) { return one.second.size(); });
  if (most == by_country.end() || most->second.size() <= safe_votes) return std::nullopt;
  return DominantCountry{most->first, most->second, voters.size(), safe_votes};
}

std::string DescribeTolerance(const ledger::Registry& registry) {
  const size_t failed = ToleranceOf(registry.voters().size(), registry.liars).failed;
  if (const auto dominant = FindDominantCountry(registry, registry.liars))
    return fmt::format("{} failed, but no fault of the state {}", failed, dominant->country);
  return fmt::format("{} failed; {} of those may lie instead", failed, registry.liars);
}

}  // namespace symbolon
