#include "cli/network/certificates.h"

#include <utility>

#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "files/key_file.h"

namespace symbolon::cli {

using files::WriteFileAtomically;

absl::StatusOr<api::GeneratedAuthority> ReadAuthority(const Path& folder) {
  const std::string key = (folder / "ca.key").string();
  RETURN_IF_ERROR(files::CheckPrivate(key));
  api::GeneratedAuthority authority;
  ASSIGN_OR_RETURN(authority.certificate, files::ReadWholeFile((folder / "ca.crt").string(), kMaxPemBytes));
  ASSIGN_OR_RETURN(authority.private_key, files::ReadWholeFile(key, kMaxPemBytes));
  return authority;
}

absl::StatusOr<Digest> IssueInto(const Path& folder, const api::GeneratedAuthority& authority,
                                 api::CertificateRequest request) {
  RETURN_IF_ERROR(files::CreateDirectories(folder.string(), 0750));
  request.client = true;
  ASSIGN_OR_RETURN(const api::GeneratedCertificate made, api::IssueCertificate(authority, request));
  RETURN_IF_ERROR(WriteFileAtomically((folder / "tls.crt").string(), made.identity.certificate_chain, 0644));
  RETURN_IF_ERROR(WriteFileAtomically((folder / "tls.key").string(), made.identity.private_key, 0600));
  return made.spki_digest;
}

absl::StatusOr<int64_t> RenewFile(const Path& file, const Path& authority, const std::string& dns_name,
                                  int64_t now_s) {
  const Path beside = std::filesystem::absolute(file).parent_path().parent_path() / "authority";
  const auto issuer = ReadAuthority(authority.empty() ? beside : authority);
  if (!issuer.ok()) return Annotate(issuer.status(), "name the authority's folder with --authority");
  ASSIGN_OR_RETURN(const std::string old, files::ReadWholeFile(file.string(), kMaxPemBytes));
  const auto renewed = api::RenewCertificate(*issuer, old, dns_name, now_s);
  if (!renewed.ok()) return Annotate(renewed.status(), file.string());
  RETURN_IF_ERROR(WriteFileAtomically(file.string(), *renewed, 0644));
  return api::CertificateExpiry(*renewed);
}

}  // namespace symbolon::cli
