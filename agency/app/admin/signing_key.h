#pragma once
// Tells whether this server has the key with which its office signs.

#include "app/core/operation.h"

namespace symbolon::app {

// Fails with Unavailable (`signing_key_replaced`) if the office's signing key was rotated, and this server lacks the
// new key. It needs no vault. If no node answers, it uses its cached list of the network's members and their keys.
absl::Status CheckSigningKey(Context& context);

}  // namespace symbolon::app
