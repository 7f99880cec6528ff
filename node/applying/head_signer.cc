#include "node/applying/head_signer.h"

#include <fmt/format.h>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"

namespace symbolon::node {

HeadSigner::HeadSigner(uint64_t self, const Digest& network, const SigningKey* log_key,
                       storage::LedgerStore* store, storage::Disk* disk, std::string stopped_file)
    : self_(self),
      network_(network),
      log_key_(log_key),
      store_(store),
      disk_(disk),
      stopped_file_(std::move(stopped_file)) {
  if (!disk_->Exists(stopped_file_)) return;
  const auto why = disk_->Read(stopped_file_, 4096);
  if (absl::IsNotFound(why.status())) return;  // Exists also says yes after a disk error.
  Stop(why.ok() ? *why : std::string(why.status().message()));
}

void HeadSigner::Stop(const std::string& why) {
  stopped_ = absl::FailedPreconditionError("signs no heads: " + why);
}

absl::Status HeadSigner::StopForEver(const std::string& why) {
  Stop(why);
  return disk_->Replace(stopped_file_, why, 0600);
}

// The log may have lost its end in a crash, and another leader may have put other entries there.
void HeadSigner::CheckContinues(uint64_t size, const Digest& ledger_root) {
  const storage::SignedTree before = store_->last_signed();
  if (size != before.size || size == 0 || ledger_root == before.root) return;
  Stop(fmt::format(
      "it signed the ledger root {} for {} entries, and they now lead to {}: the ledger has forked, or "
      "this node's data is damaged",
      ToHex(before.root), size, ToHex(ledger_root)));
}

absl::StatusOr<ledger::HeadSignature> HeadSigner::Sign(const ledger::Head& head, uint64_t time_ms) {
  RETURN_IF_ERROR(stopped_);
  const Bytes bytes = ledger::EncodeHead(network_, head);
  RETURN_IF_ERROR(store_->RecordSigned({head.size, head.ledger_root, Sha256(bytes)}));
  const ledger::HeadSignature signature = ledger::SignHead(bytes, self_, time_ms, *log_key_);
  RETURN_IF_ERROR(Annotate(log_key_->Failure(), "the log key cannot sign"));
  return signature;
}

}  // namespace symbolon::node
