#pragma once
// The folder of an office, such as DIR/THA-DOPA/office-Chiang-Mai:
//
//   batch.key  tls.key  tls.csr  office-Chiang-Mai.request    first
//   tls.crt  client.toml                                      once the ledger has its key

#include <absl/status/statusor.h>

#include <string>

#include "client/offices/request.h"
#include "client/profile.h"
#include "provision/layout.h"

namespace symbolon::cli {

class OfficeFolder {
 public:
  // `prefix`: how the folder's name begins. Needs only the genesis in `network`, and writes nothing. AlreadyExists when the
  // folder has a profile, or is another office's.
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
  // Asks the network with this certificate for the id of the office's key. FailedPrecondition while it has none.
  absl::StatusOr<uint32_t> AskKeyId(const std::string& certificate_file) const;
  // Takes the certificate, and writes the profile. `vault`: empty for a new one in the folder.
  absl::Status Finish(const std::string& certificate_file, uint32_t key_id, const std::string& vault) const;

 private:
  OfficeFolder(Path folder, Path genesis, OfficeRequest request)
      : folder_(std::move(folder)), genesis_(std::move(genesis)), request_(std::move(request)) {}
  absl::StatusOr<std::string> ReadOwnCertificate(const std::string& file) const;

  Path folder_;
  Path genesis_;
  OfficeRequest request_;
};

}  // namespace symbolon::cli
