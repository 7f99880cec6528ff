#include "office/publish/publish_lists.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "base/status_macros.h"

namespace symbolon::office {
namespace {

constexpr size_t kAskedAtOnce = 1000;

std::string AddressOf(const std::string& url, uint64_t list) {
  return fmt::format("{}/{}", url, list);
}

documents::DocumentStatus StatusFrom(api::AttestationStatus status) {
  if (status == api::AttestationStatus::kValid) return documents::DocumentStatus::kValid;
  return status == api::AttestationStatus::kSuspended ? documents::DocumentStatus::kSuspended
                                                      : documents::DocumentStatus::kRevoked;
}

}  // namespace

documents::StatusReference StatusOfRecord(const Vault& vault, uint64_t id, const std::string& url) {
  const documents::StatusPlace place = documents::StatusPlaceOf(vault.key().StatusListSecret(), id);
  return {AddressOf(url, place.list), place.index};
}

absl::StatusOr<uint64_t> PublishStatusLists(Vault& vault, api::Client& client,
                                            const documents::DocumentSigner& signer, const std::string& url,
                                            int64_t now_s) {
  ASSIGN_OR_RETURN(const uint64_t next, vault.NextId());
  const uint64_t lists = (next + documents::kRecordsPerList - 1) / documents::kRecordsPerList;
  const Secret<32> secret = vault.key().StatusListSecret();
  for (uint64_t list = 0; list < lists; ++list) {
    const uint64_t first = list * documents::kRecordsPerList;
    // What the vault has lost is revoked.
    std::vector<documents::DocumentStatus> statuses(
        std::min<uint64_t>(documents::kRecordsPerList, next - first), documents::DocumentStatus::kRevoked);
    if (first == 0) statuses[0] = documents::DocumentStatus::kValid;  // ids begin with 1
    for (uint64_t last = first == 0 ? 0 : first - 1;;) {
      ASSIGN_OR_RETURN(const std::vector<DueChange> versions, vault.Attested(last, kAskedAtOnce));
      std::vector<uint64_t> numbers;
      for (const DueChange& version : versions) numbers.push_back(version.attestation);
      if (numbers.empty()) break;
      ASSIGN_OR_RETURN(const auto answers,
                       client.GetStatus(numbers, {api::Freshness::Mode::kLinearizable, 0}, nullptr));
      for (size_t i = 0; i < versions.size(); ++i) {
        const uint64_t place = versions[i].id - first;
        if (place < statuses.size()) statuses[place] = StatusFrom(answers[i]);
      }
      last = versions.back().id;
      if (last >= first + documents::kRecordsPerList) break;
    }
    ASSIGN_OR_RETURN(const std::string token,
                     documents::SignStatusList(signer, secret, list, AddressOf(url, list), statuses, now_s));
    RETURN_IF_ERROR(client.PutStatusList(list, token));
  }
  return lists;
}

}  // namespace symbolon::office
