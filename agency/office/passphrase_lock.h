#pragma once
// Makes the key of a vault's lock or of a backup from a passphrase, and finds it again
// (docs/specification/formats.md section 13.2). Both functions fail with ResourceExhausted without 256 MiB of memory.

#include <absl/functional/function_ref.h>
#include <absl/status/statusor.h>

#include "base/bytes.h"
#include "base/passphrase_key.h"
#include "base/secret.h"

namespace symbolon::office {

struct SaltedKey {
  Bytes salt;  // has kPassphraseSaltBytes; store it beside what the key encrypts
  Secret<32> key;
};

absl::StatusOr<SaltedKey> NewPassphraseKey(ByteView passphrase);

// Calls `opens` with the key of each form that the passphrase may have had, until it returns true or an error. Returns
// false if the passphrase is wrong. Only the salt of an earlier release needs more than two keys.
absl::StatusOr<bool> TryPassphraseKeys(ByteView passphrase, ByteView salt,
                                       absl::FunctionRef<absl::StatusOr<bool>(const Secret<32>&)> opens);

}  // namespace symbolon::office
