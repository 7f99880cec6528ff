#pragma once
// Which of an office's documents are valid, as the ledger knows it, for everybody on the web.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>

#include "api/client.h"
#include "client/documents/signer.h"
#include "client/documents/status_list.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Where the status of a version of a record can be looked up. `url` is the address of all lists.
documents::StatusReference StatusOfRecord(const Vault& vault, uint64_t id, const std::string& url);

// Signs all status lists of the vault anew, and hands them to the agency's node. Returns how many there are.
absl::StatusOr<uint64_t> PublishStatusLists(Vault& vault, api::Client& client,
                                            const documents::DocumentSigner& signer, const std::string& url,
                                            int64_t now_s);

}  // namespace symbolon::office
