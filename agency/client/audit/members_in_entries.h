#pragma once
// Collects the headers of the ledger entries that change the network's membership, from unverified entries on disk. An
// entry that cannot be applied is skipped. A later audit tells whether the ledger rejected it or it is damaged.

#include <vector>

#include "ledger/entries/entry_header.h"
#include "ledger/members/membership.h"

namespace symbolon {

class MembersInEntries {
 public:
  MembersInEntries(const ledger::Genesis& genesis, ByteView genesis_bytes)
      : membership_(ledger::MembershipAtGenesis(genesis, genesis_bytes)) {}

  void Add(const Bytes& header) {
    const auto decoded = ledger::DecodeEntryHeader(header);
    if (!decoded.ok() ||
        (decoded->kind != ledger::Kind::kGovernance && decoded->kind != ledger::Kind::kConfiguration)) {
      return;
    }
    auto next = ledger::Follow(membership_, header);
    if (!next.ok()) return;
    if (next->history.size() > membership_.history.size()) headers_.push_back(header);
    membership_ = *std::move(next);
  }
  const std::vector<Bytes>& headers() const { return headers_; }

 private:
  ledger::Membership membership_;
  std::vector<Bytes> headers_;
};

}  // namespace symbolon
