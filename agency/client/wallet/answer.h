#pragma once
// What a wallet has shown, together with the request that it answers.

#include <absl/status/statusor.h>

#include <string>

#include "client/documents/check_document.h"
#include "client/wallet/query.h"

namespace symbolon::wallet {

struct Answer {
  Query query;
  documents::KeyBinding binding;
  absl::StatusOr<std::string> presentation;  // an error if the wallet's response cannot be read
};

}  // namespace symbolon::wallet
