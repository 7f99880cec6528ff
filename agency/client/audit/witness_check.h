#pragma once
// Compares an audited ledger with what an outside witness has cosigned.

#include <absl/status/statusor.h>

#include <functional>
#include <string>
#include <vector>

#include "client/audit/audit.h"
#include "ledger/checkpoint/signed_note.h"
#include "ledger/merkle/proof.h"

namespace symbolon {

// Fails with InvalidArgument unless `text` is a verifier key for cosignatures.
absl::StatusOr<ledger::VerifierKey> ParseWitnessKey(const std::string& text);

// Returns the consistency proof between two sizes of the audited ledger.
using ProveConsistency =
    std::function<absl::StatusOr<ledger::Proof>(uint64_t first_size, uint64_t second_size)>;

// Adds the witness's newest cosignature among `notes` to a sound audit. If a checkpoint that it has cosigned is no prefix of
// the audited ledger, that becomes the audit's finding instead. Fails with Unavailable (`not_cosigned`) if it has cosigned
// none that the audited ledger reaches, and with InvalidArgument if the key is a member's.
absl::Status CheckWitness(const ledger::VerifierKey& witness, const std::vector<ledger::SignedNote>& notes,
                          const ProveConsistency& prove, Audited& audit);

}  // namespace symbolon
