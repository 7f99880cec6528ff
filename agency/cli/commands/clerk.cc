// `symbolon clerk`: who works with a vault, what needs a second clerk, and the requests that wait for one.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "app/admin/approvals.h"
#include "app/admin/staff.h"
#include "cli/commands/command.h"
#include "cli/confirm.h"
#include "cli/replies.h"
#include "office/rules/suspension.h"

namespace symbolon::cli {
namespace {

void PrintAddedClerk(const Console& console, const app::AddClerk::Reply& added) {
  console.Good(fmt::format("{} can log in as {}. The desk of this vault asks everybody to log in", added.name,
                           added.role));
}

void PrintRemovedClerk(const Console& console, const app::RemoveClerk::Reply& removed) {
  console.Good(removed.name + " is shut out");
  if (removed.lacks_approver)
    console.Doubtful(
        "the rules stay, and nobody is left to approve: add a clerk, or lift them (symbolon clerk rule)");
  if (removed.ends_logins)
    console.Doubtful("nobody is left: a desk that is started from now on asks for no log-in");
}

void PrintRenewedClerk(const Console& console, const app::StaffName& clerk) {
  console.Good(clerk.name + " has a new passphrase. Earlier sessions and requests have ended");
}

std::string RuleText(const app::ApprovalRule& rule) {
  const uint64_t above = rule.above.value_or(0);
  const std::string text = above == 0 ? fmt::format("{}: always needs a second clerk", rule.act)
                                      : fmt::format("{}: needs a second clerk above {} {} in 24 hours",
                                                    rule.act, above, above == 1 ? "record" : "records");
  return rule.exempt_unnamed ? text + "; callers without a named token are exempt" : text;
}

void PrintStaff(const Console& console, const app::ListStaff::Reply& staff) {
  if (!staff.needs_login) console.Line("no clerks: the desk asks for no log-in");
  if (staff.needs_login && staff.clerks.empty())
    console.Line("no clerks yet: add one with `symbolon clerk add NAME`");
  for (const app::ListStaff::Member& one : staff.clerks) {
    std::string text = fmt::format("  {:<8} {}", one.role, one.name);
    if (one.supervisor) text += "; supervisor";
    if (one.office) text += "; office " + *one.office;
    if (one.may) text += fmt::format("; may {}", fmt::join(*one.may, ", "));
    if (one.exempt) text += "; needs no approvals";
    if (one.by_provider) text += "; logs in by the provider";
    console.Line(one.removed ? text + "; removed" : text);
  }
  for (const app::ApprovalRule& rule : staff.rules) console.Line(RuleText(rule));
}

void PrintApprovalRule(const Console& console, const app::ApprovalRule& rule) {
  if (!rule.above) return console.Good(rule.act + ": needs no approval");
  console.Good(RuleText(rule));
  console.Line("  OpenCRVS and watched folders need no approval. The log shows what they do.");
}

std::vector<std::string> RequestLines(const app::RequestView& request) {
  std::vector<std::string> lines = {fmt::format("request {} of {}, {}: {}", request.request, request.clerk,
                                                request.time, request.counts_text)};
  if (!request.approver.empty()) lines.push_back("  approved by " + request.approver);
  if (!request.ground.empty()) lines.push_back("  ground: " + office::CausesInWords({request.ground}));
  if (!request.reason.empty()) lines.push_back("  reason: " + request.reason);
  for (const std::string& shown : request.shown) lines.push_back("  " + shown);
  if (request.unlinked) {
    lines.emplace_back("  unlinked: the old certificate will not lead to the new one");
    lines.emplace_back("  warning: every reader of the ledger can tell this from an ordinary correction");
  } else if (request.adoption) {
    lines.emplace_back(
        "  adoption: the ledger will show an ordinary correction, but look-up tags suggest what has changed");
  }
  for (const auto& [type, attributes] : request.new_records) {
    lines.push_back("  the new " + type + " has:");
    for (const auto& [name, value] : attributes) lines.push_back(fmt::format("    {}: {}", name, value));
  }
  if (!request.ids.empty()) lines.push_back("  ids: " + request.ids);
  return lines;
}

void PrintRequests(const Console& console, const app::ListRequests::Reply& reply) {
  if (reply.requests.empty()) console.Line("no request waits");
  for (const app::RequestView& request : reply.requests) {
    for (const std::string& line : RequestLines(request)) console.Line(line);
    for (const auto& record : request.records) console.Line("  " + record.title);
    if (request.more_records > 0) console.Line(fmt::format("  and {} more", request.more_records));
  }
  PrintLapsed(console, reply.lapsed);
}

void ShowToApprover(const Console& console, const app::RequestView& request) {
  if (IsPersonThere(console)) {
    for (const std::string& line : RequestLines(request)) console.Note(line);
    if (request.carries_out) return;  // the preview of the change names the records
    for (const auto& record : request.records) console.Note("  " + record.title);
  }
  if (!request.carries_out && request.more_records > 0)
    console.Note(fmt::format("  and {} more, which are not shown: ask {} for them", request.more_records,
                             request.clerk));
}

void PrintApproved(const Console& console, const app::ApproveRequest::Reply& reply) {
  if (reply.second_part)
    return console.Good(
        "approved. Tell only that clerk the second part of the passphrase, which is not shown again: " +
        *reply.second_part);
  if (reply.act == office::Act::kMoveClerk) return console.Good("approved: the clerk is moved");
  if (reply.carried_out) return PrintChange(console, reply);
  console.Good(fmt::format(
      "approved: {} can now run the same command again. For one record, `symbolon clerk finish {}` is enough",
      reply.clerk, reply.request));
}

void PrintFinished(const Console& console, const app::FinishRequest::Reply& reply) {
  if (reply.ok && reply.result.contains("file"))
    return console.Good("written to " + TextField(reply.result, "file"));
  if (reply.ok && reply.result.contains("attestation_numbers"))
    return console.Good("done: these attestations are revoked: " +
                        reply.result["attestation_numbers"].dump());
  if (const Json number = reply.result.value("attestation_number", Json()); reply.ok)
    return console.Good(number.is_null() ? "done: " + reply.operation
                                         : "the record is attestation " + number.dump());
  for (const Json& refusal : reply.result.value("refusals", Json::array()))
    console.Bad(TextField(refusal, "sentence"));
  for (const Json& sum : reply.result.value("sums", Json::array())) {
    if (TextField(sum, "reason") == "past_limit") console.Bad(TextField(sum, "sentence"));
  }
}

void PrintRejected(const Console& console, const app::RejectRequest::Reply& reply) {
  console.Good(fmt::format("request {} is rejected", reply.request));
}

void AddApprovals(CLI::App& clerk, Context& context) {
  auto& rule = AddOperation<app::SetApprovalRule>(
      clerk, context, "rule", "Demand a second clerk's approval for an act", PrintApprovalRule);
  rule.command
      ->add_option("ACT", rule.request.act,
                   "The act that needs approval. Erasing a valid record also counts as revoking it")
      ->required()
      ->check(CLI::IsMember({"publish", "correct", "reissue", "suspend", "reinstate", "revoke", "erase",
                             "print", "export", "unrestrict"}));
  CLI::Option* above =
      rule.command
          ->add_option("--above", rule.request.above,
                       "Records in 24 hours that need no approval, for each office as a whole")
          ->capture_default_str()
          ->check(CLI::Range(0, 1'000'000'000));
  rule.command->add_flag("--off", rule.request.off, "Lift the rule")->excludes(above);
  rule.command
      ->add_flag("--exempt-unnamed", rule.request.exempt_unnamed,
                 "Exempt the service's callers with a client certificate or a token of --token-file")
      ->excludes("--off");
  AddOperation<app::ListRequests>(clerk, context, "requests", "Show the requests that wait for approval",
                                  PrintRequests);
  auto& approve = AddOperation<app::ApproveRequest>(clerk, context, "approve",
                                                    "Approve another clerk's request", PrintApproved);
  approve.command->add_flag("--yes", approve.request.yes, "Do not ask (needed in scripts)");
  approve.command->add_option("REQUEST", approve.request.request, "Its number")->required();
  approve.prepare = [](const Console& console, app::ApproveRequest& request) {
    if (console.json()) return;
    request.show = std::bind_front(ShowToApprover, std::cref(console));
    request.preview = ChangePreview(console);
  };
  auto& finish = AddOperation<app::FinishRequest>(
      clerk, context, "finish", "Carry out your approved request about one record", PrintFinished);
  finish.command->add_option("--out", finish.request.out, "File for a certificate or an export");
  finish.command->add_option("REQUEST", finish.request.request, "Its number")->required();
  auto& reject = AddOperation<app::RejectRequest>(
      clerk, context, "reject", "Return a request with a --reason, or take your own back", PrintRejected);
  AddReasonOptions(*reject.command, reject.office);
  reject.command->add_option("REQUEST", reject.request.request, "Its number")->required();
}

}  // namespace

void AddClerk(CLI::App& app, Context& context) {
  constexpr char kName[] = "As the log shows it", kWhose[] = "this person's";
  CLI::App& clerk =
      *app.add_subcommand("clerk", "Manage an office's log-ins and approvals (docs/guides/clerks.md)");
  clerk.require_subcommand(1);
  auto& add = AddOperation<app::AddClerk>(
      clerk, context, "add", "Give a clerk, a supervisor or an auditor a log-in", PrintAddedClerk);
  add.command
      ->add_option("--role", add.request.role,
                   "A supervisor also manages clerks. An auditor only reads and exports the log")
      ->capture_default_str()
      ->check(CLI::IsMember({"clerk", "supervisor", "auditor"}));
  add.command->add_option("NAME", add.request.name, kName)->required();
  AddNewPassphrase(add, kWhose, [&add] { return "new " + add.request.role; });
  AddOperation<app::ListStaff>(clerk, context, "list", "List clerks, auditors, named tokens and rules",
                               PrintStaff);
  AddStateStaff(clerk, context);
  auto& remove =
      AddOperation<app::RemoveClerk>(clerk, context, "remove", "End a log-in at once", PrintRemovedClerk);
  remove.command->add_option("NAME", remove.request.name, kName)->required();
  auto& renew = AddOperation<app::SetClerkPassphrase>(
      clerk, context, "passphrase", "Set a clerk's or an auditor's passphrase", PrintRenewedClerk);
  renew.command->add_option("NAME", renew.request.name, kName)->required();
  AddNewPassphrase(renew, kWhose, [] { return "clerk"; });
  AddApprovals(clerk, context);
  AddSupervision(clerk, context);
}

}  // namespace symbolon::cli
