#include "client/governance/founding.h"

#include <absl/strings/match.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "api/tls.h"
#include "base/status_macros.h"
#include "client/governance/agency_change.h"
#include "client/governance/consequences.h"
#include "client/governance/country_votes.h"

namespace symbolon {
namespace {

constexpr size_t kManyVoters = 9;

bool IsOnLoopback(const ledger::Registry::NodeRef& ref) {
  const std::string& address = ref.node->address;
  return address.starts_with("127.") || address.starts_with("localhost:") || address.starts_with("[::1]:");
}

void WarnOfVoters(const ledger::Registry& registry, std::vector<std::string>& warnings) {
  const auto voters = registry.voters();
  if (voters.size() < 3) {
    warnings.emplace_back(
        "With fewer than three voters, one that fails stops the network, and cannot be replaced");
  }
  if (std::string many = WarningOfManyVoters(voters.size()); !many.empty())
    warnings.push_back(std::move(many));
  if (const auto dominant = FindDominantCountry(registry, registry.liars))
    warnings.push_back(dominant->Warning());
  const auto members = registry.members();
  if (std::ranges::all_of(members, IsOnLoopback)) return;
  for (const auto& member : members) {
    if (!IsOnLoopback(member)) continue;
    warnings.push_back(
        fmt::format("Other machines cannot reach {} at {}", member.node->name, member.node->address));
  }
}

absl::Status ChooseVoters(const std::vector<std::string>& voters, ledger::Registry& registry) {
  for (const std::string& id : voters) {
    if (registry.FindAgency(id) == nullptr)
      return absl::InvalidArgumentError(
          fmt::format("the voter \"{}\" is none of the founders' agencies", id));
    if (std::ranges::count(voters, id) > 1)
      return absl::InvalidArgumentError(fmt::format("the voter {} is named twice", id));
  }
  for (ledger::Agency& agency : registry.agencies) {
    if (!voters.empty() && std::ranges::count(voters, agency.id) == 0)
      agency.nodes.front().kind = ledger::NodeKind::kLearner;
  }
  return absl::OkStatus();
}

void WarnOfSharedAuthorities(const ledger::Registry& registry, std::vector<std::string>& warnings) {
  std::map<Bytes, std::string> first;
  for (const ledger::Agency& agency : registry.agencies) {
    if (agency.standing == ledger::Standing::kFormer) continue;
    const auto [other, is_new] = first.emplace(agency.ca_certificate, agency.id);
    if (is_new) continue;
    warnings.push_back(fmt::format("{} and {} have the same certificate authority, which can speak for both",
                                   other->second, agency.id));
  }
}

}  // namespace

absl::StatusOr<std::vector<Founder>> ReadFounderFiles(const std::vector<std::string>& files) {
  if (files.size() > ledger::kMaxMembers) {
    return absl::InvalidArgumentError(fmt::format("a network has at most {} founders", ledger::kMaxMembers));
  }
  std::vector<Founder> founders;
  for (const std::string& file : files) {
    ASSIGN_OR_RETURN(Founder founder, ReadFounderFile(file));
    for (size_t i = 0; i < founders.size(); ++i) {
      if (founders[i].agency.id != founder.agency.id) continue;
      return absl::InvalidArgumentError(
          founders[i] == founder
              ? fmt::format("{} is given twice: in {} and in {}", founder.agency.id, files[i], file)
              : fmt::format("{} and {} are different files of {}: ask that state for the digest of its own",
                            files[i], file, founder.agency.id));
    }
    founders.push_back(std::move(founder));
  }
  return founders;
}

absl::StatusOr<ledger::Genesis> AssembleGenesis(std::vector<Founder> founders, const FoundingTerms& terms) {
  if (founders.empty()) return absl::InvalidArgumentError("a network needs at least one founder");
  if (terms.steward_threshold > founders.size()) {
    return absl::InvalidArgumentError(fmt::format("the threshold is {}, but the number of stewards is {}",
                                                  terms.steward_threshold, founders.size()));
  }
  std::sort(founders.begin(), founders.end(),
            [](const Founder& a, const Founder& b) { return a.agency.id < b.agency.id; });
  // The oldest time, so that one fast clock cannot date the network ahead.
  ledger::Genesis genesis{terms.origin, founders.front().created_ms, terms.agreement, {}};
  ledger::Registry& registry = genesis.registry;
  for (const Founder& founder : founders) {
    RETURN_IF_ERROR(CheckFitsWith(founder, registry));
    genesis.created_ms = std::min(genesis.created_ms, founder.created_ms);
    registry.agencies.push_back(founder.agency);
    registry.agencies.back().nodes.front().number = registry.agencies.size();
    registry.stewards.push_back(founder.steward());
  }
  RETURN_IF_ERROR(ChooseVoters(terms.voters, registry));
  registry.issue_time_granularity_s = terms.issue_time_granularity_s;
  registry.steward_threshold = static_cast<uint8_t>(terms.steward_threshold == 0 ? MajorityOf(founders.size())
                                                                                 : terms.steward_threshold);
  RETURN_IF_ERROR(ledger::EncodeGenesis(genesis).status());
  return genesis;
}

absl::Status CheckGenesisFor(const Founder& own, const ledger::Genesis& genesis) {
  const ledger::Registry& registry = genesis.registry;
  if (registry.FindAgency(own.agency.id) == nullptr) {
    return absl::NotFoundError(
        fmt::format("the network {} was founded without {}", genesis.origin, own.agency.id));
  }
  RETURN_IF_ERROR(CheckOwnPart(own, registry));
  std::vector<Founder> founders;
  for (const ledger::Agency& agency : registry.agencies) {
    ASSIGN_OR_RETURN(founders.emplace_back(), FounderIn(registry, agency));
    founders.back().created_ms = agency.id == own.agency.id ? own.created_ms : genesis.created_ms;
  }
  FoundingTerms terms{genesis.origin, genesis.agreement, registry.issue_time_granularity_s,
                      registry.steward_threshold};
  for (const auto& voter : registry.voters()) terms.voters.push_back(voter.agency->id);
  ASSIGN_OR_RETURN(ledger::Genesis again, AssembleGenesis(std::move(founders), terms));
  if (again == genesis) return absl::OkStatus();
  return absl::InvalidArgumentError(again.registry == registry
                                        ? "its time is not that of the oldest founder's file"
                                        : "its nodes are not numbered in the order of their agencies");
}

absl::Status CheckOwnPart(const Founder& own, const ledger::Registry& registry) {
  const std::string& id = own.agency.id;
  const ledger::Agency* const agency = registry.FindAgency(id);
  if (agency == nullptr) return absl::InvalidArgumentError("it does not name " + id);
  std::vector<std::string> differs;
  const auto compare = [&](const char* what, const auto& there, const auto& here) {
    if (there != here) differs.emplace_back(what);
  };
  compare("name", agency->display_name, own.agency.display_name);
  compare("standing", agency->standing, own.agency.standing);
  compare("record types", agency->record_types, own.agency.record_types);
  compare("certificate authority", agency->ca_certificate, own.agency.ca_certificate);
  compare("batch keys", TermsOf(*agency).batch_keys, own.agency.batch_keys);
  compare("clients", agency->clients, own.agency.clients);
  std::vector<ledger::Node> nodes = NodesAsPrepared(*agency);
  for (ledger::Node& node : nodes) {
    compare("node's address", node.address, own.node().address);
    node.address = own.node().address;
  }
  compare("nodes", nodes, own.agency.nodes);
  std::vector<ledger::Steward> stewards = registry.stewards;
  std::erase_if(stewards, [&](const ledger::Steward& steward) { return steward.agency != id; });
  compare("stewards", stewards, std::vector{own.steward()});
  if (differs.empty()) return absl::OkStatus();
  return absl::InvalidArgumentError(fmt::format(
      "the part of {} is not what was prepared here; it differs in: {}", id, fmt::join(differs, ", ")));
}

absl::Status CheckFitsWith(const Founder& founder, const ledger::Registry& registry) {
  const ledger::Agency& agency = founder.agency;
  for (const auto& other : registry.members()) {
    if (other.agency->id == agency.id ||
        !absl::EqualsIgnoreCase(other.node->address, founder.node().address)) {
      continue;
    }
    return absl::InvalidArgumentError(fmt::format("the nodes of {} and {} have the same address, {}",
                                                  other.agency->id, agency.id, other.node->address));
  }
  for (const ledger::Agency& other : registry.agencies) {
    if (other.id == agency.id || other.ca_certificate == agency.ca_certificate ||
        !api::HaveOneName(other.ca_certificate, agency.ca_certificate)) {
      continue;
    }
    return absl::InvalidArgumentError(
        fmt::format("the certificate authorities of {} and {} have the same name, so nodes could mistake one "
                    "for the other: one of them needs another authority",
                    other.id, agency.id));
  }
  return absl::OkStatus();
}

Tolerance ToleranceOf(size_t voters, size_t configured_byzantine) {
  if (configured_byzantine > 0)
    return {voters - MajorityOf(voters + configured_byzantine), configured_byzantine};
  // Two majorities of an even number share two nodes, so one of these is honest. Of two voters, a liar just stops the other.
  return {voters - MajorityOf(voters), voters >= 4 && voters % 2 == 0 ? 1U : 0U};
}

std::string WarningOfManyVoters(size_t voters) {
  if (voters <= kManyVoters) return "";
  return fmt::format(
      "{} voters make every entry slower, and the codes on certificates longer. Let at most {} vote. The "
      "other "
      "agencies can run learners, which have all other rights",
      voters, kManyVoters);
}

std::vector<std::string> WarningsOfMembers(const ledger::Registry& registry) {
  std::vector<std::string> warnings;
  WarnOfVoters(registry, warnings);
  WarnOfSharedAuthorities(registry, warnings);
  const size_t stewards = registry.stewards.size();
  if (registry.steward_threshold < MajorityOf(stewards)) {
    warnings.push_back(fmt::format("{} of {} stewards are no majority: they can decide against the others",
                                   registry.steward_threshold, stewards));
  } else if (registry.steward_threshold == stewards) {
    warnings.emplace_back(
        "Every steward must sign every decision. If a key is lost, nobody can decide anything any more");
  }
  return warnings;
}

}  // namespace symbolon
