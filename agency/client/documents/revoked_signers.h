#pragma once
// Permanently stores, in files, the revocations of document signing keys that a verifier has received.

#include <absl/status/status.h>

#include <chrono>
#include <cstdint>
#include <map>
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

  bool Has(const api::RevokedSigner& signer, const Issuers& issuers) const;
  // Verifies and stores a signed revocation. A genuine revocation takes effect in this object even if its file cannot
  // be written.
  absl::Status Take(const Bytes& entry, const Issuers& issuers);

  // Whether the nodes were last asked for revocations at least that long ago.
  bool IsDue(std::chrono::seconds interval = std::chrono::hours(1)) const;
  // Records that the nodes have just been asked.
  void NoteAsked();

 private:
  std::string FileOf(uint64_t number) const;

  std::string folder_;
  std::map<uint64_t, Bytes> taken_;
  bool has_asked_ = false;
};

}  // namespace symbolon::documents
