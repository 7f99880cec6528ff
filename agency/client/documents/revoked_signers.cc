#include "client/documents/revoked_signers.h"

#include <fmt/format.h>

#include <chrono>
#include <filesystem>

#include "base/status_macros.h"
#include "client/kept_files.h"
#include "files/atomic_file.h"

namespace symbolon::documents {

std::string RevokedSigners::FileOf(uint64_t number) const {
  return fmt::format("{}/{}{}", folder_, number, kRevokedEnding);
}

absl::StatusOr<bool> RevokedSigners::Has(const api::RevokedSigner& signer, const Issuers& issuers) const {
  const auto taken = taken_.find(signer.Number());
  const absl::StatusOr<std::optional<Bytes>> entry =
      taken != taken_.end() ? std::optional(taken->second)
                            : ReadKeptFile(FileOf(signer.Number()), api::kMaxRevokedSignerBytes);
  if (!entry.ok() && !asked_) return entry.status();
  if (!entry.ok() || !*entry) return false;
  const absl::StatusOr<api::RevokedSigner> read = api::ReadRevokedSigner(**entry, issuers.History());
  return read.ok() && *read == signer;
}

absl::Status RevokedSigners::Take(const Bytes& entry, const Issuers& issuers) {
  ASSIGN_OR_RETURN(const api::RevokedSigner signer, api::ReadRevokedSigner(entry, issuers.History()));
  taken_[signer.Number()] = entry;
  const std::string file = FileOf(signer.Number());
  if (files::ReadWholeFile(file, api::kMaxRevokedSignerBytes).value_or("") == entry) return absl::OkStatus();
  absl::Status kept = KeepFile(file, entry);
  has_stored_all_ = has_stored_all_ && kept.ok();
  return kept;
}

// A clock that was set back must not keep it from asking.
bool RevokedSigners::IsDue(std::chrono::seconds interval) const {
  if (asked_ && std::chrono::steady_clock::now() - *asked_ < interval) return false;
  std::error_code never;
  const auto asked = std::filesystem::last_write_time(folder_ + "/asked", never);
  return never || std::chrono::abs(std::filesystem::file_time_type::clock::now() - asked) >= interval;
}

void RevokedSigners::NoteAsked() {
  asked_ = std::chrono::steady_clock::now();
  if (!has_stored_all_) return;
  const std::string file = folder_ + "/asked";
  if (!files::CreateDirectories(folder_).ok() || !files::WriteFileAtomically(file, "").ok()) return;
  std::error_code ignored;
  std::filesystem::last_write_time(file, std::filesystem::file_time_type::clock::now(), ignored);
}

}  // namespace symbolon::documents
