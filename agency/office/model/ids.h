#pragma once
// The kinds of numbers that an office works with. They are distinct types, so that the compiler rejects a mix-up.

#include <fmt/format.h>

#include <compare>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

namespace symbolon::office {

// A 64-bit number without implicit conversions. It is 0 by default, and is a plain number in texts and in JSON.
template <typename Tag>
class TypedId {
 public:
  using value_type = uint64_t;  // lets the command-line parser read an id as an unsigned number

  constexpr TypedId() = default;
  constexpr explicit TypedId(uint64_t value) : value_(value) {}
  constexpr uint64_t value() const { return value_; }

  // These convert from the plain numbers of the ledger and the database.
  static std::optional<TypedId> From(std::optional<uint64_t> value) { return std::optional<TypedId>(value); }
  static std::vector<TypedId> From(const std::vector<uint64_t>& values) {
    return {values.begin(), values.end()};
  }

  constexpr auto operator<=>(const TypedId&) const = default;  // NOLINT(modernize-use-nullptr): it has none
  // Ids are consecutive, so they can be moved by a count, and their difference is a count.
  constexpr TypedId operator+(uint64_t count) const { return TypedId(value_ + count); }
  constexpr TypedId operator-(uint64_t count) const { return TypedId(value_ - count); }
  constexpr uint64_t operator-(TypedId other) const { return value_ - other.value_; }
  constexpr TypedId& operator+=(uint64_t count) { return *this = *this + count; }
  constexpr TypedId& operator++() { return *this += 1; }

  template <typename Hash>
  friend Hash AbslHashValue(Hash hash, TypedId id) {
    return Hash::combine(std::move(hash), id.value_);
  }
  template <typename Json>
  friend void to_json(Json& json, TypedId id) {
    json = id.value_;
  }

 private:
  uint64_t value_ = 0;
};

// One version of a record in a vault. Ids count from 1, in the order of publication.
using RecordId = TypedId<struct RecordIdTag>;
inline constexpr RecordId kNoRecord{0}, kFirstRecord{1}, kAfterAllRecords{UINT64_MAX};
// Identifies a record across all its versions, even if its number, office or network changes. The value is the id of
// its first version.
using RecordIdentity = TypedId<struct RecordIdentityTag>;

// An attestation on the ledger. 0 is a real attestation, so "none" is always std::nullopt.
using AttestationNumber = TypedId<struct AttestationNumberTag>;
// An office in a vault. kWholeAgency is the agency itself, above all offices.
using OfficeId = TypedId<struct OfficeIdTag>;
inline constexpr OfficeId kWholeAgency{0};

// These convert back to plain numbers.
template <typename Tag>
std::optional<uint64_t> Untyped(std::optional<TypedId<Tag>> id) {
  return id ? std::optional(id->value()) : std::nullopt;
}
template <typename Tag>
std::vector<uint64_t> Untyped(const std::vector<TypedId<Tag>>& ids) {
  std::vector<uint64_t> values;
  values.reserve(ids.size());
  for (const TypedId<Tag> id : ids) values.push_back(id.value());
  return values;
}

}  // namespace symbolon::office

template <typename Tag>
struct fmt::formatter<symbolon::office::TypedId<Tag>> : fmt::formatter<uint64_t> {
  template <typename Context>
  auto format(symbolon::office::TypedId<Tag> id, Context& context) const {
    return fmt::formatter<uint64_t>::format(id.value(), context);
  }
};
