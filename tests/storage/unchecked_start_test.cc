// A large store opens without the full check. What that check would have found is still never handed out.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <functional>
#include <optional>

#include "ledger/merkle/memory_tree.h"
#include "storage/disk/memory_only.h"
#include "storage/keys.h"
#include "storage/recovery/background_check.h"
#include "tests/ledger/bodies.h"
#include "tests/storage/damaged_store.h"

namespace symbolon::storage {
namespace {

class UncheckedStartTest : public DamagedStore {
 protected:
  static constexpr uint32_t kFull = ledger::kMaxBatchCount;
  // Entry 1 has tags. Entries 2 to 18 are full batches, and the rest fills a tile of the ledger tree.
  static constexpr uint32_t kTagged = 1000;
  static constexpr uint64_t kInEntry2 = kTagged + 5;

  void SetUp() override {
    options_ = MakeOptions();
    options_.verify = Verification::kAuto;
    options_.write_buffer_bytes = size_t{64} << 20;  // one table for each family, so no compaction
    entries_.push_back(ledger_.Batch(kTagged));
    while (entries_.size() < 18) entries_.push_back(ledger_.Batch(kFull, 0));
    while (entries_.size() < 300) entries_.push_back(ledger_.NoOp());
    Restart();
    ASSERT_OK(node_->PersistAndApply(entries_));
    node_->log->SetCommitted(node_->log->LastIndex());
    entries_.push_back(ledger_.NoOp());
    ASSERT_OK(node_->PersistAndApply({entries_.back()}));
  }
  void Restart() {
    node_.reset();
    node_.emplace(TestNode::Open(options_, ledger_).value());
  }
  // As if a bit had changed before it got its checksum.
  void Falsify(Family family, const Bytes& key, size_t from_end) {
    Database& database = Has(Content::kLog, family) ? node_->store->log() : node_->store->ledger();
    Bytes value;
    ASSERT_OK(database.Get(family, key, &value));
    value[value.size() - from_end] ^= 1;
    rocksdb::WriteBatch batch;
    batch.Put(database.handle(family), key, value);
    ASSERT_OK(database.Write(&batch, /*sync=*/true, "test"));
  }

  using Read = std::function<absl::Status(TestNode&)>;
  // Each read is the first after a start that has seen nothing. In the end a start repairs it.
  void ExpectRefused(const std::vector<Read>& reads) {
    for (size_t i = 0; i < reads.size(); ++i) {
      ASSERT_OK(disk()->Remove(options_.dir + "/DAMAGE"));
      Restart();
      ASSERT_TRUE(node_->store->defers_check());
      ASSERT_THAT(node_->store->report().findings, testing::IsEmpty());
      const absl::Status status = reads[i](*node_);
      EXPECT_TRUE(absl::IsDataLoss(status)) << "read " << i << ": " << status;
      EXPECT_FALSE(node_->store->noted_damage().ok()) << "read " << i;
    }
    Restart();
    EXPECT_THAT(node_->store->report().findings, testing::Not(testing::IsEmpty()));
    ExpectWholeAfterCatchingUp(*node_);
  }

  static absl::Status Proof(TestNode& node) { return node.ledger->ProveCommitment(kInEntry2).status(); }
  static absl::Status Header(TestNode& node) { return node.ledger->Header(2).status(); }
  static absl::Status Body(TestNode& node) { return node.ledger->Body(2).status(); }
  static absl::Status ForPeers(TestNode& node) {
    return node.log->Read(consensus::Index(1), consensus::Index(3), SIZE_MAX).status();
  }
  static absl::Status Round(TestNode& node) {
    EXPECT_OK(BackgroundCheck(node.store.get(), node.ledger.get()).Step(UINT64_MAX));
    return node.store->noted_damage();
  }

  Options options_;
  std::optional<TestNode> node_;
};

TEST_P(UncheckedStartTest, AFalseCommitmentIsNotHandedOut) {
  Falsify(Family::kBodies, EncodeBodyKey({2, BodyTree::kCommitments, 0, 0}), 1);
  ExpectRefused({Proof, Body, ForPeers, Round});
}

TEST_P(UncheckedStartTest, NorIsOneThatHasRotted) {
  node_.reset();
  Damage(Family::kBodies, EncodeBodyKey({2, BodyTree::kCommitments, 0, 1}));
  options_.block_cache_bytes = 0;  // a proof reads several rows
  ExpectRefused({Proof, Body, ForPeers, Round});
}

TEST_P(UncheckedStartTest, NorIsAFalseHeader) {
  Falsify(Family::kHeaders, U64Key(2), 1);
  ExpectRefused({Proof, Header, Body, ForPeers, Round});
}

TEST_P(UncheckedStartTest, NorIsAFalseTag) {
  Falsify(Family::kBodies, EncodeBodyKey({1, BodyTree::kTags, 0, 0}), 1);
  ExpectRefused(
      {[](TestNode& node) {
         return node.ledger->ProveTags({3, 1}).status();
       },
       [](TestNode& node) { return node.ledger->FindTag("THA-DOPA", TestLedger::Tag(1, 15), 1).status(); }});
}

TEST_P(UncheckedStartTest, NorIsAFalseTileOfTheLedger) {
  Falsify(Family::kTiles, TileKey(0, 0, 0), 1);
  ExpectRefused({[](TestNode& node) { return node.ledger->Tile(0, 0).status(); },
                 [](TestNode& node) { return node.ledger->InclusionPath(2, 300).status(); },
                 [](TestNode& node) { return node.ledger->ConsistencyPath(3, 300).status(); }, Round});
}

TEST_P(UncheckedStartTest, RotInAnIndexIsFoundInTheBackground) {
  node_.reset();
  Damage(Family::kBodyHashes, EncodeBodyKey({2, BodyTree::kCommitments, 4, 0}));
  ExpectRefused({Proof, Round});
}

TEST_P(UncheckedStartTest, AFalseStatusIsFoundByTheStartItself) {
  Falsify(Family::kStatus, U64Key(7), 1);
  options_.check_state = [this](const ledger::StateSnapshot& stored, const Digest&) {
    return ledger::State::Restore(ledger_.genesis(), stored).status();
  };
  ExpectRefused({});
}

TEST_P(UncheckedStartTest, TheCheckGoesOnWhereItWas) {
  constexpr uint64_t kStep = 100'000;
  Restart();
  int steps = 0;
  for (BackgroundCheck check(node_->store.get(), node_->ledger.get()); check.rounds() == 0; ++steps)
    ASSERT_OK(check.Step(kStep));
  EXPECT_GT(steps, 17);
  EXPECT_EQ(node_->store->unchecked_through(), 0u);

  for (int step = 1; step <= steps; ++step) {
    Restart();
    BackgroundCheck check(node_->store.get(), node_->ledger.get());
    ASSERT_OK(check.Step(kStep));
    EXPECT_EQ(check.rounds(), step == steps ? 1u : 0u);
  }
  EXPECT_EQ(node_->store->unchecked_through(), 300u) << "this start has not seen all entries";
}

// Calls of read and pread by this thread.
uint64_t ReadsOfThread() {
  std::ifstream io("/proc/thread-self/io");
  std::string name;
  uint64_t value = 0;
  while (io >> name >> value && name != "syscr:") {
  }
  return value;
}

TEST_P(UncheckedStartTest, AProofIsOneReadHoweverLittleMemoryThereIs) {
  if (!real() || ReadsOfThread() == 0) GTEST_SKIP() << "nothing counts the reads";
  const ledger::DecodedEntry entry = ledger::DecodeEntry(entries_[0].data->header, entries_[0].data->body);
  const ledger::MemoryTree tree(ledger::CommitmentLeafHashes(*entry.payload.body));
  for (const auto& [cache_kib, group_size] :
       {std::pair(400u, 16u), {200, 32}, {140, 64}, {100, 128}, {70, 256}}) {
    options_.block_cache_bytes = size_t{cache_kib} << 10;
    Restart();
    ASSERT_EQ(node_->ledger->Warm(0).value(), kTagged + 17 * kFull);
    EXPECT_EQ(node_->ledger->ProveCommitment(0)->batch->upper.group_size, group_size);
    uint64_t proofs = 0, reads = 0;
    for (uint64_t number = kTagged + 300; number < kTagged + 16 * kFull; number += 523, ++proofs) {
      const uint64_t first = ReadsOfThread();
      const uint64_t second = ReadsOfThread();
      ASSERT_OK(node_->ledger->ProveCommitment(number).status());
      const uint64_t of_proof = ReadsOfThread() - second - (second - first);
      EXPECT_LE(of_proof, 1u) << "attestation " << number << " in groups of " << group_size;
      reads += of_proof;
    }
    EXPECT_GT(reads, proofs / 2) << "they were not in memory";
    for (uint32_t position = kTagged - 1; position < kTagged; position -= 7) {
      {
        const MemoryOnly memory_only;
        const absl::Status early = node_->ledger->ProveCommitment(position).status();
        EXPECT_TRUE(early.ok() || absl::IsAborted(early)) << early;
      }
      EXPECT_EQ(node_->ledger->ProveCommitment(position).value().path, tree.Inclusion(position));
    }
  }
}

ON_EVERY_DISK(UncheckedStartTest);

}  // namespace
}  // namespace symbolon::storage
