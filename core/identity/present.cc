#include "identity/present.h"

#include <absl/status/status.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/status_macros.h"
#include "identity/record_tree.h"
#include "ledger/merkle/hash.h"

namespace symbolon::identity {
namespace {

absl::Status PresentError(const std::string& why) {
  return absl::InvalidArgumentError("present: " + why);
}

std::string PossibleNames(const RecordType& type) {
  std::vector<std::string_view> names;
  for (const Slot& slot : type.slots) {
    if (slot.type != ValueType::kReserved) names.push_back(slot.name);
  }
  return fmt::format("{}", fmt::join(names, ", "));
}

absl::StatusOr<std::vector<uint8_t>> SlotsByName(const RecordType& type, std::span<const std::string> names) {
  if (names.empty()) return PresentError("no attribute is named; name at least one to disclose");
  std::vector<uint8_t> slots;
  for (const std::string& name : names) {
    const Slot* slot = FindSlot(type, name);
    if (slot == nullptr) {
      return PresentError(fmt::format("record type {} has no attribute \"{}\"; it has {}", type.name, name,
                                      PossibleNames(type)));
    }
    if (std::find(slots.begin(), slots.end(), slot->number) != slots.end()) {
      return PresentError(fmt::format("attribute \"{}\" is named twice", name));
    }
    slots.push_back(slot->number);
  }
  std::sort(slots.begin(), slots.end());
  return slots;
}

}  // namespace

absl::StatusOr<Presentation> Present(const Credential& credential, std::span<const std::string> names) {
  const Record& record = credential.record;
  ASSIGN_OR_RETURN(const std::vector<uint8_t> slots, SlotsByName(*record.type, names));
  ASSIGN_OR_RETURN(const RecordTree tree, RecordTree::Build(record, credential.secret));
  Presentation p;
  const SaltDeriver salts(credential.secret, TypeIdOf(*record.type));
  for (const uint8_t slot : slots) p.disclosures.push_back({slot, salts.Salt(slot), record.values[slot]});
  p.multiproof = tree.Multiproof(slots);
  p.proof = credential.statement;
  return p;
}

absl::StatusOr<const RecordType*> TypeOf(const Presentation& presentation) {
  const auto* const said = std::get_if<ledger::SignedStatement>(&presentation.proof);
  if (said == nullptr) return PresentError("this is a proof for a court: take the holder's file instead");
  const RecordType* const type = FindRecordType(said->statement.record_type, said->statement.version);
  if (type == nullptr) return PresentError("the record is of a newer kind: install a newer version");
  return type;
}

absl::StatusOr<Presentation> Present(const Presentation& wider, std::span<const std::string> names) {
  ASSIGN_OR_RETURN(const RecordType* const type, TypeOf(wider));
  ASSIGN_OR_RETURN(const std::vector<uint8_t> slots, SlotsByName(*type, names));
  Presentation p;
  std::vector<std::pair<uint8_t, Digest>> leaves;
  Bytes leaf;
  for (const Disclosure& d : wider.disclosures) {
    leaf.clear();
    AppendAttributeLeaf(TypeIdOf(*type), d.slot, d.salt, type->slots[d.slot].name,
                        d.value ? std::optional<ByteView>(*d.value) : std::nullopt, leaf);
    leaves.emplace_back(d.slot, ledger::LeafHash(leaf));
    if (std::ranges::count(slots, d.slot) != 0) p.disclosures.push_back(d);
  }
  if (p.disclosures.size() < slots.size()) {
    return PresentError("this code does not show all that is named: take the holder's file instead");
  }
  ASSIGN_OR_RETURN(const RecordTree tree, RecordTree::FromMultiproof(leaves, wider.multiproof));
  p.multiproof = tree.Multiproof(slots);
  p.proof = wider.proof;
  return p;
}

void KeepLatestSignatures(size_t count, std::vector<ledger::HeadSignature>& signatures) {
  if (signatures.size() <= count) return;
  std::sort(signatures.begin(), signatures.end(),
            [](const auto& a, const auto& b) { return a.time_ms > b.time_ms; });
  signatures.resize(count);
  std::sort(signatures.begin(), signatures.end(),
            [](const auto& a, const auto& b) { return a.node < b.node; });
}

}  // namespace symbolon::identity
