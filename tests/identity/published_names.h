#pragma once
// The names that the specification and samples/catalogue.json give to a slot's type and presence. Several values share a name.

#include <string_view>

#include "identity/catalogue/catalogue.h"

namespace symbolon::identity {

inline std::string_view TypeName(ValueType type) {
  switch (type) {
    case ValueType::kReserved:
      return "-";
    case ValueType::kText:
      return "text";
    case ValueType::kName:
      return "name";
    case ValueType::kLatinName:
      return "latin_name";
    case ValueType::kDate:
      return "date";
    case ValueType::kPartialDate:
    case ValueType::kBirthDate:
      return "partial_date";
    case ValueType::kCode:
    case ValueType::kSubdivision:
      return "code";
    case ValueType::kNumber:
      return "number";
    case ValueType::kCountry:
    case ValueType::kPastCountry:
      return "country";
    case ValueType::kInteger:
      return "integer";
    case ValueType::kBytes:
      return "bytes";
    case ValueType::kMrz:
      return "mrz";
    case ValueType::kEnum:
    case ValueType::kSex:
    case ValueType::kMrzFormat:
      return "enum";
  }
  return "";
}

inline std::string_view PresenceName(Presence presence) {
  switch (presence) {
    case Presence::kReserved:
      return "reserved";
    case Presence::kRequired:
      return "required";
    case Presence::kRequiredOneName:
      return "required_one_name";
    case Presence::kRequiredForLookup:
      return "required_for_lookup";
    case Presence::kRequiredWithHash:
      return "conditional";
    case Presence::kOptional:
    case Presence::kOptionalHash:
      return "optional";
    case Presence::kDerived:
      return "derived";
  }
  return "";
}

}  // namespace symbolon::identity
