#pragma once
// A node's word is not taken for anything that was submitted: its receipt must prove it.

#include <absl/status/statusor.h>

#include "api/client.h"
#include "ledger/entries/entry_header.h"
#include "ledger/proofs/trust.h"

namespace symbolon {

// The header of the entry that holds exactly the `sent` transaction, as the receipt proves under a head that
// a majority of the voters has signed. A decision may have been taken with other stewards' signatures.
// `trust` follows the members where it must. DataLoss when the receipt proves anything else: the message says
// that nothing is proved to have happened, that the client's node is not to be believed, and what to do.
absl::StatusOr<ledger::EntryHeader> CheckReceipt(const api::Submitted& answer, ByteView sent,
                                                 api::Client& client, ledger::Trust& trust);

}  // namespace symbolon
