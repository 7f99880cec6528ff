#include "office/executor/lookup_tags.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "base/sha256.h"
#include "tests/identity/records.h"

namespace symbolon::office {
namespace {

using identity::RecordWith;

OfficeLookupKey Key(const char* profile, uint8_t seed) {
  return {identity::FindLookupProfile(profile), lookup::DeriveKeyPair(identity::SecretOf(seed), "")};
}

std::vector<OfficeLookupKey> Keys() {
  std::vector<OfficeLookupKey> keys;
  keys.push_back(Key("no_place", 1));
  keys.push_back(Key("no_place", 2));  // the next epoch
  keys.push_back(Key("birth_year_only", 3));
  return keys;
}

bool Has(const std::vector<ledger::LookupTag>& tags, const OfficeLookupKey& key,
         const identity::Record& record) {
  const Digest tag = *lookup::TagOf(key.pair, LookupInputs(*key.profile, record).at(0));
  return std::ranges::find(tags, ledger::LookupTag{key.profile->id, tag}) != tags.end();
}

// Mali's day of birth is unknown. Nobody may see from the ledger that less is known of her.
TEST(LookupTags, DoNotShowOfWhomLessIsKnown) {
  const auto birth = [](const char* name, const char* born) {
    return RecordWith(
        "birth", {{"family_name_latin", name}, {"birth_date", born}, {"sex", "F"}, {"birth_country", "THA"}});
  };
  const identity::Record kan = birth("JAIDEE", "2024-01-12"), mali = birth("MALI", "1987-05-XX");
  const std::vector<OfficeLookupKey> keys = Keys();
  const auto tags = MakeLookupTags(keys, {&kan, &mali, nullptr});
  ASSERT_TRUE(tags.ok()) << tags.status();
  for (const OfficeLookupKey& key : keys) EXPECT_TRUE(Has(tags->lists[0], key, kan));
  EXPECT_TRUE(Has(tags->lists[1], keys[2], mali));
  for (const auto& list : tags->lists) {
    EXPECT_EQ(std::ranges::count(list, 2, &ledger::LookupTag::profile), 2);
    EXPECT_EQ(std::ranges::count(list, 5, &ledger::LookupTag::profile), 1);
  }
  EXPECT_NE(tags->lists[1], MakeLookupTags(keys, {&kan, &mali, nullptr})->lists[1])
      << "what is missing is random";
  EXPECT_EQ(MakeLookupTags(keys, {&mali})->lists[0].size(), 3u) << "also in a batch of her own";
}

TEST(LookupTags, EarlyOnesAreUsedUnlessTheRecordMustNotBeFound) {
  const identity::Record kan = RecordWith("birth", {{"family_name_latin", "JAIDEE"},
                                                    {"birth_date", "2024-01-12"},
                                                    {"sex", "F"},
                                                    {"birth_country", "THA"}});
  const std::vector<OfficeLookupKey> keys = Keys();
  const std::vector<ledger::LookupTag> early = *OwnTagsOf(keys, kan, ""),
                                       reversed(early.rbegin(), early.rend());
  const auto made = MakeLookupTags(keys, {&kan, &kan, &kan}, {}, {TagScope::kNone}, {early, reversed});
  for (const OfficeLookupKey& key : keys) EXPECT_FALSE(Has(made->lists[0], key, kan));
  EXPECT_EQ(made->lists[1], reversed);
  EXPECT_EQ(made->lists[2], early);
}

// A thief has the ledger, the source code and the public keys, and guesses everything about Kan correctly.
TEST(LookupTags, ConfirmNoGuessWithoutTheSeed) {
  const identity::Record kan = RecordWith("birth", {{"family_name_latin", "JAIDEE"},
                                                    {"birth_date", "2024-01-12"},
                                                    {"sex", "F"},
                                                    {"birth_country", "THA"}});
  const OfficeLookupKey key = Key("no_place", 1);
  const Bytes input = LookupInputs(*key.profile, kan).at(0);
  std::vector<Digest> guesses = {Sha256(input), Sha256(Bytes(View(key.pair.public_key)) + input)};
  for (uint8_t seed = 2; seed != 0; ++seed)
    guesses.push_back(*lookup::TagOf(Key("no_place", seed).pair, input));
  lookup::KeyPair public_only = Key("no_place", 2).pair;
  public_only.public_key = key.pair.public_key;
  guesses.push_back(*lookup::TagOf(public_only, input));
  std::vector<OfficeLookupKey> keys;
  keys.push_back(Key("no_place", 1));
  const std::vector<ledger::LookupTag> tags = MakeLookupTags(keys, {&kan})->lists[0];
  ASSERT_TRUE(Has(tags, key, kan)) << "the issuer finds her";
  for (const Digest& guess : guesses) EXPECT_EQ(std::ranges::count(tags, guess, &ledger::LookupTag::tag), 0);
}

TEST(LookupTags, BothPartiesOfAMarriageAreFoundWhileKeysAreReplaced) {
  const auto marriage = [](const char* name) {
    return RecordWith("marriage", {{"party_1_family_name_latin", "JAIDEE"},
                                   {"party_1_birth_date", "1990-01-12"},
                                   {"party_1_sex", "F"},
                                   {"party_2_family_name_latin", name},
                                   {"party_2_birth_date", "1990-01-12"},
                                   {"party_2_sex", "F"}});
  };
  const identity::Record two = marriage("SRISUK"), namesakes = marriage("JAIDEE");
  const auto tags = MakeLookupTags(Keys(), {&two, &namesakes});
  ASSERT_TRUE(tags.ok());
  EXPECT_EQ(std::ranges::count(tags->lists[0], 2, &ledger::LookupTag::profile), 4);
  EXPECT_TRUE(ledger::TagLists::Make(tags->lists).ok()) << "no tag is there twice";
}

}  // namespace
}  // namespace symbolon::office
