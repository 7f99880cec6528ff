#pragma once
// Asking the voters for signed statements about attestations (ledger/proofs/statement.h).

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/profile/profile.h"
#include "ledger/proofs/statement.h"

namespace symbolon {

// One for each number, in their order, each verified and with the signatures that a verifier needs who asks for `signatures`
// (0: a majority). All voters are asked at once, and the slowest are not waited for.
// NotFound when the ledger has no such attestation; Unavailable when too few
// voters answer. The profile's note names a voter whose signature is false.
// Both errors take five seconds or more, because voters that lag are asked again.
absl::StatusOr<std::vector<ledger::SignedStatement>> GetStatements(const ClientProfile& profile,
                                                                   const std::vector<uint64_t>& numbers,
                                                                   size_t signatures = 0);

// The same, again and again, over connections that stay open. Not thread-safe.
class StatementSource {
 public:
  explicit StatementSource(ClientProfile profile);
  ~StatementSource();

  absl::StatusOr<std::vector<ledger::SignedStatement>> Get(const std::vector<uint64_t>& numbers,
                                                           size_t signatures = 0);
  // Works like Get for a holder's own record, but asks no voter of the issuer's state if the others suffice. So that
  // state does not hear when its paper is about to be shown.
  absl::StatusOr<ledger::SignedStatement> GetOutside(const std::string& issuer, uint64_t number,
                                                     size_t signatures);
  const ClientProfile& profile() const { return profile_; }

  // Learns the members anew with the next call. The connections to those who are still voters stay open.
  void Reload(ClientProfile profile);

 private:
  struct Question;
  class Voter;

  absl::Status FollowVoters();
  // Waits for the answers of `enough` voters, and joins all that have come. It sets `answered` to their names.
  absl::StatusOr<std::vector<ledger::SignedStatement>> JoinNews(Question& question, size_t enough,
                                                                size_t signatures,
                                                                std::set<std::string>& answered);

  ClientProfile profile_;
  std::optional<ledger::Trust> trust_;
  std::map<std::string, std::unique_ptr<Voter>> voters_;
  std::set<std::string> named_;
};

}  // namespace symbolon
