#pragma once
// Selective disclosure of claims, as RFC 9901 (SD-JWT) has it: the issuer signs digests, and the holder shows the claims
// behind some of them.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/documents/json.h"

namespace symbolon::documents {

// A claim with a fresh salt: base64url of ["salt", "name", value].
std::string MakeDisclosure(std::string_view name, const Json& value);
// The digest of the text exactly as it was received; another spelling of the same JSON has another one.
std::string DisclosureDigest(ByteView disclosure);
// A digest of nothing, which nobody can tell from a true one.
std::string DecoyDigest();

// "JWT~disclosure~disclosure~", and behind the last tilde perhaps a token of the holder's key. Views into the text.
struct SdJwt {
  ByteView jwt;
  std::vector<ByteView> disclosures;
  ByteView key_binding;  // empty: none
  ByteView bound;        // what the key binding covers: all up to the last tilde
};
absl::StatusOr<SdJwt> SplitSdJwt(ByteView text);

// Puts the disclosed claims into their places in the payload of a verified token. Refuses whatever section 7.1 of the RFC
// refuses, and a disclosure of, or inside, a claim in `always_open`.
absl::StatusOr<Json> Disclose(Json payload, const std::vector<ByteView>& disclosures,
                              const std::vector<std::string_view>& always_open);

}  // namespace symbolon::documents
