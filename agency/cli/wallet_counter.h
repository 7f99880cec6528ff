#pragma once
// What the commands that talk to a wallet share: the QR code, and the wait.

#include <absl/status/statusor.h>

#include <CLI/CLI.hpp>
#include <functional>
#include <optional>
#include <string>

#include "cli/console.h"
#include "client/exit_codes.h"
#include "client/wallet/front_link.h"

namespace symbolon::cli {

struct CounterOptions {
  std::string qr_file;
  bool returns_at_once = false;
  std::string ticket;
};
// Adds --qr, --no-wait and --ticket, which each need `needed` unless that is null.
void AddCounterOptions(CLI::App& command, CounterOptions& options, CLI::Option* needed = nullptr);

// Shows what `invite` gives, unless the options have a ticket. Then it calls `step` until that gives an exit code.
// kNotChecked: the options allow no waiting, and the wallet has not come yet.
absl::StatusOr<ExitCode> ServeWallet(
    const Console& console, const CounterOptions& options,
    const std::function<absl::StatusOr<wallet::Invitation>()>& invite,
    const std::function<absl::StatusOr<std::optional<ExitCode>>(const std::string& ticket)>& step);

}  // namespace symbolon::cli
