#include "identity/validate.h"

#include <algorithm>
#include <optional>

#include "identity/canonical/mrz.h"
#include "identity/canonical/value.h"
#include "identity/visa.h"

namespace symbolon::identity {
namespace {

bool HasHash(const Record& record) {
  return std::any_of(record.type->slots.begin(), record.type->slots.end(), [&](const Slot& slot) {
    return slot.presence == Presence::kOptionalHash && record.values[slot.number].has_value();
  });
}

std::optional<RejectCode> WhyAbsenceIsAnError(const Record& record, const Slot& slot) {
  switch (slot.presence) {
    case Presence::kRequired:
      return RejectCode::kMissingValue;
    case Presence::kRequiredOneName:
      if (record.values[slot.number + 1].has_value()) return std::nullopt;
      return RejectCode::kNoName;
    case Presence::kRequiredWithHash:
      if (!HasHash(record)) return std::nullopt;
      return RejectCode::kMissingValue;
    case Presence::kReserved:
    case Presence::kRequiredForLookup:
    case Presence::kOptional:
    case Presence::kOptionalHash:
    case Presence::kDerived:
      return std::nullopt;
  }
  return std::nullopt;
}

// As far as both are known.
bool IsEarlier(ByteView date, ByteView than) {
  for (size_t i = 0; i < std::min(date.size(), than.size()); ++i) {
    if (date[i] == 'X' || than[i] == 'X') return false;
    if (date[i] != than[i]) return date[i] < than[i];
  }
  return false;
}

bool IsBeforeBirth(const Record& record, ByteView date) {
  return std::any_of(record.type->slots.begin(), record.type->slots.end(), [&](const Slot& slot) {
    const std::optional<Bytes>& birth = record.values[slot.number];
    return slot.type == ValueType::kBirthDate && birth && IsEarlier(date, *birth);
  });
}

std::optional<RejectCode> WhyPresenceIsAnError(const Record& record, const Slot& slot) {
  if (slot.presence == Presence::kReserved) return RejectCode::kUnexpectedValue;
  const Bytes& value = *record.values[slot.number];
  if (!IsCanonical(slot, value)) return RejectCode::kNotCanonical;
  if (slot.type == ValueType::kMrzFormat) {
    const std::optional<Bytes>& mrz = record.values[slot.number - 1];
    if (mrz && MrzFormatName(*mrz) != value) return RejectCode::kMrzFormatMismatch;
  }
  const bool is_event = slot.type == ValueType::kDate || slot.type == ValueType::kPartialDate;
  if (is_event && IsBeforeBirth(record, value)) return RejectCode::kBeforeBirth;
  return IsEvisa(*record.type) ? FaultOfVisaTerm(record, slot) : std::nullopt;
}

}  // namespace

Findings Validate(const Record& record) {
  Findings findings;
  for (const Slot& slot : record.type->slots) {
    const bool present = record.values[slot.number].has_value();
    const auto error = present ? WhyPresenceIsAnError(record, slot) : WhyAbsenceIsAnError(record, slot);
    if (error) findings.errors.push_back({&slot, *error});
    if (!present && slot.presence == Presence::kRequiredForLookup) {
      findings.warnings.push_back({&slot, RejectCode::kNeedsLatin});
    }
  }
  return findings;
}

}  // namespace symbolon::identity
