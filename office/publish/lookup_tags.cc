#include "office/publish/lookup_tags.h"

#include <fmt/format.h>

#include <algorithm>
#include <thread>

#include "base/status_macros.h"
#include "files/seed_file.h"
#include "ledger/entries/batch_limits.h"

namespace symbolon::office {
namespace {

using identity::LookupProfile;
using ledger::LookupTag;

ptrdiff_t CountOf(const LookupProfile& profile, const std::vector<LookupTag>& tags) {
  return std::ranges::count(tags, profile.id, &LookupTag::profile);
}

ptrdiff_t KeysOf(const LookupProfile& profile, const std::vector<OfficeLookupKey>& keys) {
  return std::ranges::count(keys, &profile, &OfficeLookupKey::profile);
}

absl::StatusOr<std::vector<LookupTag>> TagsOf(const identity::Record& record,
                                              const std::vector<OfficeLookupKey>& keys) {
  std::vector<LookupTag> tags;
  for (const OfficeLookupKey& key : keys) {
    size_t room = ledger::kMaxTagsPerProfile / static_cast<size_t>(KeysOf(*key.profile, keys));
    for (Bytes& input : identity::LookupInputs(*key.profile, record)) {
      const WipeOnExit wipe(input);
      if (room == 0) continue;
      ASSIGN_OR_RETURN(const Digest tag, lookup::TagOf(key.pair, input));
      // Two people who marry may have the same names and birthday.
      if (std::ranges::find(tags, tag, &LookupTag::tag) != tags.end()) continue;
      tags.push_back({key.profile->id, tag});
      --room;
    }
  }
  return tags;
}

void FillUp(const LookupProfile& profile, ptrdiff_t least, std::vector<std::vector<LookupTag>>& lists) {
  for (const auto& list : lists) least = std::max(least, CountOf(profile, list));
  for (auto& list : lists) {
    for (ptrdiff_t missing = least - CountOf(profile, list); missing > 0; --missing) {
      randombytes_buf(list.emplace_back(LookupTag{profile.id}).tag.data(), sizeof(Digest));
    }
  }
}

}  // namespace

absl::StatusOr<std::vector<OfficeLookupKey>> LoadLookupKeys(const ClientProfile& profile,
                                                            const ledger::Registry& registry,
                                                            uint16_t record_type) {
  std::vector<OfficeLookupKey> keys;
  const ledger::Agency* const agency = registry.FindAgency(profile.agency);
  if (agency == nullptr) return keys;
  std::vector<Secret<32>> seeds;
  for (const ledger::LookupKey& key : agency->lookup.keys) {
    if (key.record_type != record_type) continue;
    const LookupProfile* const by = identity::FindLookupProfile(key.profile);
    if (by == nullptr) {
      return absl::FailedPreconditionError(fmt::format(
          "{} has keys for look-ups that this program does not know: install a newer version", agency->id));
    }
    if (seeds.empty()) {
      auto read = files::ReadSeedFile(profile.lookup_seed_file);
      if (!read.ok()) {
        return absl::FailedPreconditionError(
            fmt::format("{}. Without it nobody would find the new records by look-up: copy it from where "
                        "`symbolon member lookup-keys` has made it",
                        std::string(read.status().message())));
      }
      seeds = *std::move(read);
    }
    auto pair = lookup::FindKeyPair(seeds, {agency->id, key.record_type, key.profile, key.epoch}, key.key);
    if (!pair.ok()) {
      return absl::FailedPreconditionError(
          fmt::format("{} is not the seed of the agency's look-up keys: copy it from where `symbolon member "
                      "lookup-keys` was run last",
                      profile.lookup_seed_file));
    }
    keys.push_back({by, *std::move(pair)});
  }
  return keys;
}

absl::StatusOr<std::vector<std::vector<LookupTag>>> MakeLookupTags(
    const std::vector<OfficeLookupKey>& keys, const std::vector<const identity::Record*>& records) {
  std::vector<std::vector<LookupTag>> lists(records.size());
  const size_t workers = std::min<size_t>(std::max(1u, std::thread::hardware_concurrency()), records.size());
  std::vector<absl::Status> results(workers);
  std::vector<std::thread> threads;
  for (size_t worker = 0; worker < workers; ++worker) {
    threads.emplace_back([&, worker] {
      for (size_t i = worker; i < records.size() && results[worker].ok(); i += workers) {
        if (records[i] == nullptr) continue;
        auto tags = TagsOf(*records[i], keys);
        results[worker] = tags.status();
        if (tags.ok()) lists[i] = *std::move(tags);
      }
    });
  }
  for (std::thread& thread : threads) thread.join();
  for (const absl::Status& result : results) RETURN_IF_ERROR(result);
  for (const OfficeLookupKey& key : keys) FillUp(*key.profile, KeysOf(*key.profile, keys), lists);
  return lists;
}

}  // namespace symbolon::office
