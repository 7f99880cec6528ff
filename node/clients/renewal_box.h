#pragma once
// A mailbox for renewing TLS certificates. It stores a client's request until the CA's operator fetches it, and the new
// certificate until the client fetches it. Each key has two files in the data folder's renewals/. The node's
// certificate is renewed in the same way.

#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "api/renewals.h"
#include "node/context.h"

namespace symbolon::node {

class RenewalBox final : public api::Renewals {
 public:
  // Both arguments must outlive this object. `callers` decides which clients are admitted.
  RenewalBox(Context* context, const api::Backend* callers) : context_(context), callers_(callers) {}

  absl::StatusOr<std::string> Renew(const api::Caller& caller, const Digest& key,
                                    const api::Renewal& renewal) override;
  absl::StatusOr<std::vector<api::Renewal>> List(const api::Caller& caller) override;
  absl::Status Put(const api::Caller& caller, const std::string& chain) override;

 private:
  std::string FolderOf(const std::string& agency) const;
  // Returns the agency's current CA certificate as PEM.
  absl::StatusOr<std::string> PresentAuthority(const std::string& agency) const;
  std::optional<api::Renewal> ReadRequest(const std::string& file) const;
  bool IsAdmitted(const std::string& certificate, const std::string& agency) const;
  int64_t NowSeconds() const { return static_cast<int64_t>(context_->runtime->WallMilliseconds() / 1000); }

  Context* const context_;
  const api::Backend* const callers_;
  std::mutex files_;
};

}  // namespace symbolon::node
