#include "tests/system/attacker/made_by_hand.h"

#include <chrono>
#include <set>
#include <utility>
#include <variant>

#include "base/status_macros.h"
#include "client/nodes/connect.h"
#include "files/atomic_file.h"
#include "ledger/entries/batch.h"
#include "tests/system/attacker/entries.h"
#include "tests/system/attacker/lead.h"

namespace symbolon::attacker {
namespace {

constexpr size_t kMaxFile = size_t{1} << 20;
constexpr int kTimeoutMs = 20'000;

struct Transaction {
  ledger::Kind kind = ledger::Kind::kGovernance;
  Bytes payload;
  Bytes body;
  uint32_t count = 0;
};

absl::StatusOr<Transaction> Read(const std::string& text) {
  const size_t equals = text.find('=');
  const std::string kind = text.substr(0, equals);
  const std::string file = text.substr(equals + 1);
  Transaction out;
  ASSIGN_OR_RETURN(out.payload, files::ReadWholeFile(file, kMaxFile));
  if (kind == "status") out.kind = ledger::Kind::kStatus;
  if (kind == "batch") {
    out.kind = ledger::Kind::kBatch;
    ASSIGN_OR_RETURN(out.body, files::ReadWholeFile(file + ".body", kMaxFile));
    ASSIGN_OR_RETURN(const ledger::SignedBatch batch, ledger::DecodeSignedBatch(out.payload));
    out.count = batch.header.count;
  }
  return out;
}

// Until all others have stored what was sent: then the next leader has it too, whoever that is.
absl::Status AwaitStored(const Liar& liar, const Office& office, const consensus::AppendRequest& append) {
  constexpr auto kSendAgain = std::chrono::milliseconds(200);
  constexpr auto kPatience = std::chrono::seconds(20);
  const auto deadline = std::chrono::steady_clock::now() + kPatience;
  std::set<consensus::NodeId> stored;
  while (stored.size() < liar.others().size()) {
    const auto again = std::chrono::steady_clock::now() + kSendAgain;
    if (again > deadline) return absl::DeadlineExceededError("not all others have stored the transactions");
    for (const consensus::NodeId node : liar.others()) liar.Send(liar.Say(node, office.term, append));
    while (const auto message = office.ear->Next(again)) {
      const auto* reply = std::get_if<consensus::AppendReply>(&message->body);
      const bool has_all = reply != nullptr && reply->accepted && message->term == office.term &&
                           reply->last == append.entries.back().index;
      if (has_all) stored.insert(message->from);
    }
  }
  return absl::OkStatus();
}

}  // namespace

absl::Status WriteAsLeader(Liar& liar, const std::vector<std::string>& transactions) {
  ASSIGN_OR_RETURN(const Office office, Lead(liar));
  ledger::Place place = office.end.last;
  consensus::AppendRequest append;
  append.prev = PositionOf(place);
  for (const std::string& text : transactions) {
    ASSIGN_OR_RETURN(Transaction transaction, Read(text));
    const ledger::EntryHeader header =
        ledger::NextHeader(place, office.term.value(), place.time_ms + 1, transaction.kind, transaction.count,
                           std::move(transaction.payload));
    place = ledger::After(place, header);
    append.entries.push_back(EntryOf(PositionOf(place), header, std::move(transaction.body)));
  }
  return AwaitStored(liar, office, append);
}

absl::Status Submit(const std::string& profile_file, const std::string& text) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(profile_file));
  ASSIGN_OR_RETURN(const auto node, ConnectTo(profile, "", kTimeoutMs));
  ASSIGN_OR_RETURN(const Transaction transaction, Read(text));
  switch (transaction.kind) {
    case ledger::Kind::kBatch:
      return node->SubmitBatch(transaction.payload, transaction.body).status();
    case ledger::Kind::kStatus:
      return node->SubmitStatus(transaction.payload).status();
    default:
      return node->SubmitDecision(transaction.payload).status();
  }
}

}  // namespace symbolon::attacker
