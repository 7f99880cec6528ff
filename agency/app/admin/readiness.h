#pragma once
// The quick checks of what an office needs to change records. `symbolon doctor` and the monitor of a server share them.

#include "app/core/operation.h"
#include "client/checkup/checkup.h"

namespace symbolon::app {

// Checks the nodes, the signing key and the database, and that the vault was not rolled back. A vault file that is
// locked by a passphrase, or that a new office has not created yet, does not count as a fault.
struct CheckReadiness {
  static constexpr Policy kPolicy{"periodic readiness", Right::kVerify, Audit::kNone, kIsUrgent};
  // `doctor` turns this off, because it runs slower checks of the nodes and of the hardware token with the signing key.
  bool probes_nodes_and_token = true;
  struct Reply : Done {
    Checkup checkup{};         // its urgent faults prevent changes to records
    bool is_readable = false;  // no fault keeps the vault from being opened
    // The fault `vault_behind` only means that the records which a recovery has found lost are not revoked yet.
    bool has_lost_attestations = false;
    std::string primary{};   // the database server that has answered, if any
    uint64_t unsent_ms = 0;  // the age of the oldest change that waits for the ledger
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Converts an error to a Fault with a cause and a remedy. An error without a known reason code gets `no_vault`.
Fault FaultOfOffice(const ClientProfile& profile, const absl::Status& error);

}  // namespace symbolon::app
