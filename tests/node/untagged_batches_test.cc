// Every step here is taken by a new object, as after a restart.

#include "node/answering/untagged_batches.h"

#include <gtest/gtest.h>

#include <set>

namespace symbolon::node {
namespace {

class StoredCoverage : public testing::Test {
 protected:
  static constexpr char kOwn[] = "TST-A1";

  void Step(const std::function<void(UntaggedBatches&)>& step) {
    seeks_ = 0;
    const auto seek = [this](const Bytes& key) -> std::optional<UntaggedBatches::Row> {
      ++seeks_;
      const auto row = rows_.lower_bound(key);
      if (row == rows_.end()) return std::nullopt;
      return *row;
    };
    UntaggedBatches untagged(kOwn, seek, /*patience=*/10);
    step(untagged);
    for (const auto& [key, value] : untagged.changes()) rows_[key] = value;
  }
  UntaggedBatches::IsEnded IsRevoked() {
    return [this](uint64_t first, uint32_t) { return revoked_.contains(first); };
  }
  void Take(const ledger::DecodedEntry& entry) {
    Step([&](UntaggedBatches& untagged) {
      untagged.Take(entry);
      untagged.SetPosition(untagged.Position() + 1);
      untagged.Types(IsRevoked());
    });
  }
  void UseKeys(const std::vector<uint32_t>& epochs) {
    ledger::ChangeLookup change{kOwn, {}};
    for (const uint32_t epoch : epochs) change.rules.keys.push_back({1, 2, epoch, {}});
    ledger::DecodedEntry entry;
    entry.payload.content.emplace<ledger::Decision>().proposal.action = change;
    Take(entry);
  }
  // Two attestations.
  void Publish(bool with_tags, uint16_t type = 1, const char* issuer = kOwn) {
    ledger::DecodedEntry entry;
    entry.header.first_attestation_number = std::exchange(next_, next_ + 2);
    ledger::BatchHeader& header = entry.payload.content.emplace<ledger::SignedBatch>().header;
    header.issuer = issuer;
    header.record_type = type;
    header.count = 2;
    header.tag_root[0] = with_tags ? 1 : 0;
    Take(entry);
  }
  void Tag(uint64_t first, uint32_t count) {
    ledger::DecodedEntry entry;
    auto& tags = entry.payload.content.emplace<ledger::SignedTagTransaction>().transaction;
    tags.issuer = kOwn;
    tags.first_attestation_number = first;
    tags.count = count;
    Take(entry);
  }
  bool FindsAll() {
    bool all = false;
    Step([&](UntaggedBatches& untagged) { all = untagged.FindsAll(1, 2, IsRevoked()); });
    return all;
  }

  std::map<Bytes, Bytes> rows_;
  std::set<uint64_t> revoked_;
  uint64_t next_ = 0;
  int seeks_ = 0;  // in the last step
};

TEST_F(StoredCoverage, AnAnswerReadsThreeRowsAtAnyAgeAndAfterARotation) {
  UseKeys({1});
  for (const int batches : {5, 50}) {
    for (int i = 0; i < batches; ++i) Publish(true);
    EXPECT_TRUE(FindsAll());
    EXPECT_EQ(seeks_, 3);
  }
  Step([](UntaggedBatches& untagged) { EXPECT_EQ(untagged.Position(), 56u); });
  UseKeys({1, 2});
  EXPECT_TRUE(FindsAll());
  for (uint64_t first = 0; first < next_; first += 2) Tag(first, 2);
  UseKeys({2});
  EXPECT_TRUE(FindsAll());
  EXPECT_EQ(seeks_, 3);
}

TEST_F(StoredCoverage, AWholeBatchNeedsTagsOfAPresentKeyUnlessItIsRevoked) {
  Publish(true);
  UseKeys({1});
  Publish(false, /*type=*/2);
  Publish(false, 1, "TST-A2");
  Tag(0, 1);
  EXPECT_FALSE(FindsAll());
  Tag(0, 2);
  EXPECT_TRUE(FindsAll());
  UseKeys({2});
  Publish(true);
  EXPECT_FALSE(FindsAll());
  UseKeys({1, 2});
  EXPECT_TRUE(FindsAll());
  UseKeys({1});
  EXPECT_FALSE(FindsAll());
  revoked_.insert(6);
  EXPECT_TRUE(FindsAll());
}

TEST_F(StoredCoverage, ALongSearchGoesOnWhereItStopped) {
  UseKeys({1});
  for (int i = 0; i < 15; ++i) Publish(/*with_tags=*/i > 0);
  revoked_.insert(0);
  EXPECT_FALSE(FindsAll());
  EXPECT_TRUE(FindsAll());
}

}  // namespace
}  // namespace symbolon::node
