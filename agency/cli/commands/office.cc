// `symbolon office`: runs beside a registry and publishes what it registers.

#include <functional>

#include "app/connectors/daemon.h"
#include "cli/commands/command.h"
#include "cli/passphrase.h"
#include "cli/periodic_tasks.h"
#include "cli/stop_signals.h"

namespace symbolon::cli {
namespace {

constexpr int kNetworkPatienceMs = 10'000;  // then the next look is another try

struct ServiceOptions {
  OfficeOptions office;
  BackupArguments backups;
  std::string config;
  office::WatchSettings watch;
};

absl::StatusOr<office::OfficeSettings> ReadSettings(const ServiceOptions& o) {
  office::OfficeSettings settings;
  if (!o.config.empty()) {
    ASSIGN_OR_RETURN(settings, office::LoadOfficeSettings(o.config));
  }
  if (!o.watch.folder.empty()) settings.watch = o.watch;
  if (settings.opencrvs || settings.watch) return settings;
  return absl::InvalidArgumentError(
      "there is nothing to do: name a configuration with --config, or a folder with --watch");
}

absl::StatusOr<ExitCode> Serve(const Console& console, const ServiceOptions& o) {
  ASSIGN_OR_RETURN(const office::OfficeSettings settings, ReadSettings(o));
  app::Application application({.profile_file = o.office.profile,
                                .note = Remark,
                                .is_server = true,
                                .retry_for_ms = kNetworkPatienceMs});
  const auto ask = [&] { return AskPassphrase(console, "vault", o.office.passphrase_file); };
  RETURN_IF_ERROR(application.Unlock(ask, /*create=*/true));
  const sigset_t ends = BlockStopSignals();
  ASSIGN_OR_RETURN(const auto tasks,
                   StartPeriodicTasks(console, application, o.office.passphrase_file, o.backups));
  const auto to = [&](auto method) { return std::bind_front(method, &console); };
  return app::RunConnectors(application, settings, o.office.for_office,
                            {to(&Console::Good), to(&Console::Doubtful), to(&Console::Bad),
                             to(&Console::Note), to(&Console::Error), to(&Console::Object)},
                            [&] { ServeUntil(ends); });
}

}  // namespace

void AddOffice(CLI::App& app, Context& context) {
  auto o = std::make_shared<ServiceOptions>();
  CLI::App* office = app.add_subcommand(
      "office", "Run a connector that publishes a civil registry's events (docs/guides/opencrvs.md)");
  AddVaultOptions(*office, o->office);
  office->add_option("--config", o->config, "office.toml");
  auto* watch =
      office->add_option("--watch", o->watch.folder, "Publish the tables that are put into this directory");
  auto* mapping = office->add_option("--mapping", o->watch.mapping_file, "Mapping file (TOML) for them");
  office
      ->add_option("--keep-days", o->watch.keep_days,
                   "Delete finished tables and their reports after so many days (default: never)")
      ->check(CLI::Range(int64_t{1}, office::WatchSettings::kMostKeepDays))
      ->needs(watch);
  watch->needs(mapping);
  mapping->needs(watch);
  AddBackupSchedule(*office, o->backups);
  office->require_subcommand(0, 1);
  AddOfficeSync(*office, context, o->office, o->config);
  OnRun(office, context, [o, office, &context](const Console& console) -> absl::StatusOr<ExitCode> {
    // This runs after a subcommand, too.
    if (!office->get_subcommands().empty()) return static_cast<ExitCode>(context.exit_code);
    return Serve(console, *o);
  });
}

}  // namespace symbolon::cli
