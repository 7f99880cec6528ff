#include "office/executor/lookup_tags.h"

#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <thread>

#include "base/status_macros.h"
#include "client/nodes/patience.h"
#include "client/online/trait_tags.h"
#include "client/profile/ownership.h"
#include "files/seed_file.h"
#include "ledger/entries/batch_limits.h"
#include "office/executor/blind_tags.h"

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

using TagsByRecord = std::vector<std::vector<LookupTag>>;

// Personal data, which is wiped.
struct TagInputs {
  TagInputs() = default;
  TagInputs(const TagInputs&) = delete;
  TagInputs& operator=(const TagInputs&) = delete;
  ~TagInputs() {
    for (Bytes& input : all) sodium_memzero(input.data(), input.size());
  }

  // As many of the record's as a list has room for.
  void Add(const identity::Record& record, ByteView number, const LookupProfile& profile,
           const std::vector<OfficeLookupKey>& keys) {
    const auto first = std::ssize(all);
    const auto room = static_cast<ptrdiff_t>(ledger::kMaxTagsPerProfile) / KeysOf(profile, keys);
    for (Bytes& input : identity::LookupInputs(profile, record, number)) {
      const WipeOnExit wipe(input);
      // Two people who marry may have the same names and birthday.
      const bool is_new = std::find(all.begin() + first, all.end(), input) == all.end();
      if (is_new && std::ssize(all) - first < room) all.push_back(input);
    }
  }

  std::vector<Bytes> all;
};

void AddTagWithTrait(const LookupProfile& profile, const identity::Record& record, const Digest& tag,
                     const Digest& trait_key, std::vector<LookupTag>& list) {
  const std::string_view trait = identity::TraitOf(profile, record);
  // Released verifiers would mistake a visa for the passport with its number, so only its trait's tag finds it.
  if (trait != identity::kVisaKind) list.push_back({profile.id, tag});
  if (!trait.empty()) list.push_back({profile.id, TagOfTrait(trait_key, trait)});
}

absl::Status AddOwnTags(const std::vector<const identity::Record*>& records,
                        const std::vector<ByteView>& numbers, const std::vector<TagScope>& scopes,
                        const std::vector<OfficeLookupKey>& keys, TagsByRecord& lists) {
  const size_t workers = std::min<size_t>(std::max(1u, std::thread::hardware_concurrency()), records.size());
  std::vector<absl::Status> results(workers);
  std::atomic<size_t> next = 0;
  std::vector<std::thread> threads;
  for (size_t worker = 0; worker < workers; ++worker) {
    threads.emplace_back([&, worker] {
      for (size_t i = next++; i < records.size() && results[worker].ok(); i = next++) {
        if (records[i] == nullptr || (!lists[i].empty() && scopes[i] == TagScope::kAll)) continue;
        auto tags = OwnTagsOf(keys, *records[i], numbers[i], scopes[i]);
        results[worker] = tags.status();
        if (tags.ok()) lists[i] = *std::move(tags);
      }
    });
  }
  for (std::thread& thread : threads) thread.join();
  for (const absl::Status& result : results) RETURN_IF_ERROR(result);
  return absl::OkStatus();
}

// To all records or to none: `records tag` judges a batch by one of them.
absl::Status AddAskedTags(const std::vector<const identity::Record*>& records,
                          const std::vector<ByteView>& numbers, const std::vector<TagScope>& scopes,
                          const OfficeLookupKey& key, const std::vector<OfficeLookupKey>& keys,
                          TagsByRecord& lists) {
  TagInputs inputs;
  std::vector<size_t> owners;
  for (size_t i = 0; i < records.size(); ++i) {
    if (records[i] != nullptr && Allows(scopes[i], *key.profile, *records[i]))
      inputs.Add(*records[i], numbers[i], *key.profile, keys);
    owners.resize(inputs.all.size(), i);
  }
  ASSIGN_OR_RETURN(const LookupTags answer, key.ask(inputs.all));
  for (size_t i = 0; i < answer.tags.size(); ++i)
    AddTagWithTrait(*key.profile, *records[owners[i]], answer.tags[i].tag, answer.trait_keys[i],
                    lists[owners[i]]);
  return absl::OkStatus();
}

void FillUp(const LookupProfile& profile, ptrdiff_t least, TagsByRecord& lists) {
  for (const auto& list : lists) least = std::max(least, CountOf(profile, list));
  for (auto& list : lists) {
    for (ptrdiff_t missing = least - CountOf(profile, list); missing > 0; --missing) {
      randombytes_buf(list.emplace_back(LookupTag{profile.id}).tag.data(), sizeof(Digest));
    }
  }
}

}  // namespace

absl::StatusOr<std::vector<OfficeLookupKey>> LoadLookupKeys(const ClientProfile& profile,
                                                            const ledger::Trust& trust,
                                                            uint16_t record_type) {
  std::vector<OfficeLookupKey> keys;
  const ledger::Agency* const agency = trust.registry().FindAgency(profile.agency);
  if (agency == nullptr) return keys;
  std::vector<Secret<32>> seeds;
  const auto asker = std::make_shared<TagAsker>(profile, trust, *agency);
  for (const ledger::LookupKey& key : agency->lookup.keys) {
    if (key.record_type != record_type) continue;
    const LookupProfile* const by = identity::FindLookupProfile(key.profile);
    if (by == nullptr) {
      return absl::FailedPreconditionError(fmt::format(
          "{} has keys for look-ups that this program does not know: install a newer version", agency->id));
    }
    if (OfficeOf(profile) != 0) {
      keys.push_back({by, {}, [asker, id = agency->id, key](const std::vector<Bytes>& inputs) {
                        return AskForOwnTags(*asker, id, key, inputs);
                      }});
      continue;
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

absl::StatusOr<Digest> LookupTagOf(const OfficeLookupKey& key, const Bytes& input, Digest* trait_key) {
  if (!key.ask) return lookup::TagOf(key.pair, input, trait_key);
  TagInputs inputs;
  inputs.all.push_back(input);
  ASSIGN_OR_RETURN(const LookupTags answer, key.ask(inputs.all));
  if (trait_key != nullptr) *trait_key = answer.trait_keys[0];
  return answer.tags[0].tag;
}

absl::StatusOr<std::vector<LookupTag>> OwnTagsOf(const std::vector<OfficeLookupKey>& keys,
                                                 const identity::Record& record, ByteView number,
                                                 TagScope scope) {
  std::vector<LookupTag> tags;
  for (const OfficeLookupKey& key : keys) {
    TagInputs inputs;
    if (Allows(scope, *key.profile, record)) inputs.Add(record, number, *key.profile, keys);
    for (const Bytes& input : inputs.all) {
      Digest trait_key;
      ASSIGN_OR_RETURN(const Digest tag, lookup::TagOf(key.pair, input, &trait_key));
      AddTagWithTrait(*key.profile, record, tag, trait_key, tags);
    }
  }
  return tags;
}

absl::StatusOr<MadeTags> MakeLookupTags(const std::vector<OfficeLookupKey>& keys,
                                        const std::vector<const identity::Record*>& records,
                                        std::vector<ByteView> numbers, std::vector<TagScope> scopes,
                                        TagsByRecord early) {
  early.resize(records.size());
  scopes.resize(records.size());
  numbers.resize(records.size());
  MadeTags made{std::move(early), absl::OkStatus()};
  if (!keys.empty() && !keys[0].ask) RETURN_IF_ERROR(AddOwnTags(records, numbers, scopes, keys, made.lists));
  std::vector<const LookupProfile*> used;
  for (const OfficeLookupKey& key : keys) {
    const absl::Status added =
        key.ask ? AddAskedTags(records, numbers, scopes, key, keys, made.lists) : absl::OkStatus();
    made.left_out.Update(added);
    if (IsAway(added)) break;
    if (added.ok()) used.push_back(key.profile);
  }
  for (const LookupProfile* profile : used) {
    // A batch of visas must look like one of passports.
    const bool has_traits = std::ranges::any_of(records, [&](const identity::Record* record) {
      return record != nullptr && !identity::TraitOf(*profile, *record).empty();
    });
    FillUp(*profile, std::ranges::count(used, profile) * (has_traits ? 2 : 1), made.lists);
  }
  return made;
}

}  // namespace symbolon::office
