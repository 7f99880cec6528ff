#include "node/clients/list_copier.h"

#include <utility>

#include "base/sha256.h"
#include "base/status_macros.h"

namespace symbolon::node {

std::optional<absl::Status> ListCopier::Take(absl::StatusOr<Bytes> answer) {
  absl::Status taken = answer.status();
  if (taken.ok()) taken = wanted_.empty() ? TakeIndex(*answer) : TakeList(*std::move(answer));
  if (!taken.ok()) {
    wanted_.clear();
    return taken;
  }
  return wanted_.empty() ? std::optional(missed_) : std::nullopt;
}

absl::Status ListCopier::TakeIndex(ByteView bytes) {
  ASSIGN_OR_RETURN(const std::vector<ledger::HeldList> index, ledger::DecodeListIndex(bytes));
  const uint64_t version = clients_->registry_version();
  if (std::exchange(registry_version_, version) != version) needless_.clear();
  std::set<Digest> still_needless;
  for (const ledger::HeldList& held : index) {
    if (needless_.contains(held.digest)) {
      still_needless.insert(held.digest);
    } else if (!clients_->Has(held.digest)) {
      wanted_.push_back(held.digest);
    }
  }
  needless_ = std::move(still_needless);
  missed_ = absl::OkStatus();
  return absl::OkStatus();
}

absl::Status ListCopier::TakeList(Bytes bytes) {
  const Digest digest = wanted_.back();
  wanted_.pop_back();
  if (Sha256(bytes) != digest) return absl::DataLossError("it sent another client list than was asked for");
  absl::Status kept = clients_->Put(std::move(bytes));
  if (absl::IsUnavailable(kept)) {
    missed_ = std::move(kept);  // the lists of other agencies need not wait for it
    return absl::OkStatus();
  }
  if (!clients_->Has(digest)) needless_.insert(digest);
  // A bad list ends the round, so a liar costs this node one list in each.
  return kept;
}

}  // namespace symbolon::node
