#pragma once
// Permanently stores, in files, the revocations of document signing keys that a verifier has received.

#include <absl/status/statusor.h>

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "api/revoked_signer.h"
#include "client/documents/issuers.h"

namespace symbolon::documents {

inline constexpr char kSignerRevoked[] = "signer_revoked";  // an error reason (base/error_reason.h)
// The file name extension of a stored revocation.
inline constexpr char kRevokedEnding[] = ".revoked";

// Not thread-safe. Several programs may share the folder.
class RevokedSigners {
 public:
  explicit RevokedSigners(std::string folder) : folder_(std::move(folder)) {}

  // An error means that a stored revocation cannot be read, and that this object has not asked the nodes either.
  absl::StatusOr<bool> Has(const api::RevokedSigner& signer, const Issuers& issuers) const;
  // Verifies and stores a signed revocation. A genuine one takes effect in this process even if its file cannot be
  // written. Fails with InvalidArgument only if it is not genuine.
  absl::Status Take(const Bytes& entry, const Issuers& issuers);

  // Whether the nodes were last asked for revocations at least that long ago.
  bool IsDue(std::chrono::seconds interval = std::chrono::hours(1)) const;
  // Records that the nodes have just been asked, and that Take has got their answers. Other programs learn of that only
  // if all answers were stored.
  void NoteAsked();

 private:
  std::string FileOf(uint64_t number) const;

  std::string folder_;
  std::map<uint64_t, Bytes> taken_;
  bool has_stored_all_ = true;
  std::optional<std::chrono::steady_clock::time_point> asked_;  // by this object
};

}  // namespace symbolon::documents
