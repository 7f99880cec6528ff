// `symbolon doctor`: all that a role depends on.

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/office.h"
#include "cli/post_policy.h"
#include "files/atomic_file.h"
#include "office/checkup.h"

namespace symbolon::cli {
namespace {

struct DoctorOptions {
  OfficeOptions office{.profile = ""};
  std::string trust;
  PostPolicy policy;
  std::string metrics;
};

void Print(const Console& console, const Checkup& checkup) {
  for (const std::string& topic : checkup.topics()) {
    std::string name = topic == "lookups" ? "look-ups" : topic;
    std::ranges::replace(name, '_', ' ');
    if (std::ranges::count(checkup.faults(), topic, &Fault::topic) == 0) console.Good(name);
    for (const auto& [its_topic, warning] : checkup.faults()) {
      if (its_topic != topic) continue;
      const std::string text = fmt::format("{}: {}", name, warning.what);
      warning.urgent ? console.Bad(text) : console.Doubtful(text);
      console.Line("    " + warning.remedy);
    }
  }
  const size_t count = checkup.faults().size();
  console.Line(count == 0 ? "all is well" : fmt::format("{} fault{}", count, count == 1 ? "" : "s"));
}

absl::StatusOr<ExitCode> Doctor(const Console& console, DoctorOptions o) {
  if (o.office.profile.empty() && o.trust.empty()) o.office.profile = "client.toml";
  const CheckupOptions options{o.office.profile, o.trust, o.policy.max_age_seconds};
  Checkup checkup;
  ClientProfile profile;
  if (options.profile_file.empty()) {
    CheckSnapshot(options, checkup);
  } else {
    ASSIGN_OR_RETURN(profile, LoadProfile(options.profile_file));
    ASSIGN_OR_RETURN(const ledger::Trust trust, CheckClient(profile, options, checkup));
    const bool reads_all = console.desk_user() == nullptr;  // a desk asks again and again
    if (profile.batch_key_id != 0)
      office::CheckOffice(profile, trust, OpenerOf(console, o.office, profile), reads_all, checkup);
  }
  Print(console, checkup);
  console.Object(checkup.ToJson());
  if (!o.metrics.empty())
    RETURN_IF_ERROR(files::WriteFileAtomically(o.metrics, checkup.ToMetrics(profile), 0644));
  return checkup.faults().empty() ? kOk : kNotVerified;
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
