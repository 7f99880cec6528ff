#pragma once
// Whose certificates a node or mirror accepts, as the registry changes and as time passes (docs/operating/authorities.md).

#include <absl/base/thread_annotations.h>
#include <absl/status/status.h>

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <span>
#include <string>
#include <vector>

#include "api/authorities.h"
#include "base/tls_identity.h"
#include "ledger/members/membership.h"
#include "node/config.h"
#include "node/runtime.h"

namespace symbolon::node {

// Thread-safe. It knows the genesis until Follow is called.
class Authorities {
 public:
  // The CAs that may have issued this node's own certificate.
  struct Own {
    std::string present;           // PEM
    std::string counting;          // PEM: the present one, and former ones that still count
    uint64_t former_until_ms = 0;  // when the last former CA stops counting; 0: none counts
    bool operator==(const Own&) const = default;
  };

  // `config`, `files` and `runtime` must outlive it.
  Authorities(const Config* config, const NodeFiles* files, Runtime* runtime);

  // Takes the members as this node has applied them, with the headers of their history. Cheap when there is nothing new.
  // Call it periodically, so that former authorities expire.
  void Follow(const ledger::Membership& applied, std::span<const Bytes> headers);

  // A node that lags behind cannot be called by one whose authority it does not know, which may be the leader. So it asks
  // that node for the entries after AskAfter(). The authorities in decisions that the stewards have signed are let in until
  // this node has applied as many itself. InvalidArgument: the entries do not follow.
  uint64_t AskAfter(uint64_t node) const;
  absl::Status Learn(uint64_t node, std::span<const Bytes> headers);

  // Returns the CAs as this node has applied them. A new pointer means a change, or that a former CA has expired.
  std::shared_ptr<const api::AgencyAuthorities> known() const { return known_.Get(); }
  // Returns the CAs of this node's agency. As with known(), a new pointer means a change.
  std::shared_ptr<const Own> own() const { return own_.Get(); }
  // Returns the CAs by which the gRPC port verifies its callers.
  const LiveAuthorities& of_callers() const { return of_callers_; }
  // Whether a web port that shows this chain (PEM) is a member's: it has a node's key, or a certificate of an agency.
  bool IsMembersServer(const std::string& chain) const;

 private:
  struct Shown {
    ledger::Membership membership;
    std::vector<Bytes> headers;  // the headers that this node has not applied yet
  };

  Shown ShownBy(uint64_t node) const ABSL_LOCKS_EXCLUDED(mutex_);
  void Renew() ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);

  const Config* const config_;
  const NodeFiles* const files_;
  Runtime* const runtime_;
  const std::vector<Bytes> in_file_;  // the configuration's `authorities`; its own agency's first

  mutable std::mutex mutex_;
  ledger::Membership applied_ ABSL_GUARDED_BY(mutex_);
  std::map<uint64_t, Shown> shown_
      ABSL_GUARDED_BY(mutex_);  // by node: one may lie about where a decision stands
  uint64_t renewed_at_ms_ ABSL_GUARDED_BY(mutex_) = 0;
  uint64_t next_end_ms_ ABSL_GUARDED_BY(mutex_) = api::AgencyAuthority::kNoEnd;
  Live<api::AgencyAuthorities> known_;
  Live<Own> own_;
  LiveAuthorities of_callers_;
};

}  // namespace symbolon::node
