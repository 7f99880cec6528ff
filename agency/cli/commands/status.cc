#include <absl/strings/numbers.h>
#include <fmt/format.h>

#include "app/verifying/statuses.h"
#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/replies.h"
#include "client/profile/profile.h"

namespace symbolon::cli {
namespace {

struct StatusOptions {
  OfficeOptions office;
  app::SetStatuses set;
  bool linearizable = false;
};

void PrintLedgerStatuses(const Console& console, const app::GetStatuses::Reply& reply) {
  for (const auto& [number, status] : reply.statuses) console.Line(fmt::format("{:>12}  {}", number, status));
  console.Line(
      fmt::format("These are attestation numbers, not those of a register. The node says so as of entry {}, "
                  "{}; `symbolon verify` would prove it.",
                  reply.as_of_index, reply.as_of));
}

void PrintNewStatus(const Console& console, const app::SetStatuses::Reply& reply) {
  console.Good(fmt::format("{}, in entry {}",
                           NewStatusText(reply.records, reply.attestation_numbers, reply.status),
                           reply.entry_index));
}

absl::StatusOr<ExitCode> SetStatuses(const Console& console, const StatusOptions& o) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(o.office.profile));
  if (!HasVault(profile) && (!o.office.clerk.empty() || o.office.why != office::Why()))
    return absl::FailedPreconditionError(
        "this profile has no vault, so there is no log for a clerk or a reason");
  return CallAndPrint(console, o.office, o.set, PrintNewStatus);
}

std::string CheckAttestationNumber(const std::string& typed) {
  if (uint64_t number = 0; absl::SimpleAtoi(typed, &number) || typed.starts_with("0x")) return "";
  return fmt::format(
      "{0} is not an attestation number. For a number in your register, use `symbolon records show {0}`",
      typed);
}

}  // namespace

void AddStatus(CLI::App& app, Context& context) {
  auto o = std::make_shared<StatusOptions>();
  CLI::App* status = app.add_subcommand("status", "Query or change the revocation status of attestations");
  status->require_subcommand(0, 1);
  status->add_option("NUMBER", o->set.attestations, "Attestation numbers")->check(CheckAttestationNumber);
  status->add_option("--profile", o->office.profile, "Client profile")->capture_default_str();
  status->add_flag("--linearizable", o->linearizable,
                   "Linearizable read: include every change acknowledged so far");
  CLI::App* set =
      status->add_subcommand("set", "Revoke, suspend or reinstate your own attestations, without asking");
  set->add_option("STATUS", o->set.status, "Revoked is final")
      ->required()
      ->check(CLI::IsMember({"valid", "revoked", "suspended"}));
  set->add_option("NUMBER", o->set.attestations, "Attestation numbers, at most 1024")
      ->required()
      ->check(CheckAttestationNumber);
  set->add_option("--successor", o->set.successor, "With revoked: the attestation that takes their place");
  AddOfficeOptions(*set, o->office);
  AddReasonOptions(*set, o->office);
  OnRun(status, context, [=](const Console& console) {
    if (o->set.attestations.empty())
      throw CLI::RequiredError("NUMBER");  // the parser would not look for `set` otherwise
    if (set->parsed()) return SetStatuses(console, *o);
    return CallAndPrint(console, o->office, app::GetStatuses{o->set.attestations, o->linearizable},
                        PrintLedgerStatuses);
  });
}

}  // namespace symbolon::cli
