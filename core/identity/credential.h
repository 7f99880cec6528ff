#pragma once
// The holder's half: a record with its secret, and the number of its attestation. Whoever holds the file can disclose any of its
// attributes; whoever loses the secret can disclose none. JSON form: docs/specification/formats.md section 10.

#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "base/bytes.h"
#include "identity/record.h"
#include "identity/salt.h"
#include "ledger/proofs/statement.h"

namespace symbolon::identity {

// Move-only; the secret and the values are wiped on destruction.
struct Credential {
  explicit Credential(const RecordType& type) : record(type) {}

  Digest network{};
  Record record;
  RecordSecret secret;
  // Which attestation it is. With signatures also its status when they were made. The commitment is left out.
  ledger::SignedStatement statement;
};

inline constexpr std::string_view kCredentialFormat = "symbolon-credential/v2";
inline constexpr size_t kMaxCredentialText = size_t{4} << 20;

// JSON, indented, attributes in slot order, ending with a line feed. The caller wipes the text when done with
// it. InvalidArgument, naming the slot, for a value that is not UTF-8.
absl::StatusOr<std::string> WriteCredential(const Credential& credential);

// Reads what WriteCredential writes, white space and order of fields aside. InvalidArgument, naming the field
// and never its value, for anything else: fields unknown, missing or repeated, attributes that the
// catalogue's type does not have, wrong lengths, other notations of hex or base64. Does not verify the
// statement. Copies of values and secret that were made on the way are wiped, but for the parser's own buffers.
absl::StatusOr<Credential> ReadCredential(std::string_view json);

// What a credential of format 0 says (docs/upgrading.md#format-0).
struct Format0Credential {
  Record record;
  Digest network{};
  std::string issuer{};
  uint64_t attestation_number = 0;
};

// As ReadCredential. Also InvalidArgument unless the attributes and the secret lead to the commitment root of the batch in the
// file's receipt. Verifies no signature.
absl::StatusOr<Format0Credential> ReadFormat0Credential(std::string_view json);

}  // namespace symbolon::identity
