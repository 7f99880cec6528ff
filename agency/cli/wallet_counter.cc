#include "cli/wallet_counter.h"

#include <unistd.h>

#include <chrono>
#include <cstdio>
#include <thread>
#include <variant>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/certificate/code_path.h"

namespace symbolon::cli {
namespace {

absl::Status ShowInvitation(const Console& console, const CounterOptions& options,
                            const wallet::Invitation& invitation) {
  if (!options.qr_file.empty()) {
    RETURN_IF_ERROR(office::WriteCodePicture(options.qr_file, invitation.url));
  } else if (!console.json() && isatty(STDOUT_FILENO) == 1) {
    for (const std::string& line : office::CodeInBlocks(invitation.url)) console.Line(line);
  }
  console.Line("Let the holder scan this with a wallet, within five minutes:");
  console.Line("  " + invitation.url);
  Json told = {{"waits", true},
               {"url", invitation.url},
               {"ticket", invitation.ticket},
               {"until", TimeText(invitation.until_ms)}};
  if (!invitation.tx_code.empty()) {
    console.Line("Tell these digits to the holder alone: " + invitation.tx_code);
    told["tx_code"] = invitation.tx_code;
  }
  if (options.returns_at_once) console.Line("Go on with: --ticket " + invitation.ticket);
  console.Object(told);
  std::fflush(stdout);
  return absl::OkStatus();
}

void SayThatItWaits(const Console& console, const wallet::Problem& problem) {
  if (problem.reason.empty()) {
    console.Doubtful("no wallet has finished yet");
    console.Object({{"waits", true}});
    return;
  }
  console.Doubtful(problem.text);
  console.Object({{"waits", true}, {"problem", problem.reason}, {"problem_text", problem.text}});
}

}  // namespace

void AddCounterOptions(CLI::App& command, CounterOptions& options, CLI::Option* needed) {
  for (CLI::Option* const option :
       {command.add_option("--qr", options.qr_file, "Write the QR code for the wallet to this SVG file"),
        command.add_flag("--no-wait", options.returns_at_once,
                         "Do not wait for the wallet: exit with 3 until it has come"),
        command.add_option("--ticket", options.ticket, "Go on with what --no-wait has begun")}) {
    if (needed != nullptr) option->needs(needed);
  }
}

absl::StatusOr<ExitCode> ServeWallet(
    const Console& console, const CounterOptions& options,
    const std::function<absl::StatusOr<wallet::Invitation>()>& invite,
    const std::function<absl::StatusOr<WalletStep>(const std::string& ticket)>& step) {
  const bool waits = !options.returns_at_once;
  std::string ticket = options.ticket;
  if (!options.qr_file.empty() && !options.qr_file.ends_with(".svg"))
    return absl::InvalidArgumentError("--qr writes an .svg file");
  if (ticket.empty()) {
    ASSIGN_OR_RETURN(const wallet::Invitation invitation, invite());
    RETURN_IF_ERROR(ShowInvitation(console, options, invitation));
    if (!waits) return kNotChecked;
    ticket = invitation.ticket;
  }
  const auto end = std::chrono::steady_clock::now() + std::chrono::milliseconds(wallet::kSessionLastsMs);
  std::string told;
  for (;; std::this_thread::sleep_for(std::chrono::milliseconds(500))) {
    const absl::StatusOr<WalletStep> news = step(ticket);
    if (waits && ReasonOf(news.status()) == "front_away" && std::chrono::steady_clock::now() < end) continue;
    RETURN_IF_ERROR(news.status());
    if (const auto* const code = std::get_if<ExitCode>(&*news)) return *code;
    const auto& problem = std::get<wallet::Problem>(*news);
    if (!waits) {
      SayThatItWaits(console, problem);
      return kNotChecked;
    }
    // This goes to standard error, because a job takes the object after the invitation for the result.
    if (!problem.text.empty() && problem.text != told)
      Remark("warning: " + problem.text + ". Still waiting; press Ctrl-C to give up.");
    told = problem.text;
  }
}

}  // namespace symbolon::cli
