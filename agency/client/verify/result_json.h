#pragma once
// Converts the verdict on a document to JSON and to an exit code (docs/reference/json-output.md).

#include <optional>
#include <string>

#include "client/exit_codes.h"
#include "client/json.h"
#include "identity/verify_presentation.h"

namespace symbolon {

// Returns the attribute's value as text, with bytes in hexadecimal, or nullopt if the record has no value there.
std::optional<std::string> TextOf(const identity::DisclosedAttribute& attribute);

Json VerdictJson(const identity::PresentationResult& result);
ExitCode ExitCodeOf(identity::Answer answer);

}  // namespace symbolon
