// `symbolon records tag`, `reattest`, `import` and `reissue --all`, which work through a whole register.

#include "app/publishing/whole_vault.h"

#include <fmt/format.h>

#include "cli/commands/command.h"
#include "client/files.h"

namespace symbolon::cli {
namespace {

using ImportArguments = OperationCommand<app::ImportCredentials>;

absl::StatusOr<ExitCode> RunImport(const Console& console, const ImportArguments& o) {
  ASSIGN_OR_RETURN(const office::Format0Imported done, Session(console, o.office).Call(o.request));
  console.Good(
      fmt::format("records published: {}; already published: {}; suspended: {}; left out as revoked: {}",
                  done.attested, done.before, done.suspended, done.revoked));
  if (done.revoked_attested > 0)
    console.Line(fmt::format("  {} were attested as revoked", done.revoked_attested));
  if (done.revoked_unconfirmed > 0)
    console.Doubtful(
        "look-ups do not find revoked records until you import with --attest-revoked, which is permanent");
  for (const auto number : done.to_revoke) {
    console.Doubtful(
        fmt::format("attestation {0} was revoked in format 0, but is not revoked here. To end it: symbolon "
                    "records revoke --attestation {0}",
                    number));
  }
  if (done.attested > 0) {
    if (o.request.keep_years == 0)
      console.Doubtful(
          "without --keep-years, these records get the agency's period, or else are kept until you erase "
          "them");
    console.Line(
        "  Every holder needs a new credential or certificate. The old files still show personal data:");
    console.Line("  delete them once you have a backup (symbolon records backup).");
  }
  console.Object(app::ReplyJson(done));
  return kOk;
}

void AddImport(CLI::App& records, Context& context) {
  auto o = std::make_shared<ImportArguments>();
  CLI::App* command = records.add_subcommand(
      "import", "Take credential files of format 0 into the vault, and attest them anew");
  command
      ->add_option("CREDENTIALS", o->request.paths,
                   "Folders that `publish --out` of format 0 wrote, or their files")
      ->required();
  command
      ->add_option("--statuses", o->request.statuses,
                   "What the old `symbolon --json status get` printed for all of them; repeatable")
      ->allow_extra_args(false);
  command->add_flag("--attest-revoked", o->request.attest_revoked,
                    "Attest revoked records, so that look-ups find them as revoked. Permanent; needed once");
  command->add_option("--keep-years", o->request.keep_years, "Retention period in years (default: none)")
      ->check(CLI::Range(1, 200));
  AddOfficeOptions(*command, o->office);
  AddReasonOptions(*command, o->office);
  OnRun(command, context, [=](const Console& console) { return RunImport(console, *o); });
}

void PrintReattested(const Console& console, const app::ReattestVault::Reply& done) {
  console.Good(fmt::format("{} records are valid on {}, and {} stay suspended", done.valid, done.origin,
                           done.suspended));
  if (done.revoked > 0) console.Line(fmt::format("  {} were attested as revoked", done.revoked));
  if (done.undecided > 0) {
    console.Doubtful(
        fmt::format("{} were revoked or replaced without this vault, and wait for your decision: symbolon "
                    "records waiting",
                    done.undecided));
  }
  console.Line("  next: symbolon records backup. Older backups do not open on this network");
  console.Line("  then: set up look-ups and the document signer again (docs/operating/lost-majority.md)");
  console.Line(fmt::format("  then: symbolon records certificate --published {} --out FILE.pdf",
                           TimeText(NowMs()).substr(0, 10)));
}

void AddReattest(CLI::App& records, Context& context) {
  auto& o = AddOperation<app::ReattestVault>(
      records, context, "reattest", "Attest the vault anew on the successor of a network that has ended",
      PrintReattested);
  o.command
      ->add_option("--predecessor", o.request.predecessor,
                   "Directory with the longest export of the former network")
      ->required();
  o.command
      ->add_option("--agreement", o.request.agreement,
                   "The members' agreement on its end, which the new genesis names")
      ->required();
  o.command->add_flag("--yes", o.request.yes, "Move the vault without being asked");
  o.prepare = [](const Console& console, app::ReattestVault& request) {
    request.on_audited = [&](const std::string& text) { console.Line("  " + text); };
  };
}

}  // namespace

void AddWholeVault(CLI::App& records, Context& context) {
  const auto print = [](const Console& console, const app::TagRecords::Reply& done) {
    console.Good(fmt::format("{} records have new look-up tags; {} needed none", done.tagged, done.before));
  };
  AddOperation<app::TagRecords>(records, context, "tag",
                                "Add the look-up tags that published records lack, the newest first", print);
  AddReattest(records, context);
  AddImport(records, context);
  AddFiling(records, context);
}

absl::StatusOr<ExitCode> ReissueAll(const Console& console, const OfficeOptions& options, bool yes) {
  ASSIGN_OR_RETURN(const auto done, Session(console, options).Call(app::ReissueAllRecords{yes}));
  if (done.reissued == 0 && done.suspended == 0) {
    console.Good("no certificate was signed with a former key. Is the key stolen? symbolon member renew-key");
  }
  if (done.reissued > 0) {
    console.Good(fmt::format("{} issued again", done.reissued));
    console.Line(fmt::format("  next: symbolon records certificate --published {} --out FILE.pdf", done.day));
  }
  if (done.suspended > 0) {
    console.Doubtful(fmt::format(
        "{} suspended and left out: reinstate those that you want, and run this again", done.suspended));
  }
  console.Object(app::ReplyJson(done));
  return kOk;
}

}  // namespace symbolon::cli
