// `symbolon records import`: credential files of format 0.

#include <fmt/format.h>

#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/office.h"
#include "office/publish/format0_import.h"

namespace symbolon::cli {
namespace {

struct ImportArguments {
  OfficeOptions office;
  std::vector<std::string> paths;
  std::vector<std::string> statuses;
  uint64_t keep_years = 0;
};

absl::StatusOr<office::Format0Imported> ImportFiles(const Console& console, const ImportArguments& o) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(o.office.profile));
  ASSIGN_OR_RETURN(auto all, office::SurveyFormat0(o.paths, o.statuses, profile.agency));
  ASSIGN_OR_RETURN(const Office office, OpenOffice(console, o.office, OfficeNeeds::kNewVault));
  Progress progress(console, "importing", all.size());
  return office::ImportFormat0(*office.registrar, *office.vault, std::move(all), o.keep_years,
                               [&](uint64_t done) { progress.Set(done); });
}

absl::StatusOr<ExitCode> RunImport(const Console& console, const ImportArguments& o) {
  ASSIGN_OR_RETURN(const office::Format0Imported done, ImportFiles(console, o));
  console.Good(fmt::format("{} attested now, {} before; {} suspended; {} left out as revoked", done.attested,
                           done.before, done.suspended, done.revoked));
  for (const uint64_t number : done.to_revoke) {
    console.Doubtful(
        fmt::format("attestation {0} was revoked in format 0, but is not revoked here. To end it: symbolon "
                    "records revoke --attestation {0}",
                    number));
  }
  if (done.attested > 0) {
    if (o.keep_years == 0)
      console.Doubtful("without --keep-years, these records are kept until you erase them");
    console.Line(
        "  Every holder needs a new credential or certificate. The old files still show personal data:");
    console.Line("  delete them once you have a backup (symbolon records backup).");
  }
  console.Object({{"ok", true},
                  {"attested", done.attested},
                  {"before", done.before},
                  {"suspended", done.suspended},
                  {"revoked", done.revoked},
                  {"to_revoke", done.to_revoke}});
  return kOk;
}

}  // namespace

void AddImport(CLI::App& records, Context& context) {
  auto o = std::make_shared<ImportArguments>();
  CLI::App* command = records.add_subcommand(
      "import", "Take credential files of format 0 into the vault, and attest them anew");
  command
      ->add_option("CREDENTIALS", o->paths, "Folders that `publish --out` of format 0 wrote, or their files")
      ->required();
  command
      ->add_option("--statuses", o->statuses,
                   "What the old `symbolon --json status get` printed for all of them; repeatable")
      ->allow_extra_args(false);
  command->add_option("--keep-years", o->keep_years, "Retention period in years (default: none)")
      ->check(CLI::Range(1, 200));
  AddOfficeOptions(*command, o->office);
  AddReasonOptions(*command, o->office);
  OnRun(command, context, [=](const Console& console) { return RunImport(console, *o); });
}

}  // namespace symbolon::cli
