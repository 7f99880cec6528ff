#pragma once
// Asking before something that cannot be taken back.

#include <absl/status/status.h>

#include <string>

#include "cli/console.h"

namespace symbolon::cli {

// Whether a person reads standard error and can answer: only there may a command show personal data unasked.
bool IsPersonThere(const Console& console);

// OK when the person types "yes". FailedPrecondition when the answer is another, or when nobody is there to
// be asked: then `otherwise` says which option stands for a yes.
absl::Status Confirm(const Console& console, const std::string& question, const std::string& otherwise);

}  // namespace symbolon::cli
