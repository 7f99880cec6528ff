// `symbolon records offer`: a record for the holder's wallet.

#include "app/papers/offer.h"

#include <memory>

#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/wallet_counter.h"

namespace symbolon::cli {
namespace {

struct OfferArguments {
  OfficeOptions office;
  app::OfferRecord request;
  CounterOptions counter;
};

absl::StatusOr<ExitCode> OfferAndWait(const Console& console, const OfferArguments& o) {
  Session session(console, o.office);
  // Otherwise a person would be asked for the passphrase while the wallet waits.
  if (!o.counter.returns_at_once)
    RETURN_IF_ERROR(session.application().Unlock(session.TerminalCallOptions().ask_passphrase));
  const auto step = [&](const std::string& ticket) -> absl::StatusOr<WalletStep> {
    ASSIGN_OR_RETURN(const auto reply, session.Call(app::FinishOffer{ticket}));
    if (reply.waits)
      return WalletStep(wallet::Problem{reply.problem.value_or(""), reply.problem_text.value_or("")});
    console.Good("the credential was sent to the wallet");
    console.Object(app::ReplyJson(reply));
    return WalletStep(kOk);
  };
  return ServeWallet(
      console, o.counter, [&] { return session.Call(o.request); }, step);
}

}  // namespace

void AddOffer(CLI::App& records, Context& context) {
  auto o = std::make_shared<OfferArguments>();
  CLI::App* command =
      records.add_subcommand("offer", "Offer a record to the holder's wallet (docs/guides/wallets.md)");
  auto* words =
      command->add_option("RECORD", o->request.words, "Record number, OFFICE:NUMBER, or the person's names");
  command->add_option("--attestation", o->request.attestation, "Attestation number, as a verifier shows it")
      ->allow_extra_args(false)
      ->excludes(words);
  command->add_option("--type", o->request.type, "Record type, such as birth");
  AddCounterOptions(*command, o->counter);
  AddOfficeOptions(*command, o->office);
  AddReasonOptions(*command, o->office);
  OnRun(command, context, [o](const Console& console) { return OfferAndWait(console, *o); });
}

}  // namespace symbolon::cli
