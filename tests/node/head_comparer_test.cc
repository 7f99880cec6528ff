// Two histories under one name are found by those who hold them (CONSENSUS L8, L24).

#include "node/upkeep/head_comparer.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <vector>

#include "tests/ledger/fixtures.h"

namespace symbolon::node {
namespace {

using ledger::fixtures::DigestOf;
using ledger::fixtures::TestNetwork;
using ::testing::ElementsAre;
using ::testing::IsEmpty;
using ::testing::SizeIs;

// Five voters; the tests are node 1.
class HeadComparerTest : public ::testing::Test {
 protected:
  static Digest Root(uint64_t size, const std::string& history = "ours") {
    return DigestOf(fmt::format("{} at {}", history, size));
  }

  // As these nodes have signed it.
  Bytes HeadBy(const std::vector<uint64_t>& signers, uint64_t size, const Digest& root) const {
    ledger::SignedHead head;
    head.head.size = size;
    head.head.ledger_root = root;
    const Bytes bytes = ledger::EncodeHead(network_.id(), head.head);
    for (const uint64_t signer : signers) {
      head.signatures.push_back(ledger::SignHead(bytes, signer, 1, TestNetwork::LogKey(signer - 1)));
    }
    return ledger::EncodeSignedHead(network_.id(), head);
  }

  // So many turns with a tree of this size: each node is asked at least once, and its answer looked at.
  void Turns(uint64_t size, int turns = 10) {
    for (int i = 0; i < turns; ++i) comparer_.Turn(registry(), size);
  }
  const ledger::Registry& registry() const { return network_.genesis().registry; }

  const TestNetwork network_{5};
  std::map<uint64_t, Bytes> shown_;  // what each node answers; who is not there cannot be asked
  std::vector<uint64_t> asked_, refused_;
  std::vector<HeadComparer::Difference> differences_;
  absl::Status own_tree_;
  HeadComparer comparer_{
      1,
      network_.id(),
      {.root_at = [this](uint64_t size) -> absl::StatusOr<Digest> {
         if (!own_tree_.ok()) return own_tree_;
         return Root(size);
       },
       .fetch =
           [this](uint64_t node, const api::Done<api::NewestHead>& done) {
             if (!shown_.contains(node)) return false;
             asked_.push_back(node);
             done(api::NewestHead{.head = shown_.at(node), .checkpoint = "", .evidence = {}});
             return true;
           },
       .evidence = [](const ledger::Node&, const std::vector<Bytes>&) {},
       .refused = [this](const ledger::Node& from, const absl::Status&) { refused_.push_back(from.number); },
       .differs = [this](const auto& difference) { differences_.push_back(difference); }}};
};

TEST_F(HeadComparerTest, EachOtherMemberIsAskedInTurn) {
  for (uint64_t node = 1; node <= 5; ++node) shown_[node] = HeadBy({1, 2, 3}, 7, Root(7));
  Turns(7, 6);
  EXPECT_THAT(asked_, ElementsAre(2, 3, 4, 5, 2, 3));
  EXPECT_THAT(differences_, IsEmpty());
  EXPECT_THAT(refused_, IsEmpty());
}

TEST_F(HeadComparerTest, L08_AnotherRootForOneSizeIsFoundWithItsProof) {
  shown_[3] = HeadBy({1, 2, 3}, 7, Root(7));
  Turns(7);
  shown_[3] = HeadBy({3, 4, 5}, 9, Root(9, "another history"));
  Turns(12);
  ASSERT_THAT(differences_, SizeIs(1)) << "once, though it is asked often";
  EXPECT_EQ(differences_[0].node, 3u);
  EXPECT_EQ(differences_[0].name, TestNetwork::NodeName(2));
  EXPECT_THAT(differences_[0].signers,
              ElementsAre(TestNetwork::NodeName(2), TestNetwork::NodeName(3), TestNetwork::NodeName(4)));
  EXPECT_EQ(differences_[0].size, 9u);
  EXPECT_EQ(differences_[0].agreed_size, 7u);
  EXPECT_EQ(differences_[0].own_root, Root(9));
  EXPECT_EQ(differences_[0].other_root, Root(9, "another history"));
  EXPECT_EQ(differences_[0].head, shown_[3]);
}

TEST_F(HeadComparerTest, L24_ANodeThatJoinsComparesWithWhatWasSignedWhenItBegan) {
  shown_[2] = HeadBy({2}, 1000, Root(1000, "another history"));
  Turns(0);
  shown_[2] = HeadBy({2}, 2000, Root(2000));  // too late to take it back
  Turns(999);
  EXPECT_GT(asked_.size(), 1u) << "a node that is behind still needs the reports of its peers";
  EXPECT_THAT(differences_, IsEmpty());
  Turns(1000);
  ASSERT_THAT(differences_, SizeIs(1));
  EXPECT_EQ(differences_[0].size, 1000u);
}

TEST_F(HeadComparerTest, WhatNobodyHasSignedIsNoProof) {
  shown_[2] = HeadBy({2}, 7, Root(7, "another history"));
  shown_[2].back() ^= 1;  // of the signature
  shown_[3] = "no head at all";
  shown_[4] = HeadBy({}, 7, Root(7, "another history"));
  Turns(7);
  EXPECT_THAT(differences_, IsEmpty());
  EXPECT_THAT(refused_, ::testing::IsSupersetOf({2, 3, 4}));
}

TEST_F(HeadComparerTest, ATreeThatCannotBeReadAccusesNobody) {
  shown_[2] = HeadBy({2}, 7, Root(7, "another history"));
  own_tree_ = absl::DataLossError("a tile is damaged");
  Turns(7);
  EXPECT_THAT(differences_, IsEmpty());
  own_tree_ = absl::OkStatus();
  Turns(7);
  EXPECT_THAT(differences_, SizeIs(1));
}

// Two of five may lie together; three are the ledger. It does not matter who shows their signatures.
TEST_F(HeadComparerTest, OnlyAMajorityOutvotes) {
  shown_[2] = HeadBy({2, 3}, 7, Root(7, "another history"));
  shown_[3] = HeadBy({2, 3}, 7, Root(7, "another history"));
  shown_[4] = HeadBy({1, 4, 5}, 7, Root(7));
  Turns(7);
  EXPECT_THAT(differences_, SizeIs(2));
  EXPECT_FALSE(comparer_.IsOutvoted(registry()));
  shown_[4] = HeadBy({4}, 8, Root(8, "another history"));
  Turns(8);
  EXPECT_TRUE(comparer_.IsOutvoted(registry()));
}

}  // namespace
}  // namespace symbolon::node
