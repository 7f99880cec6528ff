// `symbolon doctor`: all that a role depends on.

#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include <algorithm>

#include "app/admin/checkup.h"
#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/commands/default_profile.h"
#include "cli/office.h"
#include "cli/post_policy.h"
#include "files/atomic_file.h"

namespace symbolon::cli {
namespace {

struct DoctorOptions {
  OfficeOptions office{.profile = ""};
  std::string trust;
  app::PostOptions policy;
  std::string metrics;
};

void Print(const Console& console, const app::RunCheckup::Reply& checkup) {
  for (const std::string& topic : checkup.topics) {
    std::string name = topic == "lookups" ? "look-ups" : topic;
    std::ranges::replace(name, '_', ' ');
    if (std::ranges::count(checkup.faults, topic, &app::RunCheckup::Finding::topic) == 0) console.Good(name);
    for (const auto& warning : checkup.faults) {
      if (warning.topic != topic) continue;
      const std::string text = fmt::format("{}: {}", name, warning.what);
      warning.urgent ? console.Bad(text) : console.Doubtful(text);
      console.Line("    " + warning.remedy);
    }
  }
  for (const auto& warning : checkup.warnings) {
    console.Doubtful("warning: " + warning.what);
    console.Line("    " + warning.remedy);
  }
  const size_t count = checkup.faults.size();
  const char* const well =
      checkup.warnings.empty() ? "all is well" : "all is well, apart from the warnings above";
  console.Line(count == 0 ? well : fmt::format("{} fault{}", count, count == 1 ? "" : "s"));
}

absl::StatusOr<ExitCode> Doctor(const Console& console, DoctorOptions o) {
  if (o.office.profile.empty() && o.trust.empty()) o.office.profile = DefaultProfile();
  const app::RunCheckup request{o.trust, o.policy.max_age, /*reads_whole_vault=*/true};
  ASSIGN_OR_RETURN(const auto checkup, Session(console, o.office).Call(request));
  Print(console, checkup);
  console.Object(app::ReplyJson(checkup));
  if (!o.metrics.empty()) RETURN_IF_ERROR(files::WriteFileAtomically(o.metrics, checkup.metrics, 0644));
  return checkup.exit_code();
}

}  // namespace

void AddDoctor(CLI::App& app, Context& context) {
  auto o = std::make_shared<DoctorOptions>();
  CLI::App* doctor =
      app.add_subcommand("doctor", "Check all that a role depends on, and say what mends each fault");
  doctor->add_option("--profile", o->office.profile,
                     "Client profile of any role (default: client.toml; not needed with --trust)");
  doctor->add_option("--passphrase-file", o->office.passphrase_file,
                     "File whose first line is the vault's passphrase, if it has one (default: asks)");
  doctor->add_option("--trust", o->trust, "Trust bundle of an offline post, to check its snapshot");
  doctor->add_option("--prometheus", o->metrics,
                     "Also write the faults to this file, for the node exporter's textfile collector");
  AddPostPolicy(*doctor, o->policy);
  for (const char* const name : {"--distrust", "--by-snapshot", "--accept-expired"})
    doctor->remove_option(doctor->get_option(name));
  OnRun(doctor, context, [=](const Console& console) { return Doctor(console, *o); });
}

}  // namespace symbolon::cli
