#pragma once
// The service Verifier of proto/service/service.proto.

#include <absl/status/status.h>

#include "client/offline/post_link.h"
#include "serve/internal/checkers.h"
#include "serve/internal/messages.h"
#include "serve/internal/stored_replies.h"
#include "serve/service.h"

namespace symbolon::serve::internal {

// Thread-safe.
class VerifierCalls {
 public:
  // `fixed` is the part of the state that never changes. `replies` must outlive this.
  VerifierCalls(const ServiceOptions& options, pb::State fixed, StoredReplies& replies);

  absl::Status Verify(const pb::VerifyRequest& request, pb::Verdict& reply);
  absl::Status VerifyMany(const pb::VerifyManyRequest& request, pb::VerifyManyReply& reply);
  absl::Status CheckList(const pb::CheckListRequest& request, pb::CheckListReply& reply);
  absl::Status LookUp(const pb::LookUpRequest& request, pb::LookUpReply& reply);
  absl::Status AskWallet(const pb::AskWalletRequest& request, pb::WalletInvitation& reply);
  absl::Status VerifyWallet(const pb::WalletTicket& request, pb::VerifyWalletReply& reply);
  absl::Status GetState(const pb::GetStateRequest& request, pb::State& reply);

  offline::LinkState link() const { return link_.state(); }

 private:
  CheckOptions OptionsFor(const pb::VerifyRequest& request) const;
  absl::Status VerifyPassport(const pb::VerifyRequest& request, pb::Verdict& reply);

  const ServiceOptions options_;
  const pb::State fixed_;
  StoredReplies& replies_;
  offline::PostLink link_;
  Checkers for_codes_;
  Checkers for_asking_;  // other states may be slow to answer
  Turns for_wallets_{"calls about wallets", kWalletCallsAtOnce, kWalletCallsAtOnce};  // and so may the front
};

}  // namespace symbolon::serve::internal
