#include "client/verify/online.h"

#include <utility>
#include <variant>

#include "base/status_macros.h"
#include "client/judge/judge.h"
#include "client/profile/profile.h"
#include "client/verdict/node_proofs.h"
#include "identity/visa.h"

namespace symbolon {

absl::StatusOr<CheckedPaper> VerifyOnline(identity::Presentation presentation, ledger::Trust& trust,
                                          api::Client& client, const OnlineCheck& how) {
  const uint64_t number = AttestationOf(presentation);
  constexpr api::Freshness kLinearizable{.mode = api::Freshness::Mode::kLinearizable};
  ASSIGN_OR_RETURN(api::Verified answer,
                   client.Verify(number, how.linearizable ? kLinearizable : api::Freshness()));
  if (MayBeNewer(answer) && !how.linearizable) {
    ASSIGN_OR_RETURN(answer, client.Verify(number, kLinearizable));
  }
  // The callers are holders and offices. They have no post's files, and ask for the record's status alone.
  PaperEvidence evidence{.now_ms = how.now_ms,
                         .post = {.trust = &trust, .is_connected = true, .asks_nodes = true},
                         .proof = Gathered<NodeProof>(NodeProof{std::move(answer)}),
                         .successor = Gathered<NewestVersion>::Missing(),
                         .predecessors = Gathered<std::vector<FormerNetwork>>(std::vector<FormerNetwork>())};
  if (const auto* const said = std::get_if<ledger::SignedStatement>(&presentation.proof))
    evidence.post.state = identity::StateOfAgency(said->statement.issuer);
  const CheckOptions check{.limits = {.now_ms = how.now_ms}, .accepts_expired = how.accepts_expired};
  PaperJudge judge(papers::Code{std::move(presentation)}, check);
  // Only the members are left to ask for.
  if (judge.Continue(evidence)) {
    RETURN_IF_ERROR(FollowMembers(client, trust).status());
    evidence.members = Gathered<std::monostate>(std::monostate());
    judge.Continue(evidence);
  }
  return judge.TakeVerdict();
}

}  // namespace symbolon
