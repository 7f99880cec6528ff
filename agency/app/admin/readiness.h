#pragma once
// The quick checks of what an office needs to change records. `symbolon doctor` and the monitor of a server share them.

#include "app/core/operation.h"
#include "client/checkup/checkup.h"

namespace symbolon::app {

// Checks the nodes, the signing key, the database, and whether the vault is current.
// A vault file that a passphrase locks is no fault, nor is that of a new office, which does not exist yet.
struct CheckReadiness {
  static constexpr Policy kPolicy{"periodic readiness", Right::kVerify, Audit::kNone, kIsUrgent};
  bool probes_nodes_and_token = true;  // `doctor` has its own, slower checks of these
  struct Reply : Done {
    Checkup checkup{};         // its urgent faults prevent changes to records
    bool is_readable = false;  // no fault keeps the vault from being opened
    std::string primary{};     // the database server that has answered, if any
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Gives the cause and the remedy of an error. One without a known reason becomes `no_vault`.
Fault FaultOfOffice(const ClientProfile& profile, const absl::Status& error);

}  // namespace symbolon::app
