#pragma once
// What the code on a certificate says.

#include <absl/status/statusor.h>

#include <string>

#include "identity/credential.h"

namespace symbolon::office {

// A presentation of the attributes that a desk compares with the paper: as many as fit into a code that a photograph of a folded
// sheet still shows, by importance. It has the credential's statement, so it needs no network if that is signed.
absl::StatusOr<std::string> CodeText(const identity::Credential& credential);

}  // namespace symbolon::office
