#pragma once
// The command line's help: the layout of --help, the `help` command, and the messages for usage errors.

#include <CLI/CLI.hpp>
#include <memory>
#include <string>
#include <vector>

#include "cli/commands/program.h"

namespace symbolon::cli {

// Returns a formatter that states each option's constraints in words, and ends with examples. scripts/command-reference
// and tests/compatibility/interface.py parse its output.
std::shared_ptr<CLI::FormatterBase> NewHelpFormatter();

// Adds `help [COMMAND...]`.
void AddHelp(CLI::App& app, Context& context);

// Returns the lines to show to a person whose `arguments` the parser has refused with `error`.
std::string ExplainUsageError(const CLI::App& app, const std::vector<std::string>& arguments,
                              const CLI::Error& error);

}  // namespace symbolon::cli
