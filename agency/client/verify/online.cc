#include "client/verify/online.h"

#include <utility>

#include "base/status_macros.h"
#include "client/judge/judge.h"
#include "client/profile/profile.h"
#include "client/verdict/node_proofs.h"

namespace symbolon {

absl::StatusOr<JoinedVerdict> VerifyOnline(identity::Presentation presentation, ledger::Trust& trust,
                                           api::Client& client, bool linearizable,
                                           const identity::VerifyOptions& options) {
  const uint64_t number = AttestationOf(presentation);
  constexpr api::Freshness kLinearizable{.mode = api::Freshness::Mode::kLinearizable};
  ASSIGN_OR_RETURN(api::Verified answer,
                   client.Verify(number, linearizable ? kLinearizable : api::Freshness()));
  if (MayBeNewer(answer) && !linearizable) {
    ASSIGN_OR_RETURN(answer, client.Verify(number, kLinearizable));
  }
  // The callers are holders and offices. They have no post's files, and ask for the record's status alone.
  PaperEvidence evidence{.now_ms = options.now_ms,
                         .post = {.trust = &trust, .is_connected = true, .asks_nodes = true},
                         .proof = Gathered<NodeProof>(NodeProof{std::move(answer)}),
                         .successor = Gathered<NewestVersion>::Missing(),
                         .predecessors = Gathered<std::vector<FormerNetwork>>(std::vector<FormerNetwork>())};
  const CheckOptions check{.limits = options, .accepts_expired = true};
  PaperJudge judge(papers::Code{std::move(presentation)}, check);
  // Only the members are left to ask for.
  if (judge.Continue(evidence)) {
    RETURN_IF_ERROR(FollowMembers(client, trust).status());
    evidence.members = Gathered<std::monostate>(std::monostate());
    judge.Continue(evidence);
  }
  ASSIGN_OR_RETURN(CheckedPaper paper, judge.TakeVerdict());
  return std::move(paper.result);
}

}  // namespace symbolon
