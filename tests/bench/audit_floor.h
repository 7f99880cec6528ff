#pragma once
// The hashing and the signature checks that no audit can do without.

#include <cstdint>
#include <map>
#include <vector>

#include "ledger/entries/decoded_entry.h"
#include "ledger/members/registry.h"

namespace symbolon::bench {

class AuditFloor {
 public:
  // One more entry. `registry`: has the issuers' keys.
  void Count(const ledger::DecodedEntry& entry, size_t header_size, const ledger::Registry& registry);
  // Does all of it: as many SHA-256 of the same sizes, each tree node once, and the same Ed25519 verifications. Processor
  // seconds of this thread.
  double Run();

  uint64_t attestations() const { return attestations_; }
  uint64_t hashes() const;
  uint64_t signatures() const { return signatures_.size(); }
  bool all_valid() const { return valid_ == signatures_.size(); }

 private:
  struct Signed {
    PublicKey key;
    Bytes message;
    Signature signature;
  };
  std::map<size_t, uint64_t> hashes_;  // how many of which size
  std::vector<Signed> signatures_;
  uint64_t attestations_ = 0;
  uint64_t valid_ = 0;
};

}  // namespace symbolon::bench
