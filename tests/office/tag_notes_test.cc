#include "office/vault/outbox/tag_notes.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "office/tagging/tag_published.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/writing/record_writer.h"
#include "tests/identity/records.h"
#include "tests/office/test_permit.h"

namespace symbolon::office {
namespace {

class TagNotesTest : public testing::Test {
 protected:
  static constexpr uint64_t kKeys = 7, kNextKeys = 8;

  TagNotesTest() {
    EXPECT_NE(mkdtemp(folder_.data()), nullptr);
    vault_ = *Vault::Open(folder_ + "/vault", {folder_ + "/key", {}}, true, SystemUser());
  }
  void TearDown() override { std::filesystem::remove_all(folder_); }

  RecordWriter& writer() { return vault_->writer(TestPermit::Make()); }

  RecordId AddPending(bool is_restricted = false) {
    const std::string number = std::to_string(++added_);
    VaultBatch batch;
    batch.records.push_back(
        {number, identity::RecordWith("birth", {{"registration_number", number}}), {}, {}, Standing::kValid});
    batch.records[0].is_restricted = is_restricted;
    EXPECT_TRUE(writer().Add(batch).ok());
    return batch.first;
  }

  RecordId Add(std::optional<uint64_t> tagged_with, bool is_restricted = false) {
    const RecordId id = AddPending(is_restricted);
    EXPECT_TRUE(writer().Confirm(id, "receipt", added_, AttestationNumber(added_), tagged_with).ok());
    return id;
  }

  // Returns the notes as a program that has just started sees them.
  TagNotes Notes(uint64_t keys = kKeys) {
    TagNotes notes(*vault_, keys);
    EXPECT_TRUE(notes.RaiseWatermark().ok());
    return notes;
  }

  RecordId Next(uint64_t keys = kKeys, TagPass pass = TagPass::kOrdinary) {
    return Notes(keys).Take({}, *vault_->records().NextId(), pass).value().value_or(BatchToTag()).first;
  }

  std::string folder_ = testing::TempDir() + "symbolon-tags-XXXXXX";
  std::unique_ptr<Vault> vault_;
  uint64_t added_ = 0;
};

TEST_F(TagNotesTest, FinishedBatchesAreNotReadAgainUntilTheKeysChange) {
  Add(kKeys);
  const RecordId untagged = Add({}), last = Add(kKeys);
  EXPECT_EQ(Next(), untagged);
  EXPECT_EQ(Notes().CountAll().value(), 3u);
  ASSERT_TRUE(Notes().NoteDone(untagged).ok());
  EXPECT_EQ(Next(), kNoRecord);
  // Any reading of these batches would show now.
  ASSERT_TRUE(vault_->storage().database().Execute("DELETE FROM tagging; UPDATE batches SET count = 9").ok());
  EXPECT_EQ(Next(), kNoRecord);
  EXPECT_EQ(Notes().CountAll().value(), 3u);
  EXPECT_EQ(Next(kNextKeys), last);
}

TEST_F(TagNotesTest, ABatchWithTheIdsOfARefusedOneIsTagged) {
  Add(kKeys);
  const RecordId refused = AddPending();
  EXPECT_EQ(Next(), kNoRecord);
  ASSERT_TRUE(writer().Forget(refused).ok());
  ASSERT_EQ(Add({}), refused);
  EXPECT_EQ(Next(), refused);
}

TEST_F(TagNotesTest, TagsFallDueBelowTheWatermark) {
  const RecordId restricted = Add(kKeys, /*is_restricted=*/true);
  Add(kKeys);
  EXPECT_EQ(Next(kKeys, TagPass::kDue), kNoRecord);
  ASSERT_TRUE(writer().Restrict(restricted, false).ok());
  EXPECT_EQ(Next(kKeys, TagPass::kDue), restricted);
}

TEST_F(TagNotesTest, ASuccessorNetworkCountsAnew) {
  Add(kKeys);
  EXPECT_EQ(Notes().CountAll().value(), 1u);
  ASSERT_TRUE(writer().BeginMove(Digest{1}).ok());
  EXPECT_EQ(Notes().CountAll().value(), 0u);
}

TEST_F(TagNotesTest, BackgroundTaggingRestsUntilTheLastPauseEnds) {
  ClientProfile profile;
  profile.batch_key_file = folder_ + "/batch.key";
  {
    const files::FileDescriptor pause = PauseBackgroundTagging(profile);
    PauseBackgroundTagging(profile);
    EXPECT_TRUE(IsBackgroundTaggingPaused(profile));
  }
  EXPECT_FALSE(IsBackgroundTaggingPaused(profile));
}

}  // namespace
}  // namespace symbolon::office
