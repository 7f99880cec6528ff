#include "app/core/principal.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/error_reason.h"
#include "office/rules/authorize.h"
#include "office/rules/jurisdiction.h"
#include "office/vault/log/office_log.h"

namespace symbolon::app {
namespace {

struct RightRule {
  // kStaff is a clerk, or anybody at a desk without log-ins. kStateStaff is the same, without an office.
  enum AtDesk : uint8_t { kStaff, kStateStaff, kClerk, kSupervisor, kAuditor, kPerson, kNobody };
  // Tokens without a name hold the basic rights. That set must not grow, or an upgrade would give them more.
  enum ForToken : uint8_t { kAlways, kBasic, kIfGranted, kNever };

  Right right;
  std::string name;
  ForToken token;
  AtDesk desk = kStaff;
  std::vector<std::string_view> profile_roles = {"registrar"};  // empty: any
};

const std::vector<RightRule>& RightRules() {
  using enum RightRule::AtDesk;
  using enum RightRule::ForToken;
  static const std::vector<RightRule> rules = {
      {Right::kVerify, "verify", kBasic, kStaff, {}},
      {Right::kLookUp, "verify", kBasic, kStaff, {"verifier", "registrar"}},
      {Right::kUseService, "use_service", kAlways, kNobody},
      {Right::kFind, "find", kBasic},
      {Right::kPublish, "publish", kBasic},
      {Right::kPrint, "print", kBasic},
      {Right::kCorrect, "correct", kBasic},
      {Right::kSuspend, "suspend", kBasic},
      {Right::kReinstate, "reinstate", kBasic},
      {Right::kRevoke, "revoke", kBasic},
      {Right::kDeliverNotice, "notice", kBasic, kNobody},
      {Right::kOffer, "offer", kBasic},
      {Right::kRead, "read", kIfGranted},
      {Right::kPrintAnywhere, "print_anywhere", kIfGranted},
      {Right::kExport, "export", kIfGranted},
      {Right::kReissue, "reissue", kIfGranted},
      {Right::kDeduplicate, "deduplicate", kIfGranted},
      {Right::kErase, "erase", kIfGranted},
      {Right::kRestrict, "restrict", kIfGranted, kClerk},
      {Right::kDecideDeaths, "deaths", kIfGranted},
      {Right::kApprove, "approve", kIfGranted, kClerk},
      {Right::kDecideCases, "cases", kIfGranted},
      {Right::kCheckVisas, "visas", kIfGranted},
      {Right::kManageOffice, "manage_office", kNever},
      {Right::kManageLookUps, "manage_lookups", kNever, kStateStaff},
      {Right::kFollowRegister, "follow_register", kNever, kNobody},
      {Right::kReadLog, "read_log", kNever, kAuditor},
      {Right::kOwnLogIn, "own_login", kNever, kPerson},
      {Right::kSupervise, "supervise", kNever, kSupervisor},
      {Right::kAuditLedger, "audit_ledger", kNever, kStaff, {"auditor"}},
      {Right::kGovern, "govern", kNever, kStaff, {"operator"}},
      {Right::kAdminister, "administer", kNever, kNobody},
  };
  return rules;
}

std::set<Right> TokenRightsWhere(const std::function<bool(const RightRule&)>& holds) {
  std::set<Right> rights;
  for (const RightRule& rule : RightRules()) {
    if (rule.token == RightRule::kAlways || holds(rule)) rights.insert(rule.right);
  }
  return rights;
}

absl::Status Denied(const std::string& text, const char* reason = "no_right") {
  return WithReason(absl::PermissionDeniedError(text), reason);
}

absl::Status CheckAtDesk(const office::Actor& actor, const RightRule& rule, std::string_view profile_role) {
  using Kind = office::Actor::Kind;
  if (!rule.profile_roles.empty() && std::ranges::count(rule.profile_roles, profile_role) == 0)
    return Denied(fmt::format("this needs the profile of a {}, and yours is that of a {}",
                              fmt::join(rule.profile_roles, " or "), profile_role));
  if (rule.desk == RightRule::kPerson)
    return actor.stamp.empty() ? Denied("this needs a log-in") : absl::OkStatus();
  if (actor.kind == Kind::kAuditor && rule.desk != RightRule::kAuditor)
    return Denied("an auditor reads and exports the log, and does nothing else", "auditor_only_reads");
  if (rule.desk == RightRule::kAuditor && actor.kind != Kind::kAuditor)
    return Denied("this needs the log-in of the office's auditor");
  if (rule.desk == RightRule::kClerk && actor.kind != Kind::kClerk)
    return Denied("this needs the log-in of the office's clerk");
  if (rule.desk == RightRule::kSupervisor && !actor.is_supervisor)
    return Denied("this needs the log-in of a supervisor");
  if (const absl::Status wide = office::CheckIsStateWide(actor);
      rule.desk == RightRule::kStateStaff && !wide.ok())
    return Denied(std::string(wide.message()), office::kReasonOtherOffice);
  return rule.desk == RightRule::kNobody ? Denied("this cannot be done at a desk") : absl::OkStatus();
}

}  // namespace

std::vector<std::string> TokenRightNames() {
  std::vector<std::string> names;
  for (const RightRule& rule : RightRules()) {
    const bool can_be_given = rule.token == RightRule::kBasic || rule.token == RightRule::kIfGranted;
    if (can_be_given && std::ranges::count(names, rule.name) == 0) names.push_back(rule.name);
  }
  return names;
}

Principal::Principal(office::Actor actor, Channel channel, std::set<Right> granted, std::string office_code)
    : actor_(std::move(actor)),
      channel_(channel),
      granted_(std::move(granted)),
      office_code_(std::move(office_code)) {}

Principal Principal::SystemUser(Channel channel) {
  static const office::Actor user = office::SystemUser();
  return {user, channel};
}

Principal Principal::Person(office::Actor actor, Channel channel) {
  return {std::move(actor), channel};
}

Principal Principal::NamedToken(office::Actor actor, const std::set<std::string>& rights) {
  const auto holds = [&](const RightRule& rule) {
    return rule.token != RightRule::kNever && rights.contains(rule.name);
  };
  return {std::move(actor), Channel::kService, TokenRightsWhere(holds)};
}

Principal Principal::UnnamedToken(office::Actor actor) {
  const auto holds = [](const RightRule& rule) { return rule.token == RightRule::kBasic; };
  actor.is_unnamed_token = true;
  return {std::move(actor), Channel::kService, TokenRightsWhere(holds)};
}

Principal Principal::Connector(std::string name, std::set<Right> rights) {
  return {{office::Actor::Kind::kConnector, std::move(name)}, Channel::kBackground, std::move(rights)};
}

Principal Principal::ForOffice(const std::string& code) const {
  return {actor_, channel_, granted_, code.empty() ? office_code_ : code};
}

absl::Status Principal::CheckRight(Right right, std::string_view profile_role) const {
  const auto rule = std::ranges::find(RightRules(), right, &RightRule::right);
  if (rule == RightRules().end()) return Denied("nobody holds this right");
  if (channel_ == Channel::kDesk) return CheckAtDesk(actor_, *rule, profile_role);
  // The administrator's commands would spare a supervisor the second person.
  if (right == Right::kAdminister && actor_.is_supervisor)
    return Denied(
        "ask your administrator to do this, without --clerk. To change a clerk's log-in, use `symbolon clerk "
        "manage`");
  // Whoever is at the terminal has the vault's key, so no clerk's log-in narrows the rights.
  if (channel_ == Channel::kTerminal)
    return right == Right::kReadLog || right == Right::kOwnLogIn ? absl::OkStatus()
                                                                 : office::CheckMayChange(actor_);
  return granted_.contains(right) ? absl::OkStatus()
                                  : Denied(fmt::format("this token lacks the right `{}`", rule->name));
}

}  // namespace symbolon::app
