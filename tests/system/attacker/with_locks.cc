#include "tests/system/attacker/with_locks.h"

#include <chrono>

#include "base/status_macros.h"
#include "ledger/merkle/compact_range.h"
#include "node/agreement/certifying.h"
#include "node/applying/membership_view.h"
#include "tests/system/attacker/entries.h"
#include "tests/system/attacker/lead.h"

namespace symbolon::attacker {
namespace {

// The first others, which with the liar are a quorum.
std::span<const consensus::NodeId> Chosen(const Liar& liar) {
  return std::span(liar.others()).first(liar.quorum() - 1);
}

absl::StatusOr<consensus::Position> SendTwoEntries(const Liar& liar, const Office& office) {
  const ledger::Place& last = office.end.last;
  ledger::EntryHeader header = NoOpAfter(last, office.term);
  ASSIGN_OR_RETURN(auto headers, liar.Fetch(liar.others().front(), 1, last.index));
  headers.push_back(header);
  ledger::CompactRange tree;
  for (const ledger::EntryHeader& each : headers)
    tree.Append(ledger::EntryLeafHash(ledger::EncodeEntryHeader(each)));
  const consensus::Position position{consensus::Index(header.index), office.term, tree.Root()};
  for (size_t i = 0; i < liar.others().size(); ++i) {
    if (i >= Chosen(liar).size()) ++header.time_ms;
    RETURN_IF_ERROR(
        liar.Tell(liar.others()[i], office.term, {Committed(last, EntryOf(position.in_log(), header))}));
  }
  return position;
}

absl::StatusOr<consensus::CertificatePtr> CollectSignatures(const Liar& liar, const Office& office,
                                                            consensus::Claim::Kind kind,
                                                            const consensus::SignRequest& request) {
  const consensus::Claim claim{kind, request.named,
                               node::ToRaft(ledger::MembersOf(liar.files().genesis.registry), liar.liars)};
  std::map<consensus::NodeId, Signature> signatures = {
      {liar.self(), node::SignClaim(office.end.network, claim, liar.files().log_key)}};
  for (int tries = 0; signatures.size() < liar.quorum(); ++tries) {
    if (tries == 100) return absl::DeadlineExceededError("too few voters have signed");
    for (const consensus::NodeId node : Chosen(liar)) liar.Send(liar.Say(node, office.term, request));
    const auto again = std::chrono::steady_clock::now() + std::chrono::milliseconds(50);
    while (const auto message = office.ear->Next(again)) {
      const auto* reply = std::get_if<consensus::SignReply>(&message->body);
      if (reply == nullptr) continue;
      const auto& part = kind == consensus::Claim::Kind::kAck ? reply->ack : reply->lock;
      if (part.index == claim.position.index) signatures[message->from] = part.signature;
    }
  }
  consensus::Certificate certificate{claim, {}};
  for (const auto& [voter, signature] : signatures) certificate.signatures.push_back({voter, signature});
  return std::make_shared<const consensus::Certificate>(certificate);
}

absl::Status ShowToOne(Liar& liar, bool with_proof) {
  ASSIGN_OR_RETURN(const Office office, Lead(liar));
  consensus::SignRequest request{.again = true};
  ASSIGN_OR_RETURN(request.named, SendTwoEntries(liar, office));
  ASSIGN_OR_RETURN(request.certificate,
                   CollectSignatures(liar, office, consensus::Claim::Kind::kAck, request));
  if (with_proof) {
    ASSIGN_OR_RETURN(request.proof, CollectSignatures(liar, office, consensus::Claim::Kind::kLock, request));
  }
  return liar.Tell(Chosen(liar).front(), office.term, {request});
}

}  // namespace

absl::Status LockAlone(Liar& liar) {
  return ShowToOne(liar, /*with_proof=*/false);
}

absl::Status ProofAlone(Liar& liar) {
  return ShowToOne(liar, /*with_proof=*/true);
}

}  // namespace symbolon::attacker
