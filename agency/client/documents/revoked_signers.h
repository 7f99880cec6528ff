#pragma once
// The revoked document signers that a verifier has learned of. They are kept in files, and never forgotten.

#include <absl/status/status.h>

#include <cstdint>
#include <map>
#include <string>

#include "api/revoked_signer.h"
#include "client/documents/issuers.h"

namespace symbolon::documents {

inline constexpr char kSignerRevoked[] = "signer_revoked";  // the reason of an error
inline constexpr char kRevokedEnding[] = ".revoked";

// Not thread-safe. Several programs may share the folder.
class RevokedSigners {
 public:
  explicit RevokedSigners(std::string folder) : folder_(std::move(folder)) {}

  bool Has(const api::RevokedSigner& signer, const Issuers& issuers) const;
  // If the entry is genuine, this object knows it from now on, also when its file cannot be written.
  absl::Status Take(const Bytes& entry, const Issuers& issuers);

  // Whether the nodes were last asked more than a status list's `ttl` ago.
  bool IsDue() const;
  void NoteAsked();

 private:
  std::string FileOf(uint64_t number) const;

  std::string folder_;
  std::map<uint64_t, Bytes> taken_;
  bool has_asked_ = false;
};

}  // namespace symbolon::documents
