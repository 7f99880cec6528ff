#include "office/vault/sources/register_notes.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

RegisterNotes::RegisterNotes(VaultWithRecords& vault)
    : vault_(vault), database_(vault.storage().database()) {}

absl::StatusOr<InRegister> RegisterNotes::StandingInRegister(const identity::RecordType& type,
                                                             ByteView number,
                                                             std::optional<OfficeId> office) {
  // RecoveryNotes::LimitEndedTo asks only for erasures, and a revocation in the register is none.
  if (vault_.ended_numbers_filter() != nullptr) return InRegister::kValid;
  ASSIGN_OR_RETURN(const uint64_t hash, RevokedHash(type, number, office));
  ASSIGN_OR_RETURN(const std::optional<uint64_t> standing,
                   Settings(database_).Number(fmt::format("revoked {}", hash)));
  return standing ? InRegister::kRevoked : InRegister::kValid;
}

absl::StatusOr<std::optional<ledger::Status>> RegisterNotes::StatusInFormat0(const identity::RecordType& type,
                                                                             ByteView number,
                                                                             std::optional<OfficeId> office) {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> status,
                   Settings(database_).Number(fmt::format("format 0 {}", Format0Hash(type, number, office))));
  return status ? std::optional(static_cast<ledger::Status>(*status)) : std::nullopt;
}

// A table may have written the number with other separators than the register.
absl::StatusOr<uint64_t> RegisterNotes::RevokedHash(const identity::RecordType& type, ByteView number,
                                                    std::optional<OfficeId> office) {
  const auto hash = [&](ByteView spelling) { return HashOfSpelling(type, spelling, office); };
  ASSIGN_OR_RETURN(const std::vector<Bytes> shapes, vault_.shapes().NumberShapes(type));
  for (const Bytes& spelling : OtherSpellings(number, shapes)) {
    ASSIGN_OR_RETURN(const bool is_noted, Settings(database_).Has(fmt::format("revoked {}", hash(spelling))));
    if (is_noted && SeparatorsAgree(number, spelling)) return hash(spelling);
  }
  return hash(number);
}

uint64_t RegisterNotes::Format0Hash(const identity::RecordType& type, ByteView number,
                                    std::optional<OfficeId> office) const {
  return vault_.key().NumberHash(
      fmt::format("format 0 {}:{}", vault_.hashes().NumberRange(type, office), number));
}

absl::Status RegisterNotes::NoteAttributeIsRead(const identity::RecordType& type,
                                                std::string_view attribute) {
  ASSIGN_OR_RETURN(const RecordId first, FirstIdWithAttribute(type, attribute));
  return Settings(database_).Set(fmt::format("reads {} {}", type.name, attribute), first.value());
}

absl::StatusOr<RecordId> RegisterNotes::FirstIdWithAttribute(const identity::RecordType& type,
                                                             std::string_view attribute) {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> first,
                   Settings(database_).Number(fmt::format("reads {} {}", type.name, attribute)));
  return first ? RecordId(*first) : vault_.records().NextId();
}

uint64_t RegisterNotes::HashOfSpelling(const identity::RecordType& type, ByteView spelling,
                                       std::optional<OfficeId> office) const {
  return vault_.key().NumberHash(
      fmt::format("revoked {}:{}", vault_.hashes().NumberRange(type, office), spelling));
}

void RegisterNotes::Expect(const identity::RecordType& type, ByteView number, OfficeId office) {
  Bytes canonical(number);
  std::erase(canonical, '-');
  Settings(database_).Expect({fmt::format("revoked {}", HashOfSpelling(type, number, office)),
                              fmt::format("format 0 {}", Format0Hash(type, canonical, office))});
}

}  // namespace symbolon::office
