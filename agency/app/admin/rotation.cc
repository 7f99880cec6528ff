#include "app/admin/rotation.h"

#include <algorithm>
#include <chrono>
#include <thread>

#include "app/core/context.h"
#include "base/status_macros.h"
#include "client/profile/ownership.h"
#include "lookup/voprf.h"
#include "office/vault/outbox/published_counts.h"

namespace symbolon::app {
namespace {

// The median leaves out the first call, which may have to connect.
absl::StatusOr<double> MedianSecondsOf(const std::function<absl::Status()>& work) {
  constexpr size_t kRuns = 9;
  std::vector<double> seconds;
  while (seconds.size() < kRuns) {
    const auto start = std::chrono::steady_clock::now();
    RETURN_IF_ERROR(work());
    seconds.push_back(std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count());
  }
  std::ranges::sort(seconds);
  return seconds[kRuns / 2];
}

// The key and the tag are made up, so the searches use no quota and reveal nobody.
absl::StatusOr<office::TaggingSpeed> MeasureTaggingSpeed(const ClientProfile& profile, api::Client& nodes) {
  office::TaggingSpeed speed{.cores = std::max(1U, std::thread::hardware_concurrency()),
                             .has_seed = OfficeOf(profile) == 0};
  const lookup::KeyPair key = lookup::DeriveKeyPair(Secret<32>::Random(), "speed");
  ASSIGN_OR_RETURN(speed.tag_seconds, MedianSecondsOf([&] { return lookup::TagOf(key, "speed").status(); }));
  const auto search = [&] {
    return nodes.FindTags(profile.agency, {{1, key.public_key}}, {api::Freshness::Mode::kLinearizable, 0})
        .status();
  };
  ASSIGN_OR_RETURN(speed.search_seconds, MedianSecondsOf(search));
  return speed;
}

}  // namespace

absl::StatusOr<EstimateRotation::Reply> EstimateRotation::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenProfile());
  const ClientProfile& profile = context.profile();
  ASSIGN_OR_RETURN(const std::shared_ptr<api::Client> nodes, context.Nodes());
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(profile, *nodes));
  const ledger::Agency* const agency = trust.registry().FindAgency(profile.agency);
  if (agency == nullptr) return absl::NotFoundError(profile.agency + " is no member");
  ASSIGN_OR_RETURN(const office::PublishedCounts counts, office::CountPublished(VaultPlace(profile)));
  ASSIGN_OR_RETURN(const office::TaggingSpeed speed, MeasureTaggingSpeed(profile, *nodes));
  return Reply{office::PriceOfRotation(*agency, counts, speed), HasOffices(*agency)};
}

}  // namespace symbolon::app
