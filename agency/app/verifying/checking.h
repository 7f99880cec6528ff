#pragma once
// Helpers for the verification operations. They lease a document checker, apply the verifier's policy, and log look-ups
// (queries to an issuer about a person).

#include <memory>
#include <string>
#include <vector>

#include "app/core/context.h"
#include "app/verifying/papers.h"
#include "client/nodes/before_asking.h"
#include "client/online/lookup.h"

namespace symbolon::app {

// Leases a checker that uses the nodes, the offline trust bundle or both, as the request specifies.
absl::StatusOr<std::shared_ptr<PaperChecker>> LeaseChecker(Context& context, const CheckRequest& request);
// Refreshes the checker's list of network members, and tells the caller if the trust bundle is missing or undated.
absl::Status RefreshTrust(Context& context, PaperChecker& checker);

// Combines the request with the verifier's policy (PostOptions). With these options, passport checks are logged as
// look-ups.
CheckOptions CheckOptionsOf(Context& context, const CheckRequest& request);
// Like CheckOptionsOf, but adds the options for a passport chip or a seal (a signed barcode). Fails with
// InvalidArgument if the options conflict.
absl::StatusOr<CheckOptions> ChipOptionsOf(Context& context, const PaperRequest& request);

// Returns a callback that logs each look-up, if the profile has a vault that several offices share. If the vault is
// locked or fails, the callback only warns, so that border checks can continue. It fails if the caller's log-in is no
// longer valid.
BeforeAsking LookUpLog(Context& context);

// Changes the query `wish` so that it skips the records of a shared vault that the caller may not see. If the vault
// fails, a match at the caller's agency is reported as not answered.
void HideRestricted(Context& context, LookupWish& wish);

// Turns {"a,b", "c"} into {"a", "b", "c"}.
std::vector<std::string> SplitAtCommas(const std::vector<std::string>& lists);

}  // namespace symbolon::app
