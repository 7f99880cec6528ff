#pragma once
// Looks into vaults for what no verdict shows: the audit log, and which records are stored.

#include "tests/office/world/world.h"

namespace symbolon::world {

// Call it as the ledger takes an entry of this site. The log must have each change already, and its approver if a clerk has made
// it. Returns the violation, or nothing. It does not throw, because the product is in the middle of a call.
std::string ObjectionToLog(Site& site, const ledger::EntryHeader& entry);

// Each request for approval either waits, or the log says how it has ended.
void AuditRequests(Site& site);

// No record is destroyed unless a clerk has erased it, and none that has ended is shown as valid. Call it only before the end of
// the records' retention.
void AuditRecords(World& world);

}  // namespace symbolon::world
