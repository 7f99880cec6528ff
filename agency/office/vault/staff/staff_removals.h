#pragma once
// Notes removed and added staff, so that a rollback of the database cannot let anybody in again (recovery/fallback.h).

#include <absl/status/statusor.h>

#include <string>

#include "office/vault/log/vault_with_log.h"

namespace symbolon::office {

class StaffRemovals {
 public:
  explicit StaffRemovals(VaultWithLog& vault);

  // These track removed and added staff, so that removals can be replayed after a rollback. The class Staff calls
  // them in its transactions. They do nothing for a vault in a file.
  absl::Status NoteRemoved(const std::string& name);
  absl::Status NoteAdded(const std::string& name);
  // Returns a key that stands for the passphrase of the person `name`, and differs from every person's name. Pass the
  // key to NoteRemoved when the passphrase is replaced, so that a rollback cannot make the old passphrase valid
  // again. Pass it to NoteAdded when the person is added.
  static std::string PassphraseTrackingKey(const std::string& name) { return name + "\npassphrase"; }
  // Tells whether a removal of this name is still pending because the vault lacked the name during the replay. Clears
  // the pending removal.
  absl::StatusOr<bool> TakeRemoval(const std::string& name);
  // Returns a hash that is the same in all backups of this vault. It ignores the case of Latin letters.
  absl::StatusOr<uint64_t> Hash(ByteView text);

 private:
  VaultWithLog& vault_;
  Settings settings_;
  Bytes salt_;
};

}  // namespace symbolon::office
