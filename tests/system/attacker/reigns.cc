#include "tests/system/attacker/reigns.h"

#include <chrono>
#include <map>
#include <thread>
#include <variant>
#include <vector>

#include "base/status_macros.h"
#include "node/applying/head_message.h"
#include "tests/system/attacker/entries.h"
#include "tests/system/attacker/lead.h"

namespace symbolon::attacker {
namespace {

using consensus::Index;
using std::chrono::steady_clock;

constexpr auto kBetweenHeartbeats = std::chrono::milliseconds(100);
// Its followers vote for it again.
constexpr auto kBetweenElections = std::chrono::seconds(20);

void Rule(const Liar& liar, const Office& office) {
  for (const consensus::NodeId node : liar.others()) {
    liar.Send(liar.Say(node, office.term, consensus::Heartbeat{}));
  }
}

// The vote of another node for the head that all have.
void Count(const Office& office, const consensus::Message& message,
           std::map<uint64_t, ledger::HeadSignature>* votes) {
  const auto* about_heads = std::get_if<consensus::ApplicationMessage>(&message.body);
  if (about_heads == nullptr) return;
  const auto read = node::DecodeHeadMessage(about_heads->bytes, office.end.network);
  const auto* vote = read.ok() ? std::get_if<node::HeadVote>(&*read) : nullptr;
  if (vote != nullptr && vote->size == office.end.head.head.size) {
    (*votes)[vote->signature.node] = vote->signature;
  }
}

uint64_t NowMs() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return static_cast<uint64_t>(std::chrono::duration_cast<std::chrono::milliseconds>(now).count());
}

// So many no-ops after the place, all committed, as the leader says. `offset` makes the history another one.
consensus::AppendRequest History(const ledger::Place& place, consensus::Term term, size_t entries,
                                 uint64_t offset) {
  consensus::AppendRequest append{
      .prev = PositionOf(place), .entries = {}, .commit = Index(place.index + entries), .match = Index()};
  for (ledger::Place end = place; append.entries.size() < entries;) {
    ledger::EntryHeader header = NoOpAfter(end, term);
    header.time_ms += offset;
    end = ledger::After(end, header);
    append.entries.push_back(EntryOf(PositionOf(end), header));
  }
  return append;
}

// Leads these nodes for a while, and asks them to sign what they have got.
void AskToSign(const Liar& liar, const Office& office, const std::vector<consensus::NodeId>& nodes,
               Index size, std::chrono::milliseconds time) {
  const consensus::ApplicationMessage asks{
      node::EncodeHeadMessage(node::HeadNews{size.value(), office.end.head}, office.end.network)};
  for (const auto end = steady_clock::now() + time; steady_clock::now() < end;) {
    Rule(liar, office);
    for (const consensus::NodeId node : nodes) liar.Send(liar.Say(node, office.term, asks));
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
}

}  // namespace

absl::Status DifferentEntries(Liar& liar) {
  constexpr size_t kSame = 75;  // more than a node keeps in memory
  ASSIGN_OR_RETURN(const Office office, Lead(liar));
  ledger::Place place = office.end.last;
  for (size_t i = 0; i < kSame; ++i) {
    const ledger::EntryHeader header = NoOpAfter(place, office.term);
    const auto append = Committed(place, EntryOf({Index(header.index), office.term}, header));
    for (const consensus::NodeId node : liar.others()) liar.Send(liar.Say(node, office.term, append));
    place = ledger::After(place, header);
    AskToSign(liar, office, liar.others(), Index(place.index + 1000), std::chrono::milliseconds(20));
  }
  uint64_t offset = 0;
  for (const consensus::NodeId node : liar.others()) {
    RETURN_IF_ERROR(liar.Tell(node, office.term, {History(place, office.term, 1, offset++)}));
  }
  AskToSign(liar, office, liar.others(), Index(place.index + 1), std::chrono::seconds(2));
  return absl::OkStatus();
}

absl::Status TwoHistories(Liar& liar) {
  ASSIGN_OR_RETURN(const Office office, Lead(liar));
  const auto middle = liar.others().begin() + static_cast<std::ptrdiff_t>((liar.others().size() + 1) / 2);
  const std::vector<consensus::NodeId> first(liar.others().begin(), middle),
      second(middle, liar.others().end());
  size_t entries = 10;  // so the second half has not come to the end of the first history
  for (const auto& half : {first, second}) {
    const auto history = History(office.end.last, office.term, entries, entries);
    for (const consensus::NodeId node : half) liar.Send(liar.Say(node, office.term, history));
    AskToSign(liar, office, half, history.commit, std::chrono::seconds(1));
    entries /= 2;
  }
  return absl::OkStatus();
}

absl::Status SecondEntry(Liar& liar) {
  ASSIGN_OR_RETURN(const Office office, Lead(liar));
  std::vector<consensus::MessageBody> appends;
  for (const uint64_t offset : {0, 1}) {
    consensus::AppendRequest append = History(office.end.last, office.term, 1, offset);
    append.commit = Index();
    appends.emplace_back(std::move(append));
  }
  return liar.TellAll(office.term, appends);
}

absl::Status FalseReceipt(Liar& liar) {
  ASSIGN_OR_RETURN(const Office office, Lead(liar));
  office.ear->ClaimToWriteAt(PositionOf(office.end.last));
  for (const auto end = steady_clock::now() + std::chrono::minutes(3); steady_clock::now() < end;) {
    Rule(liar, office);
    const auto next = steady_clock::now() + kBetweenHeartbeats;
    while (const auto message = office.ear->Next(next)) {
      // Asked before a linearizable read is answered.
      const auto* read = std::get_if<consensus::ReadRequest>(&message->body);
      if (read == nullptr) continue;
      const consensus::ReadReply reply{read->id, true, Index(office.end.last.index)};
      liar.Send(liar.Say(message->from, office.term, reply));
    }
  }
  return absl::OkStatus();
}

absl::Status NoNewHeads(Liar& liar) {
  ASSIGN_OR_RETURN(Office office, Lead(liar));
  ledger::SignedHead shown = office.end.head;
  const Bytes head = ledger::EncodeHead(office.end.network, shown.head);
  std::map<uint64_t, ledger::HeadSignature> votes;
  const auto end = steady_clock::now() + std::chrono::minutes(3);
  auto next_election = steady_clock::now() + kBetweenElections;
  while (steady_clock::now() < end) {
    if (steady_clock::now() > next_election) {
      const consensus::Term next = Next(office.term);
      if (BeElected(liar, *office.ear, next, PositionOf(office.end.last)).ok()) office.term = next;
      next_election = steady_clock::now() + kBetweenElections;
    }
    Rule(liar, office);
    votes[liar.self().value()] = ledger::SignHead(head, liar.self().value(), NowMs(), liar.files().log_key);
    if (votes.size() > (liar.others().size() + 1) / 2) {
      shown.signatures.clear();
      for (const auto& [node, signature] : votes) shown.signatures.push_back(signature);
    }
    const consensus::ApplicationMessage news{
        node::EncodeHeadMessage(node::HeadNews{shown.head.size, shown}, office.end.network)};
    for (size_t i = liar.others().size() / 2; i < liar.others().size(); ++i) {
      liar.Send(liar.Say(liar.others()[i], office.term, news));
    }
    const auto next = steady_clock::now() + 5 * kBetweenHeartbeats;
    while (const auto message = office.ear->Next(next)) Count(office, *message, &votes);
  }
  return absl::OkStatus();
}

absl::Status NeverLeads(Liar& liar) {
  ASSIGN_OR_RETURN(Office office, Lead(liar));
  const consensus::LogPosition last = PositionOf(office.end.last);
  do {
    for (int i = 0; i < 6; ++i) {
      for (const consensus::NodeId node : liar.others()) {
        liar.Send(liar.Say(node, office.term, consensus::VoteRequest{.last = last}));
      }
      std::this_thread::sleep_for(kBetweenHeartbeats);
    }
    office.term = Next(office.term);
  } while (BeElected(liar, *office.ear, office.term, last).ok());
  return absl::OkStatus();
}

absl::Status CommitAlone(Liar& liar) {
  ASSIGN_OR_RETURN(const Office office, Lead(liar));
  const ledger::EntryHeader header = NoOpAfter(office.end.last, office.term);
  return liar.Tell(liar.others().back(), office.term,
                   {Committed(office.end.last, EntryOf({Index(header.index), office.term}, header))});
}

}  // namespace symbolon::attacker
