// `symbolon serve`: verifying and publishing for other software.

#include <chrono>
#include <cstdlib>
#include <iostream>
#include <memory>
#include <string>
#include <thread>

#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/office.h"
#include "cli/passphrase.h"
#include "cli/periodic_tasks.h"
#include "cli/post_policy.h"
#include "cli/stop_signals.h"
#include "client/profile/profile.h"
#include "office/pictures/code_reader.h"
#include "serve/service.h"

namespace symbolon::cli {
namespace {

struct ServiceArguments {
  serve::ServiceOptions service;
  OfficeOptions office;
  app::PostOptions policy;
  BackupArguments backups;
  bool openapi = false;
};

absl::Status UnlockToServe(const Console& console, const ServiceArguments& o, app::Application& application) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(o.office.profile));
  if (profile.batch_key_id == 0) return absl::OkStatus();
  const auto ask = [&] { return AskPassphrase(console, "vault", o.office.passphrase_file); };
  RETURN_IF_ERROR(application.Unlock(ask, /*create=*/true));
  if (o.service.keep_years == 0)
    Remark(
        "without --keep-years, published records get the agency's period, or else are kept until you erase "
        "them");
  return absl::OkStatus();
}

// Checks of codes do not need the reader, so its failure does not stop the service.
void WarnAboutFiles(const ClientProfile& profile) {
  if (profile.batch_key_id != 0) {
    Remark(
        "warning: the programs that read strangers' files can reach this office's vault and keys. Give "
        "--accept-files to a service with a verifier's profile instead");
  }
  if (const absl::Status tried = office::ReadCodes({}, 0).status(); !tried.ok()) {
    Remark(
        "warning: no file can be checked, because Node.js does not run. Under systemd, it needs "
        "MemoryDenyWriteExecute=no. The error is: " +
        std::string(tried.message()));
  }
}

void ExitAfter(std::chrono::seconds time) {
  std::thread([time] {
    std::this_thread::sleep_for(time);
    std::_Exit(kOk);
  }).detach();
}

absl::StatusOr<ExitCode> RunService(const Console& console, const ServiceArguments& o) {
  if (o.openapi) {
    std::cout << serve::OpenApiText(o.service.version);
    return kOk;
  }
  serve::ServiceOptions options = o.service;
  options.for_office = o.office.for_office;
  RETURN_IF_ERROR(serve::CheckServiceOptions(options));
  app::Application application({.profile_file = o.office.profile,
                                .note = Remark,
                                .is_server = true,
                                .retry_for_ms = serve::kOfficeRetryMs,
                                .post = o.policy});
  RETURN_IF_ERROR(UnlockToServe(console, o, application));
  if (options.accepts_files) {
    ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(o.office.profile));
    WarnAboutFiles(profile);
  }
  const sigset_t ends = BlockStopSignals();
  ASSIGN_OR_RETURN(const auto tasks, StartPeriodicTasks(console, application, o.office.passphrase_file,
                                                        o.backups, /*exchanges_notices=*/true));
  ASSIGN_OR_RETURN(auto service, serve::Service::Start(options, application));
  const std::string grpc = service->grpc_address(), address = service->http_address();
  const std::string url =
      address.empty() ? "" : (options.certificate_file.empty() ? "http://" : "https://") + address;
  if (!url.empty()) console.Good("HTTP at " + url);
  if (!grpc.empty()) console.Good("gRPC at " + grpc);
  console.Object({{"ok", true}, {"http", url}, {"grpc", grpc}});
  ServeUntil(ends);
  // Each call ends by its own time limits. This only keeps a caller that reads slowly from outlasting systemd's 90 seconds.
  ExitAfter(std::chrono::seconds(80));
  service.reset();
  // A periodic task may wait for a node or for the batch key. Ending it loses nothing.
  ExitAfter(std::chrono::seconds(5));
  return kOk;
}

}  // namespace

void AddServe(CLI::App& app, Context& context) {
  auto o = std::make_shared<ServiceArguments>();
  serve::ServiceOptions& s = o->service;
  s.version = context.version;
  CLI::App* command = app.add_subcommand(
      "serve", "Run the gRPC and HTTP API through which your own software verifies and publishes");
  AddVaultOptions(*command, o->office);
  command->get_option("--profile")->description("Client profile; a registrar's can publish, too");
  command->add_option("--http", s.http, "HOST:PORT for HTTP; other machines need --certificate");
  command->add_option("--grpc", s.grpc, "HOST:PORT for gRPC; other machines need --certificate");
  command->add_option("--token-file", s.token_file,
                      "Callers' bearer tokens, one on each line; made with one token if it does not exist");
  command->add_option("--client-ca", s.client_ca_file,
                      "Whoever has a certificate of these authorities (PEM) may call");
  command
      ->add_flag("--named-tokens", s.only_named_tokens,
                 "Instead of both: only those of `symbolon clerk token` may call")
      ->excludes("--token-file")
      ->excludes("--client-ca");
  auto* certificate = command->add_option("--certificate", s.certificate_file, "TLS certificate (PEM)");
  auto* key = command->add_option("--private-key", s.private_key_file, "Its private key (PEM)");
  certificate->needs(key);
  key->needs(certificate);
  command->add_option("--rate", s.calls_per_second, "Calls that each caller may make in a second")
      ->check(CLI::Range(1, 1'000'000))
      ->capture_default_str();
  command->add_flag(
      "--accept-files", s.accepts_files,
      "Also verify PDF, PNG and JPEG files; best with a verifier's profile, which has no vault");
  AddBackupSchedule(*command, o->backups);
  AddPostPolicy(*command, o->policy);
  auto* csca =
      command
          ->add_option("--csca", s.csca,
                       "CSCA certificates, master lists and CRLs for chips: a file or directory; repeatable")
          ->check(CLI::ExistingPath)
          ->allow_extra_args(false);
  command->add_option("--crl", s.crl, "Revocation lists of document signers: a file or directory; repeatable")
      ->check(CLI::ExistingPath)
      ->allow_extra_args(false)
      ->needs(csca);
  command
      ->add_option("--keep-years", s.keep_years, "The office erases what callers publish after so many years")
      ->check(CLI::Range(1, 1000));
  command->add_option("--templates", s.templates, "Directory with the office's own certificate templates")
      ->check(CLI::ExistingDirectory);
  command->add_flag("--openapi", o->openapi, "Only print the OpenAPI file");
  OnRun(command, context, [o](const Console& console) { return RunService(console, *o); });
}

}  // namespace symbolon::cli
