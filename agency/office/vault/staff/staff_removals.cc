#include "office/vault/staff/staff_removals.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include "base/encoding.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/records/recovery_notes.h"

namespace symbolon::office {

StaffRemovals::StaffRemovals(VaultWithLog& vault) : vault_(vault), settings_(vault.storage().database()) {}

// The log's first hash is sealed in the vault. Unlike the key, it is the same in all backups.
absl::StatusOr<uint64_t> StaffRemovals::Hash(ByteView text) {
  if (salt_.empty()) {
    ASSIGN_OR_RETURN(const std::vector<LogLine> lines, vault_.log().Read(1, 1));
    salt_ = View(lines[0].hash);
  }
  const Digest hash = Sha256(salt_ + absl::AsciiStrToLower(std::string(text)));
  return Reader(View(hash), "hash").U64("start");
}

absl::Status StaffRemovals::NoteRemoved(const std::string& name) {
  if (!vault_.is_on_server()) return absl::OkStatus();
  ASSIGN_OR_RETURN(const uint64_t hash, Hash(name));
  const uint64_t now_ms = NowMs();
  RETURN_IF_ERROR(settings_.Set(fmt::format("removed {}", hash), now_ms));
  return AddErasures({fmt::format("removed:{}:{}", hash, now_ms)}, vault_.erasures_file());
}

// A server that rejoins late must not remove somebody who has got the name since the recovery.
absl::Status StaffRemovals::NoteAdded(const std::string& name) {
  ASSIGN_OR_RETURN(const bool was_recovered, settings_.Has("recovery ended"));
  if (!was_recovered) return absl::OkStatus();
  ASSIGN_OR_RETURN(const uint64_t hash, Hash(name));
  RETURN_IF_ERROR(TakeRemoval(name).status());
  return settings_.Set(fmt::format("added {}", hash), NowMs());
}

absl::StatusOr<bool> StaffRemovals::TakeRemoval(const std::string& name) {
  ASSIGN_OR_RETURN(const uint64_t hash, Hash(name));
  ASSIGN_OR_RETURN(const bool is_barred, settings_.Has(fmt::format("barred {}", hash)));
  if (is_barred) RETURN_IF_ERROR(settings_.Remove(fmt::format("barred {}", hash)));
  return is_barred;
}

}  // namespace symbolon::office
