#include "client/documents/claims.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <chrono>

#include "base/text_encoding.h"
#include "base/utf8.h"
#include "identity/canonical/date.h"

namespace symbolon::documents {
namespace {

using identity::ValueType;

struct Renamed {
  std::string_view slot;
  std::string_view claim;
};
// OpenID Connect Core and its claims for identity assurance, and the European identity wallet, have these names. All
// other claims are called as their slots.
constexpr Renamed kRenamed[] = {
    {"birth_date", "birthdate"},
    {"birth_country", "place_of_birth.country"},
    {"birth_subdivision", "place_of_birth.region"},
    {"birth_place", "place_of_birth.locality"},
    {"nationality", "nationalities"},
    {"personal_number", "personal_administrative_number"},
    {"family_name_birth", "birth_family_name"},
    {"given_name_birth", "birth_given_name"},
    {"issue_date", "date_of_issuance"},
    {"expiry_date", "date_of_expiry"},
    {"issuing_state", "issuing_country"},
    {"resident_country", "address.country"},
    {"resident_subdivision", "address.region"},
};

// What a record says of other people is in an object for each. That also keeps credentials small enough for a QR code: an
// object that is not shown takes one digest.
constexpr std::string_view kOthers[] = {"mother", "father", "spouse", "party_1", "party_2"};

// ISO 8601 leaves out the unknown end of a date: "1987-05".
std::optional<Json> DateClaim(ByteView date) {
  const size_t unknown = date.find('X');
  if (unknown == 0) return std::nullopt;
  return Json(std::string(unknown == ByteView::npos ? date : date.substr(0, unknown - 1)));
}

// ISO/IEC 5218.
Json SexClaim(ByteView sex) {
  return sex == "M" ? 1 : sex == "F" ? 2 : 0;
}

std::optional<Json> IntegerClaim(ByteView digits) {
  int64_t value = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
  if (error != std::errc() || end != digits.data() + digits.size()) return std::nullopt;
  return Json(value);
}

Json LatinClaim(ByteView name) {
  std::string text(name);
  std::replace(text.begin(), text.end(), '<', ' ');
  return text;
}

// What ClaimValue has made the claim of. nullopt: the claim has another form.
std::optional<Bytes> ValueBehind(const identity::Slot& slot, const Json& claim) {
  if (slot.type == ValueType::kSex) {
    return claim == 1 ? "M" : claim == 2 ? "F" : claim == 0 ? std::optional<Bytes>("X") : std::nullopt;
  }
  if (slot.type == ValueType::kInteger && claim.is_number_integer()) return claim.dump();
  if (slot.type == ValueType::kEnum && claim.is_boolean()) return claim.dump();
  if (!claim.is_string()) return std::nullopt;
  std::string text = claim;
  switch (slot.type) {
    case ValueType::kBytes: {
      const absl::StatusOr<Bytes> bytes = FromHex(text);
      return bytes.ok() ? std::optional(*bytes) : std::nullopt;
    }
    case ValueType::kLatinName:
      std::replace(text.begin(), text.end(), ' ', '<');
      return text;
    case ValueType::kPartialDate:
    case ValueType::kBirthDate:
      return text + std::string("XXXX-XX-XX").substr(std::min<size_t>(text.size(), 10));
    default:
      return text;
  }
}

bool IsOfDissolution(const identity::Slot& slot) {
  return slot.name.starts_with("dissolution_");
}

}  // namespace

std::optional<bool> HasMarriageEnded(const identity::Record& record) {
  if (record.type->name != "marriage") return std::nullopt;
  return std::ranges::any_of(record.type->slots, [&](const identity::Slot& slot) {
    return IsOfDissolution(slot) && record.values[slot.number];
  });
}

std::string ClaimName(const identity::Slot& slot) {
  for (const std::string_view person : kOthers) {
    if (slot.name.starts_with(person) && slot.name[person.size()] == '_') {
      return fmt::format("{}.{}", person, slot.name.substr(person.size() + 1));
    }
  }
  const auto* found = std::find_if(std::begin(kRenamed), std::end(kRenamed),
                                   [&](const Renamed& renamed) { return renamed.slot == slot.name; });
  return std::string(found == std::end(kRenamed) ? slot.name : found->claim);
}

absl::StatusOr<std::optional<Json>> ClaimValue(const identity::Record& record, const identity::Slot& slot) {
  const std::optional<Bytes>& value = record.values[slot.number];
  if (!value) return std::nullopt;
  if (slot.type == ValueType::kBytes) return Json(ToHex(*value));
  if (!IsUtf8(*value)) {
    return absl::InvalidArgumentError(fmt::format("{}: the value is not UTF-8", slot.name));
  }
  switch (slot.type) {
    case ValueType::kLatinName:
      return LatinClaim(*value);
    case ValueType::kDate:
    case ValueType::kPartialDate:
    case ValueType::kBirthDate:
      return DateClaim(*value);
    case ValueType::kSex:
      return SexClaim(*value);
    case ValueType::kInteger:
      return IntegerClaim(*value);
    case ValueType::kEnum:
      if (*value == "true" || *value == "false") return Json(*value == "true");
      return Json(*value);
    default:
      return slot.name == "nationality" ? Json::array({*value}) : Json(*value);
  }
}

void ReadClaims(Json claims, identity::PresentationFacts& facts) {
  for (const char* own : {"iss", "iat", "nbf", "exp", "vct", "vct#integrity", "aka_vcts", "status", "cnf"}) {
    claims.erase(own);
  }
  const auto ended = claims.find(kMarriageEndedClaim);
  const bool lasts = ended != claims.end() && *ended == false;
  if (lasts) claims.erase(ended);
  Json leaves = claims.flatten();  // {"/place_of_birth/country": "THA", "/nationalities/0": "THA"}
  for (const identity::Slot& slot : facts.record_type->slots) {
    std::string path = "/" + ClaimName(slot);
    std::replace(path.begin(), path.end(), '.', '/');
    const auto leaf = leaves.find(slot.name == "nationality" ? path + "/0" : path);
    if (leaf == leaves.end()) {
      if (lasts && IsOfDissolution(slot)) facts.attributes.push_back({&slot, std::nullopt});
      continue;
    }
    if (std::optional<Bytes> value = ValueBehind(slot, *leaf)) {
      facts.attributes.push_back({&slot, std::move(value)});
      leaves.erase(leaf);
    }
  }
  for (const auto& [path, value] : leaves.items()) {
    if (value.is_null()) continue;  // an object of which nothing is shown
    facts.other_claims.emplace_back(path.substr(1),
                                    value.is_string() ? value.get<std::string>() : value.dump());
  }
}

std::string CredentialType(const identity::RecordType& type) {
  return fmt::format("urn:symbolon:{}:{}", type.name, type.version);
}

const identity::RecordType* FindCredentialType(std::string_view vct) {
  for (const identity::RecordType* type : identity::AllRecordTypes()) {
    if (vct == CredentialType(*type)) return type;
  }
  return nullptr;
}

std::optional<int64_t> ExpiryOf(const identity::Record& record) {
  using namespace std::chrono;  // NOLINT(google-build-using-namespace)
  const std::optional<identity::DateParts> last = identity::ParseCanonicalDate(record.Get("expiry_date"));
  if (!last || !last->full()) return std::nullopt;
  const sys_days day = year(*last->year) / static_cast<int>(*last->month) / static_cast<int>(*last->day);
  return sys_seconds(day + days(1)).time_since_epoch().count();
}

}  // namespace symbolon::documents
