#pragma once
// Which of two signed heads of one size a client keeps (docs/specification/formats.md section 9.3).

#include <cstdint>

#include "ledger/proofs/trust.h"

namespace symbolon {

// Tells whether `next_ms` is what the voters sign after their fast clocks were corrected: by this machine's clock,
// `kept_ms` is from the future, and `next_ms` is not.
bool CorrectsHeadTime(uint64_t next_ms, uint64_t kept_ms);
// Tells whether both trusts are dated by the same state, and the time of `next` corrects that of `kept`.
bool CorrectsDate(const ledger::Trust& next, const ledger::Trust& kept);

// Does what Trust::SetDate does, but also takes an earlier head of the same state if that corrects the date's time.
ledger::Checked<ledger::HeadFacts> RenewDate(const ledger::SignedHead& head, ledger::Trust& trust);

}  // namespace symbolon
