#include "app/admin/staff.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>

#include "app/core/context.h"
#include "base/error_reason.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "identity/catalogue/catalogue.h"
#include "office/national/lists.h"
#include "office/national/token_reach.h"
#include "office/publish/propose.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/approvals/lapse_forecast.h"
#include "office/vault/staff/sharing.h"
#include "office/vault/staff/staff.h"

namespace symbolon::app {
namespace {

OfficeSettings SettingsOfOffices(const office::OfficePolicy& policy) {
  OfficeSettings settings{policy.prints_anywhere ? "anywhere" : "jurisdiction"};
  for (const identity::RecordType* const type : identity::AllRecordTypes()) {
    if ((policy.local_types & office::TypeBit(*type)) != 0) settings.local_numbers.emplace_back(type->name);
  }
  return settings;
}

// If a table was refused for its encoding, a person sees how each one would read its cells.
template <class Result>
absl::StatusOr<Result> WithEncodingsShown(Context& context, const std::string& file,
                                          absl::StatusOr<Result> read) {
  if (ReasonOf(read.status()) != "bad_encoding" || !context.options().confirm) return read;
  ASSIGN_OR_RETURN(const std::optional<office::Question> question, office::EncodingQuestionOf(file));
  if (!question) return read;
  for (const auto& [name, reads] : question->choices)
    context.options().note(fmt::format("  --answer 'encoding={}'   {}", name, reads));
  return read;
}

}  // namespace

absl::StatusOr<AddClerk::Reply> AddClerk::Run(Context& context) const {
  std::optional<office::Actor> person = office::PersonWithRole(role, name, office::kWholeAgency);
  if (!person) return absl::InvalidArgumentError("a role is clerk, supervisor or auditor");
  RETURN_IF_ERROR(context.OpenVault({.create = true, .any_network = true}));
  ASSIGN_OR_RETURN(std::string passphrase, new_passphrase());
  const WipeOnExit wipe(passphrase);
  person->office = context.vault().log().office();
  RETURN_IF_ERROR(office::Staff(context.vault()).Add(*person, passphrase));
  return Reply{name, role};
}

absl::StatusOr<ImportClerks::Reply> ImportClerks::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault({.create = true, .any_network = true}));
  ASSIGN_OR_RETURN(const auto done,
                   WithEncodingsShown(context, file, office::ImportStaff(context.vault(), file, said, out)));
  return Reply{done.added,         done.added == 0 ? std::nullopt : std::optional(out),
               done.left_out,      done.leavers,
               {done.account},     done.moved,
               done.removed_before};
}

absl::StatusOr<AddToken::Reply> AddToken::Run(Context& context) const {
  // An unknown name could become a right with a later release.
  for (const std::string& right : may) {
    if (std::ranges::count(TokenRightNames(), right) == 0)
      return absl::InvalidArgumentError("no right has the name " + right);
  }
  // A carrier must learn nothing else, and must not be able to search for visas.
  const bool is_for_visas = std::ranges::count(may, "visas") > 0;
  if (is_for_visas && may.size() > 1)
    return absl::InvalidArgumentError("a token with the right `visas` can have no other right");
  if (is_for_visas != (quota > 0))
    return absl::InvalidArgumentError(
        "the right `visas` and --quota go together: give the number of passports a day");
  RETURN_IF_ERROR(context.OpenVault({.create = true, .any_network = true}));
  const office::Actor actor{office::Actor::Kind::kService, name, "", context.vault().log().office(), exempt};
  ASSIGN_OR_RETURN(auto token,
                   office::Staff(context.vault()).AddService(actor, {may.begin(), may.end()}, quota));
  // The token is shown only once, so nothing may fail the call now.
  const auto printing = office::TokensThatPrintAll(context.vault()).value_or(std::vector<std::string>());
  if (std::ranges::count(printing, name) > 0)
    context.options().warn(fmt::format(
        "warning: this token can print or export the records of all offices. {}", office::kLimitPrinting));
  return Reply{name, std::move(token)};
}

absl::StatusOr<RemoveClerk::Reply> RemoveClerk::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  office::Staff staff(context.vault());
  RETURN_IF_ERROR(staff.Remove(name));
  ASSIGN_OR_RETURN(const std::vector<office::Actor> left, staff.List());
  ASSIGN_OR_RETURN(const bool needs_login, staff.NeedsLogIn());
  ASSIGN_OR_RETURN(const auto rules, office::Approvals(context.vault(), NowMs()).Rules());
  const auto clerks = std::ranges::count(left, office::Actor::Kind::kClerk, &office::Actor::kind);
  return Reply{{name}, !rules.empty() && clerks < 2, left.empty() && !needs_login};
}

absl::StatusOr<StaffName> MoveClerk::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  ASSIGN_OR_RETURN(const auto target,
                   to == "*" ? office::OfficeEntry() : office::Offices(context.vault()).Find(to));
  RETURN_IF_ERROR(office::Staff(context.vault()).Move(name, target.id));
  return Reply{name};
}

absl::StatusOr<StaffName> ReadmitClerk::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  RETURN_IF_ERROR(office::Readmit(context.vault(), name));
  return Reply{name};
}

absl::StatusOr<StaffName> SetClerkPassphrase::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  ASSIGN_OR_RETURN(std::string passphrase, new_passphrase());
  const WipeOnExit wipe(passphrase);
  RETURN_IF_ERROR(office::Staff(context.vault()).SetPassphrase(name, passphrase));
  return Reply{name};
}

absl::StatusOr<StaffName> ChangeOwnPassphrase::Run(Context& context) const {
  const office::Actor& caller = context.caller().actor();
  if (caller.stamp.empty())
    return office::LogInNeeded("say whose passphrase it is: log in with --clerk NAME");
  // A command has shown the warnings when it read the passphrase.
  const bool is_command = context.caller().channel() == Channel::kTerminal;
  RETURN_IF_ERROR(CheckNewPassphrase(next, is_command ? Note(NoNote) : context.options().warn));
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  office::Staff staff(context.vault());
  ASSIGN_OR_RETURN(const office::StaffMember own, staff.Get(caller.name));
  RETURN_IF_ERROR(office::CheckHasPassphrase(own));
  // A command has just logged in. At a desk, somebody else may have found the session open.
  if (!is_command) RETURN_IF_ERROR(staff.LogIn(caller.name, present, NowMs()).status());
  RETURN_IF_ERROR(office::AskBeforeLapseOfClerk(context.vault(), caller.name));
  RETURN_IF_ERROR(staff.SetPassphrase(caller.name, next));
  return Reply{caller.name};
}

absl::StatusOr<ListStaff::Reply> ListStaff::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  office::Vault& vault = context.vault();
  Reply reply;
  ASSIGN_OR_RETURN(reply.needs_login, office::Staff(vault).NeedsLogIn());
  ASSIGN_OR_RETURN(const auto members, office::Staff(vault).Members());
  ASSIGN_OR_RETURN(const auto offices, office::Offices(vault).List());
  std::map<office::OfficeId, Omittable<std::string>> codes;
  for (const office::OfficeEntry& one : offices) codes[one.id] = one.code;
  for (const office::StaffMember& member : members) {
    const office::Actor& actor = member.actor;
    if (!context.caller().office_code().empty() && actor.office != vault.log().office()) continue;
    Member listed{actor.name, std::string(KindName(actor.kind)), codes[actor.office]};
    if (!member.rights.empty()) listed.may.emplace(member.rights.begin(), member.rights.end());
    if (actor.is_exempt) listed.exempt = true;
    if (!member.subject.empty()) listed.by_provider = true;
    if (actor.is_supervisor) listed.supervisor = true;
    if (member.is_removed) listed.removed = true;
    reply.clerks.push_back(std::move(listed));
  }
  ASSIGN_OR_RETURN(const auto rules, office::Approvals(vault, NowMs()).AllRules());
  for (const auto& [act, above] : rules.all) {
    reply.rules.push_back({std::string(ActName(act)), above});
    if (rules.exempting_unnamed.contains(act)) reply.rules.back().exempt_unnamed = true;
  }
  return reply;
}

absl::StatusOr<ApprovalRule> SetApprovalRule::Run(Context& context) const {
  const std::optional<office::Act> named = office::ActNamed(act);
  if (!named) return absl::InvalidArgumentError("no act has this name");
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  ApprovalRule rule{act, off ? std::nullopt : std::optional(above)};
  if (exempt_unnamed && !off) rule.exempt_unnamed = true;
  RETURN_IF_ERROR(office::Approvals(context.vault(), NowMs()).SetRule(*named, rule.above, exempt_unnamed));
  return rule;
}

absl::StatusOr<ListOffices::Reply> ListOffices::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  ASSIGN_OR_RETURN(const auto policy, office::Offices(context.vault()).Policy());
  ASSIGN_OR_RETURN(const auto all, office::Offices(context.vault()).List());
  std::map<office::OfficeId, std::optional<std::string>> codes;
  for (const office::OfficeEntry& one : all) codes[one.id] = one.code;
  Reply reply{SettingsOfOffices(policy)};
  for (const auto& one : all) reply.offices.push_back({{one.code, one.name}, codes[one.parent]});
  return reply;
}

absl::StatusOr<SetOffices::Reply> SetOffices::Run(Context& context) const {
  TableAccountView table;
  ASSIGN_OR_RETURN(const auto rows,
                   file.empty()
                       ? std::vector<office::OfficeRow>()
                       : WithEncodingsShown(context, file, office::ReadOfficeTable(file, said, table)));
  RETURN_IF_ERROR(context.OpenVault({.create = true, .any_network = true}));
  office::Offices offices(context.vault());
  ASSIGN_OR_RETURN(office::OfficePolicy policy, offices.Policy());
  if (local_types) policy.local_types = *local_types;
  if (!print.empty()) policy.prints_anywhere = print == "anywhere";
  RETURN_IF_ERROR(office::SetOfficePolicy(context.vault(), policy));
  if (rows.empty()) return Reply{SettingsOfOffices(policy)};
  const absl::StatusOr<office::ImportedOffices> done = office::ImportOffices(context.vault(), rows);
  RETURN_IF_ERROR(Annotate(done.status(), file));
  return Reply{SettingsOfOffices(policy), done->added, done->changed, done->not_listed, table};
}

}  // namespace symbolon::app
