#pragma once
// What a node shows of a revocation.

#include <cstdint>
#include <optional>
#include <string>

#include "base/bytes.h"
#include "ledger/entries/status_change.h"
#include "ledger/proofs/trust.h"

namespace symbolon {

struct Revocation {
  uint64_t time_ms = 0;               // of its entry
  std::optional<uint64_t> successor;  // the attestation that took its place
};

// Reads api::Verified::revocation. Nothing unless the receipt proves that this issuer has revoked this attestation: a node may
// leave it out, but not make it up.
std::optional<Revocation> ReadRevocation(ByteView receipt, const ledger::Trust& trust,
                                         const std::string& issuer, uint64_t attestation_number);

struct NewestVersion {
  uint64_t attestation = 0;
  ledger::Status status = ledger::Status::kValid;
  std::optional<uint64_t> first_successor{};
};

}  // namespace symbolon
