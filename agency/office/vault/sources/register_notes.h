#pragma once
// Reads the stored status that a register number has in the civil register, or had in a ledger of the prototype
// ("format 0"). The vault need not have a record with that number.

#include <absl/status/statusor.h>

#include <optional>
#include <string>

#include "office/model/version.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

class VaultWithRecords;

class RegisterNotes {
 public:
  explicit RegisterNotes(VaultWithRecords& vault);

  // Tells whether the register has revoked the registration. `number` includes its separators.
  absl::StatusOr<InRegister> StandingInRegister(const identity::RecordType& type, ByteView number,
                                                std::optional<OfficeId> office = {});
  // Returns the status that `records import` has seen for this canonical number, if any.
  absl::StatusOr<std::optional<ledger::Status>> StatusInFormat0(const identity::RecordType& type,
                                                                ByteView number,
                                                                std::optional<OfficeId> office = {});
  // These return the keyed hashes under which the two statuses above are stored.
  absl::StatusOr<uint64_t> RevokedHash(const identity::RecordType& type, ByteView number,
                                       std::optional<OfficeId> office);
  uint64_t Format0Hash(const identity::RecordType& type, ByteView number,
                       std::optional<OfficeId> office = {}) const;

  // Records that, from now on, this attribute is imported from the register. Only the first call has an effect.
  absl::Status NoteAttributeIsRead(const identity::RecordType& type, std::string_view attribute);
  // Returns the record id from which on this attribute was imported, or the next free id if it is not imported yet.
  absl::StatusOr<RecordId> FirstIdWithAttribute(const identity::RecordType& type, std::string_view attribute);

  // Prefetches the stored statuses of one spelling of a number (Database::Expect).
  void Expect(const identity::RecordType& type, ByteView number, OfficeId office);

 private:
  uint64_t HashOfSpelling(const identity::RecordType& type, ByteView spelling,
                          std::optional<OfficeId> office) const;

  VaultWithRecords& vault_;
  Database& database_;
};

}  // namespace symbolon::office
