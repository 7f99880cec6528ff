// `symbolon desk`: the same work in a browser.

#include "desk/desk.h"

#include <fmt/format.h>
#include <spawn.h>
#include <sys/wait.h>

#include <filesystem>

#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/passphrase.h"
#include "cli/periodic_tasks.h"
#include "cli/post_policy.h"
#include "cli/stop_signals.h"
#include "client/governance/proposal_file.h"
#include "client/profile/profile.h"

namespace symbolon::cli {
namespace {

struct DeskArguments {
  desk::DeskOptions desk;
  std::string passphrase_file;
  bool stay_closed = false;
  app::PostOptions policy;
  BackupArguments backups;
};

// The system's own way to open a file. Nobody is told when there is no screen: the address is printed anyway.
void OpenBrowser(const std::string& door) {
  if (std::getenv("DISPLAY") == nullptr && std::getenv("WAYLAND_DISPLAY") == nullptr) return;
  std::string program = "xdg-open", file = door;
  char* const arguments[] = {program.data(), file.data(), nullptr};
  pid_t child = 0;
  if (posix_spawnp(&child, "xdg-open", nullptr, nullptr, arguments, environ) == 0) waitpid(child, nullptr, 0);
}

absl::StatusOr<ExitCode> Serve(const Console& console, const DeskArguments& o) {
  const sigset_t ends = BlockStopSignals();
  RETURN_IF_ERROR(LoadProfile(o.desk.profile).status());  // before files are made beside it
  if (!o.desk.steward_file.empty()) RETURN_IF_ERROR(ReadStewardFile(o.desk.steward_file).status());
  app::PostOptions post = o.policy;
  post.csca_folder = std::filesystem::path(o.desk.profile).parent_path() / "csca";
  app::Application application(
      {.profile_file = o.desk.profile, .note = Remark, .is_server = true, .post = post});
  ASSIGN_OR_RETURN(const auto tasks, StartPeriodicTasks(console, application, o.passphrase_file, o.backups));
  const auto run = [](std::vector<std::string> arguments, const app::CallOptions& job) {
    const auto take = [&job](const Json& object) {
      if (!object.contains("progress")) return job.emit(object);
      job.progress("running", object["progress"], object["total"]);
    };
    return static_cast<ExitCode>(RunProgram(std::move(arguments), {.take = take, .note = job.warn}));
  };
  desk::DeskOptions options = o.desk;
  options.unlock = !o.passphrase_file.empty();
  options.ask_passphrase = [&] { return AskPassphrase(console, "vault", o.passphrase_file); };
  ASSIGN_OR_RETURN(const std::unique_ptr<desk::Desk> desk, desk::Desk::Start(options, application, run));
  const std::string stable = desk->stable_address();
  console.Good("the desk is open at " + (stable.empty() ? desk->address() : stable));
  console.Line(desk->asks_for_login()
                   ? "  Each clerk needs this address and a log-in. Ctrl-C closes the desk."
                   : "  Whoever has this address can do what you can do. Ctrl-C closes the desk.");
  console.Object({{"ok", true},
                  {"address", desk->address()},
                  {"stable_address", stable.empty() ? Json() : Json(stable)}});
  if (!o.stay_closed) OpenBrowser(desk->door());
  ServeUntil(ends);
  return kOk;
}

}  // namespace

void AddDesk(CLI::App& app, Context& context) {
  auto o = std::make_shared<DeskArguments>();
  o->desk.profile = "client.toml";
  CLI::App* desk = app.add_subcommand("desk", "Start the web UI");
  desk->add_option("--profile", o->desk.profile, "Client profile; its role selects the pages")
      ->capture_default_str();
  desk->add_option("--listen", o->desk.listen,
                   "host:port (default: a new loopback address); other machines need --certificate");
  auto* certificate = desk->add_option("--certificate", o->desk.certificate_file,
                                       "TLS certificate (PEM), for other machines");
  auto* key = desk->add_option("--private-key", o->desk.private_key_file, "Its private key (PEM)");
  certificate->needs(key);
  key->needs(certificate);
  desk->add_option("--passphrase-file", o->passphrase_file,
                   "File whose first line is the vault's passphrase, so that no page asks for it");
  desk->add_flag("--shared", o->desk.is_shared,
                 "Its address stays the same, and leads to the log-in; implied by --certificate with clerks");
  desk->add_option(
      "--openid", o->desk.provider_file,
      "Settings of an OpenID Connect provider, by which clerks log in (docs/operating/national.md)");
  desk->add_option("--published-port", o->desk.published_port,
                   "For training in a container: the port on the host's 127.0.0.1 that leads to --listen, "
                   "which then needs no certificate")
      ->check(CLI::Range(1, 65535))
      ->needs("--listen")
      ->excludes("--certificate", "--shared", "--openid");
  desk->add_option("--steward", o->desk.steward_file,
                   "steward.toml of the agency, so that a registrar's desk can permit look-ups, and an "
                   "operator's own desk can sign proposals");
  AddBackupSchedule(*desk, o->backups);
  AddPostPolicy(*desk, o->policy);
  desk->add_flag("--no-browser", o->stay_closed, "Only print the URL");
  OnRun(desk, context, [=](const Console& console) { return Serve(console, *o); });
}

}  // namespace symbolon::cli
