#include "ledger/entries/action_words.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "base/sha256.h"
#include "base/text_encoding.h"
#include "ledger/entries/record_types.h"
#include "ledger/members/former_authority.h"

namespace symbolon::ledger {
namespace {

// Enough to compare with what the owner of a key reads out.
std::string Short(ByteView key) {
  constexpr size_t kShown = 8;
  return ToHex(key.substr(0, kShown));
}

std::string KeysOf(const Agency& agency) {
  std::vector<std::string> keys;
  for (const BatchKey& key : agency.batch_keys)
    keys.push_back(fmt::format("{} ({})", key.id, Short(View(key.key))));
  return keys.empty() ? "has no batch key" : fmt::format("signs with batch key {}", fmt::join(keys, ", "));
}

std::string ClientsOf(const Agency& agency) {
  std::map<Role, std::vector<std::string>> by_role;
  for (const ClientCertificate& client : agency.clients)
    by_role[client.role].push_back(Short(View(client.spki)));
  std::vector<std::string> all;
  for (const auto& [role, keys] : by_role)
    all.push_back(fmt::format("{} {}", RoleName(role), fmt::join(keys, ", ")));
  return all.empty() ? "has no clients" : fmt::format("its clients are {}", fmt::join(all, "; "));
}

std::string NameOf(const Steward& steward) {
  return fmt::format("{}/{} ({})", steward.agency, steward.key_id, Short(View(steward.key)));
}

std::string StewardsOf(const Policy& policy) {
  std::vector<std::string> all;
  for (const Steward& steward : policy.stewards) all.push_back(NameOf(steward));
  return fmt::format("{}", fmt::join(all, ", "));
}

// 128 bits, in groups that can be read aloud. Nobody makes other keys with the same digest.
std::string Spoken(ByteView request) {
  constexpr size_t kDigits = 32, kGroup = 4;
  const std::string hex = ToHex(Sha256(request)).substr(0, kDigits);
  std::string out;
  for (size_t at = 0; at < kDigits; at += kGroup) out += (at == 0 ? "" : " ") + hex.substr(at, kGroup);
  return out;
}

template <typename T>
bool IsIn(const std::vector<T>& all, const T& one) {
  return std::ranges::find(all, one) != all.end();
}

std::string Sentences(const std::vector<std::string>& changes) {
  return fmt::format("{}. Nothing else changes", fmt::join(changes, "; "));
}

std::string Admission(const Agency& agency) {
  return fmt::format("NEW AGENCY {} ({}), which {}. The digest of its request is {}", agency.id,
                     agency.display_name, RecordTypesOf(agency), RequestDigest(agency));
}

std::string OfFormerAuthority(const Agency& next) {
  if (WithdrawsFormerAuthority(next)) {
    return "As the agency is suspended, the old authority is taken for stolen: from this decision on, nodes, "
           "mirrors and clients with its certificates are refused, and so are the documents signed under it";
  }
  return fmt::format(
      "Its nodes, mirrors and clients need certificates of the new authority within {} days; until then "
      "those of "
      "the old one count, too. Documents signed under the old one stay valid",
      kFormerAuthorityDays);
}

std::string ChangesOf(const Agency& now, const Agency& next) {
  std::vector<std::string> changes;
  const auto add = [&](std::string change) { changes.push_back(std::move(change)); };
  if (next.standing != now.standing) {
    add(next.standing == Standing::kSuspended ? "it is suspended. Until it is reinstated, it can issue "
                                                "nothing, and none of its papers is shown as valid"
                                              : "it is reinstated, and can issue again");
  }
  if (next.display_name != now.display_name) {
    add(fmt::format("its name is {}, no longer {}", next.display_name, now.display_name));
  }
  if (next.record_types != now.record_types) {
    add(fmt::format("it {}; until now it {}", RecordTypesOf(next), RecordTypesOf(now)));
  }
  if (next.ca_certificate != now.ca_certificate) {
    add(fmt::format("its certificate authority is replaced (old {}, new {})",
                    Short(View(Sha256(now.ca_certificate))), Short(View(Sha256(next.ca_certificate)))));
  }
  for (const BatchKey& key : now.batch_keys) {
    const bool stays = key.valid_until != kOpenEnd || next.FindBatchKey(key.id) != nullptr;
    if (!stays) add(fmt::format("batch key {} ({}) ends", key.id, Short(View(key.key))));
  }
  for (const BatchKey& key : next.batch_keys) {
    if (now.FindBatchKey(key.id) == nullptr)
      add(fmt::format("batch key {} ({}) is new", key.id, Short(View(key.key))));
  }
  for (const ClientCertificate& client : now.clients) {
    if (!IsIn(next.clients, client))
      add(fmt::format("the {} with the key {} is let in no more", RoleName(client.role),
                      Short(View(client.spki))));
  }
  for (const ClientCertificate& client : next.clients) {
    if (!IsIn(now.clients, client))
      add(fmt::format("a {} with the key {} is let in", RoleName(client.role), Short(View(client.spki))));
  }
  if (next.ca_certificate != now.ca_certificate) {
    return fmt::format("{}: {}. {}", next.id, fmt::join(changes, "; "), OfFormerAuthority(next));
  }
  return fmt::format("{}: {}", next.id, Sentences(changes));
}

std::string ChangesOf(const Policy& now, const Policy& next) {
  std::vector<std::string> changes;
  for (const Steward& steward : now.stewards) {
    if (!IsIn(next.stewards, steward)) changes.push_back(NameOf(steward) + " decides nothing any more");
  }
  for (const Steward& steward : next.stewards) {
    if (!IsIn(now.stewards, steward)) changes.push_back(NameOf(steward) + " decides with the others");
  }
  if (next.steward_threshold != now.steward_threshold || next.stewards.size() != now.stewards.size()) {
    changes.push_back(fmt::format("{} of {} stewards must sign a decision, until now {} of {}",
                                  next.steward_threshold, next.stewards.size(), now.steward_threshold,
                                  now.stewards.size()));
  }
  if (next.agencies_renew_keys != now.agencies_renew_keys) {
    changes.push_back(next.agencies_renew_keys
                          ? "agencies renew their own keys without the others"
                          : "agencies cannot renew their own keys without the others any more");
  }
  if (next.issue_time_granularity_s != now.issue_time_granularity_s) {
    changes.push_back(fmt::format("issue times are multiples of {} seconds, until now of {}",
                                  next.issue_time_granularity_s, now.issue_time_granularity_s));
  }
  return Sentences(changes);
}

std::string_view TypeNameOf(uint16_t number) {
  const auto type = std::ranges::find(kRecordTypes, number, &RecordType::number);
  return type == kRecordTypes.end() ? "unknown type" : type->name;
}

std::string LookupKeysOf(const LookupRules& rules) {
  std::vector<std::string> keys;
  for (const LookupKey& key : rules.keys) {
    keys.push_back(fmt::format("{} by profile {}, epoch {} ({})", TypeNameOf(key.record_type), key.profile,
                               key.epoch, Short(View(key.key))));
  }
  return keys.empty() ? "no look-ups" : fmt::format("look-ups of {}", fmt::join(keys, ", "));
}

std::string LookupBudgetsOf(const LookupRules& rules) {
  std::vector<std::string> budgets;
  for (const LookupBudget& budget : rules.budgets) {
    budgets.push_back(fmt::format("{} may ask {} times a day for {} by profile {} ({})",
                                  budget.asker.empty() ? "every other agency" : budget.asker, budget.per_day,
                                  TypeNameOf(budget.record_type), budget.profile, budget.purpose));
  }
  return budgets.empty() ? "nobody may ask" : fmt::format("{}", fmt::join(budgets, ", "));
}

struct Describe {
  const Registry* now;  // none: what the decision states is described, and not what it changes

  std::string NodeNamed(uint64_t number) const {
    const auto node = now == nullptr ? std::nullopt : now->FindNode(number);
    return node ? fmt::format("node {} (number {}) of {}", node->node->name, number, node->agency->id)
                : fmt::format("node {}", number);
  }

  std::string operator()(const AddNode& a) const {
    return fmt::format("add node {} {} of {} as {} at {}{}", a.node.number, a.node.name, a.agency,
                       NodeKindName(a.node.kind), a.node.address,
                       now == nullptr ? "" : ". The digest of its request is " + RequestDigest(a.node));
  }
  std::string operator()(const ChangeKind& a) const {
    return fmt::format("make {} a {}", NodeNamed(a.number), NodeKindName(a.kind));
  }
  std::string operator()(const RemoveNode& a) const {
    return fmt::format("remove {} for ever", NodeNamed(a.number));
  }
  // What has happened of the change by then is not known to who signs.
  std::string operator()(const WithdrawChange&) const {
    return "withdraw the change that is under way; an agency whose old node has given up its vote already, "
           "while the new one has none yet, is then without a vote";
  }
  std::string operator()(const ChangeAddress& a) const {
    return fmt::format("move {} to {}", NodeNamed(a.number), a.address);
  }
  std::string operator()(const ChangeAgency& a) const {
    const Agency& agency = a.agency;
    if (now != nullptr) {
      const Agency* const known = now->FindAgency(agency.id);
      const bool joins = known == nullptr || known->standing == Standing::kFormer;
      return joins ? Admission(agency) : ChangesOf(*known, agency);
    }
    return fmt::format("{} is from now on: {} ({}), which {}, {}, {}; its certificate authority is {}",
                       agency.id, agency.display_name, StandingName(agency.standing), RecordTypesOf(agency),
                       KeysOf(agency), ClientsOf(agency), Short(View(Sha256(agency.ca_certificate))));
  }
  std::string operator()(const RemoveAgency& a) const {
    return fmt::format(
        "{} leaves the network with its stewards; nobody can revoke what it has issued any more, so "
        "checks of its papers are amber",
        a.agency);
  }
  std::string operator()(const ChangePolicy& a) const {
    const Policy& policy = a.policy;
    if (now != nullptr) return ChangesOf(*now, policy);
    return fmt::format(
        "from now on {} of these stewards decide: {}; agencies {} their own keys without them; issue times "
        "are multiples of {} seconds",
        policy.steward_threshold, StewardsOf(policy), policy.agencies_renew_keys ? "renew" : "cannot renew",
        policy.issue_time_granularity_s);
  }
  std::string operator()(const ChangeLookup& a) const {
    return fmt::format("{} answers from now on {}; {}", a.agency, LookupKeysOf(a.rules),
                       LookupBudgetsOf(a.rules));
  }
  std::string operator()(const ChangeTolerance& a) const {
    return fmt::format("withstand {} lying voter{} from now on", a.liars, a.liars == 1 ? "" : "s");
  }
};

}  // namespace

std::string RecordTypesOf(const Agency& agency) {
  std::vector<std::string_view> names;
  for (const RecordType& type : kRecordTypes) {
    if (std::ranges::count(agency.record_types, type.number) > 0) names.push_back(type.name);
  }
  return names.empty() ? "issues nothing" : fmt::format("issues {}", fmt::join(names, ", "));
}

std::string DescribeAction(const Action& action) {
  return std::visit(Describe{nullptr}, action);
}

std::string DescribeChange(const Action& action, const Registry& now) {
  return std::visit(Describe{&now}, action);
}

std::string RequestDigest(const Agency& agency) {
  Writer out;
  EncodeAgency(agency, out);
  return Spoken(out.Take());
}

std::string RequestDigest(const Node& node) {
  Node request = node;
  request.kind = NodeKind::kVoter;  // the members decide that
  Writer out;
  EncodeNode(request, out);
  return Spoken(out.Take());
}

}  // namespace symbolon::ledger
