// This part of EvidenceSource asks the offices of issuing states about passports.

#include <chrono>
#include <utility>
#include <vector>

#include "base/status_macros.h"
#include "client/nodes/patience.h"
#include "client/profile/profile.h"
#include "client/verify/evidence_source.h"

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

absl::StatusOr<std::vector<passports::Finding>> EvidenceSource::AskOffices(
    const std::vector<passports::Passport>& all, const passports::AskOptions& options) {
  const TrustSources& sources = link_.sources();
  const auto finder_name = [this] {
    return FinderOf(*link_.client(), link_.first_node(), link_.freshness().profile(),
                    link_.trust()->registry());
  };
  // Only the agency's own nodes find passports, so they get a new chance.
  const bool has_left_own =
      link_.client() && link_.trust() != nullptr && link_.client()->NodeName() != finder_name();
  if (link_.IsDue() || (has_left_own && link_.age() > std::chrono::milliseconds(100))) {
    const absl::Status refreshed = link_.Refresh();
    if (IsAway(refreshed)) {  // and there is no bundle
      ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(sources.profile));
      ASSIGN_OR_RETURN(const ledger::Trust known, LoadTrust(profile));
      return passports_.Check(all, options, known, nullptr);
    }
    RETURN_IF_ERROR(refreshed);
  }
  // No passport is settled offline, so a slow link is worth the wait.
  if (link_.IsStillConnecting()) RETURN_IF_ERROR(link_.AwaitConnection());
  // A command has learned the members just now.
  const bool knows_rules =
      sources.link == nullptr && !options.linearizable && link_.age() < std::chrono::seconds(1);
  const absl::Status learned = link_.client() && !knows_rules
                                   ? LearnOfficesRules(*link_.client(), options.linearizable, *link_.trust())
                                   : absl::OkStatus();
  if (!IsAway(learned)) RETURN_IF_ERROR(learned);
  if (!learned.ok() && !sources.bundle.empty()) RETURN_IF_ERROR(link_.FallBack(learned));
  if (!learned.ok() || !link_.client()) return passports_.Check(all, options, *link_.trust(), nullptr);
  const TagFinder finder{*link_.client(), finder_name(), link_.freshness()};
  return passports_.Check(all, options, *link_.trust(), &finder);
}

absl::StatusOr<std::vector<passports::Queries>> EvidenceSource::CountQueries(
    const std::vector<passports::Passport>& all, const std::string& purpose) {
  RETURN_IF_ERROR(link_.RefreshIfDue());
  return passports_.Count(all, purpose, *link_.trust());
}

absl::StatusOr<bool> EvidenceSource::AskKnownMembers(
    absl::FunctionRef<bool(const ledger::Registry&)> question) {
  if (link_.trust() != nullptr) return question(link_.trust()->registry());
  ASSIGN_OR_RETURN(const ledger::Trust stored, LoadTrust(link_.freshness().profile()));
  return question(stored.registry());
}

absl::StatusOr<OfficeAnswer> EvidenceSource::AskOffice(const questions::Office& asked,
                                                       const CheckOptions& options) {
  const passports::Passport& passport = asked.passport;
  const bool has_profile = !link_.sources().profile.empty();
  if (asked.only_if_permitted) {
    if (const absl::Status refreshed = link_.RefreshIfDue(); !IsAway(refreshed)) RETURN_IF_ERROR(refreshed);
    const std::string asker = has_profile ? link_.freshness().profile().agency : "";
    const auto permits = [&](const ledger::Registry& members) {
      return passports::PermitsCheck(members, passport, asker, options.purpose);
    };
    ASSIGN_OR_RETURN(const bool is_permitted, AskKnownMembers(permits));
    if (!is_permitted) return OfficeAnswer{.finding = {}, .is_permitted = false};
  }
  ASSIGN_OR_RETURN(std::vector<passports::Finding> found,
                   AskOffices({passport}, {options.purpose, options.limits, options.linearizable,
                                           options.before_asking, options.known_tags}));
  OfficeAnswer answer{.finding = std::move(found[0]), .is_offline = !link_.client() && has_profile};
  if (answer.finding.why != passports::Why::kOffline) return answer;
  const auto lacks_state = [&](const ledger::Registry& members) {
    return !passports::IsMemberState(members, passport.issuing_state);
  };
  answer.is_of_no_member = AskKnownMembers(lacks_state).value_or(false);
  return answer;
}

}  // namespace symbolon
