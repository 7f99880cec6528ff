#include "office/rules/correct.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "identity/canonical/latin_name.h"
#include "identity/canonical/number.h"
#include "identity/canonical/register_number.h"
#include "identity/canonical/value.h"
#include "identity/derive.h"
#include "identity/validate.h"
#include "tables/mapping.h"
#include "tables/zone_check.h"

namespace symbolon::office {
namespace {

using identity::Slot;
using identity::ValueType;

absl::Status WrongAttribute(std::string_view name, std::string_view why, std::string_view reason) {
  return WithReason(absl::InvalidArgumentError(fmt::format("{}: {}", name, why)), reason);
}

// The Latin form stands two slots behind the name. Null if this is no name, or has none.
const Slot* LatinSlotOf(const identity::Record& record, const Slot& slot) {
  if (slot.type != ValueType::kName || slot.number + 2u >= identity::kSlotCount) return nullptr;
  const Slot& latin = record.type->slots[slot.number + 2u];
  return latin.type == ValueType::kLatinName ? &latin : nullptr;
}

bool Follows(const identity::Record& record, const Slot& name, const Slot& latin) {
  const auto from_name = identity::CanonicalLatinName(record.values[name.number].value_or(""));
  const std::optional<Bytes>& now = record.values[latin.number];
  return from_name.ok() ? now.value_or("") == *from_name : !now;
}

absl::Status SetAttribute(const std::string& setting, HeldRecord& held) {
  identity::Record& record = held.record;
  const size_t equals = setting.find('=');
  if (equals == std::string::npos) {
    return absl::InvalidArgumentError("write ATTRIBUTE=VALUE, for example birth_date=2024-01-12");
  }
  const std::string name = setting.substr(0, equals);
  const Slot* const slot = identity::FindSlot(*record.type, name);
  if (slot == nullptr) {
    return absl::InvalidArgumentError(
        fmt::format("a {} has no such attribute: `symbolon records show` has the names", record.type->name));
  }
  if (slot->presence == identity::Presence::kDerived) {
    return WrongAttribute(slot->name, "follows from other attributes: set those", "derived_attribute");
  }
  const std::string text = setting.substr(equals + 1);
  const auto value = ValueOfSlot(*slot, slot->type == ValueType::kMrz ? ZoneInLines(text) : text);
  const bool is_date = slot->type == ValueType::kDate || slot->type == ValueType::kPartialDate ||
                       slot->type == ValueType::kBirthDate;
  if (!value.ok() && is_date) return WrongAttribute(slot->name, "write the date as 2024-12-31", "bad_date");
  if (!value.ok())
    return WrongAttribute(slot->name, identity::ReasonSentence(value.reject()),
                          identity::ReasonName(value.reject()));
  std::optional<Bytes>& at = record.values[slot->number];
  const Slot* const latin = LatinSlotOf(record, *slot);
  if (latin != nullptr && Follows(record, *slot, *latin)) {
    const auto after = identity::CanonicalLatinName(*value);
    if (after.ok()) record.values[latin->number] = after->empty() ? std::nullopt : std::optional(*after);
  }
  if (slot->number == record.type->key_slot && !value->empty()) {
    held.number = *identity::RegisterNumberInParts(text);
    held.written = identity::NumberAsWritten(text);
  }
  at = value->empty() ? std::nullopt : std::optional(*value);
  return absl::OkStatus();
}

// A visa that gets a zone moves to that passport. Its holder stays, so another person's zone contradicts it.
void ForgetFormerPassport(const std::vector<std::string>& settings, identity::Record& record) {
  const auto sets_zone = [](const std::string& one) {
    return one.starts_with("passport_mrz=") && !one.ends_with('=');
  };
  if (!IsEvisa(*record.type) || std::ranges::none_of(settings, sets_zone)) return;
  for (const char* const name : {"passport_state", "passport_number", "nationality"})
    record.values[identity::FindSlot(*record.type, name)->number].reset();
}

}  // namespace

std::vector<std::string_view> LatinThatFollows(const identity::Record& record) {
  std::vector<std::string_view> names;
  for (const Slot& slot : record.type->slots) {
    const Slot* const latin = LatinSlotOf(record, slot);
    if (latin != nullptr && Follows(record, slot, *latin)) names.push_back(latin->name);
  }
  return names;
}

std::vector<std::string_view> StaleLatinNames(const identity::Record& before, const identity::Record& after,
                                              const std::vector<std::string>& settings) {
  std::vector<std::string_view> names;
  for (const Slot& slot : after.type->slots) {
    const Slot* const latin = LatinSlotOf(after, slot);
    if (latin == nullptr || before.values[slot.number] == after.values[slot.number] ||
        Follows(after, slot, *latin))
      continue;
    const auto sets_it = [&](const std::string& one) {
      return one.starts_with(fmt::format("{}=", latin->name));
    };
    if (std::ranges::none_of(settings, sets_it)) names.push_back(latin->name);
  }
  return names;
}

absl::Status SetAttributes(const std::vector<std::string>& settings, HeldRecord& held) {
  ForgetFormerPassport(settings, held.record);
  for (const std::string& setting : settings) RETURN_IF_ERROR(SetAttribute(setting, held));
  TakeFromPassportZone(held.record);
  identity::Derive(held.record);
  const identity::Findings findings = identity::Validate(held.record);
  if (findings.ok()) return absl::OkStatus();
  // A fault of a passport's zone explains why the values that follow from it are missing.
  const auto of_zone = std::ranges::find(
      findings.errors, identity::FindSlot(*held.record.type, "passport_mrz"), &identity::Finding::slot);
  const auto [slot, reason] = of_zone != findings.errors.end() ? *of_zone : findings.errors[0];
  return WrongAttribute(slot->name, identity::ReasonSentence(reason), identity::ReasonName(reason));
}

}  // namespace symbolon::office
