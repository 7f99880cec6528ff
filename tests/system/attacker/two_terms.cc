#include "tests/system/attacker/two_terms.h"

#include <chrono>
#include <map>
#include <thread>
#include <utility>
#include <variant>
#include <vector>

#include "base/status_macros.h"
#include "ledger/merkle/compact_range.h"
#include "node/applying/head_message.h"
#include "tests/system/attacker/entries.h"
#include "tests/system/attacker/lead.h"

namespace symbolon::attacker {
namespace {

using consensus::AppendRequest;
using consensus::Index;
using consensus::NodeId;
using consensus::Term;
using std::chrono::milliseconds;
using std::chrono::steady_clock;
using Nodes = std::vector<NodeId>;

constexpr std::chrono::seconds kSignedWithin{5};

// Entries after the end of the ledger, and the head over them.
struct History {
  AppendRequest append;
  ledger::SignedHead head;
};

absl::StatusOr<History> MakeHistory(const Liar& liar, const End& end, Term term, size_t entries) {
  ASSIGN_OR_RETURN(const auto headers, liar.Fetch(liar.others().front(), 1, end.last.index));
  ledger::CompactRange tree;
  for (const auto& header : headers) tree.Append(ledger::EntryLeafHash(ledger::EncodeEntryHeader(header)));
  History made{.append = {.prev = PositionOf(end.last),
                          .entries = {},
                          .commit = Index(end.last.index + entries),
                          .match = Index()},
               .head = end.head};
  for (ledger::Place place = end.last; made.append.entries.size() < entries;) {
    const ledger::EntryHeader header = NoOpAfter(place, term);
    place = ledger::After(place, header);
    tree.Append(ledger::EntryLeafHash(ledger::EncodeEntryHeader(header)));
    made.append.entries.push_back(EntryOf(PositionOf(place), header));
  }
  made.head.head.size = end.last.index + entries;
  made.head.head.ledger_root = tree.Root();
  return made;
}

void Reign(const Liar& liar, Term term, const Nodes& over, milliseconds time) {
  for (const auto until = steady_clock::now() + time; steady_clock::now() < until;) {
    for (const NodeId node : over) liar.Send(liar.Say(node, term, consensus::Heartbeat{}));
    std::this_thread::sleep_for(milliseconds(50));
  }
}

// Asks `nodes` to sign the head of this history, while `quiet` hears no more than that somebody leads. If all do, they are shown the
// final head, which is returned.
std::optional<ledger::SignedHead> HaveSigned(const Liar& liar, const Office& office, Term term,
                                             const Nodes& nodes, const Nodes& quiet, History history) {
  const Digest& network = office.end.network;
  const auto about_heads = [&](const node::HeadNews& news) {
    return consensus::ApplicationMessage{node::EncodeHeadMessage(news, network)};
  };
  const uint64_t size = history.head.head.size;
  const Bytes bytes = ledger::EncodeHead(network, history.head.head);
  std::map<uint64_t, ledger::HeadSignature> signatures;
  signatures[liar.self().value()] =
      ledger::SignHead(bytes, liar.self().value(), office.end.last.time_ms, liar.files().log_key);
  for (const NodeId node : nodes) liar.Send(liar.Say(node, term, history.append));
  const auto until = steady_clock::now() + kSignedWithin;
  while (signatures.size() <= nodes.size() && steady_clock::now() < until) {
    for (const NodeId node : nodes) {
      liar.Send(liar.Say(node, term, about_heads({.named_size = size, .final_head = office.end.head})));
    }
    Reign(liar, term, nodes, milliseconds(1));
    Reign(liar, term, quiet, milliseconds(1));
    while (const auto answer = office.ear->Next(steady_clock::now() + milliseconds(50))) {
      const auto* message = std::get_if<consensus::ApplicationMessage>(&answer->body);
      const auto read = message == nullptr ? absl::InternalError("no head")
                                           : node::DecodeHeadMessage(message->bytes, network);
      const auto* vote = read.ok() ? std::get_if<node::HeadVote>(&*read) : nullptr;
      if (vote != nullptr && vote->size == size) signatures[vote->signature.node] = vote->signature;
    }
  }
  if (signatures.size() <= nodes.size()) return std::nullopt;
  history.head.signatures.clear();
  for (const auto& [node, signature] : signatures) history.head.signatures.push_back(signature);
  for (const NodeId node : nodes) {
    liar.Send(liar.Say(node, term, about_heads({.named_size = 0, .final_head = history.head})));
  }
  Reign(liar, term, nodes, milliseconds(200));
  return history.head;
}

}  // namespace

absl::Status TwoHeads(Liar& liar) {
  ASSIGN_OR_RETURN(const Office office, Lead(liar));
  const auto middle = liar.others().begin() + static_cast<std::ptrdiff_t>(liar.others().size() / 2);
  const Nodes first(liar.others().begin(), middle), second(middle, liar.others().end());
  const Term next(office.term.value() + 1);
  ASSIGN_OR_RETURN(History one, MakeHistory(liar, office.end, office.term, 2));
  ASSIGN_OR_RETURN(History two, MakeHistory(liar, office.end, next, 3));
  Reign(liar, office.term, liar.others(), milliseconds(500));
  HaveSigned(liar, office, office.term, first, second, std::move(one));
  Reign(liar, office.term, second, milliseconds(500));
  RETURN_IF_ERROR(BeElectedBy(second, liar, *office.ear, next, PositionOf(office.end.last)));
  HaveSigned(liar, office, next, second, {}, std::move(two));
  return absl::OkStatus();
}

absl::Status KeptBehind(Liar& liar) {
  ASSIGN_OR_RETURN(const Office office, Lead(liar));
  const auto middle = liar.others().begin() + static_cast<std::ptrdiff_t>(liar.others().size() / 2);
  const Nodes behind(liar.others().begin(), middle), signers(middle, liar.others().end());
  ASSIGN_OR_RETURN(History history, MakeHistory(liar, office.end, office.term, 2));
  Reign(liar, office.term, liar.others(), milliseconds(500));
  const auto head = HaveSigned(liar, office, office.term, signers, behind, std::move(history));
  if (!head) return absl::DeadlineExceededError("the others have not signed");
  const consensus::ApplicationMessage news{
      node::EncodeHeadMessage(node::HeadNews{0, head}, office.end.network)};
  for (const NodeId node : behind) liar.Send(liar.Say(node, office.term, news));
  Reign(liar, office.term, liar.others(), std::chrono::minutes(3));
  return absl::OkStatus();
}

}  // namespace symbolon::attacker
