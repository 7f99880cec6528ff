#include "identity/record_tree.h"

#include <absl/status/status.h>
#include <fmt/format.h>
#include <sodium.h>

#include <cstdlib>
#include <cstring>

#include "base/encoding.h"
#include "base/hash_many.h"
#include "base/labels.h"
#include "ledger/merkle/hash.h"

namespace symbolon::identity {
namespace {

constexpr size_t kTagSize = 16;
constexpr size_t kMaxName = 64;

absl::Status CheckValue(const Slot& slot, const std::optional<Bytes>& value) {
  if (!value) return absl::OkStatus();
  const char* why = nullptr;
  if (slot.type == ValueType::kReserved) why = "is reserved and cannot have a value";
  if (value->empty()) why = "has an empty value; leave the slot absent instead";
  if (value->size() > kMaxValueBytes) why = "has a value longer than 65535 bytes";
  if (why == nullptr) return absl::OkStatus();
  return absl::InvalidArgumentError(fmt::format("record: slot {} ({}) {}", slot.number, slot.name, why));
}

// Calls `missing` for each node that a verifier of the disclosed slots needs, depth first and left to right.
// `disclosed` has one bit for each slot. Nodes are numbered as in RecordTree. Below `node` are `width` slots,
// of which the first is `first`.
template <typename F>
void ForEachMissing(uint32_t disclosed, size_t node, size_t first, size_t width, const F& missing) {
  const uint64_t below = ((uint64_t{1} << width) - 1) << first;
  if ((disclosed & below) == 0) {
    missing(node);
  } else if (width > 1) {
    ForEachMissing(disclosed, 2 * node, first, width / 2, missing);
    ForEachMissing(disclosed, 2 * node + 1, first + width / 2, width / 2, missing);
  }
}

uint32_t BitsOf(std::span<const uint8_t> slots) {
  uint32_t bits = 0;
  for (const uint8_t slot : slots) bits |= uint32_t{1} << (slot % kSlotCount);
  return bits;
}

size_t LeafSize(ByteView name, const std::optional<ByteView>& value) {
  if (name.empty() || name.size() > kMaxName || (value && value->size() > kMaxValueBytes)) std::abort();
  return kTagSize + 4 + sizeof(Digest) + 1 + name.size() + 3 + (value ? value->size() : 0);
}

// `out` has LeafSize() zeros.
void WriteLeaf(TypeId type, uint8_t slot, const Digest& salt, ByteView name,
               const std::optional<ByteView>& value, char* out) {
  static_assert(labels::kRecordLeaf.size() <= kTagSize);
  std::memcpy(out, labels::kRecordLeaf.data(), labels::kRecordLeaf.size());
  out += kTagSize;
  *out++ = static_cast<char>(type.type >> 8);
  *out++ = static_cast<char>(type.type);
  *out++ = static_cast<char>(type.version);
  *out++ = static_cast<char>(slot);
  std::memcpy(out, salt.data(), salt.size());
  out += salt.size();
  *out++ = static_cast<char>(name.size());
  out += name.copy(out, name.size());
  if (!value) return;
  *out++ = 1;
  *out++ = static_cast<char>(value->size() >> 8);
  *out++ = static_cast<char>(value->size());
  value->copy(out, value->size());
}

}  // namespace

void AppendAttributeLeaf(TypeId type, uint8_t slot, const Digest& salt, ByteView name,
                         const std::optional<ByteView>& value, Bytes& out) {
  const size_t start = out.size();
  out.resize(start + LeafSize(name, value));
  WriteLeaf(type, slot, salt, name, value, out.data() + start);
}

absl::StatusOr<RecordTree> RecordTree::Build(const Record& record, const RecordSecret& secret) {
  size_t size = 0;
  for (const Slot& slot : record.type->slots) {
    const std::optional<Bytes>& value = record.values[slot.number];
    if (absl::Status status = CheckValue(slot, value); !status.ok()) return status;
    size += 1 + LeafSize(slot.name, value);  // A leaf is hashed behind a zero byte.
  }
  Bytes leaves(size, '\0');
  const WipeOnExit wipe(leaves);
  const TypeId type = TypeIdOf(*record.type);
  const Salts salts = AllSalts(secret, type);
  char* leaf = leaves.data();
  Digest salt;
  std::array<ByteView, kSlotCount> inputs;
  for (const Slot& slot : record.type->slots) {
    const std::optional<ByteView> value = record.values[slot.number];
    std::memcpy(salt.data(), salts.data() + slot.number * salt.size(), salt.size());
    WriteLeaf(type, slot.number, salt, slot.name, value, leaf + 1);
    inputs[slot.number] = ByteView(leaf, 1 + LeafSize(slot.name, value));
    leaf += inputs[slot.number].size();
  }
  sodium_memzero(salt.data(), salt.size());
  RecordTree tree;
  const std::span nodes(tree.nodes_);
  Sha256Many(inputs, nodes.subspan(kSlotCount));
  for (size_t width = kSlotCount; width > 1; width /= 2)
    ledger::HashPairs(nodes.subspan(width, width), nodes.subspan(width / 2, width / 2));
  return tree;
}

absl::StatusOr<RecordTree> RecordTree::FromMultiproof(std::span<const std::pair<uint8_t, Digest>> leaves,
                                                      std::span<const Digest> proof) {
  RecordTree tree{};
  std::vector<uint8_t> slots;
  for (const auto& [slot, hash] : leaves) {
    tree.nodes_[kSlotCount + slot] = hash;
    slots.push_back(slot);
  }
  if (proof.size() != MultiproofLength(slots)) {
    return absl::InvalidArgumentError("the path from the attributes to the commitment has a wrong length");
  }
  std::array<bool, 2 * kSlotCount> given{};
  auto next = proof.begin();
  ForEachMissing(BitsOf(slots), 1, 0, kSlotCount, [&](size_t node) {
    tree.nodes_[node] = *next++;
    given[node] = true;
  });
  for (size_t i = kSlotCount - 1; i >= 1; --i) {
    if (!given[i]) tree.nodes_[i] = ledger::NodeHash(tree.nodes_[2 * i], tree.nodes_[2 * i + 1]);
  }
  return tree;
}

std::vector<Digest> RecordTree::Multiproof(std::span<const uint8_t> slots) const {
  std::vector<Digest> proof;
  ForEachMissing(BitsOf(slots), 1, 0, kSlotCount, [&](size_t node) { proof.push_back(nodes_[node]); });
  return proof;
}

size_t MultiproofLength(std::span<const uint8_t> slots) {
  size_t length = 0;
  ForEachMissing(BitsOf(slots), 1, 0, kSlotCount, [&](size_t) { ++length; });
  return length;
}

}  // namespace symbolon::identity
