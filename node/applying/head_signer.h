#pragma once
// Signs heads. A node never signs a smaller size after a larger one, nor two heads of one size, whatever crashes in
// between: each promise is durable before the signature exists.

#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <cstdint>
#include <string>

#include "base/ed25519.h"
#include "ledger/proofs/head.h"
#include "storage/disk/disk.h"
#include "storage/ledger/ledger_store.h"

namespace symbolon::node {

// Belongs to the apply thread.
class HeadSigner {
 public:
  // `stopped_file` says, across restarts, why this node signs nothing any more.
  HeadSigner(uint64_t self, const Digest& network, const SigningKey* log_key, storage::LedgerStore* store,
             storage::Disk* disk, std::string stopped_file);

  // OK, or why the node signs nothing any more.
  const absl::Status& stopped() const { return stopped_; }
  // For the rest of this process.
  void Stop(const std::string& why);
  // For ever: the ledger holds something that no node may vouch for. Durable when it returns OK.
  absl::Status StopForEver(const std::string& why);

  // The size of the newest head that this node has signed, in any of its lives.
  uint64_t signed_size() const { return store_->last_signed().size; }
  // To be called when the ledger has this size again after a start: what was signed must be the beginning of this
  // ledger. Else the node stops signing.
  void CheckContinues(uint64_t size, const Digest& ledger_root);

  absl::StatusOr<ledger::HeadSignature> Sign(const ledger::Head& head, uint64_t time_ms);

 private:
  const uint64_t self_;
  const Digest network_;
  const SigningKey* const log_key_;
  storage::LedgerStore* const store_;
  storage::Disk* const disk_;
  const std::string stopped_file_;
  absl::Status stopped_;
};

}  // namespace symbolon::node
