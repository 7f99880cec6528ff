// Builds the wish of a look-up from what a person has typed.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "base/status_macros.h"
#include "client/holders/described_person.h"
#include "client/online/lookup.h"

namespace symbolon {
namespace {

// Which attributes a look-up lacks, by its name.
absl::Status TooLittle(const LookupWish& wish) {
  std::vector<std::string> needs;
  needs.reserve(wish.profiles.size());
  for (const identity::LookupProfile* by : wish.profiles)
    needs.push_back(fmt::format("{} needs {}", by->name, fmt::join(AttributesAsked(*wish.type, *by), ", ")));
  return absl::InvalidArgumentError(
      fmt::format("this is too little to look for somebody: {}. Of a person with a single name, leave the "
                  "other name empty",
                  fmt::join(needs, "; ")));
}

}  // namespace

absl::StatusOr<LookupWish> WishFor(const std::string& type, const std::vector<std::string>& by) {
  LookupWish wish;
  wish.type = identity::FindRecordType(type);
  if (wish.type == nullptr || identity::IsEvisa(*wish.type))
    return absl::InvalidArgumentError(fmt::format("there is no record type \"{}\"", type));
  for (const std::string& name : by) {
    wish.profiles.push_back(identity::FindLookupProfile(name));
    if (wish.profiles.back() == nullptr || !CanBeFoundBy(*wish.type, *wish.profiles.back())) {
      return absl::InvalidArgumentError(
          fmt::format("nobody can be found by \"{}\" in records of type {}: docs/specification/records.md "
                      "section 2.9 has the profiles",
                      name, type));
    }
    if (wish.profiles.back()->is_certificate() && by.size() > 1)
      return absl::InvalidArgumentError(
          "a certificate is checked by itself: name no other profile beside it");
  }
  return wish;
}

void SetIssuers(const std::vector<std::string>& issuers, LookupWish& wish) {
  std::set<std::string_view> seen;
  for (const std::string& issuer : issuers) {
    if (seen.insert(issuer).second) wish.issuers.push_back(issuer);
  }
}

absl::Status AddPerson(const std::vector<std::string>& said, LookupWish& wish) {
  ASSIGN_OR_RETURN(identity::Record person, DescribePerson(*wish.type, said, wish.profiles[0]));
  const bool is_enough = std::ranges::any_of(wish.profiles, [&](const identity::LookupProfile* by) {
    return !identity::LookupInputs(*by, person).empty();
  });
  if (!is_enough) return TooLittle(wish);
  wish.people.push_back(std::move(person));
  return absl::OkStatus();
}

}  // namespace symbolon
