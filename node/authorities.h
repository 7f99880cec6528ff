#pragma once
// Tracks which CAs a node or mirror trusts, as the member registry changes and replaced CAs expire
// (docs/operating/authorities.md).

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

// Thread-safe. Until Follow is called, it uses the membership at the network's founding.
class Authorities {
 public:
  // The CAs that may have issued this node's own certificate.
  struct Own {
    std::string present;           // the agency's current CA, in PEM
    std::string counting;          // the current CA and the former CAs that are still accepted, in PEM
    uint64_t former_until_ms = 0;  // when the last former CA stops being accepted; 0 if none is accepted
    bool operator==(const Own&) const = default;
  };

  // `config`, `files` and `runtime` must outlive this object.
  Authorities(const Config* config, const NodeFiles* files, Runtime* runtime);

  // Updates the CAs from the membership that this node has applied. `headers` are the ledger entry headers of all
  // membership changes. Call it periodically, so that former CAs expire. It is cheap if nothing has changed.
  void Follow(const ledger::Membership& applied, std::span<const Bytes> headers);

  // A lagging node rejects calls from a peer, possibly the leader, whose new CA it does not know yet. So it asks that
  // peer for the membership entries after the index AskAfter(), and passes them to Learn(). CAs from validly signed
  // decisions are then trusted provisionally, until this node has applied as many decisions itself. Learn fails with
  // InvalidArgument if the entries do not continue the known history.
  uint64_t AskAfter(uint64_t node) const;
  absl::Status Learn(uint64_t node, std::span<const Bytes> headers);

  // Returns all agencies' CAs according to the ledger entries that this node has applied. The pointer changes when the
  // CAs change or a former CA expires.
  std::shared_ptr<const api::AgencyAuthorities> known() const { return known_.Get(); }
  // Returns the CAs of this node's agency. The pointer changes when these CAs change.
  std::shared_ptr<const Own> own() const { return own_.Get(); }
  // Returns the CAs by which the gRPC port verifies its callers.
  const LiveAuthorities& of_callers() const { return of_callers_; }
  // Whether an HTTPS server with this chain (PEM) belongs to a member: it has a node's key, or a certificate from an
  // agency's CA.
  bool IsMembersServer(const std::string& chain) const;

 private:
  // The membership according to the entries that one peer has sent.
  struct Shown {
    ledger::Membership membership;
    std::vector<Bytes> headers;  // the headers that this node has not applied yet
  };

  Shown ShownBy(uint64_t node) const ABSL_LOCKS_EXCLUDED(mutex_);
  // Recomputes `own_` and `of_callers_`.
  void Renew() ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);

  const Config* const config_;
  const NodeFiles* const files_;
  Runtime* const runtime_;
  const std::vector<Bytes> in_file_;  // the CAs from the setting `authorities`, with this agency's CA first

  mutable std::mutex mutex_;
  ledger::Membership applied_ ABSL_GUARDED_BY(mutex_);
  // Kept separately for each peer, because a peer may lie about a decision's position in the ledger.
  std::map<uint64_t, Shown> shown_ ABSL_GUARDED_BY(mutex_);
  uint64_t renewed_at_ms_ ABSL_GUARDED_BY(mutex_) = 0;
  uint64_t next_end_ms_ ABSL_GUARDED_BY(mutex_) = api::AgencyAuthority::kNoEnd;
  Live<api::AgencyAuthorities> known_;
  Live<Own> own_;
  LiveAuthorities of_callers_;
};

}  // namespace symbolon::node
