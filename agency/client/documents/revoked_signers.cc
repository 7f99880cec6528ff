#include "client/documents/revoked_signers.h"

#include <fmt/format.h>

#include <chrono>
#include <filesystem>

#include "base/status_macros.h"
#include "files/atomic_file.h"

namespace symbolon::documents {

std::string RevokedSigners::FileOf(uint64_t number) const {
  return fmt::format("{}/{}{}", folder_, number, kRevokedEnding);
}

bool RevokedSigners::Has(const api::RevokedSigner& signer, const Issuers& issuers) const {
  const auto taken = taken_.find(signer.Number());
  const absl::StatusOr<Bytes> entry =
      taken != taken_.end() ? taken->second
                            : files::ReadWholeFile(FileOf(signer.Number()), api::kMaxRevokedSignerBytes);
  if (!entry.ok()) return false;
  const absl::StatusOr<api::RevokedSigner> read = api::ReadRevokedSigner(*entry, issuers.History());
  return read.ok() && *read == signer;
}

absl::Status RevokedSigners::Take(const Bytes& entry, const Issuers& issuers) {
  ASSIGN_OR_RETURN(const api::RevokedSigner signer, api::ReadRevokedSigner(entry, issuers.History()));
  taken_[signer.Number()] = entry;
  const std::string file = FileOf(signer.Number());
  if (files::ReadWholeFile(file, api::kMaxRevokedSignerBytes).value_or("") == entry) return absl::OkStatus();
  RETURN_IF_ERROR(files::CreateDirectories(folder_));
  return files::WriteFileAtomically(file, entry);
}

// A clock that was set back must not keep it from asking.
bool RevokedSigners::IsDue(std::chrono::seconds interval) const {
  std::error_code never;
  const auto asked = std::filesystem::last_write_time(folder_ + "/asked", never);
  if (never) return !has_asked_;
  return std::chrono::abs(std::filesystem::file_time_type::clock::now() - asked) >= interval;
}

void RevokedSigners::NoteAsked() {
  has_asked_ = true;
  const std::string file = folder_ + "/asked";
  if (!files::CreateDirectories(folder_).ok() || !files::WriteFileAtomically(file, "").ok()) return;
  std::error_code ignored;
  std::filesystem::last_write_time(file, std::filesystem::file_time_type::clock::now(), ignored);
}

}  // namespace symbolon::documents
