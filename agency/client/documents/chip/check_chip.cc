#include "client/documents/chip/check_chip.h"

#include <algorithm>

#include "base/status_macros.h"
#include "client/documents/chip/active_authentication.h"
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

std::string IssuingStateOf(const Bytes& mrz, const Bytes& otherwise) {
  const std::string code = mrz.size() > 5 ? mrz.substr(2, 3) : otherwise;
  return code == "D<<" || code == "D" ? "DEU" : code;
}

// Sets all of `check` that the security object decides alone. Nothing: it is missing or altered.
absl::StatusOr<std::optional<SecurityObject>> CheckSignedFiles(const ChipContents& chip,
                                                               const std::string& issuing_state,
                                                               const CscaStore* store, uint64_t now_ms,
                                                               ChipCheck& check) {
  std::optional<SecurityObject> object;
  if (chip.ef_sod) {
    auto read =
        ReadSecurityObject(*chip.ef_sod, store ? store->certificates() : std::vector<pki::Certificate>());
    if (store != nullptr && read.ok() && read->signature.state == pki::Signature::State::kNoCertificate)
      read = ReadSecurityObject(*chip.ef_sod, store->SignersFor(*chip.ef_sod));
    if (absl::IsDataLoss(read.status())) {
      check.signer.state = SignerCheck::State::kBadSignature;
    } else {
      ASSIGN_OR_RETURN(object, std::move(read));
      auto [signer, revocation] = CheckDocumentSigner(object->signature, store, issuing_state, now_ms);
      check.signer = std::move(signer);
      check.revocation = std::move(revocation);
    }
  }
  const auto compare = [&](int number, ByteView file) {
    if (!object) return ChipComparison::kNotRead;
    const auto hash = object->hashes.find(number);  // a file that the state has not signed was added later
    return SameIf(hash != object->hashes.end() && HashOfLength(file, hash->second.size()) == hash->second);
  };
  if (chip.mrz) check.data_groups[1] = compare(1, DataGroup1(*chip.mrz));
  for (const auto& [number, file] : chip.data_groups) check.data_groups[number] = compare(number, file);
  for (const int number : {14, 15}) {
    if (object && object->hashes.contains(number) && !chip.data_groups.contains(number))
      check.keys_not_given.push_back(number);
  }
  return object;
}

// `needs_state`: nothing else answers for what is shown of this chip.
PaperReason ChipVerdict(const ChipCheck& check, bool needs_state) {
  using State = SignerCheck::State;
  const auto is_other = [](const auto& compared) { return compared.second == ChipComparison::kDiffers; };
  const bool differs =
      check.data_group_1 == ChipComparison::kDiffers || check.zone == ChipComparison::kDiffers ||
      std::ranges::any_of(check.attributes, is_other) || std::ranges::any_of(check.data_groups, is_other);
  const State signer = check.signer.state;
  if (differs || signer == State::kBadSignature) return PaperReason::kDg1Mismatch;
  if (check.revocation.state == RevocationCheck::State::kRevoked) return PaperReason::kChipSignerRevoked;
  const bool is_settled = signer == State::kTrusted ||
                          (!needs_state && (signer == State::kNotRead || signer == State::kNotChecked));
  return is_settled && check.revocation.state != RevocationCheck::State::kUnverified
             ? PaperReason::kAccepted
             : PaperReason::kChipNotChecked;
}

bool IsWrong(PaperReason verdict) {
  return verdict == PaperReason::kDg1Mismatch || verdict == PaperReason::kOtherDocument;
}

bool HasSignedPortrait(const ChipCheck& check) {
  const auto compared = check.data_groups.find(2);
  return compared != check.data_groups.end() && compared->second == ChipComparison::kSame;
}

CopyCheck CheckCopy(const ChipContents& chip, const SecurityObject* object, const ChipCheck& check) {
  using enum CopyCheck::State;
  if (!chip.ef_sod) return {kWithheld, "the security object (EF.SOD) is missing"};
  if (object == nullptr || IsWrong(check.verdict)) return {kUnconfirmed};
  // Anybody can sign genuine data together with a key of their own, or with none.
  const auto is_in_record = [&](std::string_view slot) {
    return std::ranges::count(check.attributes, std::pair(slot, ChipComparison::kSame)) > 0;
  };
  const bool is_confirmed =
      check.verdict == PaperReason::kAccepted && (check.signer.state == SignerCheck::State::kTrusted ||
                                                  is_in_record("sod_hash") || is_in_record("dg15_hash"));
  const auto if_confirmed = [&](const CopyCheck& copy) {
    return is_confirmed ? copy : CopyCheck{kUnconfirmed};
  };
  if (!object->hashes.contains(15))
    return if_confirmed({kNotPossible, "this chip has no key to respond with"});
  if (!chip.data_groups.contains(15)) return {kWithheld, "data group 15 is missing"};
  constexpr size_t kStatusWordBytes = 2;  // A chip that cannot sign sends only its status.
  if (chip.response.size() <= kStatusWordBytes) return {kWithheld, "the response is missing"};
  const absl::Status verified = VerifyChipResponse(chip.data_groups.at(15), *chip.challenge, chip.response);
  const std::string why(verified.message());
  if (absl::IsUnauthenticated(verified)) return {kFailed, why};
  if (absl::IsOutOfRange(verified)) return {kWithheld, why};
  return if_confirmed({verified.ok() ? kAnswered : kNotPossible, why});
}

void Conclude(const ChipContents& chip, const SecurityObject* object, bool needs_state, ChipCheck& check) {
  check.verdict =
      chip.has_files_of_another_chip ? PaperReason::kOtherDocument : ChipVerdict(check, needs_state);
  if (!IsWrong(check.verdict) && HasSignedPortrait(check))
    check.picture = FindPortrait(chip.data_groups.at(2));
  if (chip.challenge) check.copy = CheckCopy(chip, object, check);
}

}  // namespace

absl::StatusOr<ChipCheck> CheckChip(const ChipContents& chip, const identity::PresentationFacts& facts,
                                    const CscaStore* store, uint64_t now_ms) {
  const auto shows = [&](std::string_view slot) { return !ShownValue(facts, slot).empty(); };
  if (!shows("dg1_hash") && !shows("mrz") && !(shows("sod_hash") && chip.ef_sod)) {
    return absl::FailedPreconditionError(
        "the chip cannot be compared, because the presentation does not show dg1_hash: ask the holder to "
        "disclose it, too. To compare the person instead, add --compare-holder and the passport's zone, or "
        "set compare_holder in a call");
  }
  ChipCheck check;
  const std::string state =
      IssuingStateOf(chip.mrz.value_or(ShownValue(facts, "mrz")), ShownValue(facts, "issuing_state"));
  ASSIGN_OR_RETURN(const std::optional<SecurityObject> read,
                   CheckSignedFiles(chip, state, store, now_ms, check));
  const SecurityObject* const object = read ? &*read : nullptr;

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
  // Anybody can sign a genuine data group 1 together with another face.
  Conclude(chip, object, /*needs_state=*/HasSignedPortrait(check) && check.portrait != ChipComparison::kSame,
           check);
  return check;
}

absl::StatusOr<ChipCheck> AuthenticateChip(const ChipContents& chip, const std::optional<Bytes>& zone,
                                           const CscaStore* store, uint64_t now_ms) {
  if (!chip.mrz && !zone) {
    return absl::FailedPreconditionError(
        "these files do not say whose chip it is: give data group 1 (EF.DG1), too");
  }
  ChipCheck check;
  const std::string state = IssuingStateOf(chip.mrz.value_or(zone.value_or("")), "");
  ASSIGN_OR_RETURN(const std::optional<SecurityObject> object,
                   CheckSignedFiles(chip, state, store, now_ms, check));
  if (zone && chip.mrz) {
    check.zone = SameIf(*zone == *chip.mrz);
  } else if (zone && object) {
    check.zone = SameIf(IsHashOfMrz(object->hashes.at(1), *zone));
  }
  Conclude(chip, object ? &*object : nullptr, /*needs_state=*/true, check);
  return check;
}

}  // namespace symbolon::documents
