#pragma once
// What the schemas share: the common block of a person, the formulas of derived slots, and the rules that the
// compiler checks. Only the catalogue includes this file. All other code includes catalogue.h.

#include <array>

#include "identity/catalogue/catalogue.h"

namespace symbolon::identity::catalogue {

inline constexpr std::string_view kSexValues[] = {"M", "F", "X"};  // X: unspecified, "<" in an MRZ
inline constexpr std::string_view kBooleanValues[] = {"true", "false"};

// Formulas of derived slots. docs/specification/records.md section 1 says what each slot tells.
std::optional<Bytes> BirthYear(const Record& record);
std::optional<Bytes> LateRegistration(const Record& birth);
std::optional<Bytes> ParentsKnown(const Record& birth);
std::optional<Bytes> AdultFrom(const Record& birth);
std::optional<Bytes> DeathYear(const Record& death);
std::optional<Bytes> AgeAtDeath(const Record& death);
std::optional<Bytes> MarriageYear(const Record& marriage);
std::optional<Bytes> BothOver18(const Record& marriage);
// Whether the person was at least `age` years old on the day in the slot called `day`.
std::optional<Bytes> OverAge(const Record& record, int age, std::string_view day);

inline constexpr size_t kCommonSlots = 12;

// Slots 0-11 of every type that is about one person.
inline constexpr std::array<Slot, kCommonSlots> kCommonBlock = {{
    {0, "family_name", ValueType::kName, Presence::kRequiredOneName},
    {1, "given_name", ValueType::kName, Presence::kOptional},
    {2, "family_name_latin", ValueType::kLatinName, Presence::kRequiredForLookup},
    {3, "given_name_latin", ValueType::kLatinName, Presence::kOptional},
    {4, "birth_date", ValueType::kBirthDate, Presence::kOptional},
    {5, "sex", ValueType::kSex, Presence::kRequired, kSexValues},
    {6, "birth_country", ValueType::kPastCountry, Presence::kOptional},
    {7, "birth_subdivision", ValueType::kSubdivision, Presence::kOptional},
    {8, "birth_place", ValueType::kText, Presence::kOptional},
    {9, "nationality", ValueType::kCountry, Presence::kOptional},
    {10, "personal_number", ValueType::kNumber, Presence::kOptional},
    {11, "birth_year", ValueType::kInteger, Presence::kDerived, {}, BirthYear},
}};

constexpr std::array<Slot, kSlotCount> WithCommonBlock(
    const std::array<Slot, kSlotCount - kCommonSlots>& own) {
  std::array<Slot, kSlotCount> all{};
  for (size_t i = 0; i < kCommonSlots; ++i) all[i] = kCommonBlock[i];
  for (size_t i = 0; i < own.size(); ++i) all[kCommonSlots + i] = own[i];
  return all;
}

constexpr bool IsWellFormed(const Slot& slot) {
  const bool reserved = slot.type == ValueType::kReserved;
  const bool has_tokens =
      slot.type == ValueType::kEnum || slot.type == ValueType::kSex || slot.type == ValueType::kMrzFormat;
  return !slot.name.empty() && slot.name.size() <= 64 && has_tokens != slot.enum_values.empty() &&
         (slot.presence == Presence::kDerived) == slot.formula.has_value() &&
         reserved == (slot.presence == Presence::kReserved) && reserved == slot.name.starts_with("reserved_");
}

// Whether a schema keeps the rules. Every schema asserts it, so a schema that breaks a rule does not compile.
constexpr bool IsWellFormed(const std::array<Slot, kSlotCount>& slots) {
  const auto type_of = [&](size_t i) { return i < kSlotCount ? slots[i].type : ValueType::kReserved; };
  size_t latin_names = 0;
  for (size_t i = 0; i < kSlotCount; ++i) {
    const Slot& slot = slots[i];
    if (slot.number != i || !IsWellFormed(slot)) return false;
    // The names of a person stand together: family name, given name, then the Latin forms of both. A type may
    // have the Latin forms only.
    if (slot.presence == Presence::kRequiredOneName && type_of(i + 1) != ValueType::kName) return false;
    const bool starts_pair = slot.type == ValueType::kLatinName && ++latin_names % 2 == 1;
    if (starts_pair && type_of(i + 1) != ValueType::kLatinName) return false;
    if (slot.type == ValueType::kMrzFormat && type_of(i - 1) != ValueType::kMrz) return false;
  }
  return true;
}

extern const RecordType kBirth;
extern const RecordType kDeath;
extern const RecordType kMarriage;
extern const RecordType kIdentityDocument;
extern const RecordType kTravelDocument;
extern const RecordType kProtectionStatus;
extern const RecordType kVisa;

}  // namespace symbolon::identity::catalogue
