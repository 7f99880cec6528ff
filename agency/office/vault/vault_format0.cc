// What a vault keeps for the records that come from format 0.

#include <fmt/format.h>

#include "base/status_macros.h"
#include "office/vault/vault.h"

namespace symbolon::office {

uint64_t Vault::Format0Hash(const identity::RecordType& type, ByteView number) const {
  return key_.NumberHash(fmt::format("format 0 {}:{}", type.name, number));
}

absl::StatusOr<std::optional<ledger::Status>> Vault::StatusInFormat0(const identity::RecordType& type,
                                                                     ByteView number) {
  ASSIGN_OR_RETURN(Statement get, database_->Use("SELECT value FROM settings WHERE name = 'format 0 ' || ?"));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, Format0Hash(type, number)).Step());
  if (!found) return std::nullopt;
  return static_cast<ledger::Status>(get.Integer(0));
}

absl::Status Vault::SetStatusInFormat0(const identity::RecordType& type, const std::vector<Bytes>& numbers,
                                       ledger::Status status) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  for (const Bytes& number : numbers) {
    ASSIGN_OR_RETURN(Statement set,
                     database_->Use("INSERT OR REPLACE INTO settings VALUES ('format 0 ' || ?, ?)"));
    RETURN_IF_ERROR(set.Bind(0, Format0Hash(type, number)).Bind(1, static_cast<uint64_t>(status)).Run());
  }
  return transaction.Commit();
}

}  // namespace symbolon::office
