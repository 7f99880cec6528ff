#include "cli/network/tls_key.h"

#include <fmt/format.h>

#include "api/certificate_checks.h"
#include "api/signing_request.h"
#include "base/status_macros.h"
#include "cli/network/certificates.h"
#include "files/atomic_file.h"
#include "files/key_file.h"

namespace symbolon::cli {

absl::StatusOr<api::GeneratedAuthority> ReadExistingAuthority(const std::string& certificate_file,
                                                              const std::string& key_file, int64_t now_s) {
  ASSIGN_OR_RETURN(const std::string text, files::ReadWholeFile(certificate_file, kMaxPemBytes));
  const auto issuing = api::AuthorityIn(text, now_s);
  if (!issuing.ok()) return Annotate(issuing.status(), certificate_file);
  api::GeneratedAuthority authority;
  ASSIGN_OR_RETURN(authority.certificate, api::CertificatePem(*issuing));
  if (key_file.empty()) return authority;
  RETURN_IF_ERROR(files::CheckPrivate(key_file));
  ASSIGN_OR_RETURN(authority.private_key, files::ReadWholeFile(key_file, kMaxPemBytes));
  TlsIdentity pair;
  pair.certificate_chain = authority.certificate;
  pair.private_key = authority.private_key;
  RETURN_IF_ERROR(Annotate(api::CheckKeyBelongsTo(pair), key_file));
  return authority;
}

absl::StatusOr<api::GeneratedAuthority> AuthorityOfAgency(const Path& network, const std::string& agency) {
  const Path folder = AuthorityDir(network, agency);
  if (files::FileExists((folder / "ca.key").string()) ||
      !files::FileExists(PreparedFile(network, agency).string())) {
    return ReadAuthority(folder);
  }
  return ReadExistingAuthority((folder / "ca.crt").string(), "", static_cast<int64_t>(NowMs() / 1000));
}

absl::StatusOr<Digest> MakeTlsKey(const Path& folder, const api::GeneratedAuthority& authority,
                                  const api::CertificateRequest& request) {
  if (!authority.private_key.empty()) return IssueInto(folder, authority, request);
  RETURN_IF_ERROR(files::CreateDirectories(folder.string(), 0750));
  ASSIGN_OR_RETURN(const api::GeneratedRequest made,
                   api::MakeSigningRequest(request.common_name, request.dns_names));
  RETURN_IF_ERROR(files::WriteFileAtomically((folder / "tls.key").string(), made.private_key, 0600));
  RETURN_IF_ERROR(files::WriteFileAtomically((folder / "tls.csr").string(), made.request));
  return made.spki_digest;
}

std::string CertificateToFetch(const Path& folder) {
  const std::string certificate = (folder / "tls.crt").string();
  if (files::FileExists(certificate)) return "";
  return fmt::format("have your authority sign {}, and save the certificate as {}",
                     (folder / "tls.csr").string(), certificate);
}

}  // namespace symbolon::cli
