#pragma once
// Handlers for the methods of the gRPC service Verifier (proto/service/service.proto).

#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include "app/verifying/file_papers.h"
#include "app/verifying/papers.h"
#include "client/offline/post_link.h"
#include "serve/internal/call.h"
#include "serve/internal/limits.h"
#include "serve/internal/messages.h"
#include "serve/internal/turns.h"

namespace symbolon::serve::internal {

// The error of a service that has never reached a node.
absl::Status NoTrustDataError();

// Thread-safe.
class VerifierCalls {
 public:
  // `fixed` is the constant part of GetState's reply. The constructor makes `application` start syncing with its node.
  // `application` must outlive this object.
  VerifierCalls(ServiceOptions options, pb::State fixed, app::Application& application);

  absl::Status Verify(Call& call, const pb::VerifyRequest& request, pb::Verdict& reply);
  absl::Status VerifyParty(Call& call, const pb::VerifyPartyRequest& request, pb::Verdict& reply);
  absl::Status VerifyMany(Call& call, const pb::VerifyManyRequest& request, pb::VerifyManyReply& reply);
  absl::Status CheckList(Call& call, const pb::CheckListRequest& request, pb::CheckListReply& reply);
  absl::Status LookUp(Call& call, const pb::LookUpRequest& request, pb::LookUpReply& reply);
  absl::Status AskWallet(Call& call, const pb::AskWalletRequest& request, pb::WalletInvitation& reply);
  absl::Status VerifyWallet(Call& call, const pb::WalletTicket& request, pb::VerifyWalletReply& reply);
  absl::Status GetState(pb::State& reply);

  // post_link() returns the object that syncs with the node in the background. link() returns that object's state.
  const offline::PostLink& post_link() const { return link_; }
  offline::LinkState link() const { return link_.state(); }

 private:
  app::PaperRequest PaperOf(const pb::VerifyRequest& request) const;
  // Checks a request that has no file.
  absl::StatusOr<CheckedPaper> CheckPaper(Call& call, const pb::VerifyRequest& request);
  absl::Status VerifyFile(Call& call, const pb::VerifyRequest& request, pb::Verdict& reply);
  absl::StatusOr<std::vector<app::PaperInFile>> ReadFile(Call& call, const std::string& file);
  // Adds the papers to `party`, and checks it.
  absl::Status CheckParty(Call& call, app::VerifyParty party,
                          const google::protobuf::RepeatedPtrField<pb::Paper>& papers, pb::Verdict& reply);
  // Waits for a slot in `turns`, and calls the operation.
  template <typename Operation>
  absl::StatusOr<typename Operation::Reply> Check(Call& call, Turns& turns, const Operation& request);

  const ServiceOptions options_;
  const pb::State fixed_;
  const app::PostOptions post_;
  const offline::PostLink& link_;
  // The concurrency limit for checks of QR codes.
  Turns for_codes_;
  // Passports, traveller lists and look-ups have a separate limit, because other states may be slow to answer.
  Turns for_other_states_;
  // Wallet calls have a separate limit too, because the agency's public wallet server may be slow.
  Turns for_wallets_{"calls about wallets", kWalletCallsAtOnce, kWalletCallsAtOnce};
  Turns for_files_{"checks of files", kFilesAtOnce, kMaxSlowWaiting};
};

}  // namespace symbolon::serve::internal
