#include "client/documents/chip/check_chip.h"

#include <algorithm>

#include "client/documents/chip/data_group_1.h"
#include "client/documents/chip/security_object.h"

namespace symbolon::documents {
namespace {

const identity::DisclosedAttribute* ShownAttribute(const identity::PresentationFacts& facts,
                                                   std::string_view slot) {
  const auto shown = std::ranges::find(facts.attributes, slot, [](const auto& a) { return a.slot->name; });
  return shown == facts.attributes.end() ? nullptr : &*shown;
}

// Empty if it is not shown, or the record has none.
Bytes ShownValue(const identity::PresentationFacts& facts, std::string_view slot) {
  const identity::DisclosedAttribute* const shown = ShownAttribute(facts, slot);
  return shown == nullptr ? "" : shown->value.value_or("");
}

ChipComparison SameIf(bool same) {
  return same ? ChipComparison::kSame : ChipComparison::kDiffers;
}

bool IsHashOfMrz(ByteView hash, ByteView mrz) {
  return HashOfLength(DataGroup1(mrz), hash.size()) == hash;
}

ChipComparison CompareSlot(std::string_view slot, const identity::PresentationFacts& facts,
                           const SecurityObject* object) {
  const identity::DisclosedAttribute* const shown = ShownAttribute(facts, slot);
  if (shown == nullptr) return ChipComparison::kNotDisclosed;
  if (!shown->value) return ChipComparison::kNotInRecord;
  if (object == nullptr || (slot == "dsc_fingerprint" && !object->signature.signer)) {
    return ChipComparison::kNotRead;
  }
  if (slot == "mrz") return SameIf(IsHashOfMrz(object->hashes.at(1), *shown->value));
  if (slot == "sod_hash" && View(object->padded_hash) == *shown->value) return ChipComparison::kSame;
  return SameIf(SlotValues(*object)[std::string(slot)] == *shown->value);
}

// Against the record if it tells, or else against the security object, which is then compared as a whole.
ChipComparison CompareDataGroup1(ByteView mrz, const identity::PresentationFacts& facts,
                                 const SecurityObject* object) {
  if (const Bytes hash = ShownValue(facts, "dg1_hash"); !hash.empty()) return SameIf(IsHashOfMrz(hash, mrz));
  if (const Bytes lines = ShownValue(facts, "mrz"); !lines.empty()) return SameIf(lines == mrz);
  return object == nullptr ? ChipComparison::kNotRead : SameIf(IsHashOfMrz(object->hashes.at(1), mrz));
}

std::string IssuingStateOf(const ChipContents& chip, const identity::PresentationFacts& facts) {
  const Bytes mrz = chip.mrz.value_or(ShownValue(facts, "mrz"));
  const std::string code = mrz.size() > 5 ? mrz.substr(2, 3) : ShownValue(facts, "issuing_state");
  return code == "D<<" || code == "D" ? "DEU" : code;
}

ledger::Verdict ChipVerdict(const ChipCheck& check) {
  using State = SignerCheck::State;
  const bool differs = check.data_group_1 == ChipComparison::kDiffers ||
                       std::ranges::any_of(check.attributes, [](const auto& attribute) {
                         return attribute.second == ChipComparison::kDiffers;
                       });
  const State signer = check.signer.state;
  if (differs || signer == State::kBadSignature) return ledger::Verdict::kDg1Mismatch;
  if (check.revocation.state == RevocationCheck::State::kRevoked) return ledger::Verdict::kChipSignerRevoked;
  const bool is_settled =
      signer == State::kNotRead || signer == State::kNotChecked || signer == State::kTrusted;
  return is_settled && check.revocation.state != RevocationCheck::State::kUnverified
             ? ledger::Verdict::kAccepted
             : ledger::Verdict::kChipNotChecked;
}

}  // namespace

absl::StatusOr<ChipCheck> CheckChip(const ChipContents& chip, const identity::PresentationFacts& facts,
                                    const CscaStore* store, uint64_t now_ms) {
  const auto shows = [&](std::string_view slot) { return !ShownValue(facts, slot).empty(); };
  if (!shows("dg1_hash") && !shows("mrz") && !(shows("sod_hash") && chip.ef_sod)) {
    return absl::FailedPreconditionError(
        "the chip cannot be compared, because the presentation does not show dg1_hash: ask the holder to "
        "disclose it, too");
  }
  ChipCheck check;
  absl::StatusOr<SecurityObject> read;
  if (chip.ef_sod) {
    read = ReadSecurityObject(*chip.ef_sod, store ? store->certificates() : std::vector<pki::Certificate>());
    if (absl::IsDataLoss(read.status())) {
      check.signer.state = SignerCheck::State::kBadSignature;
    } else if (!read.ok()) {
      return read.status();
    }
  }
  const SecurityObject* const object = read.ok() ? &*read : nullptr;
  if (object != nullptr) {
    auto [signer, revocation] =
        CheckDocumentSigner(object->signature, store, IssuingStateOf(chip, facts), now_ms);
    check.signer = std::move(signer);
    check.revocation = std::move(revocation);
  }

  if (chip.mrz) check.data_group_1 = CompareDataGroup1(*chip.mrz, facts, object);
  const std::string_view personal_data = shows("dg1_hash") || !shows("mrz") ? "dg1_hash" : "mrz";
  const auto compare = [&](std::string_view slot) {
    const ChipComparison result = CompareSlot(slot, facts, object);
    // Both files tell about the personal data, and either may contradict the record.
    const bool file_tells = slot == personal_data && chip.mrz && shows(slot);
    check.attributes.emplace_back(
        slot, file_tells && result != ChipComparison::kDiffers ? check.data_group_1 : result);
  };
  if (personal_data == "mrz") compare("mrz");
  for (const std::string_view slot : kChipSlots) compare(slot);

  check.portrait = CompareSlot("dg2_hash", facts, object);
  if (check.portrait != ChipComparison::kDiffers && object != nullptr && object->hashes.contains(2) &&
      CompareSlot("sod_hash", facts, object) == ChipComparison::kSame) {
    check.portrait = ChipComparison::kSame;
  }
  check.verdict = ChipVerdict(check);
  return check;
}

}  // namespace symbolon::documents
