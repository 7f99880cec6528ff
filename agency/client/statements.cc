#include "client/statements.h"

#include <fmt/format.h>

#include <algorithm>
#include <thread>

#include "api/client.h"
#include "base/status_macros.h"
#include "client/connect.h"
#include "client/patience.h"
#include "identity/present.h"
#include "ledger/proofs/statement_gathering.h"

namespace symbolon {
namespace {

constexpr int kNodeTimeoutMs = 10'000;
constexpr int kRetryForMs = 5'000;

// What one voter says about each number.
struct Voice {
  std::string node;
  std::vector<Bytes> statements;
  absl::Status error;
};

Voice Ask(const ClientProfile& profile, const std::string& node,
          absl::StatusOr<std::unique_ptr<api::Client>>& client, const std::vector<uint64_t>& numbers) {
  Voice voice{node, {}, {}};
  if (!client.ok()) client = ConnectTo(profile, node, kNodeTimeoutMs);
  if (!client.ok()) return {node, {}, client.status()};
  for (size_t i = 0; i < numbers.size(); i += api::kMaxStatements) {
    const std::vector<uint64_t> some(
        numbers.begin() + static_cast<ptrdiff_t>(i),
        numbers.begin() + static_cast<ptrdiff_t>(std::min(numbers.size(), i + api::kMaxStatements)));
    auto answer = (*client)->SignStatements(some);
    if (!answer.ok()) return {node, {}, answer.status()};
    std::move(answer->begin(), answer->end(), std::back_inserter(voice.statements));
  }
  return voice;
}

absl::StatusOr<ledger::SignedStatement> Together(const std::vector<Voice>& voices, size_t which,
                                                 uint64_t number, size_t signatures,
                                                 const ledger::Trust& trust,
                                                 std::set<std::string>& offenders) {
  std::vector<ledger::StatementAnswer> answers;
  size_t unknown = 0;
  for (const Voice& voice : voices) {
    if (voice.statements.empty()) continue;
    if (voice.statements[which].empty()) {
      ++unknown;
    } else {
      answers.push_back({voice.node, voice.statements[which]});
    }
  }
  ledger::GatheredStatement gathered =
      ledger::GatherStatement(answers, number, trust, {.signatures = signatures});
  offenders.merge(gathered.offenders);
  if (gathered.statement) {
    identity::KeepLatestSignatures(std::max(signatures, voices.size() / 2 + 1),
                                   gathered.statement->signatures);
    return *std::move(gathered.statement);
  }
  if (unknown > voices.size() / 2) {
    return absl::NotFoundError(fmt::format("the ledger has no attestation {}", number));
  }
  std::string why;
  for (const Voice& voice : voices) {
    if (!voice.error.ok()) why += fmt::format("; {}", std::string(voice.error.message()));
    if (offenders.contains(voice.node)) why += fmt::format("; {} gave a false signature", voice.node);
  }
  return absl::UnavailableError(
      "too few nodes have signed: a desk without a network needs a majority of them" + why);
}

}  // namespace

absl::StatusOr<std::vector<ledger::SignedStatement>> GetStatements(const ClientProfile& profile,
                                                                   const std::vector<uint64_t>& numbers,
                                                                   size_t signatures) {
  return StatementSource(profile).Get(numbers, signatures);
}

absl::StatusOr<std::vector<ledger::SignedStatement>> StatementSource::Get(
    const std::vector<uint64_t>& numbers, size_t signatures) {
  if (!client_) {
    ASSIGN_OR_RETURN(client_, Connect(profile_));
  }
  Patience patience(kRetryForMs);
  while (true) {
    if (!trust_) {
      ASSIGN_OR_RETURN(trust_, LoadTrust(profile_, *client_));
    }
    const ledger::Trust& trust = *trust_;
    const std::vector<std::string> voters = trust.VotersNow();
    std::vector<Voice> voices(voters.size());
    std::vector<std::thread> threads;
    for (size_t i = 0; i < voters.size(); ++i) {
      threads.emplace_back(
          [&, i, client = &voters_[voters[i]]] { voices[i] = Ask(profile_, voters[i], *client, numbers); });
    }
    for (std::thread& thread : threads) thread.join();
    std::vector<ledger::SignedStatement> statements;
    std::set<std::string> offenders;
    absl::Status status;
    for (size_t i = 0; i < numbers.size() && status.ok(); ++i) {
      auto statement = Together(voices, i, numbers[i], signatures, trust, offenders);
      status = statement.status();
      if (statement.ok()) statements.push_back(*std::move(statement));
    }
    for (const std::string& node : offenders) {
      if (!named_.insert(node).second) continue;
      profile_.note(
          fmt::format("warning: {} gave a false signature, which is left out. Tell your operator: that node "
                      "may be in the wrong hands",
                      node));
    }
    if (status.ok()) return statements;
    trust_.reset();
    voters_.clear();
    if (!absl::IsUnavailable(status) || !patience.Wait()) return status;
  }
}

}  // namespace symbolon
