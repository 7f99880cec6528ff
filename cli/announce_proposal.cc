#include "cli/announce_proposal.h"

#include <fmt/format.h>

#include "base/status_macros.h"

namespace symbolon::cli {

absl::StatusOr<Json> AnnounceProposal(const Console& console, const MembersNow& now, ledger::Action action,
                                      const std::string& out) {
  ASSIGN_OR_RETURN(const Proposed proposed, Propose(now, std::move(action), out));
  for (const std::string& node : proposed.lose_vote) console.Note(node + " gives its vote to it");
  console.Good(fmt::format("proposal in {}: {}", out, proposed.says));
  for (const std::string& warning : proposed.warnings) console.Bad("warning: " + warning);
  if (proposed.must_wait) {
    console.Note("another change is under way: until it is carried out this one will be rejected");
  }
  console.Line(
      fmt::format("  next: {}: symbolon member sign {} --steward steward.toml", proposed.who_must_sign, out));
  console.Line(fmt::format("  then: symbolon member submit {} --profile {}", out, now.profile));
  return Json{{"ok", true},
              {"proposal", out},
              {"says", proposed.says},
              {"warnings", proposed.warnings},
              {"registry_version", now.trust.membership().version},
              {"stewards_needed", now.trust.registry().steward_threshold},
              {"who_must_sign", proposed.who_must_sign}};
}

}  // namespace symbolon::cli
