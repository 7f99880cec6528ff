#include "cli/announce_proposal.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "client/governance/admission.h"
#include "client/governance/consequences.h"
#include "client/governance/country_votes.h"
#include "client/governance/founding.h"

namespace symbolon::cli {

absl::StatusOr<Json> AnnounceProposal(const Console& console, const MembersNow& now, ledger::Action action,
                                      const std::string& out, bool node_has_seed) {
  const std::string seed_reminder = WarningOfLookups(now.trust.registry(), action);
  ASSIGN_OR_RETURN(Proposed proposed, Propose(now, std::move(action), out));
  if (node_has_seed) std::erase(proposed.warnings, seed_reminder);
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

absl::StatusOr<Json> AnnounceAdmission(const Console& console, const std::string& founder_file,
                                       const std::string& profile, size_t threshold, ledger::NodeKind kind,
                                       const std::string& out) {
  ASSIGN_OR_RETURN(const Founder founder, ReadFounderFile(founder_file));
  ASSIGN_OR_RETURN(const MembersNow now, AskMembers(profile, Remark));
  ASSIGN_OR_RETURN(const Admission admission, ProposeAdmission(founder, now.trust, threshold, kind));
  ASSIGN_OR_RETURN(Json shown, DescribeAdmission(admission, now.trust.genesis()));
  RETURN_IF_ERROR(WriteAdmissionFile(out, admission));
  console.Good(fmt::format("proposal in {}:", out));
  SayProposal(console, shown);
  ASSIGN_OR_RETURN(const SimulatedAdmission course, SimulateAdmission(admission, now.trust.genesis()));
  console.Line(fmt::format("  afterwards {} voters withstand {}", course.after().voters().size(),
                           DescribeTolerance(course.after())));
  for (const Json& warning : shown["warnings"]) console.Bad("warning: " + warning.get<std::string>());
  if (!now.trust.membership().IsCarriedOut()) {
    console.Note("another change is under way: until it is carried out the node will be rejected");
  }
  console.Line(fmt::format("  next: {}: symbolon member sign {} --steward steward.toml",
                           shown["who_must_sign"].get<std::string>(), out));
  console.Line(fmt::format(
      "  then: {} starts its node after: symbolon network join DIR --genesis genesis --proposal {}",
      founder.agency.id, out));
  console.Line(fmt::format("  last: symbolon member submit {} --profile {}", out, profile));
  shown["proposal"] = out;
  return shown;
}

void SayProposal(const Console& console, const Json& shown) {
  if (!shown.contains("steps")) return console.Line(shown["says"]);
  int number = 0;
  for (const Json& step : shown["steps"]) {
    console.Line(fmt::format("  {}. {}{}", ++number, step["decided"].get<bool>() ? "(decided) " : "",
                             step["says"].get<std::string>()));
  }
  if (const std::string digest = shown["digest"]; !digest.empty())
    console.Line("  the digest of its .founder file is " + digest);
}

}  // namespace symbolon::cli
