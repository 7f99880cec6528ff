#include "app/core/lapsed_requests.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "app/core/context.h"
#include "app/core/kept_call.h"
#include "client/files.h"
#include "office/registering/given_records.h"
#include "office/vault/approvals/approvals.h"

namespace symbolon::app {

absl::StatusOr<std::vector<LapsedView>> ListLapsed(Context& context, bool with_records,
                                                   std::vector<RecordId> listed_with) {
  constexpr size_t kMostNamed = 10;
  office::Vault& vault = context.vault();
  ASSIGN_OR_RETURN(const auto lapsed, office::Approvals(vault, NowMs()).Lapsed());
  std::vector<LapsedView> all;
  std::vector<RecordId> ids;
  std::vector<size_t> places;  // of each id's request in `all`
  for (const office::LapsedRequest& one : lapsed) {
    for (const RecordId id : one.records.First(with_records ? kMostNamed : 0)) {
      ASSIGN_OR_RETURN(ids.emplace_back(), office::NewestVersionForActor(vault, id));
      places.push_back(all.size());
    }
    all.push_back({fmt::format("request-{}", one.number), one.number, TimeText(one.time_ms), one.asker,
                   one.why, one.counts});
    if (one.why != "rejected") continue;
    ASSIGN_OR_RETURN(const KeptCall call, KeptCall::Load(vault, vault.log().actor(), one.number));
    if (!call.returned_by.empty()) all.back().returned_by = call.returned_by;
    if (!call.returned_because.empty()) all.back().reason = call.returned_because;
  }
  std::ranges::copy(ids, std::back_inserter(listed_with));
  ASSIGN_OR_RETURN(const auto views, context.ViewById(listed_with, IfWithheld::kNumberOnly));
  for (size_t i = 0; i < ids.size(); ++i) {
    if (!views.contains(ids[i])) continue;
    const RecordView& view = views.at(ids[i]);
    all[places[i]].records.push_back(
        {view.id, view.record_type, view.number, view.number_as_registered, view.attestation_number});
  }
  return all;
}

}  // namespace symbolon::app
