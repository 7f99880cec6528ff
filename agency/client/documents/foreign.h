#pragma once
// Credentials and seals that issuers outside the network have made. Nothing here can tell whether they are genuine, so they
// must be called neither forged nor damaged.

#include <absl/status/statusor.h>

#include <string_view>

#include "base/bytes.h"
#include "ledger/members/registry.h"

namespace symbolon::documents {

// Whether the text is a VDS-NC or a signed token (JWT, SD-JWT; any algorithm) that does not claim to be from this network. A
// document claims that when its `iss` or the subject of its certificate is an agency of the registry. One with a type of
// Symbolon does, too, unless it has a certificate from another authority. So no single change makes one of ours foreign.
bool IsForeign(ByteView text, const ledger::Registry& registry);

// Returns the type of a VDS-NC seal, such as "icao.vacc". It is empty for the types of Symbolon, and for other documents.
std::string ForeignSealType(ByteView text);

// Decodes base64url with all of its padding or with none: others write seals both ways.
absl::StatusOr<Bytes> FromPaddedBase64Url(std::string_view text);

}  // namespace symbolon::documents
