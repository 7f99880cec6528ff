#pragma once
// Which of an office's documents are valid, as the ledger knows it, for everybody on the web.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>

#include "api/client.h"
#include "client/documents/status_list.h"
#include "client/profile/profile.h"
#include "office/executor/registrar.h"
#include "office/signer.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Where an office's lists are.
struct OfficeLists {
  std::string url;  // of all lists of the agency; empty: nowhere
  uint32_t office = 0;
};
OfficeLists ListsOf(const ClientProfile& profile);
bool SignsLists(const ClientProfile& profile);

// Where the status of a version of a record can be looked up.
documents::StatusReference StatusOfRecord(const Vault& vault, RecordId id, const OfficeLists& lists);

inline constexpr uint64_t kListRenewedAfterMs =
    uint64_t{12} * 3600 * 1000;  // Verifiers want a list of the last day.

enum class WhichLists : uint8_t {
  kOld,     // those that are due, or older than kListRenewedAfterMs
  kNeeded,  // also the vault's newest, and those that were never signed
  kAll,     // all, each read from the ledger in full
};

// Signs status lists anew, and hands them to the agency's node. It gives up the turn between lists, and while it reads one in
// full. Returns how many lists there are. Only kOld accepts a vault that lacks attestations.
absl::StatusOr<uint64_t> PublishStatusLists(Registrar& registrar, Vault& vault,
                                            WhichLists which = WhichLists::kAll);
// Tells whether the ledger has grown so much that PublishStatusLists should catch up, before a clerk has to wait for that.
absl::StatusOr<bool> AreListsBehind(api::Client& client, Vault& vault);
// Signs those that are due, and keeps the turn. Nothing in an office without a signer or an address for lists. If the vault lacks
// attestations, and one of them is not valid, the lists call them all suspended.
absl::Status PublishDueLists(Registrar& registrar, Vault& vault);
absl::StatusOr<bool> HasDueLists(const ClientProfile& profile, Vault& vault);

}  // namespace symbolon::office
