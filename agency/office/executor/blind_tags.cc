#include "office/executor/blind_tags.h"

#include <fmt/format.h>

#include <algorithm>

#include "client/nodes/patience.h"
#include "identity/canonical/lookup_profile.h"
#include "identity/catalogue/catalogue.h"
#include "ledger/members/tagging.h"

namespace symbolon::office {
namespace {

constexpr int kBusyNodeMs = 60'000;

absl::Status NoBudgetFor(size_t tags, const std::string& agency, const ledger::LookupKey& key) {
  return absl::PermissionDeniedError(
      fmt::format("today's budget of {0} for tagging is less than the {1} tags of this batch. It is renewed "
                  "at midnight UTC, "
                  "and the agency sets it with: symbolon member lookup-keys --budget {0}:{2}:{3}:{4}:PER_DAY",
                  agency, tags, identity::FindRecordType(key.record_type, 1)->name,
                  identity::FindLookupProfile(key.profile)->name, ledger::kTaggingPurpose));
}

absl::StatusOr<LookupTags> AskWhenFree(TagAsker& asker, const ledger::LookupKey& key,
                                       const std::vector<Bytes>& inputs, size_t first) {
  const auto begin = inputs.begin() + static_cast<ptrdiff_t>(first);
  const auto end = begin + static_cast<ptrdiff_t>(std::min(api::kMaxLookups, inputs.size() - first));
  for (Patience patience(kBusyNodeMs);;) {
    auto answer = asker.Ask(key, ledger::kTaggingPurpose, {begin, end});
    if (!absl::IsResourceExhausted(answer.status()) || !patience.Wait()) return answer;
  }
}

}  // namespace

absl::StatusOr<LookupTags> AskForOwnTags(TagAsker& asker, const std::string& agency,
                                         const ledger::LookupKey& key, const std::vector<Bytes>& inputs) {
  LookupTags all;
  std::vector<ledger::LookupTag>& tags = all.tags;
  while (tags.size() < inputs.size()) {
    const absl::StatusOr<LookupTags> answer = AskWhenFree(asker, key, inputs, tags.size());
    if (absl::IsPermissionDenied(answer.status())) return NoBudgetFor(inputs.size(), agency, key);
    if (!answer.ok()) return answer.status();
    tags.insert(tags.end(), answer->tags.begin(), answer->tags.end());
    all.trait_keys.insert(all.trait_keys.end(), answer->trait_keys.begin(), answer->trait_keys.end());
    // A part is of no use, so the rest of the budget is left to other offices.
    if (answer->left_today < inputs.size() - tags.size()) return NoBudgetFor(inputs.size(), agency, key);
  }
  return all;
}

}  // namespace symbolon::office
