#pragma once
// A Merkle path inside receipts and proofs.

#include <span>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/encoding.h"
#include "ledger/proofs/checked.h"

namespace symbolon::ledger {

// path8 of docs/specification/formats.md: a count of one byte and so many hashes. At most 255.
void WritePath(std::span<const Digest> path, Writer& out);
std::vector<Digest> ReadPath(Reader& in, const char* field);

// The root to which a leaf and its path lead in a tree of `size` leaves. Refused when the tree has no such leaf, for
// the reason `outside`, or when the path has another length than it must have. `part` names the path.
Checked<Digest> RootOfPath(const Digest& leaf_hash, uint64_t index, uint64_t size,
                           std::span<const Digest> path, Verdict outside, const std::string& part);

}  // namespace symbolon::ledger
