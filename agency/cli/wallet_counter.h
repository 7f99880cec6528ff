#pragma once
// Helpers for the commands that talk to a wallet app at a service counter. They show a QR code, and wait for the
// wallet.

#include <absl/status/statusor.h>

#include <CLI/CLI.hpp>
#include <functional>
#include <string>
#include <variant>

#include "cli/console.h"
#include "client/exit_codes.h"
#include "client/wallet/front_link.h"

namespace symbolon::cli {

struct CounterOptions {
  std::string qr_file;
  bool returns_at_once = false;
  std::string ticket;  // resumes a session that was started with --no-wait
};
// Adds --qr, --no-wait and --ticket. If `needed` is not null, each of them requires that option.
void AddCounterOptions(CLI::App& command, CounterOptions& options, CLI::Option* needed = nullptr);

// The exit code of a session that is over, or else the problem of one that still waits, which may be empty.
using WalletStep = std::variant<ExitCode, wallet::Problem>;

// Calls `invite` and shows the invitation, unless `options.ticket` resumes a session. Then polls `step` until it
// returns an exit code, and tells each new problem meanwhile. Returns kNotChecked if `options.returns_at_once` is set
// and the session still waits.
absl::StatusOr<ExitCode> ServeWallet(
    const Console& console, const CounterOptions& options,
    const std::function<absl::StatusOr<wallet::Invitation>()>& invite,
    const std::function<absl::StatusOr<WalletStep>(const std::string& ticket)>& step);

}  // namespace symbolon::cli
