#pragma once
// Which agency issues what, and the certificate with which others can check it: the one thing that software outside the
// network needs to know.

#include <string>

#include "ledger/proofs/trust.h"

namespace symbolon::documents {

// The certificates of all agencies that issue records. The lines between them say whose they are, and programs skip them.
std::string TrustListPem(const ledger::Trust& trust);
// The same as JSON (docs/specification/documents.md section 6).
std::string TrustListJson(const ledger::Trust& trust);

}  // namespace symbolon::documents
