#pragma once
// Says who has signed a chip or a seal, and whether the state still trusts that signer.

#include "client/documents/chip/document_signer.h"
#include "client/json.h"

namespace symbolon {

struct CheckWords {
  const char* code;  // for JSON
  const char* text;  // in English
};
CheckWords WordsFor(documents::SignerCheck::State state);
CheckWords WordsFor(documents::RevocationCheck::State state);

// Returns an object with the members "signer" and "revocation" of docs/reference/json-output.md.
Json SignerJson(const documents::DocumentSignerCheck& check, uint64_t now_ms);

}  // namespace symbolon
