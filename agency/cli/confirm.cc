#include "cli/confirm.h"

#include <fmt/format.h>
#include <unistd.h>

#include <iostream>

namespace symbolon::cli {

bool IsPersonThere(const Console& console) {
  return !console.json() && isatty(STDIN_FILENO) == 1 && isatty(STDERR_FILENO) == 1;
}

absl::Status Confirm(const Console& console, const std::string& question, const std::string& otherwise) {
  if (!IsPersonThere(console)) {
    return absl::FailedPreconditionError(
        fmt::format("not done: there is no terminal to ask at. To go on, {}. {}", otherwise, question));
  }
  console.Note(question + " Type yes to go on:");
  std::string answer;
  std::getline(std::cin, answer);
  return answer == "yes" ? absl::OkStatus()
                         : absl::FailedPreconditionError("not done: the answer was not yes");
}

}  // namespace symbolon::cli
