#pragma once
// Identifies a client from its TLS certificate, using the ledger and the agencies' signed client lists
// (docs/operating/clients.md). A "named client" is admitted by such a list instead of the ledger.

#include <absl/base/thread_annotations.h>

#include <atomic>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "api/authorities.h"
#include "api/client_lists.h"
#include "node/applying/applying.h"
#include "node/clients/held_lists.h"
#include "node/context.h"

namespace symbolon::node {

// Thread-safe.
class NamedClients final : public api::ClientLists {
 public:
  // `context` and `applying` must outlive this object.
  NamedClients(Context* context, const Applying* applying);
  absl::Status Load() { return held_.Load(); }

  // Removes superseded client lists if the network's membership has changed. Call it periodically, from one thread. It
  // may wait for the disk.
  void FollowMembers();
  // Call it once this node has fetched the lists that it missed while it was down. Until then, named clients are
  // refused.
  void SetCaughtUp() { caught_up_ = true; }
  bool caught_up() const { return caught_up_; }
  // Whether this node stores the client list with this hash.
  bool Has(const Digest& digest) const;
  uint64_t registry_version() const { return applying_->membership()->membership.version; }

  // ---- api::ClientLists
  absl::StatusOr<api::Caller> Identify(const Digest& key, std::string_view certificate,
                                       const std::optional<api::Caller>& registered) const override;
  absl::StatusOr<Bytes> Read(ByteView digest) const override;
  absl::Status Put(Bytes list) override;

 private:
  // Facts collected from all membership decisions since the network's founding.
  struct Past {
    MembershipViewPtr members;
    std::set<Digest> clients;                                 // all client keys that were ever registered
    std::map<std::pair<std::string, Bytes>, size_t> brought;  // the order in which agencies registered CAs
  };
  std::shared_ptr<const Past> PastOf(const MembershipViewPtr& members) const;
  // `claimants` are the agencies that list the certificate's key. Returns the claimants whose CA issued the
  // certificate, in the order in which they registered that CA.
  std::vector<std::string> IssuersOf(std::string_view certificate, const std::set<std::string>& claimants,
                                     const MembershipViewPtr& members) const;

  Context* const context_;
  const Applying* const applying_;
  HeldLists held_;
  std::atomic<bool> caught_up_{false};
  // The membership at the last call of FollowMembers.
  MembershipViewPtr followed_;

  mutable std::mutex mutex_;
  mutable std::shared_ptr<const Past> past_ ABSL_GUARDED_BY(mutex_);
  // Caches which CA in `authorities_` issued a certificate, or null. The key is a hash of the agency and the
  // certificate.
  mutable std::map<Digest, const api::AgencyAuthority*> issuers_ ABSL_GUARDED_BY(mutex_);
  mutable std::shared_ptr<const api::AgencyAuthorities> authorities_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace symbolon::node
