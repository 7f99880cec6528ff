#include "client/governance/lists_at_nodes.h"

#include <fmt/format.h>

#include <algorithm>
#include <future>
#include <map>
#include <set>

#include "api/refusal.h"
#include "base/status_macros.h"
#include "client/nodes/connect.h"
#include "client/nodes/patience.h"

namespace symbolon {
namespace {

constexpr int kListCallMs = 20'000;
// For a node that has yet to apply the last decision.
constexpr int kListPatienceMs = 5'000;
constexpr size_t kMaxListsOfAgency = 32;

absl::StatusOr<std::vector<Bytes>> ReadListsOf(api::Client& node, const std::string& agency) {
  ASSIGN_OR_RETURN(const Bytes bytes, node.ReadClientList(""));
  ASSIGN_OR_RETURN(const std::vector<ledger::HeldList> index, ledger::DecodeListIndex(bytes));
  std::vector<Bytes> lists;
  size_t asked = 0;
  for (const ledger::HeldList& held : index) {
    if (held.agency != agency || ++asked > kMaxListsOfAgency) continue;
    auto list = node.ReadClientList(Bytes(View(held.digest)));
    if (absl::IsNotFound(list.status())) continue;  // a newer one has just come
    ASSIGN_OR_RETURN(lists.emplace_back(), std::move(list));
  }
  return lists;
}

// Calls `work` with 0 to count - 1, each on a thread of its own.
void AtEachNode(size_t count, const std::function<void(size_t)>& work) {
  std::vector<std::future<void>> running;
  running.reserve(count);
  for (size_t i = 0; i < count; ++i) running.push_back(std::async(std::launch::async, work, i));
  for (std::future<void>& one : running) one.get();
}

}  // namespace

ListsAtNodes::ListsAtNodes(const ClientProfile& profile, const ledger::Membership& members) {
  for (const ledger::Member& member : members.in_force.members) {
    Node& node =
        nodes_.emplace_back(Node{member.name, member.agency, member.kind == ledger::NodeKind::kVoter});
    // By its address, which the profile's own trust may not know yet.
    const ledger::AddNode where{member.agency, *members.registry->FindNode(member.number)->node};
    auto client = ConnectTo(profile, where, kListCallMs);
    node.status = client.status();
    if (client.ok()) node.client = *std::move(client);
  }
  AtEachNode(nodes_.size(), [&](size_t i) {
    Node& node = nodes_[i];
    if (!node.client) return;
    auto lists = ReadListsOf(*node.client, profile.agency);
    node.status = lists.status();
    if (lists.ok()) node.lists = *std::move(lists);
  });
  std::map<ByteView, std::set<std::string>> shown_by;
  for (const Node& node : nodes_) {
    for (const Bytes& list : node.lists) shown_by[list].insert(node.agency);
  }
  for (const auto& [bytes, agencies] : shown_by) {
    auto list = ledger::DecodeClientList(bytes, members.network);
    if (!list.ok() || list->agency != profile.agency) continue;
    if (list->Counts(*members.registry)) {
      current_lists_.push_back(*std::move(list));
      counting_bytes_.emplace_back(bytes);
    } else if (agencies.size() > 1 || agencies.contains(profile.agency)) {
      former_.push_back(*std::move(list));
    }
  }
  // As a node drops them. One that lags behind may still show them.
  std::erase_if(former_, [&](const ledger::ClientList& old) {
    return std::ranges::any_of(
        current_lists_, [&](const auto& list) { return list.registry_version > old.registry_version; });
  });
}

absl::Status ListsAtNodes::Answered() const {
  std::string reasons;
  for (const Node& node : nodes_) {
    if (node.status.ok()) return absl::OkStatus();
    reasons += fmt::format("; {}: {}", node.name, std::string(node.status.message()));
  }
  return absl::UnavailableError("no node shows its client lists" + reasons);
}

void ListsAtNodes::Send(const Bytes& list, ClientsResult& result) {
  std::vector<absl::Status> statuses(nodes_.size());
  AtEachNode(nodes_.size(), [&](size_t i) {
    statuses[i] = nodes_[i].status;
    if (!statuses[i].ok()) return;
    Patience patience(kListPatienceMs);
    do {
      statuses[i] = nodes_[i].client->PutClientList(list);
    } while (MayPass(statuses[i]) && patience.Wait());
  });
  Report(statuses, result);
}

void ListsAtNodes::Compare(ClientsResult& result) const {
  std::vector<absl::Status> statuses;
  for (const Node& node : nodes_) {
    statuses.push_back(node.status);
    for (size_t i = 0; i < current_lists_.size(); ++i) {
      const bool is_covered = std::ranges::any_of(current_lists_, [&](const ledger::ClientList& other) {
        return &other != &current_lists_[i] && other.Covers(current_lists_[i]);
      });
      if (is_covered || std::ranges::count(node.lists, counting_bytes_[i]) > 0) continue;
      statuses.back().Update(absl::UnavailableError("it does not have the newest list yet"));
    }
  }
  Report(statuses, result);
}

void ListsAtNodes::Report(const std::vector<absl::Status>& statuses, ClientsResult& result) const {
  size_t voters = 0, with_list = 0;
  for (size_t i = 0; i < nodes_.size(); ++i) {
    result.nodes.push_back({nodes_[i].name, statuses[i]});
    if (!nodes_[i].votes) continue;
    ++voters;
    if (statuses[i].ok()) ++with_list;
  }
  result.at_majority = 2 * with_list > voters;
}

}  // namespace symbolon
