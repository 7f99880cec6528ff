#pragma once
// The record tree has one RFC 6962 leaf for each of the 32 slots. An absent slot has a salted leaf like any
// other, so nobody can see which slots have values. The root is the record's commitment. The ledger never
// holds anything else of a record. docs/specification/formats.md section 3 describes the bytes.

#include <absl/status/statusor.h>

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "base/bytes.h"
#include "identity/record.h"
#include "identity/salt.h"

namespace symbolon::identity {

inline TypeId TypeIdOf(const RecordType& type) {
  return {type.type, type.version};
}

// Appends the leaf data of one slot to `out`. Aborts unless `name` has 1..64 bytes and `value` at most 65535,
// so callers must check data from outside first.
void AppendAttributeLeaf(TypeId type, uint8_t slot, const Digest& salt, ByteView name,
                         const std::optional<ByteView>& value, Bytes& out);

// The number of hashes in the multiproof of these slots: at least one slot, each below 32.
size_t MultiproofLength(std::span<const uint8_t> slots);

// The tree of one record: leaf hashes and inner nodes (2 KiB), but no salts and no values. Copyable. Const
// calls are thread-safe.
class RecordTree {
 public:
  // Returns InvalidArgument, with the name of the slot, when a value is empty or longer than 65535 bytes, or
  // when a reserved slot has one.
  static absl::StatusOr<RecordTree> Build(const Record& record, const RecordSecret& secret);

  // As far as a presentation tells: from the leaf hashes of its slots, which ascend, and its multiproof. Such a tree can make
  // the multiproof of some of these slots, and of no others.
  static absl::StatusOr<RecordTree> FromMultiproof(std::span<const std::pair<uint8_t, Digest>> leaves,
                                                   std::span<const Digest> proof);

  const Digest& commitment() const { return nodes_[1]; }
  const Digest& leaf_hash(uint8_t slot) const { return nodes_[kSlotCount + slot]; }
  // The hashes that a verifier needs to compute the root from the leaves of `slots`: each once, depth first
  // and left to right. There must be at least one slot. Slots must ascend and be below 32.
  std::vector<Digest> Multiproof(std::span<const uint8_t> slots) const;

 private:
  RecordTree() = default;

  // Numbered like a heap: the root is node 1, the children of i are 2i and 2i + 1, slot s is node 32 + s.
  std::array<Digest, 2 * kSlotCount> nodes_;
};

}  // namespace symbolon::identity
