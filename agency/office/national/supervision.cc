#include "office/national/supervision.h"

#include <absl/strings/str_replace.h>

#include <vector>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/approvals/lapse_forecast.h"
#include "office/vault/offices/offices.h"
#include "office/vault/records/filings.h"
#include "office/vault/staff/staff.h"

namespace symbolon::office {
namespace {

absl::Status StaffRefusal(const char* reason, const std::string& text) {
  return WithReason(absl::FailedPreconditionError(text), reason);
}

// A part has almost 60 bits, and whoever knows the other one has five tries in 15 minutes.
std::string PartOfPassphrase() {
  constexpr size_t kLetters = 12;
  return absl::StrReplaceAll(RandomPassphrase(), {{"-", ""}}).substr(0, kLetters);
}

// A terminal has every right, but only a log-in shows that two people have acted.
absl::Status CheckIsSupervisor(const Actor& actor) {
  return actor.is_supervisor ? absl::OkStatus()
                             : LogInNeeded("only a supervisor does this: log in with --clerk NAME");
}

// Auditors and tokens watch or bypass the clerks, so they stay with the administrator.
absl::StatusOr<StaffMember> FindSupervised(Vault& vault, const std::string& name) {
  ASSIGN_OR_RETURN(std::optional<StaffMember> found, Staff(vault).Find(name));
  const bool is_clerk = found && !found->is_removed && found->actor.kind == Actor::Kind::kClerk;
  ASSIGN_OR_RETURN(const bool is_within,
                   is_clerk ? Offices(vault).IsWithin(found->actor.office, vault.log().office()) : false);
  if (is_within) return *std::move(found);
  return WithReason(absl::NotFoundError("no clerk of your jurisdiction has this name"), "no_such_clerk");
}

}  // namespace

// The request is filed in the office concerned, so the clerks there see it. Its content is "STAMP FIRST_PART".
absl::StatusOr<AskedStaffChange> AskForStaffChange(Vault& vault, Act act, const std::string& name,
                                                   const std::string& office) {
  RETURN_IF_ERROR(CheckIsSupervisor(vault.log().actor()));
  ASSIGN_OR_RETURN(Actor asker, Offices(vault).ActFor(vault.log().actor(), office));
  StaffMember member{{Actor::Kind::kClerk, name}};
  if (act == Act::kAddClerk) {
    RETURN_IF_ERROR(Staff(vault).CheckNewName(name));
  } else {
    ASSIGN_OR_RETURN(member, FindSupervised(vault, name));
    RETURN_IF_ERROR(CheckHasPassphrase(member));
  }
  if (act == Act::kMoveClerk && member.actor.office == asker.office)
    return StaffRefusal("same_office", "this clerk is in that office already");
  if (act == Act::kSetPassphrase) asker.office = member.actor.office;
  if (act != Act::kSetPassphrase) RETURN_IF_ERROR(Filings(vault).CheckIsOpen(asker.office));
  ASSIGN_OR_RETURN(const OfficeEntry concerned, Offices(vault).Get(asker.office));
  AskedStaffChange asked{.first_part = act == Act::kMoveClerk ? "" : PartOfPassphrase()};
  Intent intent{.act = act,
                .counts = {{act, 1}},
                .shown = {std::string(kClerkLine) + member.actor.name},
                .content = member.actor.stamp + " " + asked.first_part};
  if (concerned.id != kWholeAgency)
    intent.shown.push_back("office: " + concerned.name + " (" + concerned.code + ")");
  const OfficeLog::As as(vault.log(), {std::move(asker), vault.log().why()});
  ASSIGN_OR_RETURN(asked.request, Approvals(vault, NowMs()).Demand(intent));
  return asked;
}

absl::StatusOr<std::string> ApproveStaffChange(Vault& vault, uint64_t request) {
  const Actor approver = vault.log().actor();
  if (approver.kind != Actor::Kind::kClerk)
    return LogInNeeded("only a clerk approves a change of the staff: log in with --clerk NAME");
  ASSIGN_OR_RETURN(Transaction transaction, vault.Begin());
  Approvals approvals(vault, NowMs());
  ASSIGN_OR_RETURN(const ApprovalRequest asked, approvals.Find(request));
  RETURN_IF_ERROR(approvals.Approve(request));
  RETURN_IF_ERROR(approvals.Delete(request));
  const std::string& name = asked.facts.clerk;
  Staff staff(vault);
  const Act act = asked.intent.act;
  ASSIGN_OR_RETURN(const bool is_unchanged,
                   act == Act::kAddClerk
                       ? true
                       : staff.HasValidLogIn({Actor::Kind::kClerk, name, asked.facts.clerk_stamp}));
  if (!is_unchanged)
    return StaffRefusal("clerk_changed",
                        "this log-in was moved, reset or removed meanwhile: reject the request");
  // A moved clerk may come from any office of the supervisor's jurisdiction.
  ASSIGN_OR_RETURN(const StaffMember supervisor, staff.Get(asked.asker.name));
  const OfficeLog::As as(vault.log(), {supervisor.actor, asked.why, approver.name});
  std::string second_part = act == Act::kMoveClerk ? "" : PartOfPassphrase();
  const std::string passphrase = asked.facts.first_part + second_part;
  RETURN_IF_ERROR(act == Act::kAddClerk
                      ? staff.Add({Actor::Kind::kClerk, name, "", asked.asker.office}, passphrase)
                  : act == Act::kMoveClerk ? staff.Move(name, asked.asker.office)
                                           : staff.SetPassphrase(name, passphrase));
  RETURN_IF_ERROR(transaction.Commit());
  return second_part;
}

absl::Status RemoveSupervised(Vault& vault, const std::string& name) {
  RETURN_IF_ERROR(CheckIsSupervisor(vault.log().actor()));
  ASSIGN_OR_RETURN(Transaction transaction, vault.Begin());
  ASSIGN_OR_RETURN(const StaffMember member, FindSupervised(vault, name));
  if (member.actor.stamp == vault.log().actor().stamp)
    return StaffRefusal("own_login",
                        "you cannot remove yourself: ask another supervisor, or the administrator");
  RETURN_IF_ERROR(AskBeforeLapseOfClerk(vault, name));
  RETURN_IF_ERROR(Staff(vault).Remove(name));
  return transaction.Commit();
}

}  // namespace symbolon::office
