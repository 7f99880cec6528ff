#pragma once
// What the operations of this folder share: a checker from the pool, the post's policy, and the log of look-ups.

#include <memory>
#include <string>
#include <vector>

#include "app/core/context.h"
#include "app/verifying/papers.h"
#include "client/online/lookup.h"

namespace symbolon::app {

// Leases a checker with the sources of trust that the request names.
absl::StatusOr<std::shared_ptr<PaperChecker>> LeaseChecker(Context& context, const CheckRequest& request);
// Learns who the members are now, and remarks on a trust bundle that is missing or has no date.
absl::Status RefreshTrust(Context& context, PaperChecker& checker);

// Joins the request with the post's policy. Passports that are checked with the result are logged as look-ups.
CheckOptions CheckOptionsOf(Context& context, const CheckRequest& request);
// Like CheckOptionsOf, but adds what goes with a chip or a seal. Fails with InvalidArgument if they do not go together.
absl::StatusOr<CheckOptions> ChipOptionsOf(Context& context, const PaperRequest& request);

// Writes the audit event of a look-up, if the profile has a shared vault. If that vault is locked or fails, the caller gets
// a warning instead, because a border must go on working. A log-in that has ended is refused.
BeforeAsking LookUpLog(Context& context);

// Keeps a look-up from finding the records of a shared vault that the caller may not see. If the vault fails, a match with
// the own agency counts as not answered.
void HideRestricted(Context& context, LookupWish& wish);

// Turns {"a,b", "c"} into {"a", "b", "c"}.
std::vector<std::string> SplitAtCommas(const std::vector<std::string>& lists);

}  // namespace symbolon::app
