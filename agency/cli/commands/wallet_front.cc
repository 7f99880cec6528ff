// `symbolon wallet-front`: the public server for wallets.

#include <memory>

#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/stop_signals.h"
#include "client/profile/bearer_tokens.h"
#include "client/profile/web_certificate.h"
#include "front/front.h"
#include "front/sessions.h"

namespace symbolon::cli {
namespace {

struct FrontArguments {
  front::FrontOptions front;
  std::string token_file, certificate_file, private_key_file;
};

absl::StatusOr<ExitCode> RunFront(const Console& console, const FrontArguments& o) {
  front::FrontOptions options = o.front;
  const sigset_t ends = BlockStopSignals();
  ASSIGN_OR_RETURN(const auto renewal,
                   FollowWebCertificate(o.certificate_file, o.private_key_file, options.tls, Remark));
  ASSIGN_OR_RETURN(options.tokens, ReadTokens(o.token_file, Remark));
  ASSIGN_OR_RETURN(const auto running, front::Front::Start(std::move(options)));
  console.Good("wallets are served at " + running->url());
  console.Object({{"ok", true}, {"url", running->url()}});
  ServeUntil(ends);
  return kOk;
}

}  // namespace

void AddWalletFront(CLI::App& app, Context& context) {
  auto o = std::make_shared<FrontArguments>();
  CLI::App* command =
      app.add_subcommand("wallet-front", "Run the public server for wallets (docs/guides/wallets.md)");
  command->add_option("--listen", o->front.listen, "HOST:PORT; other machines need --certificate")
      ->required();
  command->add_option("--url", o->front.url,
                      "Its public address, such as https://wallet.example (default: where it listens)");
  command
      ->add_option(
          "--token-file", o->token_file,
          "Bearer tokens of offices and posts, one on each line; made with one token if it does not exist")
      ->required();
  auto* certificate =
      command->add_option("--certificate", o->certificate_file, "TLS certificate (PEM) that phones trust");
  auto* key = command->add_option("--private-key", o->private_key_file, "Its private key (PEM)");
  certificate->needs(key);
  key->needs(certificate);
  command->add_option("--name", o->front.name, "The agency's name, as wallets show it");
  command
      ->add_option("--language", o->front.languages,
                   "Languages of the labels that wallets show, such as en,th (default: en)")
      ->delimiter(',');
  command
      ->add_option("--rate", o->front.requests_per_second, "Requests that each address may make in a second")
      ->check(CLI::Range(1, 1'000'000))
      ->capture_default_str();
  command
      ->add_option("--sessions", o->front.sessions_of_token,
                   "Offers and requests that each token may begin in five minutes")
      ->check(CLI::Range(size_t{1}, front::kMostSessions))
      ->capture_default_str();
  OnRun(command, context, [o](const Console& console) { return RunFront(console, *o); });
}

}  // namespace symbolon::cli
