// PaperChecker's way with machine-readable zones.

#include <string>
#include <utility>
#include <vector>

#include "base/status_macros.h"
#include "client/files.h"
#include "client/offline/post_link.h"
#include "client/patience.h"
#include "client/profile.h"
#include "client/verify/paper_checker.h"

namespace symbolon {
namespace {

// An office may have changed its keys or budgets a moment ago.
absl::Status LearnOfficesRules(api::Client& node, bool linearizable, ledger::Trust& trust) {
  api::AsOf as_of;
  if (linearizable)
    RETURN_IF_ERROR(node.GetStatus({0}, {api::Freshness::Mode::kLinearizable, 0}, &as_of).status());
  return FollowMembers(node, trust).status();
}

}  // namespace

absl::StatusOr<std::vector<passports::Finding>> PaperChecker::CheckPassports(
    const std::vector<passports::Passport>& all, const passports::AskOptions& options) {
  // Only the first node finds passports, so it gets a new chance.
  if (!trust_ || (client_ && client_->NodeName() != first_node_)) RETURN_IF_ERROR(Refresh());
  // No passport is settled offline, so a slow link is worth the wait.
  if (reaching_.valid() && !sources_.link->state().offline) RETURN_IF_ERROR(Take(reaching_.get()));
  const absl::Status learned =
      client_ ? LearnOfficesRules(*client_, options.linearizable, *trust_) : absl::OkStatus();
  if (!IsAway(learned)) RETURN_IF_ERROR(learned);
  if (!learned.ok() && !sources_.bundle.empty()) RETURN_IF_ERROR(Take(learned));
  return passports_.Check(all, options, *trust_, learned.ok() ? client_.get() : nullptr, first_node_);
}

absl::StatusOr<std::vector<passports::Queries>> PaperChecker::CountQueries(
    const std::vector<passports::Passport>& all, const std::string& purpose) {
  if (!trust_) RETURN_IF_ERROR(Refresh());
  return passports_.Count(all, purpose, *trust_);
}

absl::StatusOr<CheckedPaper> PaperChecker::CheckZone(std::string_view text, const CheckOptions& options) {
  absl::StatusOr<passports::Zone> zone = passports::ReadZone(text, std::stoi(TimeText(NowMs())));
  if (!zone.ok()) {
    return CheckedPaper{.result = {ledger::Verdict::kBadZone, std::string(zone.status().message()), {}}};
  }
  const passports::Passport passport = passports::PassportOf(*zone);
  ASSIGN_OR_RETURN(std::vector<passports::Finding> found,
                   CheckPassports({passport}, {options.purpose, options.limits, options.linearizable}));
  CheckedPaper paper{.result = passports::VerdictOn(passport, found[0]),
                     .fell_back = !client_ && !sources_.profile.empty(),
                     .zone = *std::move(zone),
                     .passport = std::move(found[0])};
  ASSIGN_OR_RETURN(paper.chip, CompareChip(options.chip, NowMs(), paper.result));
  return paper;
}

}  // namespace symbolon
