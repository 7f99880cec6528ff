#pragma once
// Does all I/O of a check: it asks nodes and offices, and reads the post's files. It decides nothing about a paper.

#include <absl/functional/function_ref.h>
#include <absl/status/statusor.h>

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "client/judge/check_options.h"
#include "client/judge/evidence.h"
#include "client/judge/paper.h"
#include "client/nodes/background.h"
#include "client/passports/passport_checker.h"
#include "client/verify/node_link.h"

namespace symbolon {

// Not thread-safe.
class EvidenceSource {
 public:
  EvidenceSource(TrustSources sources, Note note)
      : note_(std::move(note)), link_(std::move(sources), note_) {}

  NodeLink& link() { return link_; }

  // Adds the answer to `evidence`. Returns false if the post has instead lost or gained its connection, so that the
  // check must begin again. An error means that the post has neither a node nor a trust bundle.
  absl::StatusOr<bool> Gather(const EvidenceQuestion& question, const ShownPaper& paper,
                              const CheckOptions& options, PaperEvidence& evidence);

  // Notices refusals that other programs of the post have stored. Call it before each paper or group of papers.
  void LookForRefusals();
  Gathered<StoredStatus> ReadStoredStatus(uint64_t number, const CheckOptions& options);
  // Keeps a node's refusal for the next outage.
  void Remember(const ProvedStatus& proved);

  using NodeAnswers = std::vector<std::optional<api::Verified>>;
  struct Answers {
    NodeAnswers answers{};      // They are in the order of the codes, and may end early.
    bool has_given_up = false;  // A server has stopped waiting for a slow node, and goes on with its bundle.
  };
  // Asks the node about all codes at once, if the post asks nodes.
  Answers AskAboutCodes(std::vector<questions::Proof> codes, const CheckOptions& options);
  // Returns for each number a proof that is as new as what a majority of the voters knows now.
  absl::StatusOr<std::vector<Gathered<NodeProof>>> AskMajority(const std::vector<uint64_t>& numbers);

  // These two are described in paper_checker.h, as CheckPassports and CountQueries.
  absl::StatusOr<std::vector<passports::Finding>> AskOffices(const std::vector<passports::Passport>& all,
                                                             const passports::AskOptions& options);
  absl::StatusOr<std::vector<passports::Queries>> CountQueries(const std::vector<passports::Passport>& all,
                                                               const std::string& purpose);

 private:
  class Gathering;

  // Returns the issuer if the post is of another state, and otherwise an empty text.
  std::string IfForeign(const std::string& issuer);
  absl::StatusOr<NodeProof> AskForProof(const questions::Proof& asked, bool linearizable);
  absl::StatusOr<NodeProof> AskOutside(const std::string& issuer, uint64_t number, bool linearizable);
  // Runs a call to the nodes. Returns false if a server has given up on a slow node.
  bool EndsInTime(const CheckOptions& options, const std::function<void()>& call);
  // Whether it is not worth asking the nodes of other agencies.
  bool IsCutOff(const CheckOptions& options);
  // Lets the status lists use the nodes.
  void PrepareLists(const CheckOptions& options);
  absl::StatusOr<SignerStanding> AskAboutSigner(const api::RevokedSigner& signer,
                                                const CheckOptions& options);
  absl::StatusOr<OfficeAnswer> AskOffice(const questions::Office& asked, const CheckOptions& options);
  // Puts a question to the newest members that the post knows, even if no node answers.
  absl::StatusOr<bool> AskKnownMembers(absl::FunctionRef<bool(const ledger::Registry&)> question);

  const Note note_;
  NodeLink link_;
  std::set<std::string> told_issuers_;  // The user has been warned of these.
  Background<NodeAnswers> asking_;      // a query that took too long
  passports::PassportChecker passports_{link_.sources().profile, note_};
};

}  // namespace symbolon
