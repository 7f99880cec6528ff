#pragma once
// Computes the keyed hashes under which a vault stores register numbers and persons.

#include <atomic>
#include <optional>
#include <string>

#include "identity/record.h"
#include "office/model/organization.h"
#include "office/rules/jurisdiction.h"
#include "office/vault/base/vault_key.h"
#include "office/vault/log/office_log.h"

namespace symbolon::office {

// The class is thread-safe. Without an argument, the office is that of the log's actor.
class RecordHashes {
 public:
  RecordHashes(const VaultKey& key, const OfficeLog& log) : key_(key), log_(log) {}

  uint64_t NumberKey(const identity::RecordType& type, ByteView number,
                     std::optional<OfficeId> office = {}) const;
  // Returns the text whose hash is the NumberKey.
  std::string NumberText(const identity::RecordType& type, ByteView number,
                         std::optional<OfficeId> office) const;
  std::optional<uint64_t> PersonKey(const identity::Record& record) const;
  // Names the scope in which a number is unique: "birth", or "birth@12" for office 12 if such numbers repeat.
  std::string NumberRange(const identity::RecordType& type, std::optional<OfficeId> office) const;
  // Tells whether different offices may use the same numbers for this type (OfficePolicy::local_types).
  bool HasLocalNumbers(const identity::RecordType& type) const { return (local_types_ & TypeBit(type)) != 0; }
  void set_local_types(uint64_t types) { local_types_ = types; }

 private:
  const VaultKey& key_;
  const OfficeLog& log_;
  std::atomic<uint64_t> local_types_ = 0;
};

}  // namespace symbolon::office
