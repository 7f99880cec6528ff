#include "client/nodes/blind_question.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "client/nodes/connect.h"
#include "client/nodes/journal_memory.h"
#include "client/nodes/patience.h"
#include "lookup/voprf.h"

namespace symbolon {
namespace {

constexpr int kIssuerTimeoutMs = 10'000;

std::vector<const ledger::Node*> NodesOf(const ledger::Agency& agency, SilentNodes& silent) {
  std::vector<const ledger::Node*> nodes;
  for (const ledger::Node& node : agency.nodes) {
    if (node.IsMember()) nodes.push_back(&node);
  }
  std::ranges::stable_sort(nodes, {}, &ledger::Node::kind);  // voters first
  std::ranges::stable_partition(nodes,
                                [&](const ledger::Node* node) { return !silent.IsSuspected(node->name); });
  return nodes;
}

// Each node counts quotas by itself, so going on after a refusal would double them.
bool IsFinal(const absl::Status& status) {
  return absl::IsPermissionDenied(status) || absl::IsUnauthenticated(status);
}

// Of several failures, the caller hears the first of the highest rank. A busy node is worth asking again, and a false
// answer says more than an absence. FailedPrecondition means that the node does no look-ups, or was removed.
int RankOfFailure(const absl::Status& status) {
  if (absl::IsResourceExhausted(status)) return 2;
  return IsAway(status) || absl::IsFailedPrecondition(status) ? 0 : 1;
}

absl::StatusOr<LookupTags> Unblind(const lookup::Blinded& blinded, const api::LookupAnswer& answer,
                                   const ledger::LookupKey& key) {
  LookupTags found{{}, answer.left_today, answer.incomplete};
  ASSIGN_OR_RETURN(const std::vector<Digest> tags,
                   lookup::Finalize(blinded, {answer.evaluated, answer.proofs}, key.key, &found.trait_keys));
  for (const Digest& tag : tags) found.tags.push_back({key.profile, tag});
  return found;
}

}  // namespace

void TagAsker::Connect() {
  const std::vector<const ledger::Node*> nodes = NodesOf(issuer_, watch_->silent());
  if (nodes.empty() || !watch_->silent().Check(nodes.front()->name).ok()) return;
  auto made = ConnectTo(profile_, *nodes.front(), kIssuerTimeoutMs);
  if (!made.ok()) return;  // The first question gets the error.
  const std::shared_ptr<api::Client> client = clients_[nodes.front()->name] = *std::move(made);
  connecting_ = Background<absl::Status>::Start([client] { return client->Head().status(); });
}

absl::StatusOr<api::LookupAnswer> TagAsker::AskNode(const ledger::Node& node, api::LookupQuestion question) {
  const JournalWitness witness(profile_, genesis_, node);
  question.journal_size = witness.known_size();
  // A client that has failed waits for its node to return, whereas a new one is refused at once.
  if (connecting_.valid() && connecting_.EndsWithin({}) && IsAway(connecting_.Take())) clients_.clear();
  std::shared_ptr<api::Client>& client = clients_[node.name];
  if (client == nullptr) {
    ASSIGN_OR_RETURN(client, ConnectTo(profile_, node, kIssuerTimeoutMs));
  }
  absl::StatusOr<api::LookupAnswer> said = client->Evaluate(question);
  // A router may have forgotten the connection that has worked so far.
  if (std::exchange(answered_, "") == node.name && absl::IsDeadlineExceeded(said.status())) {
    ASSIGN_OR_RETURN(client, ConnectTo(profile_, node, kIssuerTimeoutMs));
    said = client->Evaluate(question);
  }
  if (IsAway(said.status())) client = nullptr;
  ASSIGN_OR_RETURN(api::LookupAnswer answer, std::move(said));
  answered_ = node.name;
  RETURN_IF_ERROR(witness.Check(answer.journal_head, answer.journal_proof));
  return answer;
}

absl::StatusOr<LookupTags> TagAsker::Ask(const ledger::LookupKey& key, const std::string& purpose,
                                         std::vector<Bytes> inputs) {
  ASSIGN_OR_RETURN(const lookup::Blinded blinded, lookup::Blind(std::move(inputs)));
  const api::LookupQuestion question{key.record_type, key.profile, key.epoch, purpose, blinded.elements, 0};
  absl::Status why;
  for (const ledger::Node* node : NodesOf(issuer_, watch_->silent())) {
    const absl::StatusOr<api::LookupAnswer> answer =
        watch_->silent().Ask(node->name, [&] { return AskNode(*node, question); });
    absl::StatusOr<LookupTags> found = answer.ok() ? Unblind(blinded, *answer, key) : answer.status();
    if (found.ok() || IsFinal(found.status())) return found;
    if (why.ok() || RankOfFailure(found.status()) > RankOfFailure(why)) why = found.status();
  }
  why.Update(absl::UnavailableError(fmt::format("{} has no node that could answer", issuer_.id)));
  return why;
}

}  // namespace symbolon
