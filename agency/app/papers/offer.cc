#include "app/papers/offer.h"

#include "app/core/context.h"
#include "client/files.h"
#include "office/registering/given_records.h"
#include "office/wallet/offer.h"

namespace symbolon::app {

absl::StatusOr<OfferRecord::Reply> OfferRecord::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault());
  office::Version version;
  if (erased_is_invalid && attestation.size() == 1) {
    ASSIGN_OR_RETURN(version, office::VersionOf(context.vault(), attestation[0]));
  } else {
    ASSIGN_OR_RETURN(version.id, SelectOne(context));
  }
  ASSIGN_OR_RETURN(const wallet::Invitation invitation,
                   office::OfferToWallet(context.profile(), context.vault(),
                                         std::bind_front(&Context::WithTurn, &context), version.id));
  return Reply{invitation, TimeText(invitation.until_ms)};
}

absl::StatusOr<FinishOffer::Reply> FinishOffer::Run(Context& context) const {
  // A page asks every second, so the vault stays closed until there is work for it.
  RETURN_IF_ERROR(context.OpenProfile());
  ASSIGN_OR_RETURN(const office::OfferNews news, office::PollOffer(context.profile(), ticket));
  if (news.holder_key.empty()) {
    if (news.problem.reason.empty()) return Reply{.waits = true};
    return Reply{.waits = true, .problem = news.problem.reason, .problem_text = news.problem.text};
  }
  RETURN_IF_ERROR(context.OpenVault());
  RETURN_IF_ERROR(office::IssueToWallet(context.profile(), context.vault(),
                                        std::bind_front(&Context::WithTurn, &context), ticket,
                                        news.holder_key));
  return Reply{.issued = true};
}

}  // namespace symbolon::app
