#pragma once
// The holder's choice: from a credential and the names of some attributes to a presentation that shows nothing
// else.

#include <absl/status/statusor.h>

#include <span>
#include <string>
#include <vector>

#include "identity/credential.h"
#include "identity/presentation.h"
#include "ledger/proofs/head.h"

namespace symbolon::identity {

// With the credential's statement. An attribute that the record lacks is disclosed as absent. InvalidArgument, naming the name
// and those that are possible, when one is unknown or named twice, or when there is none.
absl::StatusOr<Presentation> Present(const Credential& credential, std::span<const std::string> names);

// The same from a presentation that shows more, such as the code on a certificate. InvalidArgument also when it does not show
// what is named, or when it has a whole proof from the ledger.
absl::StatusOr<Presentation> Present(const Presentation& wider, std::span<const std::string> names);
// What a presentation says it is about. InvalidArgument as above.
absl::StatusOr<const RecordType*> TypeOf(const Presentation& presentation);

// Keeps the `count` signatures with the latest times. A verifier needs no more than it asks for, and each
// takes 80 bytes.
void KeepLatestSignatures(size_t count, std::vector<ledger::HeadSignature>& signatures);

}  // namespace symbolon::identity
