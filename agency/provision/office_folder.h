#pragma once
// Creates the folder of an office, such as DIR/THA-DOPA/office-Chiang-Mai, in two steps:
//
// MakeKeys writes batch.key (which signs the office's records), tls.key, tls.csr and office-Chiang-Mai.request.
// Finish adds tls.crt and the profile client.toml, once the batch key is registered on the ledger.

#include <absl/status/statusor.h>

#include <string>

#include "client/offices/request.h"
#include "client/profile/profile.h"
#include "provision/layout.h"

namespace symbolon::cli {

class OfficeFolder {
 public:
  // Locates the office's folder, whose name begins with `prefix`, and writes nothing. `network` needs to contain only
  // the genesis file. Fails with AlreadyExists if the folder has a profile, or belongs to another office.
  static absl::StatusOr<OfficeFolder> At(const Path& network, const std::string& agency,
                                         const std::string& name, const std::string& prefix);
  static std::string FolderName(const std::string& name, const std::string& prefix);

  const std::string& name() const { return request_.name; }
  bool has_keys() const { return request_.batch_key != PublicKey{}; }
  const PublicKey& batch_key() const { return request_.batch_key; }
  std::string request_file() const { return folder_ / (folder_.filename().string() + ".request"); }
  std::string profile_file() const { return folder_ / "client.toml"; }

  // Makes the keys and the request, unless they exist. `token` is the PKCS #11 token for the batch key, or empty.
  absl::Status MakeKeys(const std::string& token);
  // Connects with this TLS certificate, and asks the network for the id of the office's batch key. Fails with
  // FailedPrecondition until the key is registered.
  absl::StatusOr<uint32_t> AskKeyId(const std::string& certificate_file) const;
  // Installs the certificate, and writes the profile. If `vault` is empty, the profile names a new vault in the
  // folder.
  absl::Status Finish(const std::string& certificate_file, uint32_t key_id, const std::string& vault) const;

 private:
  OfficeFolder(Path folder, Path genesis, OfficeRequest request)
      : folder_(std::move(folder)), genesis_(std::move(genesis)), request_(std::move(request)) {}
  // Reads a certificate, and fails unless it certifies this office's TLS key.
  absl::StatusOr<std::string> ReadOwnCertificate(const std::string& file) const;

  Path folder_;
  Path genesis_;
  OfficeRequest request_;
};

}  // namespace symbolon::cli
