#pragma once
// The catalogue of record types, version 1: which attributes a record of each type has, and in which slots.
//
// Each type has one file (birth.cc, ...) with its whole schema. docs/specification/records.md prints the same tables and
// says what each slot means. The number, name and value type of a slot never change within a version: a type
// that changes gets a new version. All data is constant and lives as long as the program. Thread-safe.

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "base/bytes.h"

namespace symbolon::identity {

struct Record;

inline constexpr size_t kSlotCount = 32;

// What a value is. This decides its canonical form (docs/specification/records.md section 2).
enum class ValueType : uint8_t {
  kReserved,  // the slot is always absent
  kText,
  kName,
  kLatinName,
  kDate,         // a full date
  kPartialDate,  // the day, the month and the year may be unknown
  kBirthDate,    // a partial date; a year of two digits is never in the future
  kCode,         // letters and digits, as in a number
  kSubdivision,  // an ISO 3166-2 code
  kNumber,
  kCountry,
  kPastCountry,  // a country that may no longer exist
  kInteger,
  kBytes,
  kMrz,
  kEnum,       // one of the slot's tokens
  kSex,        // a token; other notations are translated
  kMrzFormat,  // a token; it names the format of the MRZ in the slot before
};

// When a slot has a value.
enum class Presence : uint8_t {
  kReserved,           // never
  kRequired,           // always
  kRequiredOneName,    // this slot or the next one has a value, because a person has at least one name
  kRequiredForLookup,  // may be absent, but then the record gets no look-up tags
  kRequiredWithHash,   // required if any slot of kOptionalHash has a value
  kOptional,
  kOptionalHash,
  kDerived,  // computed by Derive(), never taken from outside
};

// Computes the canonical value of a derived slot from the other slots. Gives nothing if they do not tell it.
using Formula = std::optional<Bytes> (*)(const Record& record);

struct Slot {
  uint8_t number;
  std::string_view name;
  ValueType type;
  Presence presence;
  std::span<const std::string_view> enum_values = {};  // the tokens of kEnum, kSex and kMrzFormat
  std::optional<Formula> formula = std::nullopt;       // of kDerived, which cannot be without one
};

// Tells whether the slot has a name, in its own script or in Latin letters.
inline bool HoldsName(const Slot& slot) {
  return slot.type == ValueType::kName || slot.type == ValueType::kLatinName;
}

struct RecordType {
  uint16_t type;
  uint8_t version;
  std::string_view name;
  std::span<const Slot, kSlotCount> slots;  // slots[i].number == i
  uint8_t key_slot;                         // identifies a record of its issuer; the usual key of an import
};

// nullptr when the catalogue has no such type.
const RecordType* FindRecordType(uint16_t type, uint8_t version);
// The newest version of the type called `name`, which may be "visa"; nullptr when there is none.
const RecordType* FindRecordType(std::string_view name);
// In order of type number.
std::span<const RecordType* const> AllRecordTypes();

// Offices issue the ledger's types, and eVisas. The type "visa" has the number of travel documents (identity/visa.h).
std::span<const RecordType* const> AllIssuedTypes();
bool IsEvisa(const RecordType& type);
// A vault stores a type under this number, which tells eVisas from travel documents.
uint16_t StoredNumberOf(const RecordType& type);
const RecordType* FindStoredType(uint16_t number, uint8_t version);

// nullptr when the type has no slot of that name.
const Slot* FindSlot(const RecordType& type, std::string_view name);

}  // namespace symbolon::identity
