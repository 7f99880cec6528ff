// PaperChecker's way with machine-readable zones.

#include <optional>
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
  const auto finder_name = [this] {
    return FinderOf(*client_, first_node_, freshness_->profile(), trust_->registry());
  };
  // Only the agency's own nodes find passports, so they get a new chance.
  const bool has_left_own = client_ && trust_ && client_->NodeName() != finder_name();
  if (IsDue() ||
      (has_left_own && std::chrono::steady_clock::now() > refreshed_ + std::chrono::milliseconds(100))) {
    const absl::Status refreshed = Refresh();
    if (IsAway(refreshed)) {  // and there is no bundle
      ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(sources_.profile));
      ASSIGN_OR_RETURN(const ledger::Trust known, LoadTrust(profile));
      return passports_.Check(all, options, known, nullptr);
    }
    RETURN_IF_ERROR(refreshed);
  }
  // No passport is settled offline, so a slow link is worth the wait.
  if (IsStillConnecting()) RETURN_IF_ERROR(Take(reaching_.Take()));
  // A command has learned the members just now.
  const bool knows_rules = sources_.link == nullptr && !options.linearizable &&
                           std::chrono::steady_clock::now() < refreshed_ + std::chrono::seconds(1);
  const absl::Status learned =
      client_ && !knows_rules ? LearnOfficesRules(*client_, options.linearizable, *trust_) : absl::OkStatus();
  if (!IsAway(learned)) RETURN_IF_ERROR(learned);
  if (!learned.ok() && !sources_.bundle.empty()) RETURN_IF_ERROR(Take(learned));
  if (!learned.ok() || !client_) return passports_.Check(all, options, *trust_, nullptr);
  const TagFinder finder{*client_, finder_name(), *freshness_};
  return passports_.Check(all, options, *trust_, &finder);
}

absl::StatusOr<std::vector<passports::Queries>> PaperChecker::CountQueries(
    const std::vector<passports::Passport>& all, const std::string& purpose) {
  RETURN_IF_ERROR(RefreshIfDue());
  return passports_.Count(all, purpose, *trust_);
}

absl::StatusOr<CheckedPaper> PaperChecker::CheckZone(std::string_view text, const CheckOptions& options) {
  const auto read = [](std::string_view lines) {
    return passports::ReadZone(lines, std::stoi(TimeText(NowMs())));
  };
  absl::StatusOr<passports::Zone> zone = read(text);
  // The chip comes first, so that a wrong file costs no query.
  std::optional<PassportChip> chip;
  if (options.chip.any() && (zone.ok() || text.empty())) {
    ASSIGN_OR_RETURN(
        chip, CheckPassportChip(options.chip, zone.ok() ? std::optional(zone->mrz) : std::nullopt, NowMs()));
    zone = read(chip->zone);
  }
  CheckedPaper paper{.result = {ledger::Verdict::kBadZone, std::string(zone.status().message()), {}}};
  if (zone.ok()) {
    const passports::Passport passport = passports::PassportOf(*zone);
    ASSIGN_OR_RETURN(std::vector<passports::Finding> found,
                     CheckPassports({passport}, {options.purpose, options.limits, options.linearizable,
                                                 options.before_asking}));
    zone->expiry_date = found[0].expiry_date;
    paper = {.result = passports::VerdictOn(passport, found[0]),
             .fell_back = (!client_ && !sources_.profile.empty()) || found[0].is_offline,
             .zone = *std::move(zone),
             .passport = std::move(found[0])};
  }
  if (options.accepts_expired && paper.result.reason == ledger::Verdict::kPassportExpired)
    paper.result.reason = ledger::Verdict::kAccepted;
  if (chip) paper.chip = chip->Join(paper.result);
  return paper;
}

}  // namespace symbolon
