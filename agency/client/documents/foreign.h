#pragma once
// Recognises credentials and seals (signed QR codes) from issuers outside the network. Symbolon cannot tell whether
// they are genuine, so callers must not report them as forged or damaged.

#include <absl/status/statusor.h>

#include <string_view>

#include "base/bytes.h"
#include "ledger/members/registry.h"

namespace symbolon::documents {

// Whether the text is an ICAO VDS-NC seal or a signed token (JWT or SD-JWT, with any algorithm) that does not claim to
// be from this network. A document claims to be from this network if:
// - its `iss` or its certificate's subject is an agency in `registry`, or
// - it has a Symbolon document type, and no certificate from an outside CA.
// Tampering with a single field therefore cannot make a member's document look foreign.
bool IsForeign(ByteView text, const ledger::Registry& registry);

// Returns the type of a VDS-NC seal, such as "icao.vacc". It is empty for the types of Symbolon, and for other
// documents.
std::string ForeignSealType(ByteView text);

// Decodes base64url with full padding or without padding, because foreign seals use both forms.
absl::StatusOr<Bytes> FromPaddedBase64Url(std::string_view text);

}  // namespace symbolon::documents
