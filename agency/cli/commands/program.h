#pragma once
// The whole program as a function. Its callers need not compile the parser of arguments.

#include <functional>
#include <string>
#include <vector>

#include "cli/console.h"
#include "client/exit_codes.h"

namespace symbolon::cli {

// The state that all commands share. It lives as long as the argument parser.
struct Context {
  std::string version = {};
  bool json = false;
  std::function<void(const Json&)> take = {};  // if set, receives the JSON objects, which are not printed
  Note note = NoNote;                          // receives informational messages if `take` is set
  int exit_code = kOk;
  std::string subcommand = {};  // the word after the command's name, which RunProgram fills in
};

// Runs the program with these arguments, which do not begin with its name. Returns the exit code. Thread-safe if
// `context.take` is set.
int RunProgram(std::vector<std::string> arguments, Context context);

}  // namespace symbolon::cli
