#include "tests/simulation/must_see.h"

#include <fmt/format.h>

#include "tests/simulation/plan.h"

namespace symbolon::simulation {

std::vector<std::string> MustSee() {
  std::vector<std::string> all = {
      // consensus
      "elections",
      "step-downs within a term",
      "step-downs for a later term",
      "durable entries cut",
      "appends refused",
      "votes refused",
      "pre-votes refused",
      "transfers told",
      "reads forwarded",
      "appends taken in part",
      "logged: leadership_transfer done",
      "logged: leadership_transfer given up",
      "forwarded reads not confirmed",
      // members
      "decided: a node is added",
      "decided: a vote is given or taken",
      "decided: a node is removed",
      "decided: a change is withdrawn",
      "decided: a node moves",
      "decisions on an old version",
      "decisions refused by the rules",
      "changes of members begun",
      "changes of members cut",
      "logged: change_waits",
      "nodes introduced",
      "removal notices",
      "logged: removed",
      // time
      "dates checked of a leader with a wrong clock",
      "dates checked of its first entry",
      "dates checked of its first entry after a start",
      "dates checked after a start with a slow clock and no reachable majority of right ones",
      // faults of links
      "messages lost",
      "messages doubled",
      "messages overtaken",
      "messages stopped by a cut link",
      "partition: single",
      "partition: one-way in",
      "partition: one-way out",
      "partition: halves",
      "partition: bridge",
      "partition: ring",
      "partition: random links",
      // lives and disks
      "orderly stops",
      "processes ended by themselves",
      "starts put off by disk errors",
      "starts of a recovering node",
      "recovering nodes that are members again",
      "votes of recovering nodes",
      "appends of a leader to a recovering node",
      "damaged nodes that are whole again",
      "logged: storage_stands_still",
      "logged: storage_moves",
      "logged: disk_low",
      "logged: disk_ok",
      "appends without room",
      "damage done: bit rot",
      "damage done: rot of a mark",
      "damage done: lost writes",
      // clients
      "transactions acknowledged",
      "transactions acknowledged as existing",
      "second receipts",
      "submissions dropped",
      "submissions unknown",
      "submissions refused: busy",
      "submissions refused: disk low",
      "submissions refused: out of sequence",
      "submissions without an answer",
      "reads of any freshness",
      "reads at least as fresh",
      "linearizable reads",
      "linearizable reads while links are cut",
      "linearizable reads refused while links are cut",
      "reads without an answer",
      "proofs verified",
      "audits",
      "audits of a node that is behind",
      "receipts checked at the end",
      "registers checked by the general search",
      "heads made final",
      "heads signed again",
      "liveness phases",
      // a dishonest member
      "lie: a later term",
      "lie: leadership of another's term",
      "lie: requests for another candidate's votes",
      "lie: a removal",
      "lie: noise",
      "lie: silence",
      "lie: withheld commits and heads",
      "lie: entries that do not follow",
      "lie: false places of transactions",
      "lie: contradictions that it signs",
      "lie: false commits",
      "lie: two histories",
      "lie: refusals of good transactions",
      "lie: censorship",
      "heads that a liar can make final",
      "heads of a second history that cannot be final",
      "logged: leader_does_not_serve",
      "honest leaders beside a dishonest member",
  };
  for (uint8_t kind = 0; kind < static_cast<uint8_t>(FaultKind::kCount); ++kind) {
    all.push_back(fmt::format("fault: {}", FaultName(static_cast<FaultKind>(kind))));
  }
  return all;
}

std::vector<std::string> MustSeeWithLocks() {
  return {"networks in which all have locks",
          "heads checked against commit proofs",
          "paths to a commit proof",
          "decided: a node is added",
          "decided: a node is removed",
          "logged: entries_cut",
          "logged: leader_lies",
          "twins that lead",
          "lie: two histories",
          "lie: contradictions that it signs",
          "lie: false matches",
          "lie: certificates kept back",
          "lie: false certificates",
          "lie: false locks",
          "lie: false staging",
          "lie: old reads",
          "lie: false signatures of statements",
          "lie: an election for nothing",
          "lie: favours for some offices",
          "honest leaders beside a dishonest member"};
}

}  // namespace symbolon::simulation
