#include "identity/canonical/value.h"

#include <algorithm>

#include "identity/canonical/country.h"
#include "identity/canonical/hex_bytes.h"
#include "identity/canonical/iso3166.h"
#include "identity/canonical/latin_name.h"
#include "identity/canonical/mrz.h"
#include "identity/canonical/number.h"
#include "identity/canonical/plain.h"
#include "identity/canonical/sex.h"
#include "identity/canonical/subdivision.h"

namespace symbolon::identity {
namespace {

Canonical<Bytes> CanonicalToken(const Slot& slot, ByteView text) {
  const auto& tokens = slot.enum_values;
  if (std::find(tokens.begin(), tokens.end(), text) == tokens.end()) return RejectCode::kBadEnum;
  return Bytes(text);
}

Canonical<Bytes> CanonicalDateSlot(const Slot& slot, ByteView text, const ValueOptions& options) {
  const MrzDateKind kind = slot.type == ValueType::kBirthDate ? MrzDateKind::kBirth : MrzDateKind::kExpiry;
  const Canonical<Bytes> date = options.date_format.is_mrz()
                                    ? CanonicalMrzDate(text, kind, options.current_year)
                                    : CanonicalDate(text, options.date_format, options.calendar);
  if (date.ok() && slot.type == ValueType::kDate && date->find('X') != Bytes::npos)
    return RejectCode::kIncompleteDate;
  return date;
}

}  // namespace

Canonical<Bytes> CanonicalValue(const Slot& slot, ByteView raw, const ValueOptions& options) {
  if (slot.type == ValueType::kReserved) return RejectCode::kUnexpectedValue;
  // CanonicalText() would turn the line ends of an MRZ into spaces.
  if (slot.type == ValueType::kMrz) return raw.empty() ? Canonical<Bytes>(Bytes()) : CanonicalMrz(raw);
  Canonical<Bytes> text = CanonicalText(raw);
  if (!text.ok() || text->empty()) return text;
  switch (slot.type) {
    case ValueType::kText:
    case ValueType::kName:
      return text;
    case ValueType::kLatinName:
      return CanonicalLatinName(*text, options.lang);
    case ValueType::kDate:
    case ValueType::kPartialDate:
    case ValueType::kBirthDate:
      return CanonicalDateSlot(slot, *text, options);
    case ValueType::kCode:
    case ValueType::kNumber:
      return CanonicalNumber(*text);
    case ValueType::kSubdivision:
      return CanonicalSubdivision(*text);
    case ValueType::kCountry:
    case ValueType::kPastCountry:
      return CanonicalCountry(*text, /*former_allowed=*/slot.type == ValueType::kPastCountry);
    case ValueType::kInteger:
      return CanonicalInteger(*text);
    case ValueType::kBytes:
      return CanonicalHexBytes(*text);
    case ValueType::kEnum:
    case ValueType::kMrzFormat:
      return CanonicalToken(slot, *text);
    case ValueType::kSex:
      return CanonicalSex(*text);
    case ValueType::kReserved:
    case ValueType::kMrz:
      break;
  }
  return RejectCode::kUnexpectedValue;
}

bool IsCanonical(const Slot& slot, ByteView value) {
  if (value.empty()) return false;
  if (slot.type == ValueType::kBytes) return value.size() <= kMaxBytesValue;
  if (slot.type == ValueType::kLatinName) {
    // CanonicalLatinName() would drop '<' as a symbol, so the form is checked here.
    const bool plain =
        std::all_of(value.begin(), value.end(), [](char c) { return (c >= 'A' && c <= 'Z') || c == '<'; });
    return plain && value.size() <= kMaxLatinNameBytes && value.front() != '<' && value.back() != '<' &&
           value.find("<<") == ByteView::npos;
  }
  if ((slot.type == ValueType::kName || slot.type == ValueType::kText) && IsPlainText(value)) return true;
  if (slot.type == ValueType::kDate || slot.type == ValueType::kPartialDate ||
      slot.type == ValueType::kBirthDate) {
    if (const std::optional<DateParts> date = ParseCanonicalDate(value); date && date->full()) return true;
  }
  const bool is_country = slot.type == ValueType::kCountry || slot.type == ValueType::kPastCountry;
  if ((is_country && IsAlpha3(value)) || (slot.type == ValueType::kSex && (value == "M" || value == "F")))
    return true;
  if (slot.type == ValueType::kEnum && std::ranges::count(slot.enum_values, value) > 0) return true;
  const Canonical<Bytes> again = CanonicalValue(slot, value);
  return again.ok() && *again == value;
}

}  // namespace symbolon::identity
