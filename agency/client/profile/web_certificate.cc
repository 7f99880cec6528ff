#include "client/profile/web_certificate.h"

#include <filesystem>
#include <utility>

#include "api/tls.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "files/atomic_file.h"

namespace symbolon {

absl::StatusOr<TlsIdentity> ReadWebCertificate(const std::string& file, const std::string& key_file) {
  TlsIdentity identity;
  if (file.empty()) return identity;
  ASSIGN_OR_RETURN(identity.certificate_chain, files::ReadWholeFile(file, kMaxPemBytes));
  ASSIGN_OR_RETURN(identity.private_key, files::ReadWholeFile(key_file, kMaxPemBytes));
  RETURN_IF_ERROR(Annotate(api::CheckKeyBelongsTo(identity), file));
  return identity;
}

absl::StatusOr<std::unique_ptr<PeriodicTask>> FollowWebCertificate(const std::string& file,
                                                                   const std::string& key_file,
                                                                   LiveIdentity identity, const Note& note) {
  auto read = [file, key_file,
               shown = std::move(identity)](const absl::Notification&) mutable -> absl::Status {
    ASSIGN_OR_RETURN(TlsIdentity found, ReadWebCertificate(file, key_file));
    if (found != *shown.Get()) shown.Renew(std::move(found));
    return absl::OkStatus();
  };
  RETURN_IF_ERROR(read(absl::Notification()));
  // A pipe can be read only once.
  std::error_code error;
  if (!std::filesystem::is_regular_file(file, error) || !std::filesystem::is_regular_file(key_file, error))
    return nullptr;
  return std::make_unique<PeriodicTask>("renewing the TLS certificate", absl::Seconds(1), absl::Seconds(1),
                                        read, note);
}

}  // namespace symbolon
